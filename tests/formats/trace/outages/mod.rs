//! The durations and causes in the election table.

mod bounds;
mod causes;
mod model;
mod recorded;
mod wording;
