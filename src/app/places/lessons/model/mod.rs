//! State and update logic.

pub mod progress;
pub mod ranking;
pub mod record;
pub mod resume;
pub mod search;
