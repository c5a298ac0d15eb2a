//! The node table: one row per node, with its log, its state machine and its variables.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
