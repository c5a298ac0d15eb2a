//! The sentences of the narration. [`headline`] has the priorities of the headline, and [`line`](mod@line) those of the
//! sentence below it. [`brief`] describes one event. They only word what the core has decided.

pub mod advice;
pub mod brief;
pub mod catch_up;
pub mod defeat;
pub mod disks;
pub mod election;
pub mod headline;
pub mod last_event;
pub mod last_move;
pub mod leadership;
pub mod line;
pub mod membership;
pub mod moment;
pub mod obstacles;
pub mod reads;
pub mod refusals;
pub mod replication;
pub mod requests;
pub mod stable_focus;
pub mod stall;
pub mod statement;
pub mod summary;
pub(crate) mod support;
pub mod violation;
pub mod winner;
pub mod write_names;
pub mod writes;
