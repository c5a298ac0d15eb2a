//! The inspector: one card that describes the selected message, timer, node, entry, link or client, and offers actions
//! on it.
//!
//! `model/card.rs` assembles the card. For a message or a timer, `view/event.rs` says what the node does with it and
//! why. `model/details.rs` supplies the fields and the further actions that *More* unfolds.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
