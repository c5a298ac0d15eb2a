//! The state of *Outcomes*.

pub mod state;
mod update;
