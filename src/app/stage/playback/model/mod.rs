//! State and update logic.

pub mod player;
pub mod speed;
