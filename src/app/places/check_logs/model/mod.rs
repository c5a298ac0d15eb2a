//! State and update logic.

pub mod simulate;
pub mod state;
pub mod update;
