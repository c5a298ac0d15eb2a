//! State and update logic.

pub mod card;
pub mod challenge;
pub mod content;
