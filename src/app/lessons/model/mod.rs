//! State and update logic.

pub mod card;
pub mod progress;
pub mod references;
pub mod resume;
pub mod scenario_chapters;
pub mod search;
pub mod state;
pub mod update;
