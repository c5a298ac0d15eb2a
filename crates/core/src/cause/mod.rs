//! Answers a question such as "Why was this write lost?" with a [`Chain`] of the few events that led to it.
//!
//! An [`Inquiry`] first follows the run's history backwards to find those events. An [`Investigation`] then replays the
//! run without each suspected [`Factor`], such as a crash, to test which of them are really causes.
//!
//! In this module, a `step` is a position in the run: the number of steps taken so far. The step of an event is the
//! position right after it.
//!
//! | File | Job |
//! |---|---|
//! | `journal` | Replays the run, and records which event supplied each vote, entry and commit |
//! | `builder` | Collects the links of a chain, and the clues to its causes |
//! | `elections`, `defeats`, `succession`, `entries`, `violations`, `waiting`, `requests`, `results` | Follow the journal back for one topic |
//! | `obstacles` | Finds out why a message did not arrive |
//! | `factor`, `lifetime`, `repair` | List the possible causes (faults, requests and settings), and omit one |
//! | `endings` | Adds the end of each fault that a chain shows |
//! | `blame`, `replay`, `verdict` | Choose the suspects, replay the run without them, and decide |
//! | `interruptions` | Finds the crashes, pauses and disk stalls that a violation needed |
//! | `deviation` | Replays the run under the standard rules until it differs |
//! | `inquiry`, `investigation` | List the questions that can be asked at a position, and answer one |

mod blame;
mod builder;
mod chain;
mod defeats;
mod deviation;
mod elections;
mod endings;
mod entries;
mod factor;
mod inquiry;
mod interruptions;
mod investigation;
mod journal;
mod lifetime;
mod obstacles;
mod recovery;
mod repair;
mod replay;
mod requests;
mod results;
mod succession;
mod verdict;
mod violations;
mod waiting;

pub use blame::REPLAYED_EVENTS_MAX;
pub use builder::main_input;
pub use chain::{
    Blame, Chain, Claim, Effect, EntryId, Event, Hop, Link, Loss, Premise, Remark, Response, SENTENCES_MAX, Topic,
};
pub use deviation::{Difference, LeaderProtection, Variable};
pub use factor::{Factor, FactorKind, Part};
pub use inquiry::{Focus, Inquiry};
pub use investigation::Investigation;
pub use journal::EVENTS_MAX;
pub use results::ResultQuestion;
