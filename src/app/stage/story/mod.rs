//! *Invent Raft* on the stage: its card, its rules, and a picture that shows only what has been introduced.
//!
//! The story is one lesson, in which a choice can lead to a run of its own. `shell/model/source/story.rs` puts it on
//! the stage.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
