//! Components.

mod controls;
mod recorder;
pub mod report;
pub mod sidebar;
mod verdict;
