//! *Branches*: alternative continuations of a run, undo, and side-by-side comparison, including *Replay in*.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
