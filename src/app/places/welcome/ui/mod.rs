//! Draws the first screen.

pub mod screen;
