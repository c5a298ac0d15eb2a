//! *Branches*: the alternative continuations of a run, and two runs side by side.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
