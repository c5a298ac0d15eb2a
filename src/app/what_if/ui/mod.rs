//! Components.

mod cards;
mod counterexample;
mod experiment;
mod prediction;
mod results;
pub mod screen;
