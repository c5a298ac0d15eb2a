//! Components.

mod recorder;
pub mod report;
pub mod sidebar;
