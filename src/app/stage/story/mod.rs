//! *Invent Raft* on the stage: its card, its rules, and a picture that shows only what has been introduced.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
