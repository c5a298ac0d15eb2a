//! Draws the timeline.

pub mod bar;
mod moves;
