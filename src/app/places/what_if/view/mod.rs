//! Turns the results of experiments and searches into charts and text.

pub mod chart;
pub mod finding;
pub mod wording;
