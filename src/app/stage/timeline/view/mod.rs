//! Projections of the run.

pub mod content;
pub mod events;
pub mod names;
pub mod reigns;
