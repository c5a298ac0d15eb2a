//! The steps of the run so far, as a list below the narration.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
