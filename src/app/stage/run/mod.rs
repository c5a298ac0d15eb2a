//! The run on screen. Features read it through a `RunContext`, and change it by returning an `Effect`.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
