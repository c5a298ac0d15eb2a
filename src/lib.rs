#![doc = include_str!("crate.md")]
#![cfg_attr(not(all(feature = "page", target_arch = "wasm32")), allow(dead_code, reason = "the components use it"))]

pub use raftwerk_core::{hunt, scenario, session};
pub use raftwerk_engine::{executor, raft, sim};
#[doc(inline)]
pub use raftwerk_trace as trace;

#[doc(hidden)]
pub mod internal;

mod app;
mod document;
mod report;
mod text;

use raftwerk_core::{
    cause, decision, experiment, explain, lesson, milestone, moves, outcome, practice, requests, setup,
};
use raftwerk_engine::order;

#[cfg(doctest)]
#[doc = include_str!("../docs/reference/executors.md")]
struct ExecutorManual;

#[cfg(doctest)]
#[doc = include_str!("../docs/tutorials/tasks.md")]
struct TasksTutorial;

#[cfg(test)]
#[path = "../tests/common/seeds.rs"]
mod seeds;
#[cfg(test)]
#[path = "../tests/common/slow_disks.rs"]
mod slow_disks;
#[cfg(test)]
#[path = "../tests/common/unsynced.rs"]
mod unsynced;
// Those files are shared with the integration tests, and so import from `raftwerk`.
#[cfg(test)]
extern crate self as raftwerk;
