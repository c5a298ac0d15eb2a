//! State and update logic.

pub mod actions;
pub mod description;
