//! *Next events*, which delivers messages and fires timers by hand, and *History*.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
