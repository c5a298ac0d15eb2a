//! Builds the sentences of the narration from a run. [`summary`] is the entry point.

mod aftermath;
pub(crate) mod answer;
pub(crate) mod brief;
mod disks;
pub(crate) mod election;
mod faults;
pub(crate) mod headline;
pub mod last_event;
mod leadership;
mod news;
mod reactions;
mod results;
pub(crate) mod situation;
pub(crate) mod stall;
mod statement;
pub mod summary;
mod write_names;
mod writes;
