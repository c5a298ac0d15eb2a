//! A stored [run](crate::scenario::Run) as it appears in a JSON file and in the JavaScript package. [`Scenario`] is the
//! root. The doc comments also become the descriptions in the JSON schema and the TypeScript declarations.
//!
//! The types are frozen, and so are the defaults of omitted fields. A new field needs a default that preserves the
//! meaning of old files, and a new command goes at the end. 64-bit numbers are strings, because JavaScript would round
//! them.
//!
//! Some terms in the descriptions:
//!
//! - A *link* is the network connection from one node to another. A message is *named* by its link and its sequence
//!   number on that link. A duplicate has the number of the original, so `is_copy` tells them apart.
//! - A *step* is one simulated event, such as a delivery. A node handles it in *tasks*, which its *executor* runs.
//! - A *digest* is a [hash of the run or its state](crate::sim::Digests). A replay compares it with its own, to verify
//!   that it has reproduced the run.

use super::bounds::at_most;
use serde::{Deserialize, Serialize};

/// A `u64` that is a decimal string in JSON, and an integer in the binary form.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Big(pub u64);

impl Serialize for Big {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() { serializer.collect_str(&self.0) } else { serializer.serialize_u64(self.0) }
    }
}

impl<'de> Deserialize<'de> for Big {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            let text = String::deserialize(deserializer)?;
            let is_canonical = !text.is_empty()
                && text.bytes().all(|byte| byte.is_ascii_digit())
                && (text.len() == 1 || !text.starts_with('0'));
            match text.parse() {
                Ok(number) if is_canonical => Ok(Self(number)),
                _ => Err(serde::de::Error::custom("expected an integer below 2^64 as a string, such as \"7\"")),
            }
        } else {
            u64::deserialize(deserializer).map(Self)
        }
    }
}

/// A link's latency and fault rates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct Links {
    /// The minimum latency, in microseconds.
    pub latency_min_us: u32,
    /// The maximum latency, in microseconds.
    pub latency_max_us: u32,
    /// The loss probability, in parts per million.
    pub loss_ppm: u32,
    /// The duplication probability, in parts per million.
    pub duplicate_ppm: u32,
    /// The reordering probability, in parts per million.
    pub reorder_ppm: u32,
}

/// The bootstrap servers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Bootstrap {
    /// The static voters.
    Voters,
    /// None: the node waits for the leader to contact it.
    Nobody,
}

/// KRaft rules that can be disabled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct KRaftRules {
    /// A node requests pre-votes before it increments the epoch (KIP-996).
    pub pre_vote: bool,
    /// A leader resigns when no majority fetches from it any more.
    pub check_quorum: bool,
    /// A follower that has fetched from its leader rejects pre-votes.
    pub fetched_refuses_pre_vote: bool,
    /// A node votes at most once per epoch. Safety depends on this rule and those that follow.
    pub one_vote: bool,
    /// A vote is on disk before it is sent.
    pub vote_on_disk: bool,
    /// Voters reject candidates with less up-to-date logs.
    pub compare_logs: bool,
    /// The high watermark waits for a record of the leader's own epoch.
    pub own_epoch: bool,
    /// Observers do not count toward a majority.
    pub only_voters: bool,
    /// One voter changes at a time.
    pub one_change: bool,
}

/// KRaft's settings, under Kafka's names. Times are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct KRaft {
    /// `election.timeout.ms`.
    pub election_timeout_ms: u32,
    /// `fetch.timeout.ms`.
    pub fetch_timeout_ms: u32,
    /// `election.backoff.max.ms`.
    pub election_backoff_max_ms: u32,
    /// `request.timeout.ms`.
    pub request_timeout_ms: u32,
    /// `retry.backoff.ms`.
    pub retry_backoff_ms: u32,
    /// How long a leader lets a fetch wait for records.
    pub fetch_max_wait_ms: u32,
    /// `append.linger.ms`.
    pub linger_ms: u32,
    /// The observers.
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub observers: Vec<u8>,
    /// Whether observers flush what they append.
    pub observers_flush: bool,
    /// The bootstrap servers.
    pub bootstrap: Bootstrap,
    /// The quorum type.
    pub voters_from: VoterSource,
    /// Whether an observer asks to become a voter.
    pub auto_join: bool,
    /// Nodes whose address differs from the one in the voter set.
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub moved: Vec<u8>,
    /// The snapshot interval in committed records; 0 means manual.
    pub snapshot_every: u32,
    /// Rules that can be disabled.
    pub rules: KRaftRules,
}

/// The quorum type.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum VoterSource {
    /// Static: kraft.version 0.
    Configured,
    /// Static until an upgrade to kraft.version 1.
    Upgradable,
    /// Dynamic: kraft.version 1.
    Log,
}

/// How nextIndex backtracks after a rejection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Backtracking {
    /// One entry per rejection.
    OneByOne,
    /// The follower names its last index, or the term it has there and that term's first index.
    TermHint,
    /// Follower and leader name the last entry at which their logs may still agree.
    TwoSidedHint,
}

/// The behaviour of a candidate that a majority has rejected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Refused {
    /// It waits for its timeout.
    Waits,
    /// It becomes a follower of the same term.
    StepsDown,
}

/// Optional extensions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct ClassicRules {
    /// PreVote, with the lease rule.
    pub pre_vote: bool,
    /// A leader that hears from no majority within an election timeout steps down.
    pub check_quorum: bool,
    /// A leader appends a no-op entry at the start of its term.
    pub no_op: bool,
    /// A leader without an entry from its own term appends a no-op entry once a read or a membership change needs one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub no_op_on_demand: bool,
}

/// The settings of the paper's Raft. Times are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct Classic {
    /// The shortest election timeout.
    pub election_min_ms: u32,
    /// The longest election timeout.
    pub election_max_ms: u32,
    /// How often a leader sends heartbeats.
    pub heartbeat_ms: u32,
    /// The maximum number of entries per AppendEntries.
    pub batch: u8,
    /// The backtracking strategy for nextIndex.
    pub backtracking: Backtracking,
    /// The behaviour of a rejected candidate.
    pub refused: Refused,
    /// Optional extensions.
    pub rules: ClassicRules,
    /// Spare nodes, which start outside the configuration.
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub newcomers: Vec<u8>,
    /// The snapshot interval in applied entries; 0 means manual.
    pub snapshot_every: u32,
    /// How many entries before the end of its snapshot a node keeps.
    pub snapshot_keep: u32,
    /// The number of chunks per snapshot.
    pub snapshot_chunks: u8,
    /// The number of slow catch-up rounds after which adding a voter fails.
    pub catch_up_rounds: u8,
    /// The read mode.
    pub reads: Reads,
    /// The clock drift that leases tolerate, in percent.
    pub lease_drift_percent: u8,
    /// The maximum number of client sessions.
    pub sessions_max: u8,
    /// Disabled rules. Raft's guarantees need all of them.
    #[serde(deserialize_with = "at_most::<27, _, _>")]
    #[cfg_attr(test, schemars(length(max = 27)))]
    pub off: Vec<ClassicSwitch>,
    /// Whether a leader advances nextIndex when it sends entries. If false, it does so on the response, as in Figure 2.
    #[serde(skip_serializing_if = "is_true")]
    #[cfg_attr(test, schemars(extend("default" = true)))]
    pub pipelining: bool,
    /// Changed rules. Each rule can be changed in only one way.
    #[serde(deserialize_with = "at_most::<32, _, _>", skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(length(max = 32)))]
    pub variants: Vec<Variant>,
    /// Quorum sizes in place of majorities. The membership is then fixed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<Quorum>,
}

/// Lets serde omit `pipelining` at its default, so that releases without that field can still read the file.
#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
const fn is_true(value: &bool) -> bool {
    *value
}

/// A changed rule of the paper's Raft.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Variant {
    /// currentTerm is not persisted.
    VolatileTerm,
    /// votedFor is not persisted.
    VolatileVote,
    /// The log is not persisted.
    VolatileLog,
    /// commitIndex is persisted.
    PersistentCommit,
    /// Voters compare logs only by length.
    LongestLogWins,
    /// Voters compare logs only by last term.
    LastTermOnly,
    /// Voters require a strictly more up-to-date log.
    StrictlyNewerLog,
    /// Every RequestVote resets the election timer.
    ResetOnAnyVoteRequest,
    /// Granting a vote does not reset the election timer.
    NoResetOnVote,
    /// A higher term resets the election timer.
    ResetOnHigherTerm,
    /// votedFor is not cleared in a new term.
    KeepVoteAcrossTerms,
    /// Every AppendEntries clears votedFor.
    ClearVoteOnAppend,
    /// A follower caps leaderCommit at the end of its log.
    CommitToLogEnd,
    /// A follower adopts leaderCommit despite a failed consistency check.
    CommitBeforeCheck,
    /// A leader commits older entries that every node stores.
    CommitIfOnAll,
    /// A success sets matchIndex to the leader’s last index.
    MatchFromLogEnd,
    /// A late response can lower matchIndex.
    MatchCanDecrease,
    /// A rejection resets nextIndex to matchIndex + 1.
    NextIndexFromStart,
    /// Votes from earlier elections count.
    CountStaleVotes,
    /// A leader uses responses from earlier terms.
    UseStaleResponses,
    /// AppendEntries does not reset the election timer.
    NoResetOnAppend,
    /// A rejected AppendEntries does not reset the election timer.
    NoResetOnRejectedAppend,
}

/// The numbers of nodes that elect a leader and that commit an entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Quorum {
    /// The number of votes that a candidate needs.
    pub election: u8,
    /// The number of copies that commit an entry.
    pub commit: u8,
}

/// The read mode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Reads {
    /// Through the log.
    Log,
    /// ReadIndex: after a majority has confirmed the leader.
    Index,
    /// Immediately, while the leader's lease is valid.
    Lease,
    /// Locally at any node. The result can be stale.
    Local,
}

/// A Raft rule that can be disabled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum ClassicSwitch {
    /// A node votes at most once per term (§5.2).
    OneVote,
    /// Votes are persisted before they are sent (dissertation §3.8).
    VoteOnDisk,
    /// Entries are persisted before they are acknowledged (dissertation §3.8).
    EntriesOnDisk,
    /// Voters reject candidates with less up-to-date logs (§5.4.1).
    CompareLogs,
    /// A leader counts replicas only for current-term entries (§5.4.2).
    CountOwnTerm,
    /// New entries must pass the consistency check (§5.3).
    CheckPrev,
    /// A follower truncates its log only when entries conflict (§5.3).
    CutAtConflict,
    /// Followers reject entries from a stale leader (§5.1).
    RefuseOldTerm,
    /// Followers ignore snapshots that their log already covers (dissertation §5.1).
    KeepKnown,
    /// Snapshots include client sessions (dissertation §5.1).
    SessionsInSnapshot,
    /// Nodes use the latest configuration in their log (dissertation §4.1).
    ConfigFromLog,
    /// Truncating a configuration entry reverts the change (dissertation §4.1).
    ConfigRollsBack,
    /// Only one membership change runs at a time (dissertation §4.1).
    OneChange,
    /// A new leader commits an entry before changing membership (the erratum of 2015).
    ChangeAfterOwnEntry,
    /// Changing several voters requires joint consensus (dissertation §4.3).
    Joint,
    /// Joint consensus requires both majorities (dissertation §4.3).
    BothMajorities,
    /// A removed leader does not count toward a majority (dissertation §4.2.2).
    RemovedDoesNotCount,
    /// A leader confirms its leadership before serving a read (dissertation §6.4).
    RoundForReads,
    /// A new leader commits an entry before serving reads (dissertation §6.4).
    OwnEntryForReads,
    /// Followers grant no votes during the leader's lease (dissertation §6.4.1).
    LeaseNeedsVotes,
    /// A restarted node waits out the lease before voting.
    LeaseAndRestart,
    /// Followers honour the lease even after a term change.
    LeaseAndTerms,
    /// A leadership transfer invalidates the lease (dissertation §6.4.1).
    LeaseAndTransfer,
    /// Followers of an active leader reject PreVote requests (dissertation §9.6).
    PreVoteLease,
    /// A retried command is applied only once (dissertation §6.3).
    RunOnce,
    /// A new node catches up before becoming a voter (dissertation §4.2.1).
    CatchUp,
    /// Leadership is transferred only to an up-to-date node (dissertation §3.10).
    TransferWhenCaughtUp,
}

/// The protocol and its settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Protocol {
    /// KRaft.
    Kraft(KRaft),
    /// Raft as in the paper.
    Classic(Classic),
}

/// The timers of a replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum TimerKind {
    /// The election timeout.
    Election,
    /// KRaft: the fetch timeout.
    Fetch,
    /// The leader's quorum check.
    CheckQuorum,
    /// KRaft: the next BeginQuorumEpoch.
    BeginQuorumEpoch,
    /// KRaft: the timeout of a request to a peer.
    Request,
    /// KRaft: the backoff towards a peer.
    RetryBackoff,
    /// KRaft: the end of a waiting fetch.
    LongPoll,
    /// The end of a graceful shutdown.
    Shutdown,
    /// KRaft: the end of a linger.
    Linger,
    /// Raft: the next heartbeat.
    Heartbeat,
    /// KRaft: the next check of the node's own entry in the voter set.
    UpdateVoter,
    /// KRaft: the timeout of a voter change.
    VoterChange,
    /// Raft: the timeout of a leadership transfer.
    Transfer,
    /// Raft: the catch-up timeout of a new voter.
    CatchUp,
}

/// The executor mode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// A task for each kind of work.
    SeparateEvents,
    /// One self-rescheduling poll task.
    OnePoll,
}

/// The executor settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct RaftClient {
    /// The executor mode.
    pub form: Form,
    /// The maximum age of the last state poll when a message is handled, in milliseconds.
    pub poll_state_max_age_ms: u32,
}

/// An action on the cluster. Nodes are numbered from 1, and clients from 101.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Command {
    /// Crashes a node.
    Crash {
        /// The node.
        replica: u8,
        /// Whether unflushed data survives.
        #[serde(default)]
        keep_unflushed: bool,
    },
    /// Restarts a crashed node from its disk.
    Restart {
        /// The node.
        replica: u8,
        /// Whether its disk is lost.
        #[serde(default)]
        is_wiped: bool,
    },
    /// Delivers a message now.
    RunDelivery {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// Whether this is the duplicate.
        #[serde(default)]
        is_copy: bool,
    },
    /// Fires a timer now.
    RunTimer {
        /// The node.
        replica: u8,
        /// The timer.
        kind: TimerKind,
        /// The peer, for per-peer timers.
        #[serde(default)]
        peer: Option<u8>,
        /// The timer's sequence number.
        number: u32,
    },
    /// Drops a message.
    Drop {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// Whether this is the duplicate.
        #[serde(default)]
        is_copy: bool,
    },
    /// Duplicates a message.
    Duplicate {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// The delay, in microseconds.
        after_us: u32,
    },
    /// Blocks or restores one direction of a link.
    SetCut {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Whether the link is blocked.
        is_cut: bool,
    },
    /// Sets a link's conditions.
    SetLink {
        /// The sender and receiver; all links if omitted.
        #[serde(default)]
        link: Option<(u8, u8)>,
        /// The new conditions.
        conditions: Links,
    },
    /// Asks a leader to resign.
    Resign {
        /// The node.
        replica: u8,
    },
    /// Shuts down a node gracefully.
    Shutdown {
        /// The node.
        replica: u8,
        /// The shutdown timeout.
        timeout_ms: u32,
    },
    /// Runs a task now.
    RunTask {
        /// The node.
        replica: u8,
        /// The task's sequence number.
        number: u32,
    },
    /// Cancels a task.
    Cancel {
        /// The node.
        replica: u8,
        /// The task's sequence number.
        number: u32,
    },
    /// Appends records at a node.
    Append {
        /// The node.
        replica: u8,
        /// The key.
        key: u16,
        /// The value of the first record.
        value: Big,
        /// The number of records.
        count: u8,
    },
    /// Holds or releases a message.
    SetHeld {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// Whether this is the duplicate.
        #[serde(default)]
        is_copy: bool,
        /// Whether it is held from now on.
        is_held: bool,
    },
    /// Delays a message.
    Delay {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// Whether this is the duplicate.
        #[serde(default)]
        is_copy: bool,
        /// The delay, in microseconds.
        by_us: u32,
    },
    /// Swaps the arrival times of two messages.
    Swap {
        /// The first message.
        one: Flight,
        /// The second message.
        other: Flight,
    },
    /// Delays a timer.
    PushBackTimer {
        /// The node.
        replica: u8,
        /// The timer.
        kind: TimerKind,
        /// The peer, for per-peer timers.
        #[serde(default)]
        peer: Option<u8>,
        /// The timer's sequence number.
        number: u32,
        /// The delay, in microseconds.
        by_us: u32,
    },
    /// Delays a client's timer.
    PushBackClient {
        /// The client, from 101.
        client: u8,
        /// The timer.
        alarm: Alarm,
        /// The timer's sequence number.
        number: u32,
        /// The delay, in microseconds.
        by_us: u32,
    },
    /// Fires a client's timer now.
    RunClient {
        /// The client, from 101.
        client: u8,
        /// The timer.
        alarm: Alarm,
        /// The timer's sequence number.
        number: u32,
    },
    /// Staggers the election timeouts; an interval of 0 aligns them.
    SpaceTimers {
        /// The interval, in microseconds.
        apart_us: u32,
    },
    /// Pauses a node.
    Pause {
        /// The node.
        replica: u8,
    },
    /// Resumes a paused node.
    Resume {
        /// The node.
        replica: u8,
    },
    /// Sets a node's clock rate.
    SetClock {
        /// The node.
        replica: u8,
        /// Local microseconds per million global ones.
        rate_ppm: u32,
    },
    /// Partitions the network. Messages that are already in flight still arrive.
    Partition {
        /// The members of each group. Unlisted nodes form one more group.
        #[serde(deserialize_with = "at_most::<25, _, _>")]
        #[cfg_attr(test, schemars(length(max = 25)))]
        groups: Vec<Vec<u8>>,
    },
    /// Heals the partition and restores all blocked links.
    Heal,
    /// Adds a client.
    AddClient {
        /// The request timeout.
        timeout_ms: u32,
        /// The retry backoff.
        backoff_ms: u32,
        /// The maximum number of attempts.
        attempts: u8,
        /// The type of its writes.
        #[serde(default = "writes")]
        writes: Writes,
    },
    /// A client sends a request.
    ClientRequest {
        /// The client, from 101.
        client: u8,
        /// The key.
        key: u16,
        /// The value.
        value: Big,
    },
    /// Makes a client write continuously.
    SetRate {
        /// The client, from 101.
        client: u8,
        /// The interval, in microseconds; 0 stops the writes.
        every_us: u32,
    },
    /// Requests a membership change.
    ChangeMembers {
        /// The leader.
        replica: u8,
        /// The type of change.
        how: MemberChange,
        /// The affected nodes.
        #[serde(deserialize_with = "at_most::<25, _, _>")]
        #[cfg_attr(test, schemars(length(max = 25)))]
        who: Vec<u8>,
    },
    /// Takes a snapshot and compacts the log.
    TakeSnapshot {
        /// The node.
        replica: u8,
    },
    /// KRaft: upgrades to a dynamic quorum.
    Upgrade {
        /// The leader.
        replica: u8,
    },
    /// Raft: transfers leadership.
    Transfer {
        /// The leader, or a node that passes the request on to it.
        replica: u8,
        /// The target; the most up-to-date follower if omitted.
        #[serde(default)]
        to: Option<u8>,
    },
    /// Raft: a client reads a key at a node.
    Read {
        /// The node.
        replica: u8,
        /// The key.
        key: u16,
    },
    /// Raft: a client of the cluster reads a key.
    ClientRead {
        /// The client, from 101.
        client: u8,
        /// The key.
        key: u16,
    },
    /// Raft: a client asks a node for a session.
    Register {
        /// The node.
        replica: u8,
    },
    /// Raft: a client adds to a key.
    Add {
        /// The node.
        replica: u8,
        /// The client session; 0 for none.
        session: u32,
        /// The number of the command in its session.
        number: u32,
        /// The key.
        key: u16,
        /// The increment.
        by: u8,
    },
    /// Sets the time until a node's election timer expires.
    SetTimeout {
        /// The node.
        replica: u8,
        /// The time from now, in microseconds.
        after_us: u32,
    },
    /// Raft: makes a follower that voted for itself a candidate or the leader of its current term, without an election.
    SetRole {
        /// The node.
        replica: u8,
        /// True for a leader, false for a candidate.
        is_leader: bool,
    },
    /// Raft: sets a leader's nextIndex and matchIndex for one follower.
    SetProgress {
        /// The leader.
        replica: u8,
        /// The follower.
        follower: u8,
        /// Greater than `match_index`.
        next_index: u32,
        /// At most the leader's last index.
        match_index: u32,
    },
    /// Gives each distinct entry of the initial logs its own value. Valid only as the first step of a run.
    NumberEntries,
    /// Syncs a node's disk, and sets its sync interval from now on.
    SetSyncInterval {
        replica: u8,
        /// As `disk.sync_interval_us`.
        interval_us: u32,
    },
    /// Sets how long a node's work takes, including the work in progress. The fields are as in `disk`.
    SetDurations {
        replica: u8,
        #[serde(default)]
        sync_us: u32,
        #[serde(default)]
        apply_us: u32,
        #[serde(default)]
        snapshot_us: u32,
        #[serde(default)]
        sync_mode: SyncMode,
    },
    /// Stalls a node's disk: no sync or snapshot ends before the stall does.
    StallDisk {
        replica: u8,
        /// In microseconds, at most one hour. It replaces an earlier stall, so 0 ends one.
        duration_us: u32,
    },
    /// Copies a node's disk, and replaces its earlier backup.
    TakeBackup { replica: u8 },
    /// Restarts a node that is down from its backup. Without one, the node stays down.
    RestartFromBackup { replica: u8 },
    /// Restarts a node that is down without a damaged entry and all later ones. If its log has no such entry after its
    /// latest snapshot, the node stays down.
    RestartTruncated {
        replica: u8,
        /// The damaged entry, counted from 0 in both protocols. KRaft also loses the rest of its batch.
        offset: u32,
    },
    /// Takes all further random numbers from this seed, and draws the arrival of each message in flight again.
    Reseed { seed: u32 },
    /// Runs a waiting task now, and makes it throw an exception. The fault handler stops the node.
    FailTask { replica: u8, number: u32 },
}

/// What a node does during a sync.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum SyncMode {
    /// Its executor runs no task, as in Kafka.
    #[default]
    Blocking,
    /// Its executor keeps running, and only the messages that depend on the write wait.
    Background,
}

/// The settings of a disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// With 0, every write is synced before it is acknowledged. Otherwise the disk is synced at each multiple of this
    /// many microseconds, and a crash loses what was written since. At most one hour.
    #[serde(skip_serializing_if = "is_default")]
    pub sync_interval_us: u32,
    /// How long a sync takes, in microseconds. At most one hour. A node with a sync interval does not wait for it.
    #[serde(skip_serializing_if = "is_default")]
    pub sync_us: u32,
    /// How long applying one entry takes, in microseconds. At most one hour.
    #[serde(skip_serializing_if = "is_default")]
    pub apply_us: u32,
    /// How long taking or installing a snapshot takes, in microseconds. At most one hour.
    #[serde(skip_serializing_if = "is_default")]
    pub snapshot_us: u32,
    #[serde(skip_serializing_if = "is_default")]
    pub sync_mode: SyncMode,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Disk {
    pub(super) fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

/// The type of a client's writes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Writes {
    /// They set a key.
    Set,
    /// Raft: they increment a key, and a retry can be applied twice.
    Add,
    /// Raft: they increment a key in a session, so each is applied once.
    AddOnce,
}

/// The type of membership change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum MemberChange {
    /// Adds voters.
    Add,
    /// Removes members.
    Remove,
    /// Raft: adds learners.
    Learn,
    /// Raft: replaces the voter set.
    Replace,
}

/// A message in flight, by its name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Flight {
    /// Its sender.
    pub from: u8,
    /// Its receiver.
    pub to: u8,
    /// Its number on the link.
    pub number: u32,
    /// Whether this is the duplicate.
    #[serde(default)]
    pub is_copy: bool,
}

/// A client's timer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Alarm {
    /// The request timeout.
    Timeout,
    /// The retry backoff.
    Retry,
    /// The interval between continuous writes.
    Next,
}

/// A node's initial state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct Start {
    /// Its log, as runs: an epoch or term, and how many records have it.
    #[serde(deserialize_with = "at_most::<10_000, _, _>")]
    #[cfg_attr(test, schemars(length(max = 10_000)))]
    pub log: Vec<(u32, u32)>,
    /// Its epoch or term.
    pub epoch: u32,
    /// Whom it voted for in that epoch.
    pub voted: Option<u8>,
    /// KRaft: the leader of that epoch.
    pub leader: Option<u8>,
    /// Its commit index or high watermark.
    pub high_watermark: Option<Big>,
}

/// A command and its position in the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Placed {
    /// The number of preceding steps.
    pub step: Big,
    /// The number of executor tasks already run in the next step.
    #[serde(default)]
    pub tasks: u32,
    /// The time, in microseconds.
    pub at_us: Big,
    /// The command.
    pub command: Command,
    /// Whether it was scheduled.
    #[serde(default)]
    pub is_planned: bool,
    /// A byte of the run's digest right after it; without one nothing is compared.
    #[serde(default)]
    pub check: Option<u8>,
}

/// A scheduled command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Plan {
    /// The time, in microseconds.
    pub at_us: Big,
    /// The command.
    pub command: Command,
}

/// An annotated position in the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Chapter {
    /// The number of preceding steps.
    pub position: Big,
    /// The note or question, as plain text.
    pub text: String,
    /// Two to four answer choices, if the text is a question.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<4, _, _>")]
    #[cfg_attr(test, schemars(length(max = 4)))]
    pub choices: Vec<String>,
    /// The index of the correct choice, from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub right: Option<u8>,
    /// Whether the text is a question, whose answer is hidden at first. By default, an answer or a question mark makes
    /// it one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hides_answer: Option<bool>,
    /// The author's answer to the question, as plain text. Without it, the page generates one.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub answer: String,
    /// Where the answer ends. Without it, the run plays until a result is visible.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ending: Option<Ending>,
}

/// Where the answer to a question ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// The run plays to this position. If that is the position of the question, nothing plays.
    Until(Big),
    /// The run stays at the question, and the page says who can become leader.
    NextLeader,
}

/// The moment at which the run opens.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct View {
    /// The number of preceding steps.
    pub position: Big,
    /// The number of executor tasks already run in the next step.
    pub tasks: u32,
    /// The time, in microseconds; not before the last step nor after the next.
    pub playhead_us: Big,
    /// Half of the state's digest there; without it nothing is compared.
    pub digest: Option<u32>,
}

/// A whole scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// The format version: 1.
    pub format: u16,
    /// The revision of the simulated rules: 1 to 4. The second and fourth changed KRaft, and the third changed Raft.
    #[serde(default = "behaviour")]
    pub behaviour: u16,
    /// The title, as plain text.
    #[serde(default)]
    pub title: String,
    /// The protocol and its settings.
    pub protocol: Protocol,
    /// The number of nodes.
    #[serde(default = "replicas")]
    pub replicas: u8,
    /// No names, or one per node. An empty name keeps the node's number.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub names: Vec<String>,
    /// The random seed.
    #[serde(default = "seed")]
    pub seed: Big,
    /// The initial conditions of every link.
    #[serde(default)]
    pub links: Links,
    /// The executor settings.
    #[serde(default)]
    pub raft_client: RaftClient,
    /// The initial settings of every disk.
    #[serde(default, skip_serializing_if = "Disk::is_default")]
    pub disk: Disk,
    /// How many nodes can be added, up to a total of 25. `restart` starts the next one, which is not a voter.
    #[serde(default, skip_serializing_if = "is_default")]
    pub reserve_nodes: u8,
    /// One initial state per node, or none if all start empty.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub starts: Vec<Start>,
    /// The applied commands, in order.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    #[cfg_attr(test, schemars(length(max = 100_000)))]
    pub commands: Vec<Placed>,
    /// Scheduled commands, in time order.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    #[cfg_attr(test, schemars(length(max = 100_000)))]
    pub plans: Vec<Plan>,
    /// Annotated positions, in ascending order.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<1_000, _, _>")]
    #[cfg_attr(test, schemars(length(max = 1_000)))]
    pub chapters: Vec<Chapter>,
    /// The moment at which the run opens.
    #[serde(default)]
    pub view: View,
}

/// The default of an omitted `writes` field.
pub(super) const fn writes() -> Writes {
    Writes::Set
}

/// The default of an omitted `behaviour` field.
pub(super) const fn behaviour() -> u16 {
    2
}

/// The default of an omitted `replicas` field.
pub(super) const fn replicas() -> u8 {
    5
}

/// The default of an omitted `seed` field.
pub(super) const fn seed() -> Big {
    Big(1)
}

impl Default for Links {
    fn default() -> Self {
        Self { latency_min_us: 60_000, latency_max_us: 120_000, loss_ppm: 0, duplicate_ppm: 0, reorder_ppm: 0 }
    }
}

impl Default for KRaftRules {
    fn default() -> Self {
        Self {
            pre_vote: true,
            check_quorum: true,
            fetched_refuses_pre_vote: true,
            one_vote: true,
            vote_on_disk: true,
            compare_logs: true,
            own_epoch: true,
            only_voters: true,
            one_change: true,
        }
    }
}

impl Default for KRaft {
    fn default() -> Self {
        Self {
            election_timeout_ms: 1_000,
            fetch_timeout_ms: 2_000,
            election_backoff_max_ms: 1_000,
            request_timeout_ms: 2_000,
            retry_backoff_ms: 20,
            fetch_max_wait_ms: 500,
            linger_ms: 25,
            observers: Vec::new(),
            observers_flush: true,
            bootstrap: Bootstrap::Voters,
            voters_from: VoterSource::Configured,
            auto_join: false,
            moved: Vec::new(),
            snapshot_every: 0,
            rules: KRaftRules::default(),
        }
    }
}

impl Default for Classic {
    fn default() -> Self {
        Self {
            election_min_ms: 1_000,
            election_max_ms: 2_000,
            heartbeat_ms: 250,
            batch: 16,
            backtracking: Backtracking::OneByOne,
            refused: Refused::Waits,
            rules: ClassicRules::default(),
            newcomers: Vec::new(),
            snapshot_every: 0,
            snapshot_keep: 0,
            snapshot_chunks: 1,
            catch_up_rounds: 10,
            reads: Reads::Index,
            lease_drift_percent: 10,
            sessions_max: 8,
            off: Vec::new(),
            pipelining: true,
            variants: Vec::new(),
            quorum: None,
        }
    }
}

impl Default for RaftClient {
    fn default() -> Self {
        Self { form: Form::SeparateEvents, poll_state_max_age_ms: 0 }
    }
}

/// A protocol without its settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "snake_case")]
pub enum ProtocolName {
    Classic,
    Kraft,
}

impl ProtocolName {
    pub const ALL: [Self; 2] = [Self::Classic, Self::Kraft];
}
