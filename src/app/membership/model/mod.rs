//! State and update logic.

pub mod addition;
pub mod configuration;
