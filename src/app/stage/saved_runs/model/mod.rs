//! State and update logic.

pub mod content;
pub mod current;
pub mod input;
pub mod opening;
pub mod store;
