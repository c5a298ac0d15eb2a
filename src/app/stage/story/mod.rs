//! Shows *Invent Raft*, called the *story*: a lesson that starts with one server for an auction, and ends with Raft.
//!
//! The clients are two *bidders*, and their writes are *bids*. The protocol so far is the *design*. The student
//! *attacks* it with faults until it fails, and then chooses a *repair*. Each choice plays a prepared run, its *trial*,
//! and the correct one adds a rule. The picture shows only the concepts that have been introduced, the
//! [vocabulary](crate::lesson::story::Vocabulary).
//!
//! [`crate::lesson::story`] has the data, and `shell/model/source/story.rs` puts it on the stage.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
