//! The timeline of leaders and elections, and the events around the playhead.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
