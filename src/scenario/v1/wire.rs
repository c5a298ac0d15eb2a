//! The types of format 1, as JSON and the JavaScript package have them.
//!
//! Frozen. A field that is left out of a file has the value it has here, for ever; new fields come with the value under
//! which old files mean what they meant, new commands at the end. 64-bit numbers that JavaScript would round are text.

use super::bounds::at_most;
use serde::{Deserialize, Serialize};

/// A `u64` that is decimal text for people and JSON, and a plain number in the binary form.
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
            let number = text.parse().ok().filter(|_| is_canonical);
            number
                .map(Self)
                .ok_or_else(|| serde::de::Error::custom("expected an integer below 2^64 as a string, such as \"7\""))
        } else {
            u64::deserialize(deserializer).map(Self)
        }
    }
}

/// How a link treats messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct Links {
    /// The shortest flight, in microseconds.
    pub latency_min_us: u32,
    /// The longest flight, in microseconds.
    pub latency_max_us: u32,
    /// How many of a million messages are lost.
    pub loss_ppm: u32,
    /// How many of a million messages arrive twice.
    pub duplicate_ppm: u32,
    /// How many of a million messages may overtake others.
    pub reorder_ppm: u32,
}

/// Whom a replica without records knows of.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Bootstrap {
    /// The static voters.
    Voters,
    /// Nobody: it waits to be told.
    Nobody,
}

/// Rules of KRaft that can be switched off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct KRaftRules {
    /// A prospective candidate asks before it raises the epoch (KIP-996).
    pub pre_vote: bool,
    /// A leader resigns when no majority fetches from it any more.
    pub check_quorum: bool,
    /// A follower that has fetched refuses a pre-vote.
    pub fetched_refuses_pre_vote: bool,
    /// A node votes once in an epoch. Without this rule, and without each of those below, it is not KRaft any more.
    pub one_vote: bool,
    /// A vote is on disk before it is sent.
    pub vote_on_disk: bool,
    /// Nobody votes for a node whose log is behind.
    pub compare_logs: bool,
    /// The high watermark waits for a record of the leader's own epoch.
    pub own_epoch: bool,
    /// What observers have fetched does not count.
    pub only_voters: bool,
    /// One voter changes at a time.
    pub one_change: bool,
}

/// KRaft's settings, under Kafka's names. Times are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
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
    /// Which nodes have no vote.
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub observers: Vec<u8>,
    /// Whether observers flush what they append.
    pub observers_flush: bool,
    /// Whom a replica without records knows of.
    pub bootstrap: Bootstrap,
    /// Who says who the voters are.
    pub voters_from: VoterSource,
    /// Whether an observer asks to become a voter.
    pub auto_join: bool,
    /// Which nodes have another address than the set of voters says.
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub moved: Vec<u8>,
    /// After how many committed records a node writes a snapshot; 0: only when asked.
    pub snapshot_every: u32,
    /// Rules that can be switched off.
    pub rules: KRaftRules,
}

/// Who says who the voters are.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum VoterSource {
    /// The configuration, for ever: kraft.version 0.
    Configured,
    /// The configuration, until the cluster is upgraded to kraft.version 1.
    Upgradable,
    /// The log: kraft.version 1.
    Log,
}

/// How nextIndex goes back after a refusal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Backtracking {
    /// One entry back after each refusal.
    OneByOne,
    /// The follower names its last index, or the term it has there and that term's first index.
    TermHint,
    /// Follower and leader name the last entry at which their logs may still agree.
    TwoSidedHint,
}

/// What a candidate does once a majority has refused it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Refused {
    /// It waits for its timeout.
    Waits,
    /// It becomes a follower of the same term.
    StepsDown,
}

/// Rules beside the paper's own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct ClassicRules {
    /// PreVote, with the lease rule.
    pub pre_vote: bool,
    /// A leader that hears from no majority within an election timeout steps down.
    pub check_quorum: bool,
    /// A leader begins its term with an entry that sets nothing.
    pub no_op: bool,
}

/// The settings of the paper's Raft. Times are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct Classic {
    /// The shortest election timeout.
    pub election_min_ms: u32,
    /// The longest election timeout.
    pub election_max_ms: u32,
    /// How often a leader sends heartbeats.
    pub heartbeat_ms: u32,
    /// The most entries of one AppendEntries.
    pub batch: u8,
    /// How nextIndex goes back.
    pub backtracking: Backtracking,
    /// What a refused candidate does.
    pub refused: Refused,
    /// Rules beside the paper's own.
    pub rules: ClassicRules,
    /// Which nodes belong to the cluster only once they are added.
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub newcomers: Vec<u8>,
    /// After how many applied entries a node takes a snapshot; 0: only when asked.
    pub snapshot_every: u32,
    /// How many entries before the end of its snapshot a node keeps.
    pub snapshot_keep: u32,
    /// In how many chunks a snapshot is sent.
    pub snapshot_chunks: u8,
    /// After how many rounds that were too long a new voter is given up.
    pub catch_up_rounds: u8,
    /// How reads are answered.
    pub reads: Reads,
    /// By how much clocks may differ in their speed, in percent.
    pub lease_drift_percent: u8,
    /// How many sessions of clients are kept.
    pub sessions_max: u8,
    /// Rules of Raft that are switched off. With one of them off it is not Raft any more.
    #[serde(deserialize_with = "at_most::<27, _, _>")]
    #[cfg_attr(test, schemars(length(max = 27)))]
    pub off: Vec<ClassicSwitch>,
}

/// How reads are answered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Reads {
    /// As an entry, when it is applied.
    Log,
    /// Once a majority has answered a heartbeat.
    Index,
    /// At once, as long as nobody else can have been elected.
    Lease,
    /// At once, by whoever is asked.
    Local,
}

/// A rule of Raft that can be switched off, to see what it is for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum ClassicSwitch {
    /// A server votes once in a term (§5.2).
    OneVote,
    /// A vote is on disk before it is sent (dissertation §3.8).
    VoteOnDisk,
    /// Entries are on disk before they are acknowledged (dissertation §3.8).
    EntriesOnDisk,
    /// Nobody votes for a candidate whose log is behind (§5.4.1).
    CompareLogs,
    /// By counting, a leader commits only entries of its own term (§5.4.2).
    CountOwnTerm,
    /// A follower appends entries only after the entry that comes before them (§5.3).
    CheckPrev,
    /// A follower cuts its log only where it contradicts the leader's (§5.3).
    CutAtConflict,
    /// A follower refuses the AppendEntries of an older term (§5.1).
    RefuseOldTerm,
    /// A server does not install a snapshot that brings nothing new (dissertation §5.1).
    KeepKnown,
    /// A snapshot holds the sessions of clients (dissertation §5.1).
    SessionsInSnapshot,
    /// The latest configuration in the log counts, committed or not (dissertation §4.1).
    ConfigFromLog,
    /// A configuration goes when its entry is cut (dissertation §4.1).
    ConfigRollsBack,
    /// No change of the members begins before the last one is committed (dissertation §4.1).
    OneChange,
    /// A leader changes the members only once an entry of its own term is committed (the erratum of 2015).
    ChangeAfterOwnEntry,
    /// Several voters are changed through a joint configuration (dissertation §4.3).
    Joint,
    /// While two configurations are joint, each needs a majority of its own (dissertation §4.3).
    BothMajorities,
    /// A leader that has removed itself does not count itself (dissertation §4.2.2).
    RemovedDoesNotCount,
    /// A leader asks a majority before it answers a read (dissertation §6.4).
    RoundForReads,
    /// A leader answers no read before an entry of its own term is committed (dissertation §6.4).
    OwnEntryForReads,
    /// With leases, whoever has just heard a leader votes for nobody else (dissertation §6.4.1).
    LeaseNeedsVotes,
    /// With leases, neither does a server that has just started.
    LeaseAndRestart,
    /// With leases, a server does not forget whom it heard when its term rises.
    LeaseAndTerms,
    /// A leader has no lease once it has told another server to stand (dissertation §6.4.1).
    LeaseAndTransfer,
    /// With PreVote, whoever has just heard a leader refuses (dissertation §9.6).
    PreVoteLease,
    /// A command of a session runs once, however often it is in the log (dissertation §6.3).
    RunOnce,
    /// A new voter gets the log before it votes (dissertation §4.2.1).
    CatchUp,
    /// A leader hands over only to a server that has all of its log (dissertation §3.10).
    TransferWhenCaughtUp,
}

/// The protocol and its settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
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
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum TimerKind {
    /// The election timeout.
    Election,
    /// KRaft: the fetch timeout.
    Fetch,
    /// A leader's look at whether a majority is still there.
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
    /// KRaft: when a node looks next whether the set of voters says what is true of it.
    UpdateVoter,
    /// KRaft: how long a leader works on a change of the voters.
    VoterChange,
    /// Raft: how long a leader tries to hand over.
    Transfer,
    /// Raft: how long a leader waits for a new voter that does not get on.
    CatchUp,
}

/// How a replica does its work on its executor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// A task for each kind of work.
    SeparateEvents,
    /// One poll that does it all.
    OnePoll,
}

/// How replicas do their work on their executors.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct RaftClient {
    /// In which form.
    pub form: Form,
    /// How old the last look at the state may be before a message is handled, in milliseconds.
    pub poll_state_max_age_ms: u32,
}

/// Something that is done to the cluster. Nodes are numbered from 1, clients of the cluster from 101.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Command {
    /// A node stops at once.
    Crash {
        /// Which.
        replica: u8,
        /// Whether what is not flushed survives.
        #[serde(default)]
        keep_unflushed: bool,
    },
    /// A crashed node starts from its disk.
    Restart {
        /// Which.
        replica: u8,
        /// Whether its disk is lost.
        #[serde(default)]
        is_wiped: bool,
    },
    /// A message arrives now.
    RunDelivery {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// Whether the second delivery is meant.
        #[serde(default)]
        is_copy: bool,
    },
    /// A timer goes off now.
    RunTimer {
        /// Whose.
        replica: u8,
        /// Which.
        kind: TimerKind,
        /// Towards whom, if it is kept per peer.
        #[serde(default)]
        peer: Option<u8>,
        /// How often it has been armed.
        number: u32,
    },
    /// A message in flight is lost.
    Drop {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// Whether the second delivery is meant.
        #[serde(default)]
        is_copy: bool,
    },
    /// A message in flight arrives a second time.
    Duplicate {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// How much later, in microseconds.
        after_us: u32,
    },
    /// A link is cut or healed in one direction.
    SetCut {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Whether it is cut from now on.
        is_cut: bool,
    },
    /// How a link treats messages from now on.
    SetLink {
        /// Which: its sender and its receiver; all without one.
        #[serde(default)]
        link: Option<(u8, u8)>,
        /// How.
        conditions: Links,
    },
    /// A leader is asked to resign.
    Resign {
        /// Which node.
        replica: u8,
    },
    /// A node is asked to shut down gracefully.
    Shutdown {
        /// Which.
        replica: u8,
        /// How long it may take.
        timeout_ms: u32,
    },
    /// A task runs now.
    RunTask {
        /// On whose executor.
        replica: u8,
        /// Its number there.
        number: u32,
    },
    /// A task is taken from an executor.
    Cancel {
        /// From whose.
        replica: u8,
        /// Its number there.
        number: u32,
    },
    /// Records are appended at a node.
    Append {
        /// Which.
        replica: u8,
        /// What they set.
        key: u16,
        /// To what the first one sets it.
        value: Big,
        /// How many records.
        count: u8,
    },
    /// A message in flight is held, or flies on.
    SetHeld {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// Whether the second delivery is meant.
        #[serde(default)]
        is_copy: bool,
        /// Whether it is held from now on.
        is_held: bool,
    },
    /// A message in flight arrives later.
    Delay {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its number on the link.
        number: u32,
        /// Whether the second delivery is meant.
        #[serde(default)]
        is_copy: bool,
        /// How much later, in microseconds.
        by_us: u32,
    },
    /// Two messages arrive each when the other would have.
    Swap {
        /// One.
        one: Flight,
        /// The other.
        other: Flight,
    },
    /// A timer goes off later.
    PushBackTimer {
        /// Whose.
        replica: u8,
        /// Which.
        kind: TimerKind,
        /// Towards whom, if it is kept per peer.
        #[serde(default)]
        peer: Option<u8>,
        /// How often it has been armed.
        number: u32,
        /// How much later, in microseconds.
        by_us: u32,
    },
    /// A client's alarm goes off later.
    PushBackClient {
        /// Whose, from 101.
        client: u8,
        /// Which.
        alarm: Alarm,
        /// How often it has been set.
        number: u32,
        /// How much later, in microseconds.
        by_us: u32,
    },
    /// A client's alarm goes off now.
    RunClient {
        /// Whose, from 101.
        client: u8,
        /// Which.
        alarm: Alarm,
        /// How often it has been set.
        number: u32,
    },
    /// The timers on which nodes would campaign go off so far apart; 0: all at once.
    SpaceTimers {
        /// How far apart, in microseconds.
        apart_us: u32,
    },
    /// A node stands still.
    Pause {
        /// Which.
        replica: u8,
    },
    /// A paused node goes on.
    Resume {
        /// Which.
        replica: u8,
    },
    /// A node's clock goes faster or slower.
    SetClock {
        /// Which node's.
        replica: u8,
        /// Local microseconds per million global ones.
        rate_ppm: u32,
    },
    /// The cluster is parted into groups that do not hear each other.
    Partition {
        /// The members of each group but the first, in which are all others.
        #[serde(deserialize_with = "at_most::<25, _, _>")]
        #[cfg_attr(test, schemars(length(max = 25)))]
        groups: Vec<Vec<u8>>,
    },
    /// Every cut is healed, and all are one group.
    Heal,
    /// A client of the cluster joins.
    AddClient {
        /// How long it waits for an answer.
        timeout_ms: u32,
        /// How long it waits before it asks again.
        backoff_ms: u32,
        /// How often it asks at most.
        attempts: u8,
        /// What its writes do.
        #[serde(default = "writes")]
        writes: Writes,
    },
    /// A client sends a request.
    ClientRequest {
        /// Which, from 101.
        client: u8,
        /// What to set.
        key: u16,
        /// To what.
        value: Big,
    },
    /// A client sends a request every so often.
    SetRate {
        /// Which, from 101.
        client: u8,
        /// How often, in microseconds; 0: no longer.
        every_us: u32,
    },
    /// A leader is asked to change who belongs to the cluster.
    ChangeMembers {
        /// The leader.
        replica: u8,
        /// How.
        how: MemberChange,
        /// Which nodes.
        #[serde(deserialize_with = "at_most::<25, _, _>")]
        #[cfg_attr(test, schemars(length(max = 25)))]
        who: Vec<u8>,
    },
    /// A node writes a snapshot and forgets the records before its end.
    TakeSnapshot {
        /// Which.
        replica: u8,
    },
    /// KRaft: a leader is asked to write the voters into the log, where they can be changed.
    Upgrade {
        /// The leader.
        replica: u8,
    },
    /// Raft: a leader is asked to hand over.
    Transfer {
        /// The leader, or a node that passes the request on to it.
        replica: u8,
        /// To which node; to the one that has most of the log without one.
        #[serde(default)]
        to: Option<u8>,
    },
    /// Raft: a client reads a key at a node.
    Read {
        /// Which node.
        replica: u8,
        /// Which key.
        key: u16,
    },
    /// Raft: a client of the cluster reads a key.
    ClientRead {
        /// Which, from 101.
        client: u8,
        /// Which key.
        key: u16,
    },
    /// Raft: a client asks a node for a session.
    Register {
        /// Which node.
        replica: u8,
    },
    /// Raft: a client adds to a key.
    Add {
        /// At which node.
        replica: u8,
        /// In which session its number runs once; 0 without one.
        session: u32,
        /// The number of the command in its session.
        number: u32,
        /// Which key.
        key: u16,
        /// How much.
        by: u8,
    },
}

/// What the writes of a client do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Writes {
    /// They set a key.
    Set,
    /// Raft: they add to a key, and again if they are sent again.
    Add,
    /// Raft: they add to a key in a session, where each runs once.
    AddOnce,
}

/// How the members of a cluster are changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum MemberChange {
    /// They vote from now on.
    Add,
    /// They belong to the cluster no more.
    Remove,
    /// Raft: they get the log and do not vote.
    Learn,
    /// Raft: they are the voters from now on, and nobody else.
    Replace,
}

/// A message in flight, by its name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Flight {
    /// Its sender.
    pub from: u8,
    /// Its receiver.
    pub to: u8,
    /// Its number on the link.
    pub number: u32,
    /// Whether the second delivery is meant.
    #[serde(default)]
    pub is_copy: bool,
}

/// What a client of the cluster waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "snake_case")]
pub enum Alarm {
    /// The end of its patience.
    Timeout,
    /// To ask again.
    Retry,
    /// Its next request at a steady rate.
    Next,
}

/// What a node starts from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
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
    /// KRaft: who leads that epoch.
    pub leader: Option<u8>,
    /// Up to where it knows records to be committed.
    pub high_watermark: Option<Big>,
}

/// A command at its place in the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Placed {
    /// After how many steps.
    pub step: Big,
    /// After how many executor tasks of the next step.
    #[serde(default)]
    pub tasks: u32,
    /// What the clock showed, in microseconds.
    pub at_us: Big,
    /// What was done.
    pub command: Command,
    /// Whether it was planned for its time.
    #[serde(default)]
    pub is_planned: bool,
    /// A byte of the run's digest right after it; without one nothing is compared.
    #[serde(default)]
    pub check: Option<u8>,
}

/// A command that waits for its time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Plan {
    /// When, in microseconds.
    pub at_us: Big,
    /// What.
    pub command: Command,
}

/// A place in the run with something to say about it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Chapter {
    /// After how many steps.
    pub position: Big,
    /// What is said. Text and nothing else.
    pub text: String,
    /// What can be answered, if it asks something: two to four texts.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<4, _, _>")]
    #[cfg_attr(test, schemars(length(max = 4)))]
    pub choices: Vec<String>,
    /// Which of the choices is right, from 0, if whoever asks says so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub right: Option<u8>,
}

/// The moment to look at.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(default, deny_unknown_fields)]
pub struct View {
    /// After how many steps.
    pub position: Big,
    /// After how many executor tasks of the next step.
    pub tasks: u32,
    /// The time, in microseconds; not before the last step nor after the next.
    pub playhead_us: Big,
    /// Half of the state's digest there; without it nothing is compared.
    pub digest: Option<u32>,
}

/// A whole scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// 1: this format.
    pub format: u16,
    /// The revision of the simulated rules: 1 or 2. They differ only for KRaft.
    #[serde(default = "behaviour")]
    pub behaviour: u16,
    /// What the run is called. Text and nothing else.
    #[serde(default)]
    pub title: String,
    /// The protocol and its settings.
    pub protocol: Protocol,
    /// How many nodes there are.
    #[serde(default = "replicas")]
    pub replicas: u8,
    /// What the nodes are called: one name each, an empty one for its number; or nothing.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub names: Vec<String>,
    /// The seed of all random numbers.
    #[serde(default = "seed")]
    pub seed: Big,
    /// How every link starts out.
    #[serde(default)]
    pub links: Links,
    /// How nodes do their work on their executors.
    #[serde(default)]
    pub raft_client: RaftClient,
    /// What the nodes start from: one each; or nothing, if all start empty.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    #[cfg_attr(test, schemars(length(max = 25)))]
    pub starts: Vec<Start>,
    /// What was done, in order.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    #[cfg_attr(test, schemars(length(max = 100_000)))]
    pub commands: Vec<Placed>,
    /// What is to be done at a time, rising by it.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    #[cfg_attr(test, schemars(length(max = 100_000)))]
    pub plans: Vec<Plan>,
    /// Places with something to say about them, rising by position.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<1_000, _, _>")]
    #[cfg_attr(test, schemars(length(max = 1_000)))]
    pub chapters: Vec<Chapter>,
    /// The moment to look at.
    #[serde(default)]
    pub view: View,
}

/// What the writes of a client do of which a file says nothing.
const fn writes() -> Writes {
    Writes::Set
}

/// The behaviour of a file that names none.
const fn behaviour() -> u16 {
    2
}

/// How many nodes a file has that names no number.
const fn replicas() -> u8 {
    5
}

/// The seed of a file that names none.
const fn seed() -> Big {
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
        }
    }
}

impl Default for RaftClient {
    fn default() -> Self {
        Self { form: Form::SeparateEvents, poll_state_max_age_ms: 0 }
    }
}

/// A protocol without its settings.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(all(feature = "api", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "snake_case")]
pub enum ProtocolName {
    Classic,
    Kraft,
}
