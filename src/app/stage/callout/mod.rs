//! The speech bubble in which a node says what it has decided, and why.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
