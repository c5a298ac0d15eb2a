//! *Back*, *Play*, *Step* and the clock.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
