//! Opening runs from links and files, and saving them in the browser.
//!
//! `docs/maintaining/stored-data.md` describes what is stored.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
