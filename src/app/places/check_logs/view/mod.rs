//! Converts imported logs to the text and plain data of their report and replay. `raftwerk trace` and the npm package
//! use the same report.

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
