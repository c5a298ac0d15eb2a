//! Components.

pub mod card;
pub mod handout;
pub mod hits;
pub mod list;
