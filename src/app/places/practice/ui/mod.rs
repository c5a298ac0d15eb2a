//! Components.

pub mod action;
pub mod app;
pub mod cards;
pub mod exercise;
pub mod exhibit;
pub mod feedback;
pub mod form;
pub mod player;
pub mod worksheet;
