//! *Share*: links, embed code, QR codes and downloads.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
