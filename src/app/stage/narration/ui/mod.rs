//! Draws the narration and the status messages.

pub mod answer;
pub mod notice;
pub mod results;
pub mod summary;
