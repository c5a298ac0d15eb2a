//! Computes the data and the text of the sequence diagram from a run.

pub mod activity;
pub mod content;
pub mod geometry;
