//! The state of *Why?*.

pub mod state;
mod update;
