//! Components.

pub mod cards;
pub mod exercise;
pub mod exhibit;
pub mod feedback;
pub mod form;
pub mod links;
pub mod player;
pub mod screen;
pub mod worksheet;
