//! The practice page, which takes the place of the simulator, and its cards on the Lessons page.

mod action;
mod app;
mod cards;
mod exercise;
mod exhibit;
mod feedback;
mod form;
mod player;
mod worksheet;

pub use app::{Practice, is_requested};
pub use cards::{matching_kinds, section};
