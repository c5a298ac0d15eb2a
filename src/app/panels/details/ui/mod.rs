//! Components.

pub mod link_conditions;
pub mod panel;
