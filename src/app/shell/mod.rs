//! The only part that knows all features. It follows the route, passes on messages, applies effects and arranges the
//! components.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
