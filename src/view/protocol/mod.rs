//! The data of the protocol view: state, next events, rules, sequence diagram and event executors.

pub mod diagram;
pub mod executor;
pub mod forecast;
pub mod mirror;
pub mod narration;
pub mod next;
pub mod rules;
pub mod sequence;
pub mod state;
mod transition;
mod values;

pub use transition::Transition;
