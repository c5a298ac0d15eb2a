//! Finds the chain of events that produced something in a run.
//!
//! | File | Job |
//! |---|---|
//! | `journal` | Replays the run, and records which event supplied each vote, entry and commit |
//! | `builder` | Collects the links of a chain, and the failures of communication that they depend on |
//! | `elections`, `entries`, `violations` | Follow the journal backwards for one topic |
//! | `faults`, `blame` | Match those failures to the user's faults, and replay the run without each |
//! | `deviation` | Replays the run under the standard rules until it differs |

mod blame;
mod builder;
mod chain;
mod deviation;
mod elections;
mod entries;
mod faults;
mod inquiry;
mod journal;
mod violations;

pub use blame::REPLAYED_EVENTS_MAX;
pub use chain::{Blame, Chain, Effect, EntryId, Event, Hop, Link, Loss, Remark, Response, SENTENCES_MAX, Topic};
pub use deviation::{Difference, Variable};
pub use inquiry::Inquiry;
pub use journal::EVENTS_MAX;
