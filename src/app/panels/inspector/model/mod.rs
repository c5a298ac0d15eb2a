//! State and update logic.

pub mod card;
pub mod details;
pub mod node_view;
