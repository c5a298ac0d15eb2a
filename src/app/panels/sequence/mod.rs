//! The sequence diagram: a horizontal lifeline for each node and client, and an arrow for each message between them.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
