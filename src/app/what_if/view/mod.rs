//! Projections of the results.

pub mod chart;
pub mod wording;
