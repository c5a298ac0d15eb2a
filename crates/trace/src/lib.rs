//! The log checker: reads, merges and checks the logs of real Raft clusters. It uses no simulation.
//!
//! Use it through `raftwerk`, which re-exports its module. Hidden items are public only so that the page can use them,
//! and may change in any release.

use raftwerk_engine::raft;

pub mod trace;

#[cfg(test)]
#[path = "../../course/src/files.rs"]
pub mod generated_files;
