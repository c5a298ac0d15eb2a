//! Projections of the run.

pub mod focus;
pub mod other_mode;
pub mod queues;
