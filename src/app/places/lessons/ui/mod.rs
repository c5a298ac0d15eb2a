//! Components.

pub mod handout;
pub mod hits;
pub mod list;
mod story;
