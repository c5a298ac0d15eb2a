//! Components.

pub mod history;
pub mod next_events;
