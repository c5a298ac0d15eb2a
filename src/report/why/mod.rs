//! A chain of causes as sentences ([`text`]) and as JSON ([`report`]).

pub mod event;
pub mod factors;
pub mod focus;
pub mod obstacles;
pub mod remarks;
pub mod report;
pub mod text;
