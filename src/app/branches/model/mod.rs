//! State and update logic.

pub mod comparison;
pub mod message;
pub mod update;
