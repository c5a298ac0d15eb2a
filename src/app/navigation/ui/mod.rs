//! Components.

pub mod header;
pub mod history;
