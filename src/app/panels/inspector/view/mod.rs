//! Projections of the run.

pub mod causes;
mod changes;
mod commit;
pub mod comparison;
pub mod event;
pub mod fields;
