//! State and update logic.

pub mod card;
pub mod details;
