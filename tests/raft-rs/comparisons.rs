//! Compares the engine with raft-rs, and gives the log checker the logs of raft-rs.

#[path = "../../crates/course/src/files.rs"]
pub mod generated_files;
#[path = "../engine/classic/lab.rs"]
#[allow(dead_code, reason = "the engine's tests use the rest")]
mod lab;
#[path = "../common/seeds.rs"]
mod seeds;

mod differential;
mod tikv;
