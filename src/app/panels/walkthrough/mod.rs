//! The editor for walkthroughs: presentations that a teacher assembles from steps. A step is either a *moment* (a run
//! at one position, with a note, a question or a goal) or a reference to some chapters of a built-in lesson.
//!
//! The lessons' player, `lesson::Course`, plays a walkthrough with one run per step and the author's answers.
//! References to lessons are expanded once the lessons have loaded.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
