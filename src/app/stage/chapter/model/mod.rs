//! State and update logic.

pub mod card;
