//! The toolbar above the cluster view: the actions, *Set up*, and the switches for the protocol and the view.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
