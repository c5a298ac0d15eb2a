//! The text and the actions of the story at each moment.

pub mod card;
pub mod menu;
pub mod rules;
