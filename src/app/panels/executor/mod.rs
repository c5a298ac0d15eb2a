//! The *Executor* panel. A node does all its work as tasks on an [event executor](crate::executor). The panel draws a
//! *lane* for each node, with a *card* for each task: those that have run are left of the clock, and those that wait
//! are right of it.
//!
//! It can also compare three *designs* for driving a node: Kafka's polling thread, and the two [executor
//! modes](crate::raft::ExecutorMode), which are one repeated poll task, or a separate task for each message and timer.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
