//! Components.

mod cards;
mod counterexample;
mod experiment;
pub mod find_violation;
mod prediction;
mod results;
pub mod screen;
