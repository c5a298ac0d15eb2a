//! Components.

pub mod panel;
mod pipeline;
