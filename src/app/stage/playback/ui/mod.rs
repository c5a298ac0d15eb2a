//! Components.

pub mod speed;
pub mod transport;
