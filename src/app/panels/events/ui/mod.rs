//! The Yew components of the event list.

pub mod list;
pub mod next_events;
