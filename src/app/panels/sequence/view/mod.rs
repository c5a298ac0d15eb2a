//! Projections of the run.

pub mod activity;
pub mod content;
pub mod geometry;
