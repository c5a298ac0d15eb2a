//! Reads runs from links and files, replays them, and saves them. [`current`] holds the run on screen.

pub mod current;
pub mod election_note;
pub mod examples;
pub mod name;
pub mod opening;
pub mod store;
