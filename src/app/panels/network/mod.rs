//! *Network and clients*.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
