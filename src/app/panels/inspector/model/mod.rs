//! State and update logic.

pub mod details;
