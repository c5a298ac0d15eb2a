//! Projections of the run.

pub mod history;
pub mod pending;
pub mod preview;
pub mod rows;
