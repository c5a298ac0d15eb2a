//! The first screen: a cluster at work, and three ways to begin.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
