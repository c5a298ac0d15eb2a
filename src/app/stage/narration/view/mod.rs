//! The parts of the narration that name steps and moves. The headline is in [`crate::report::narration`].

pub(crate) mod answer;
pub mod answer_lines;
pub(crate) mod deviations;
pub(crate) mod results;
