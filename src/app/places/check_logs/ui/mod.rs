//! The components of *Check logs*: the start screen, the report, and the sidebar of the replay.

mod controls;
mod recorder;
pub mod report;
pub mod sidebar;
pub mod start;
mod verdict;
