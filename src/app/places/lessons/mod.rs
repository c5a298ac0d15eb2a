//! *Lessons*: their list, the search, and the stored progress.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
