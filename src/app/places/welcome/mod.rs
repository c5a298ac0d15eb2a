//! The first screen: a cluster at work, the ways to begin, and an election by hand.
//!
//! The components play sessions of their own, outside `App::update`, so they never change the user's runs.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
