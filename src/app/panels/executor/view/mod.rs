//! Projections of the run.

pub mod other_mode;
pub mod queues;
