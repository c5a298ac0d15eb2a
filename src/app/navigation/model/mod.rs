//! State and update logic.

pub mod state;
pub mod update;
