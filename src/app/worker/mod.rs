//! The worker that runs searches and experiments. It loads the page's own wasm file.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
