//! The durations and causes in the election table.

mod bounds;
pub mod causes;
mod excerpts;
mod model;
mod recorded;
mod schedules;
mod truth;
mod unheard;
mod wording;
