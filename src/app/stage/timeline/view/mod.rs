//! Computes the timeline as plain data.

pub mod content;
pub mod leader_timeline;
pub mod scale;
