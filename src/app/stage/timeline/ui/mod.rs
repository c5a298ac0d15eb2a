//! Components.

pub mod bar;
pub mod events;
