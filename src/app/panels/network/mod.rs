//! The *Network and clients* panel, which sets link conditions, adds clients and schedules actions.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
