//! Projections of the run.

pub mod causes;
pub mod fields;
