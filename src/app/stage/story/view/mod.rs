//! Projections of a run in the words of the story.

pub mod events;
pub mod picture;
pub mod protocol;
