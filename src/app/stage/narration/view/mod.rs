//! Builds the sentences of the narration from a run. [`headline`] has the priorities of the headline, [`brief`]
//! describes one event, and [`summary`] combines them.

pub(crate) mod advice;
pub(crate) mod answer;
pub(crate) mod brief;
mod catch_up;
pub(crate) mod defeat;
pub(crate) mod deviations;
mod disks;
mod election;
pub(crate) mod headline;
pub mod last_event;
mod leadership;
mod membership;
mod moment;
mod reads;
mod refusals;
mod replication;
pub(crate) mod requests;
pub(crate) mod stable_focus;
pub(crate) mod stall;
pub(crate) mod statement;
pub mod summary;
pub(crate) mod violation;
mod write_names;
mod writes;
