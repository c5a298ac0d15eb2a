//! The state of *Check logs*: the imported logs, the messages that change them, and their conversion to a simulation.

pub mod input;
pub mod panels;
pub mod simulate;
pub mod state;
pub mod update;
