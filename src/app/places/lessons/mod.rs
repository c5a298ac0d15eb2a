//! *Lessons*: their list, chapters, questions and progress.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
