//! Projections of the run.

mod headline;
pub mod last_event;
mod stall;
pub mod summary;
