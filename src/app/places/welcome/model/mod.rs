//! The two runs of the first screen.

pub mod demo;
