//! Components.

pub mod footer;
mod speed;
pub mod transport;
