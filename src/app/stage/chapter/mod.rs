//! The card beside the cluster during a lesson: the text, question and buttons of the current chapter.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
