//! Projections of the run.

pub(crate) mod brief;
mod headline;
pub mod last_event;
mod stall;
pub mod summary;
