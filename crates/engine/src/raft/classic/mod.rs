//! Raft as in the paper, in which the leader pushes entries to its followers.
//!
//! The rules and the messages use the names of Figure 2 of the extended paper. Section numbers refer to that paper
//! unless Ongaro's dissertation is named. Start reading with the handlers of the two RPCs.
//!
//! | Figure 2 | File |
//! | --- | --- |
//! | RequestVote RPC | `request_vote` |
//! | AppendEntries RPC | `append_entries` |
//! | State, and rules for all servers | `replica`, `state` |
//! | Rules for candidates | `election` |
//! | Rules for leaders, and their volatile state | `replicate`, `leader_state` |
//!
//! | Other topic | File |
//! | --- | --- |
//! | Messages | `message`, `arguments`, `entry_id` |
//! | PreVote | `pre_vote` |
//! | Membership changes | `members`, `change` |
//! | Snapshots | `snapshot`, `install` |
//! | Leadership transfer | `transfer` |
//! | Reads, and pending client requests | `reads`, `waiting` |
//! | A leader's state for changes, transfers and reads | `extensions` |
//! | Settings, disabled rules and variants | `settings`, `options`, `rule`, `variant` |
//! | Notes, and the rules that are displayed | `note`, `rulebook` |
//! | Edits of the state | `edit` |
//!
//! The log type, which Raft shares with KRaft, counts offsets from 0, so the entry with index `i` has offset `i - 1`.
//! The last index and commitIndex are therefore exclusive end offsets. That type also groups entries into batches, as
//! KRaft needs, but here every entry is a batch of its own.
//!
//! Most functions take `cx`, the context. It provides the time and the settings, and collects the node's effects, such
//! as the messages to send.
//!
//! Three mechanisms that are not part of Raft appear in most files:
//!
//! - `check!` evaluates a rule's condition and `applied!` marks its action. Both record the rule for the user
//!   interface.
//! - `cx.note` records a decision and its reason as a [`Note`], which the user interface turns into a sentence.
//! - `self.options` tells whether the user has disabled a [`Rule`](super::Rule) or selected a [`Variant`], to see
//!   what then breaks.
//!   By default, `enforces` is always true and `has_variant` is always false.

mod append_entries;
mod arguments;
mod change;
mod edit;
mod election;
mod entry_id;
mod extensions;
mod install;
mod leader_state;
mod members;
pub(super) mod message;
mod no_op;
pub(super) mod note;
mod options;
mod pre_vote;
mod progress;
mod reads;
mod replica;
mod replicate;
mod request_vote;
pub(super) mod rulebook;
mod settings;
mod snapshot;
mod state;
mod transfer;
mod variant;
mod waiting;

pub use arguments::{
    AppendEntries, AppendEntriesResponse, AppendOutcome, InstallSnapshot, InstallSnapshotResponse, Phase, RequestVote,
    RequestVoteResponse,
};
pub use entry_id::EntryId;
pub use members::{Configuration, Members};
pub use message::{ClassicMessage, MessageKind};
pub use note::{Cause, ChangeEnd, Note, Refusal};
pub use options::{Revision, RuleOptions};
pub use progress::Progress;
pub use replica::ClassicReplica;
pub use settings::{Backtracking, ClassicSettings, Reads, Rules, WhenRefused};
pub use snapshot::Snapshot;
pub use state::{Disk, Role, Tally};
pub use variant::{Impact, Quorum, Variant};
