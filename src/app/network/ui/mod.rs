//! Components.

pub mod form;
pub mod link_conditions;
pub mod schedule;
