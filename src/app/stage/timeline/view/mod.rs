//! Projections of the run.

pub mod content;
pub mod reigns;
