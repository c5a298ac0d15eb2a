//! Components.

pub mod comparison;
pub mod list;
