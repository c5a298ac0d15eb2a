//! The first screen: a cluster at work, and the ways to begin.
//!
//! It plays a session of its own, outside `App::update`, so it never changes the user's runs.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
