//! *Analysis*: the safety properties and the statistics of a run.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
