//! Projections of the run.

pub mod duration;
pub mod panels;
pub mod replay;
pub mod report;
pub mod table;
