//! Seeded property tests of whole runs, and regression tests for the same properties.

mod answers;
mod claims;
mod forecasts;
mod kraft_behaviour;
mod no_op;
mod preview;
pub mod random;
mod recovery;
pub mod script;
mod sharing;
pub mod tables;
