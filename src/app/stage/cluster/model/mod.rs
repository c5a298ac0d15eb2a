//! State and update logic.

pub mod actions;
