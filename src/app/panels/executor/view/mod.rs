//! Computes the data and the text of the *Executor* panel from a run.

pub mod geometry;
pub mod lanes;
pub mod other_mode;
pub mod picture;
mod polling_thread;
pub mod queues;
#[cfg(test)]
mod tests;
