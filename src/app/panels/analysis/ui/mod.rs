//! Components.

pub mod panel;
pub mod safety;
pub mod statistics;
