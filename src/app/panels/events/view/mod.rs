//! Computes the data and the text of the event list from a run.

pub mod history;
pub mod preview;
pub mod rows;
