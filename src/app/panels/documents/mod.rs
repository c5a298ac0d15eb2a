//! What walkthroughs and state tables share: an undo history, stored drafts, and the way back after a reload.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
