//! Projections of the results.

pub mod chart;
pub mod finding;
pub mod needs;
pub mod wording;
