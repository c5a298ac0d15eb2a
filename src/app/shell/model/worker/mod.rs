//! The worker that runs searches and experiments.
//!
//! It is a second instance of the page's wasm file. `jobs.rs` decides which feature gets it.

pub mod jobs;
pub mod work;
