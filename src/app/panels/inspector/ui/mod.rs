//! The Yew components of the inspector.

pub mod card;
pub mod details;
pub mod event;
pub mod link_conditions;
