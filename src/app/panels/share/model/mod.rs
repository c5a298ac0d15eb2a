//! State and update logic.

pub mod diagram;
pub mod export;
pub mod links;
pub mod video;
