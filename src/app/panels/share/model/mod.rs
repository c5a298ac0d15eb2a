//! State and update logic.

pub mod diagram;
pub mod endings;
pub mod export;
pub mod links;
pub mod targets;
pub mod video;
