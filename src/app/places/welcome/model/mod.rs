//! The run that plays on the first screen.

pub mod demo;
