//! Builds the content of a chapter's card from the student's progress.

pub mod beats;
pub mod card;
pub mod challenge;
pub mod content;
pub mod majorities;
mod near_miss;
pub mod outline;
