//! The timeline of leaders and elections.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
