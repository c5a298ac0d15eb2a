//! State and update logic.

pub mod attempts;
pub mod groups;
pub mod message;
pub mod progress;
pub mod ranking;
pub mod record;
pub mod search;
mod terms;
pub mod tracker;
