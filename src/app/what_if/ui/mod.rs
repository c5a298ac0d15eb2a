//! Components.

mod experiment;
mod prediction;
mod results;
pub mod screen;
