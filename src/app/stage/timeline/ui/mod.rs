//! Draws the timeline.

pub mod bar;
