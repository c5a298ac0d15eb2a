//! *Membership*: adding and removing voters and learners.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
