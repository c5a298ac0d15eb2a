//! *Walkthrough*: writing a sequence of annotated moments.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
