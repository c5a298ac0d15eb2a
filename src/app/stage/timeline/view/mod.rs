//! Computes the timeline as plain data.

pub mod content;
pub mod reigns;
