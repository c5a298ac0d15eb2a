//! Draws the first screen.

mod election;
pub mod screen;
