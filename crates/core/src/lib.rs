//! Runs and the data derived from them: encodings, history, explanations, searches, exercises and lessons.
//!
//! This crate contains no user-facing text and no browser code. Use it through `raftwerk`, which re-exports its
//! modules. Hidden items are public only so that the page can use them, and may change in any release.

use raftwerk_engine::{executor, raft, sim};

#[doc(hidden)]
pub mod cause;
#[doc(hidden)]
pub mod decision;
pub mod experiment;
pub mod explain;
pub mod hunt;
pub mod lesson;
#[doc(hidden)]
pub mod milestone;
#[doc(hidden)]
pub mod moves;
#[doc(hidden)]
pub mod outcome;
#[doc(hidden)]
pub mod practice;
#[doc(hidden)]
pub mod requests;
pub mod scenario;
pub mod session;
#[doc(hidden)]
pub mod setup;

#[cfg(test)]
#[path = "../../course/src/files.rs"]
pub mod generated_files;
