//! The inspector: one card that describes the selected message, timer, node, entry, link or client.
//!
//! `view/comparison.rs` pairs a message's arguments with its receiver's values, and `view/decision.rs` picks the
//! deciding one of the recorded checks. `event_view` can omit the effect, for a question. The actions are the run's
//! `Offer`s, and `Details` supplies *More*.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
