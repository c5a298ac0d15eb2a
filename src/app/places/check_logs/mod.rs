//! *Check logs*: the report on a real cluster's logs, and their replay.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
