//! Projections of the run.

pub mod list;
pub mod names;
