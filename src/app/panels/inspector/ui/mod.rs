//! Components.

pub mod details;
pub mod link_conditions;
