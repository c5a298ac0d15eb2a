//! State and update logic.

pub mod panels;
pub mod simulate;
pub mod state;
pub mod update;
