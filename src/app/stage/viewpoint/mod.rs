//! Shows a run as one node sees it: its own state, and the messages that it has sent and received.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
