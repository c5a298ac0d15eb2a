//! The wasm module of the npm package.
//!
//! It compiles `api` outside the library, so that the page and the package link the same build of the library. The
//! feature `api` compiles the same files as `raftwerk::api`, so they may use only the paths that are imported here.

#[cfg(all(target_arch = "wasm32", not(feature = "api")))]
use raftwerk::{
    cause, executor, experiment, explain, hunt, moves, outcome, raft, reports, scenario, session, setup, sim, text,
    trace,
};

#[cfg(all(target_arch = "wasm32", not(feature = "api")))]
pub mod api;
// With the feature, the library already has the exports and only needs to be linked.
#[cfg(all(target_arch = "wasm32", feature = "api"))]
use raftwerk as _;

fn main() {}
