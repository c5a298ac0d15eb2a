//! What comes out of the package, and small things that go in, as plain data. `types.d.ts` holds the scenario's own.

use crate::raft::RoleKind;
use crate::scenario::v1::{self, Big};
use crate::session::Condition;
use crate::sim::{LossCause, WorkKind};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use tsify::Tsify;

/// Something that can happen next.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Pending {
    /// Its name: `link 2>3 #17`, `timer 3 election timeout #4`.
    pub name: String,
    /// When it is due, in microseconds.
    #[tsify(type = "Big")]
    pub at_us: Big,
    /// What it is.
    pub text: String,
    /// Where it happens: a node, or a client from 101 on.
    pub node: u8,
    /// Who sent it; `null` if it is no message.
    pub from: Option<u8>,
    /// Its number on its link, or how often its timer was armed.
    pub number: u32,
    /// The command that makes it happen now.
    #[tsify(type = "Command")]
    pub run_now: v1::CurrentCommand,
}

/// A whole number below 2^64, as a number or as text.
#[derive(Clone, Copy)]
pub struct Whole(pub u64);

impl<'de> Deserialize<'de> for Whole {
    fn deserialize<D: Deserializer<'de>>(source: D) -> Result<Self, D::Error> {
        const EXPECTED: &str =
            "expected an integer from 0 to 18446744073709551615; use a bigint or a string for 2^53 and above";
        #[derive(Deserialize)]
        #[serde(untagged)]
        enum Form {
            Number(u64),
            Text(Big),
        }
        match Form::deserialize(source) {
            Ok(Form::Number(number)) if number < 1 << 53 => Ok(Self(number)),
            Ok(Form::Text(Big(number))) => Ok(Self(number)),
            _ => Err(serde::de::Error::custom(EXPECTED)),
        }
    }
}

/// When a run stops. The first that is so counts.
#[derive(Default, Deserialize, Tsify)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Options {
    /// At this time, in microseconds.
    #[tsify(optional, type = "Whole")]
    pub until: Option<Whole>,
    /// After so many events; a million without.
    #[tsify(optional)]
    pub max_events: Option<u32>,
    /// When this is so.
    #[serde(deserialize_with = "super::preview::condition")]
    #[tsify(optional, type = "Condition | PreviewCondition")]
    pub condition: Option<Condition>,
}

/// Why a run stopped, and after how many events.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Stopped {
    #[tsify(type = "\"condition\" | \"events\" | \"time\" | \"violation\" | \"end\"")]
    pub reason: &'static str,
    #[tsify(type = "Big")]
    pub events: Big,
}

/// A question about this moment.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[expect(clippy::enum_variant_names, reason = "these are the questions as JavaScript has them")]
pub enum Asked {
    /// Why is this entry not committed? Entries are counted as the protocol does.
    WhyNotCommitted {
        #[tsify(type = "Whole")]
        offset: Whole,
    },
    /// Why can this node not be elected?
    WhyNotElected { node: u32 },
    /// Why can nobody be elected?
    WhyNobodyElected,
}

/// The cluster at a moment.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct State {
    pub protocol: &'static str,
    #[tsify(type = "Big")]
    pub position: Big,
    #[tsify(type = "Big")]
    pub now_us: Big,
    /// Who leads: the leader with the highest epoch.
    pub leader: Option<u8>,
    pub nodes: Vec<Node>,
    /// The messages in flight.
    pub messages: Vec<Message>,
    pub clients: Vec<Client>,
}

/// What a leader knows of a node.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Peer {
    pub node: u8,
    pub is_voter: bool,
    /// How much of its log is known to be the leader's.
    #[tsify(type = "Big | null")]
    pub matched: Option<Big>,
    /// The next entry that is sent to it; `null` where nodes fetch entries themselves.
    #[tsify(type = "Big | null")]
    pub next: Option<Big>,
    /// When it was last heard, by the leader's clock.
    #[tsify(type = "Big | null")]
    pub heard_us: Option<Big>,
}

/// A client of the cluster, and what it knows of its requests.
#[derive(Serialize, Tsify)]
pub struct Client {
    /// Its number, from 101.
    pub client: u8,
    pub requests: Vec<Asking>,
}

/// A client's request.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Asking {
    pub number: u32,
    pub text: String,
    pub attempts: u8,
    #[tsify(type = "\"waits\" | \"asked\" | \"committed\" | \"refused\" | \"unknown\"")]
    pub outcome: &'static str,
    /// Where it is committed.
    #[tsify(type = "Big | null")]
    pub offset: Option<Big>,
}

/// An entry of a log.
#[derive(Serialize, Tsify)]
pub struct Entry {
    /// Its place, as the protocol counts: an offset from 0, or an index from 1.
    #[tsify(type = "Big")]
    pub offset: Big,
    pub epoch: u32,
    /// What it holds.
    pub text: String,
}

/// Whose messages are meant.
#[derive(Default, Deserialize, Tsify)]
#[serde(default, deny_unknown_fields)]
pub struct Ends {
    /// Who sent them.
    #[tsify(optional)]
    pub from: Option<u8>,
    /// Who gets them.
    #[tsify(optional)]
    pub to: Option<u8>,
}

/// A node.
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
    /// Its epoch or term.
    pub epoch: u32,
    pub leader: Option<u8>,
    pub voted: Option<u8>,
    /// The entries that it retains, as runs: an epoch or term, and how many records have it.
    pub log: Vec<(u32, u32)>,
    /// The index or offset at which `log` starts. A snapshot covers the entries before it.
    #[tsify(type = "Big")]
    pub log_start: Big,
    /// The values of its state machine, by the numeric keys of commands; empty while it is down.
    #[tsify(type = "Record<string, Big>")]
    pub state_machine: BTreeMap<String, Big>,
    /// Up to where it knows records to be committed.
    #[tsify(type = "Big | null")]
    pub committed: Option<Big>,
    /// What it knows of each node while it leads, itself included.
    pub peers: Vec<Peer>,
    /// Every field by the protocol's own name, for people.
    #[tsify(type = "Record<string, string>")]
    pub fields: BTreeMap<&'static str, String>,
    pub disk: NodeDisk,
}

/// A node's disk, and the work that it waits for. Times are microseconds.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct NodeDisk {
    /// The current settings; those at their defaults are omitted.
    #[tsify(type = "Disk")]
    pub settings: v1::Disk,
    #[tsify(type = "Big | null")]
    pub stalled_until_us: Option<Big>,
    /// The work that blocks its executor.
    pub busy: Option<Work>,
    pub background_sync: Option<Work>,
    /// The number of tasks and messages that are ready to be handled.
    pub queued: usize,
    /// The number of outgoing messages that wait for work to end.
    pub withheld: usize,
    /// The index or offset of the first entry that a power failure would lose.
    #[tsify(type = "Big | null")]
    pub first_unsynced: Option<Big>,
    /// When its backup was taken.
    #[tsify(type = "Big | null")]
    pub backup_us: Option<Big>,
    /// How it has lost acknowledged data. Any item puts the run outside Raft's assumptions.
    #[tsify(type = "(\"wiped\" | \"unsynced\" | \"backup\" | \"damaged\")[]")]
    pub losses: Vec<LossCause>,
}

/// Work in progress.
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
    /// Its number on the link, from 1.
    pub number: u32,
    /// Whether it is the copy of a message that arrives twice.
    pub is_copy: bool,
    /// When it arrives; `null` while it is held.
    #[tsify(type = "Big | null")]
    pub at_us: Option<Big>,
    pub text: String,
    pub is_held: bool,
    /// Every field by the protocol's own name.
    #[tsify(type = "Record<string, string>")]
    pub fields: BTreeMap<&'static str, String>,
}

/// A step.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Line {
    /// The position after it.
    #[tsify(type = "Big")]
    pub step: Big,
    #[tsify(type = "Big")]
    pub at_us: Big,
    #[tsify(type = "\"began\" | \"command\" | \"delivery\" | \"timer\" | \"task\" | \"client\"")]
    pub kind: &'static str,
    pub text: String,
    /// Where to read more; may be empty.
    pub reference: &'static str,
    /// Everything that nodes did and decided in it, in order.
    pub notes: Vec<Noted>,
}

/// Something that a node did or decided.
#[derive(Serialize, Tsify)]
pub struct Noted {
    pub node: u8,
    /// Its name, which stays when the text is worded anew.
    pub code: String,
    /// The numbers that decided it.
    #[tsify(type = "Record<string, unknown>")]
    pub args: Map<String, Value>,
    pub text: String,
    pub reference: &'static str,
}

/// What happened in a step, where to read more, and the rule behind it.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Said {
    pub text: String,
    pub reference: &'static str,
    pub rule: Option<&'static str>,
    pub notes: Vec<Noted>,
}

/// The answer to a question.
#[derive(Serialize, Tsify)]
pub struct Reason {
    /// Its name, which stays when the text is worded anew.
    pub code: String,
    /// The nodes and numbers that decided it.
    #[tsify(type = "Record<string, unknown>")]
    pub args: Map<String, Value>,
    pub text: String,
    pub reference: &'static str,
}

/// What came of a command.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Done {
    pub text: String,
    /// Why the node refused what it was asked for; `null` if it did it.
    pub refused: Option<String>,
    /// Everything that nodes did and decided, in order.
    pub notes: Vec<Noted>,
}

/// What a run has cost.
#[derive(Serialize, Tsify)]
pub struct Costs {
    /// How many messages of each kind were sent.
    #[tsify(type = "Record<string, number>")]
    pub sent: BTreeMap<&'static str, u32>,
    /// Who led, the first leader first.
    pub led: Vec<Led>,
    /// How long nobody led, in microseconds.
    #[tsify(type = "Big")]
    pub nobody_us: Big,
}

/// How long a node led.
#[derive(Serialize, Tsify)]
pub struct Led {
    pub node: u8,
    #[tsify(type = "Big")]
    pub us: Big,
}

/// A message that nobody has sent. Places are counted as the protocol does.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Heard {
    /// A candidate asks for a vote, or only whether it would get one.
    Vote {
        from: u32,
        /// The candidate's term or epoch.
        term: u32,
        /// The term of its last entry.
        #[serde(default)]
        last_term: u32,
        /// Where its log ends.
        #[serde(default)]
        last: u32,
        #[serde(default)]
        pre_vote: bool,
    },
    /// Raft: a leader sends entries, or a heartbeat.
    Append {
        from: u32,
        term: u32,
        /// The term of the entry before them.
        #[serde(default)]
        prev_term: u32,
        /// The index of the entry before them.
        #[serde(default)]
        prev: u32,
        /// Their terms.
        #[serde(default)]
        entries: Vec<u32>,
        /// The leader's commit index.
        #[serde(default)]
        commit: u32,
    },
    /// `KRaft`: a node asks for what comes after its log.
    Fetch {
        from: u32,
        term: u32,
        #[serde(default)]
        last_term: u32,
        #[serde(default)]
        last: u32,
    },
}

/// A safety property that was broken.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Violated {
    pub property: &'static str,
    #[tsify(type = "Big")]
    pub step: Big,
    pub node: u8,
    pub text: String,
}

/// Digests, as sixteen hexadecimal digits each.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Digest {
    pub state: String,
    pub protocol: String,
    pub run: String,
}

/// Where a replay first differs from the run that was shared: by this command (from 0), or, without one, by the moment.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Differs {
    pub command: Option<u32>,
}

/// What to hunt for, and in which clusters.
#[derive(Default, Deserialize, Tsify)]
#[serde(default, deny_unknown_fields)]
pub struct Wanted {
    /// Only in this cluster, with other chance each time; without it, in clusters of every kind.
    #[tsify(optional, type = "Scenario")]
    pub scenario: Option<v1::CurrentScenario>,
    /// Only in clusters with this protocol.
    #[tsify(optional)]
    pub protocol: Option<v1::ProtocolName>,
    /// A rule to disable or a rule variant, by its name in scenarios.
    #[tsify(optional)]
    pub off: Option<String>,
    /// What has to hold; without it, a safety property has to be broken.
    #[tsify(optional)]
    pub condition: Option<Condition>,
    /// The seed of the first run.
    #[tsify(optional, type = "Whole")]
    pub seed: Option<Whole>,
}

/// Something that was done in a run.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Need {
    /// When, in microseconds.
    #[tsify(type = "Big")]
    pub at_us: Big,
    pub act: String,
    /// How things would stand at the moment of the run if it had not been done.
    pub without: String,
}
