//! The cluster view: nodes, message arrows, partitions and the actions on them.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
