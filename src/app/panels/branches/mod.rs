//! *Branches*: the alternative continuations of a run, and two runs side by side.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
