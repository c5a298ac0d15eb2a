//! A *milestone* is a result in a run, such as a won election, a committed write or an installed snapshot. Everything
//! that tells the story of a run reads the same list of them, from `Session::milestones`.
//!
//! Milestones are found by comparing the cluster before and after an event, so it does not matter which mechanism has
//! caused one. The event's trace only adds reasons, and the few results that leave no state behind. A milestone depends
//! on nothing but its own event, so any part of a run can be examined without the rest.
//!
//! | File | Job |
//! |---|---|
//! | `kinds` | Defines [`Milestone`] |
//! | `observation`, `open_writes` | Keep what is needed of the cluster before an event |
//! | `leadership`, `logs`, `fates`, `clients`, `membership`, `refusals` | Compare it with the cluster after the event |
//! | `detection` | Runs those comparisons |
//! | `summary` | Shortens the milestones of several events to what a reader needs |

mod clients;
mod detection;
mod entries;
mod fates;
mod kinds;
mod leadership;
mod logs;
mod membership;
mod observation;
mod open_writes;
mod refusals;
mod summary;

pub use entries::{is_committed, is_retry, write_committed_before};
pub(crate) use entries::{log_entry, uncommitted_entries};
pub use fates::{WriteFate, fate_of_uncommitted};
pub use kinds::{
    DefeatCause, Entries, LogEntry, Milestone, Reached, Read, ReadBasis, Reconfiguration, Retry, StepDownReason,
};
pub use membership::has_uncommitted_configuration;
pub(crate) use membership::uncommitted_change;
pub(crate) use observation::Observation;
pub use open_writes::{doomed_writes, uncommitted_writes, undecided_writes};
pub(crate) use refusals::refusals_in;
pub use summary::{merge, summarise};
