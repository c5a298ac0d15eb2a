//! Components.

pub mod notice;
pub mod summary;
