//! *Help*: symbols, keyboard shortcuts and the glossary.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
