//! The protocol, and the work on both of its ends.

pub mod released;
pub mod update;
pub mod work;
