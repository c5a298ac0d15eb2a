//! What is wrong with a state table, and the history that leads to a valid one.

pub mod episode;
pub mod history;
pub mod problems;
