//! The wasm module of the npm package.
//!
//! It compiles `api` outside the library, so that the page and the package link the same build of the library.

#[cfg(target_arch = "wasm32")]
use raftwerk::{
    cause, executor, experiment, explain, hunt, moves, outcome, raft, reports, scenario, session, setup, sim, text,
    trace,
};

#[cfg(target_arch = "wasm32")]
pub mod api;

fn main() {}
