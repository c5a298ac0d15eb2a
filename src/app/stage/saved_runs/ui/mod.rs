//! Components.

pub mod list;
pub mod opening;
