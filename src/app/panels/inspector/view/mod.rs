//! Projections of the run.

pub mod causes;
pub mod comparison;
pub mod decision;
pub mod event;
pub mod fields;
