//! The results and small arguments of the JavaScript package, as plain data.
//!
//! The names and comments here become its TypeScript declarations, so the names cannot change. `types.d.ts` declares
//! the types that are not generated. A [`Big`] is a 64-bit number as a decimal string.

use crate::raft::RoleKind;
use crate::scenario::v1::{self, Big};
use crate::session::Condition;
use crate::sim::{LossCause, WorkKind};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use tsify::Tsify;

/// An event that is waiting to run, such as the delivery of a message or the expiry of a timer.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Pending {
    /// The event's name, such as `link 2>3 #17` (message 17 from node 2 to node 3) or `timer 3 election timeout #4`.
    pub name: String,
    /// The time at which it is due, in microseconds.
    #[tsify(type = "Big")]
    pub at_us: Big,
    /// A description of the event.
    pub text: String,
    /// The node at which it runs. Clients are numbered from 101.
    pub node: u8,
    /// The sender; `null` if the event is not a message delivery.
    pub from: Option<u8>,
    /// The message's sequence number on its link, or the number of times that the timer has been set.
    pub number: u32,
    /// A command that you can pass to `apply` to run the event now.
    #[tsify(type = "Command")]
    pub run_now: v1::Command,
}

/// A non-negative integer below 2^64, given as a number or a decimal string.
#[derive(Clone, Copy)]
pub struct Whole(pub u64);

impl<'de> Deserialize<'de> for Whole {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        const EXPECTED: &str =
            "expected an integer from 0 to 18446744073709551615; use a bigint or a string for 2^53 and above";
        #[derive(Deserialize)]
        #[serde(untagged)]
        enum Form {
            Number(u64),
            Text(Big),
        }
        match Form::deserialize(deserializer) {
            Ok(Form::Number(number)) if number < 1 << 53 => Ok(Self(number)),
            Ok(Form::Text(Big(number))) => Ok(Self(number)),
            _ => Err(serde::de::Error::custom(EXPECTED)),
        }
    }
}

/// The limits of `run`, which stops at the first one that it reaches.
#[derive(Default, Deserialize, Tsify)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Options {
    /// The virtual time at which to stop, in microseconds.
    #[tsify(optional, type = "Whole")]
    pub until: Option<Whole>,
    /// The maximum number of events. The default is 1,000,000.
    #[tsify(optional)]
    pub max_events: Option<u32>,
    /// A condition on which to stop. Its `offset` is a Raft index from 1, or a KRaft offset from 0.
    #[tsify(optional)]
    pub condition: Option<Condition>,
}

/// Why a run stopped, and after how many events.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Stopped {
    /// `condition`: the condition holds. `events`: the call has run `maxEvents` events. `time`: the clock has reached
    /// `until`. `violation`: a safety property was violated during this call. `end`: no event is pending, or the run
    /// has reached its limit of 10,000,000 events.
    #[tsify(type = "\"condition\" | \"events\" | \"time\" | \"violation\" | \"end\"")]
    pub reason: &'static str,
    #[tsify(type = "Big")]
    pub events: Big,
}

/// A question for `ask` about the current state. `offset` is a Raft index from 1, or a KRaft offset from 0.
///
/// If nodes hold different entries at `offset`, the answer is about the committed one. If there is none, it is about
/// the leader's entry or, failing that, the entry with the latest term.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[expect(clippy::enum_variant_names, reason = "these are the questions as JavaScript has them")]
pub enum Asked {
    /// Why is this entry not committed? `offset` is a Raft index from 1, or a KRaft offset from 0.
    WhyNotCommitted {
        #[tsify(type = "Whole")]
        offset: Whole,
    },
    /// Why can this node not be elected?
    WhyNotElected { node: u32 },
    /// Why can no node be elected?
    WhyNobodyElected,
}

/// The state of the cluster.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct State {
    pub protocol: &'static str,
    #[tsify(type = "Big")]
    pub position: Big,
    #[tsify(type = "Big")]
    pub now_us: Big,
    /// The leader with the highest term or epoch; `null` if there is none.
    pub leader: Option<u8>,
    pub nodes: Vec<Node>,
    /// The messages in flight.
    pub messages: Vec<Message>,
    pub clients: Vec<Client>,
}

/// A leader's replication state for one node.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Peer {
    pub node: u8,
    pub is_voter: bool,
    /// The number of entries known to match the leader's log: Raft's matchIndex, or KRaft's end offset.
    #[tsify(type = "Big | null")]
    pub matched: Option<Big>,
    /// Raft's nextIndex; `null` for the leader itself, and in KRaft, where followers fetch.
    #[tsify(type = "Big | null")]
    pub next: Option<Big>,
    /// When the leader last heard from the node, in microseconds on the leader's clock.
    #[tsify(type = "Big | null")]
    pub heard_us: Option<Big>,
}

/// A client of the cluster, and the outcomes of its requests as it knows them.
#[derive(Serialize, Tsify)]
pub struct Client {
    /// The client's number, from 101.
    pub client: u8,
    pub requests: Vec<Asking>,
}

/// A client's request.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Asking {
    pub number: u32,
    pub text: String,
    /// The number of times that the client has sent the request.
    pub attempts: u8,
    /// What the client knows. `waits`: the request is queued behind an earlier one. `asked`: it was sent, and is not
    /// yet complete. `committed`: it succeeded. `refused`: every attempt was rejected. `unknown`: the client gave up,
    /// but a node may have accepted the request.
    #[tsify(type = "\"waits\" | \"asked\" | \"committed\" | \"refused\" | \"unknown\"")]
    pub outcome: &'static str,
    /// The index or offset at which the request was committed; otherwise `null`.
    #[tsify(type = "Big | null")]
    pub offset: Option<Big>,
}

/// A log entry.
#[derive(Serialize, Tsify)]
pub struct Entry {
    /// The entry's position: a Raft index from 1, or a KRaft offset from 0.
    #[tsify(type = "Big")]
    pub offset: Big,
    /// The term (in KRaft, the epoch) in which the entry was created.
    pub epoch: u32,
    /// A description of the entry's content.
    pub text: String,
}

/// Selects messages by sender and receiver. An omitted field matches any node.
#[derive(Default, Deserialize, Tsify)]
#[serde(default, deny_unknown_fields)]
pub struct Ends {
    /// The sender.
    #[tsify(optional)]
    pub from: Option<u8>,
    /// The receiver.
    #[tsify(optional)]
    pub to: Option<u8>,
}

/// The state of a node.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Node {
    pub node: u8,
    pub name: String,
    pub is_up: bool,
    pub is_paused: bool,
    /// Its role; `null` while it is down.
    #[tsify(type = "RoleWord | null")]
    pub role: Option<RoleKind>,
    /// Its current term (in KRaft, its epoch).
    pub epoch: u32,
    pub leader: Option<u8>,
    /// The candidate that it voted for in its current term (votedFor); `null` if it has not voted.
    pub voted: Option<u8>,
    /// Its log as `[term, count]` pairs: `[[1, 3], [3, 1]]` is three entries of term 1, followed by one of term 3.
    pub log: Vec<(u32, u32)>,
    /// The index or offset at which `log` starts. A snapshot covers the entries before it.
    #[tsify(type = "Big")]
    pub log_start: Big,
    /// The contents of its key-value state machine, under the numeric keys that commands use; empty while it is down.
    #[tsify(type = "Record<string, Big>")]
    pub state_machine: BTreeMap<String, Big>,
    /// Its commit index in Raft, or its high watermark in KRaft; `null` if unknown.
    #[tsify(type = "Big | null")]
    pub committed: Option<Big>,
    /// If it is the leader, its replication state for each node, including itself.
    pub peers: Vec<Peer>,
    /// All its variables as text, under the protocol's own names.
    #[tsify(type = "Record<string, string>")]
    pub fields: BTreeMap<&'static str, String>,
    pub disk: NodeDisk,
}

/// A node's disk, and the slow work that the node waits for, such as a sync. Times are in microseconds.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct NodeDisk {
    /// The current settings; those at their defaults are omitted.
    #[tsify(type = "Disk")]
    pub settings: v1::Disk,
    #[tsify(type = "Big | null")]
    pub stalled_until_us: Option<Big>,
    /// The work that keeps the node from handling anything else; `null` if there is none.
    pub busy: Option<Work>,
    pub background_sync: Option<Work>,
    /// The number of tasks and messages that are ready to be handled.
    pub queued: usize,
    /// The number of outgoing messages that it holds back until its work is finished.
    pub withheld: usize,
    /// The index or offset of the first entry that a power failure would lose.
    #[tsify(type = "Big | null")]
    pub first_unsynced: Option<Big>,
    /// When its backup was taken.
    #[tsify(type = "Big | null")]
    pub backup_us: Option<Big>,
    /// The ways in which it has lost acknowledged data. Raft assumes that this never happens.
    #[tsify(type = "(\"wiped\" | \"unsynced\" | \"backup\" | \"damaged\")[]")]
    pub losses: Vec<LossCause>,
}

/// Work that takes a node some time: syncing its disk, applying entries, or taking or installing a snapshot.
#[derive(Serialize, Tsify)]
pub struct Work {
    #[tsify(type = "\"sync\" | \"apply\" | \"snapshot\"")]
    pub kind: WorkKind,
    #[tsify(type = "Big")]
    pub start_us: Big,
    #[tsify(type = "Big")]
    pub end_us: Big,
}

/// A message in flight. Clients of the cluster are numbered from 101.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Message {
    pub name: String,
    pub from: u8,
    pub to: u8,
    /// Its sequence number on the link, from 1.
    pub number: u32,
    /// Whether it is the duplicate of another message.
    pub is_copy: bool,
    /// Its arrival time in microseconds; `null` while it is held back.
    #[tsify(type = "Big | null")]
    pub at_us: Option<Big>,
    pub text: String,
    pub is_held: bool,
    /// All its fields as text, under the protocol's own names.
    #[tsify(type = "Record<string, string>")]
    pub fields: BTreeMap<&'static str, String>,
}

/// One event of a run, as listed by `trace`.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Line {
    /// The event's number, which is the position after it.
    #[tsify(type = "Big")]
    pub step: Big,
    #[tsify(type = "Big")]
    pub at_us: Big,
    #[tsify(type = "\"began\" | \"command\" | \"delivery\" | \"timer\" | \"task\" | \"client\"")]
    pub kind: &'static str,
    pub text: String,
    /// The relevant section of the paper or KIP; may be empty.
    pub reference: &'static str,
    /// What the nodes did and decided during the event, in order.
    pub notes: Vec<Noted>,
}

/// A node's report of one action or decision, such as granting a vote.
#[derive(Serialize, Tsify)]
pub struct Noted {
    pub node: u8,
    /// A stable code, which does not change when the text is reworded.
    pub code: String,
    /// The values on which the decision was based. Numbers of 2^53 and above are strings.
    #[tsify(type = "Record<string, unknown>")]
    pub args: Map<String, Value>,
    pub text: String,
    pub reference: &'static str,
}

/// The explanation of an event: what happened, the relevant section of the paper or KIP, and the rule that applied.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Said {
    pub text: String,
    pub reference: &'static str,
    pub rule: Option<&'static str>,
    pub notes: Vec<Noted>,
}

/// The answer to a question. If no cause was found, its code is `unknown`.
///
/// If too few voters are available, `args.need` is the number required. During joint consensus, the answer counts only
/// the voters of the configuration, old or new, that lacks a majority.
#[derive(Serialize, Tsify)]
pub struct Reason {
    /// A stable code, which does not change when the text is reworded.
    pub code: String,
    /// The nodes and values on which the answer is based.
    #[tsify(type = "Record<string, unknown>")]
    pub args: Map<String, Value>,
    pub text: String,
    pub reference: &'static str,
}

/// The result of a command.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Done {
    pub text: String,
    /// The reason code if the node rejected the request; otherwise `null`.
    pub refused: Option<String>,
    /// The nodes' actions and decisions, in order.
    pub notes: Vec<Noted>,
}

/// The messages sent during a run, and the time with and without a leader.
#[derive(Serialize, Tsify)]
pub struct Costs {
    /// The number of messages sent, by category. Raft's are `votes`, `entries and responses`, `heartbeats` and
    /// `client requests`. KRaft's are `votes`, `BeginQuorumEpoch`, `EndQuorumEpoch`, `records`,
    /// `fetches without records` and `client requests`.
    #[tsify(type = "Record<string, number>")]
    pub sent: BTreeMap<&'static str, u32>,
    /// Each node's total time as leader, in the order in which the nodes first led.
    pub led: Vec<Led>,
    /// The time without a leader, in microseconds.
    #[tsify(type = "Big")]
    pub nobody_us: Big,
}

/// A node's time as leader, in microseconds.
#[derive(Serialize, Tsify)]
pub struct Led {
    pub node: u8,
    #[tsify(type = "Big")]
    pub us: Big,
}

/// A request that you make up for `wouldAnswer`. `from` is the sender, and `term` is its term or epoch.
///
/// In `vote` and KRaft's `fetch`, `last_term` is the term of the sender's last entry, and `last` is its last index (in
/// KRaft, its log end offset). In Raft's `append`, `prev_term`, `prev` and `commit` are the paper's prevLogTerm,
/// prevLogIndex and leaderCommit, and `entries` lists the terms of the new entries.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Heard {
    /// A vote request, or a pre-vote request.
    Vote {
        from: u32,
        /// The candidate's term or epoch.
        term: u32,
        /// The term of its last entry.
        #[serde(default)]
        last_term: u32,
        /// The end of its log: Raft's last index, or KRaft's end offset.
        #[serde(default)]
        last: u32,
        #[serde(default)]
        pre_vote: bool,
    },
    /// Raft's AppendEntries. Without entries, it is a heartbeat.
    Append {
        from: u32,
        term: u32,
        /// The term of the entry before the new ones (prevLogTerm).
        #[serde(default)]
        prev_term: u32,
        /// The index of the entry before the new ones (prevLogIndex).
        #[serde(default)]
        prev: u32,
        /// The terms of the new entries.
        #[serde(default)]
        entries: Vec<u32>,
        /// The leader's commit index.
        #[serde(default)]
        commit: u32,
    },
    /// KRaft's Fetch, which requests the records after the end of the sender's log.
    Fetch {
        from: u32,
        term: u32,
        #[serde(default)]
        last_term: u32,
        #[serde(default)]
        last: u32,
    },
}

/// A violation of a safety property.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Violated {
    pub property: &'static str,
    #[tsify(type = "Big")]
    pub step: Big,
    pub node: u8,
    pub text: String,
}

/// Hashes for comparing runs, each as sixteen hexadecimal digits.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Digest {
    /// Covers the current state.
    pub state: String,
    /// Covers the nodes' changes and messages so far.
    pub protocol: String,
    /// Also covers the timing of those changes and messages.
    pub run: String,
}

/// Where a replay was first found to differ from the run that was shared.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Differs {
    /// The index, from 0, of the first command at which the replay was found to differ; `null` if the difference arose
    /// after the last command.
    pub command: Option<u32>,
}

/// What `hunt` searches for, and in which clusters.
#[derive(Default, Deserialize, Tsify)]
#[serde(default, deny_unknown_fields)]
pub struct Wanted {
    /// Searches only this cluster, with a different seed for each run. By default, the clusters are random.
    #[tsify(optional, type = "Scenario")]
    pub scenario: Option<v1::Scenario>,
    /// Searches only clusters with this protocol.
    #[tsify(optional)]
    pub protocol: Option<v1::ProtocolName>,
    /// The name of a rule to disable, such as `compare_logs`, or of a rule variant to use.
    #[tsify(optional)]
    pub off: Option<String>,
    /// The condition to search for. By default, the search looks for a violation of a safety property. The condition's
    /// `offset` counts from 1 if the search is limited to Raft, and otherwise from 0.
    #[tsify(optional)]
    pub condition: Option<Condition>,
    /// The seed of the search. The same seed finds the same run.
    #[tsify(optional, type = "Whole")]
    pub seed: Option<Whole>,
}

/// An action of a run, and what would have happened without it.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Need {
    /// The time of the action, in microseconds.
    #[tsify(type = "Big")]
    pub at_us: Big,
    /// A description of the action.
    pub act: String,
    /// A description of the state at the current position if the action had been omitted.
    pub without: String,
}
