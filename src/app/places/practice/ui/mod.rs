//! Components.

pub mod cards;
mod controls;
pub mod exercise;
pub mod exhibit;
pub mod feedback;
mod motion;
mod path_step;
pub mod screen;
mod steps;
pub mod worksheet;
