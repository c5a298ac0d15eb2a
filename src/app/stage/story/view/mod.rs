//! Projections of a run in the words of the story.

pub mod badges;
pub mod events;
pub mod protocol;
pub mod scene;
pub mod table;
