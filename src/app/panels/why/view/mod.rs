//! A chain of causes as sentences, as a diagram and as JSON.

pub mod diagram;
