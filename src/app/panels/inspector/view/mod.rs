//! Computes the data and the text of the inspector from a run.

pub mod causes;
mod changes;
mod commit;
pub mod comparison;
pub mod event;
