//! State and update logic.

pub mod callouts;
mod obstacle;
pub mod player;
pub mod repeats;
mod skip;
pub mod speed;
mod stepping;
