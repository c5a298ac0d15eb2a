//! Computes the data and the text of the *Executor* panel from a run.

pub mod history;
pub mod list;
pub mod other_mode;
pub mod picture;
mod polling_thread;
pub mod queues;
mod summary;
pub mod timeout_test;
