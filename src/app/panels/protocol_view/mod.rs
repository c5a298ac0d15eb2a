//! The *Protocol* view, which arranges the panels of other features.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
