//! Raft as in the paper: leaders push.
//!
//! The words are the paper's: *term*, *index* (from 1), *commitIndex*, *nextIndex*, *matchIndex*. Sources: the extended
//! paper (figure 2, §5, §8), and the dissertation for PreVote (§9.6) and CheckQuorum (§6.2). Section numbers in this
//! folder's comments are the paper's unless the dissertation is named.
//!
//! | file | holds |
//! | --- | --- |
//! | `settings` | timeouts, backtracking, rules beyond the paper |
//! | `message` | requests and answers |
//! | `state` | roles, the transition table, what is kept on disk |
//! | `replica` | the server itself: transitions, and what each role does when looked at |
//! | `vote` | elections |
//! | `replicate`, `append` | log replication on the leader and on a follower |
//! | `members`, `change` | who belongs to the cluster, and how a leader changes that |
//! | `snapshot`, `install` | what stands in the place of old entries, and how a follower gets it |
//! | `transfer` | a leader hands over |
//! | `reads`, `waiting` | reads that need no entry, and what clients wait for |
//! | `duties` | what a leader keeps for all that |
//! | `rule`, `options` | the rules that can be disabled, and the choices of a run |
//! | `note` | reason codes |
//!
//! The shared log counts offsets from 0: the entry with index `i` stands at offset `i - 1`, and the last index is the
//! log's end offset, the commit index its exclusive one. Every entry is a batch of its own and is on disk before anything
//! follows from it.

mod append;
mod change;
mod duties;
mod edit;
mod install;
mod members;
pub(super) mod message;
pub(super) mod note;
mod options;
mod reads;
mod replica;
mod replicate;
mod rule;
pub(super) mod rulebook;
mod settings;
mod snapshot;
mod state;
mod transfer;
mod variant;
mod vote;
mod waiting;

pub use members::{Configuration, Members};
pub use message::{AppendOutcome, ClassicMessage, MessageKind};
pub use note::{Cause, ChangeEnd, Note, Refusal};
pub use options::{Revision, RuleOptions, RuleOptions as Off};
pub use replica::ClassicReplica;
pub use rule::Rule;
pub use settings::{Backtracking, ClassicSettings, Reads, Rules, WhenRefused};
pub use snapshot::{Place, Snapshot};
pub use state::{Disk, Progress, Role, Tally};
pub use variant::{Impact, Quorum, Variant};
