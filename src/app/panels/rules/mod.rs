//! The rules of the protocol, and those that a node has applied.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
