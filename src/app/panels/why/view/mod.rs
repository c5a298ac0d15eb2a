//! A chain of causes as sentences, as a diagram and as JSON.

pub mod diagram;
mod event;
pub mod report;
pub mod text;
