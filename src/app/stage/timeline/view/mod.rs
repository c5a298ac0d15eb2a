//! Projections of the run.

pub mod events;
pub mod reigns;
