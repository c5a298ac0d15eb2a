//! The sources of the stage: a run, one node's view of it, the story, an election by hand, and an imported log.
//!
//! Each implements [`Source`](interface::Source), and `choice.rs` selects one. The shared regions draw what the source
//! provides without asking which one it is; `tests/app/stage_sources.rs` enforces that.
//!
//! To add something to the stage, add a method with an empty default, or a field of `Badges` or `Controls`. It then
//! appears only in the sources that provide it, so a node's view and the story reveal nothing by accident.

pub mod choice;
mod election;
pub mod interface;
mod log;
mod node;
mod run;
mod story;
