//! A chain of causes as sentences, as a diagram and as JSON.

pub mod diagram;
mod event;
mod factors;
pub mod focus;
mod obstacles;
pub mod remarks;
pub mod report;
pub mod text;
