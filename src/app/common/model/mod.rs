//! State and update logic.

pub mod environment;
pub mod fields;
pub mod loopback;
