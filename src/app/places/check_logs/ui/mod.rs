//! Components.

mod controls;
mod recorder;
pub mod report;
pub mod sidebar;
pub mod start;
mod verdict;
