//! *What if?*: changes a rule, searches for a counterexample, and compares settings over many runs.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
