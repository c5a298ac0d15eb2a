//! State and update logic.

pub mod callouts;
pub mod player;
pub mod repeats;
pub mod speed;
mod stepping;
