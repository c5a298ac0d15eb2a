//! *Walkthrough*: writing a sequence of annotated moments.
//!
//! The lessons' player, `lesson::Course`, plays a walkthrough with one run per step and the author's answers.
//! References to lessons are expanded once the lessons have loaded.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
