//! Runs and the data derived from them: encodings, history, explanations, searches, exercises and lessons.
//!
//! This crate contains no user-facing text and no browser code. Use it through `raftwerk`, which re-exports
//! `scenario`, `session` and `hunt`. The other modules serve the page, and can change in any release.

use raftwerk_engine::{executor, order, raft, sim};

pub mod cause;
pub mod decision;
pub mod experiment;
pub mod explain;
pub mod hunt;
pub mod lesson;
pub mod milestone;
pub mod moves;
pub mod outcome;
pub mod practice;
pub mod requests;
pub mod scenario;
pub mod session;
pub mod setup;

#[cfg(test)]
#[path = "../../course/src/files.rs"]
pub mod generated_files;
