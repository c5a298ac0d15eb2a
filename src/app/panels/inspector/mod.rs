//! The inspector: one card that describes the selected message, timer, node, entry, link or client.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
