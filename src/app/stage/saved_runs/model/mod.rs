//! Reads runs from links and files, replays them, and saves them. [`current`] holds the run on screen.

pub mod content;
pub mod current;
pub mod input;
pub mod opening;
pub mod store;
