//! Builds the sentences of the narration from a run. [`summary`] is the entry point.

pub(crate) mod answer;
pub(crate) mod brief;
mod disks;
pub(crate) mod election;
pub(crate) mod headline;
pub mod last_event;
pub(crate) mod lost_write;
pub(crate) mod stall;
pub mod summary;
