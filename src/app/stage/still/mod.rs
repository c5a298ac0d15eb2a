//! One moment of a run as a static picture.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
