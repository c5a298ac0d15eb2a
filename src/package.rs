//! The wasm module of the npm package.
//!
//! It compiles `api` outside the library, so that the page and the package link the same build of the library.

#[cfg(target_arch = "wasm32")]
use raftwerk::internal::{cause, experiment, explain, moves, outcome, report, setup, text};
#[cfg(target_arch = "wasm32")]
use raftwerk::{executor, hunt, raft, scenario, session, sim, trace};

#[cfg(target_arch = "wasm32")]
pub mod api;

fn main() {}
