//! The run on screen. Features read it through a `RunContext`, and change it by returning an `Effect`.
//!
//! It also holds the state of the current lesson, the toolbar, the panes and the comparison, because `RunControl`
//! changes these together with the run.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
