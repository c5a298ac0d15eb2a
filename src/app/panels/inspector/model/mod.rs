//! The state and update logic of the inspector.

pub mod card;
pub mod details;
pub mod node_view;
