//! Projections of the run.

pub mod citation;
pub mod duration;
pub mod ending;
pub mod findings;
pub mod hints;
mod names;
pub mod panels;
pub mod proof;
pub mod replay;
pub mod report;
pub mod table;
pub mod verdict;
