//! Projections of the run.

pub mod duration;
mod names;
pub mod panels;
pub mod replay;
pub mod report;
pub mod table;
