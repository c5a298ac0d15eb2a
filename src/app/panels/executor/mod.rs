//! The *Executor* panel. A node does all its work as tasks on an [event executor](crate::executor). The panel lists the
//! tasks of one node: those that have run stand above a line for the clock, and those that wait stand below it.
//!
//! It can also compare three *designs* for driving a node: Kafka's polling thread, and the two [executor
//! modes](crate::raft::ExecutorMode), which are one repeated poll task, or a separate task for each message and timer.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
