//! State and update logic.

pub mod actions;
mod menu;
pub mod update;
