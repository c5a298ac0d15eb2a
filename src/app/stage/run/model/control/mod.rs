//! Changes the run on screen.

pub mod actions;
pub mod branches;
pub mod challenge;
pub mod chapters;
pub mod playback;
pub mod tools;
