//! Builds the sentences of the narration from a run. [`summary`] is the entry point.

pub(crate) mod answer;
pub(crate) mod brief;
mod disks;
mod earlier_terms;
pub(crate) mod election;
pub(crate) mod headline;
pub mod last_event;
pub(crate) mod lost_write;
mod news;
pub(crate) mod stall;
pub mod summary;
mod write_names;
