//! The protocol, and the work on both of its ends.

pub mod jobs;
pub mod released;
pub mod work;
