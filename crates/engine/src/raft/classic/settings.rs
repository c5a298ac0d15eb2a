//! The settings of Raft, including the extensions from the dissertation and from implementations such as etcd.
//!
//! Section numbers refer to the extended Raft paper, or to Ongaro's dissertation where it is named.

use super::members::Configuration;
use super::options::RuleOptions;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::ids::ReplicaSet;
use crate::raft::rule::Rule;

/// How a leader finds the last index at which a follower's log matches its own (§5.3).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Backtracking {
    /// The follower returns prevLogIndex - 1, so the leader decrements nextIndex by one after each rejection.
    #[default]
    OneByOne,
    /// The follower returns the conflicting term and its first index, or its last index if its log is too short.
    TermHint,
    /// The follower returns its last entry whose term and index are at most prevLogTerm and prevLogIndex. The leader
    /// then continues after its own last entry whose term and index are at most those of the returned entry.
    TwoSidedHint,
}

/// What a candidate does once it has too many rejections to win.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WhenRefused {
    /// It waits for its election timeout (the paper).
    #[default]
    Waits,
    /// It becomes a follower in the same term (etcd).
    StepsDown,
}

/// How reads are served (dissertation §6.4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Reads {
    /// The read is appended to the log, and served when its entry is applied.
    Log,
    /// ReadIndex: the read is served once a majority has responded to a heartbeat that was sent after it arrived.
    #[default]
    Index,
    /// The leader serves the read immediately while it holds a lease, and otherwise uses ReadIndex.
    Lease,
    /// Any node serves the read immediately from its own state machine, so the result may be stale.
    Local,
}

/// Optional extensions to Figure 2. They are unrelated to [`Rule`], which lists the required rules that a user can
/// disable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    /// PreVote: a node asks whether it could win before it increments its term (dissertation §9.6). A voter that has
    /// heard from a leader within the minimum election timeout rejects the request.
    pub pre_vote: bool,
    /// CheckQuorum: a leader that has not heard from a majority for an election timeout steps down (dissertation §6.2).
    /// A node that has recently heard from a leader also ignores RequestVote (§6; dissertation §4.2.3).
    pub check_quorum: bool,
    /// A new leader immediately appends a no-op entry (§8).
    pub no_op: bool,
    /// A leader without an entry from its own term appends a no-op entry once a read or a membership change needs one.
    pub no_op_on_demand: bool,
}

impl Rules {
    /// No extension, as in Figure 2.
    pub const NONE: Self = Self { pre_vote: false, check_quorum: false, no_op: false, no_op_on_demand: false };
}

/// The settings that all nodes of a Raft cluster share. Timeouts are whole milliseconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClassicSettings {
    /// The minimum election timeout.
    pub election_min_ms: u32,
    /// The maximum election timeout, which is exclusive unless it equals the minimum.
    pub election_max_ms: u32,
    /// The heartbeat interval.
    pub heartbeat_ms: u32,
    /// The maximum number of entries in one AppendEntries.
    pub batch: u8,
    pub backtracking: Backtracking,
    /// What a candidate does once it has too many rejections to win.
    pub refused: WhenRefused,
    /// The optional extensions: PreVote, CheckQuorum and the no-op entry. By default, only the no-op on demand is on.
    pub rules: Rules,
    /// The nodes that are not in the initial configuration, and join only through a membership change.
    pub newcomers: ReplicaSet,
    /// The number of applied entries between snapshots. With 0, a node takes a snapshot only on request.
    pub snapshot_every: u32,
    /// The number of trailing entries that stay in the log although a snapshot covers them.
    pub snapshot_keep: u32,
    /// The number of chunks in which a snapshot is sent.
    pub snapshot_chunks: u8,
    /// A new voter catches up with the log in rounds. The leader aborts the membership change after this many rounds
    /// that each took at least the minimum election timeout (dissertation §4.2.1).
    pub catch_up_rounds: u8,
    pub reads: Reads,
    /// The assumed bound on clock drift. A lease lasts the minimum election timeout divided by
    /// `1 + lease_drift_percent / 100`.
    pub lease_drift_percent: u8,
    /// The maximum number of client sessions.
    pub sessions_max: u8,
    /// The rule options: disabled rules, variants, quorum sizes, pipelining and the revision of the rules. The field is
    /// named after the rules that are switched off.
    pub options: RuleOptions,
}

impl Default for ClassicSettings {
    fn default() -> Self {
        Self {
            election_min_ms: 1_000,
            election_max_ms: 2_000,
            heartbeat_ms: 250,
            batch: 16,
            backtracking: Backtracking::default(),
            refused: WhenRefused::default(),
            rules: Rules { no_op_on_demand: true, ..Rules::NONE },
            newcomers: ReplicaSet::default(),
            snapshot_every: 0,
            snapshot_keep: 0,
            snapshot_chunks: 1,
            catch_up_rounds: 10,
            reads: Reads::default(),
            lease_drift_percent: 10,
            sessions_max: 8,
            options: RuleOptions::CURRENT,
        }
    }
}

impl ClassicSettings {
    /// The default settings without the no-op on demand, so that a log has only the entries that a script writes.
    #[must_use]
    pub fn figure_2() -> Self {
        Self { rules: Rules::NONE, ..Self::default() }
    }

    /// The default settings of release 1.0, for runs that must stay as they were generated.
    #[must_use]
    pub fn original() -> Self {
        Self { options: RuleOptions::ORIGINAL, ..Self::figure_2() }
    }

    /// Whether a rule is enabled.
    #[must_use]
    #[inline]
    pub const fn has(&self, rule: Rule) -> bool {
        !self.options.contains(rule)
    }

    /// The initial configuration of a cluster with `replicas` nodes.
    #[must_use]
    pub const fn initial(&self, replicas: u8) -> Configuration {
        Configuration::of(ReplicaSet::first(replicas).without(self.newcomers))
    }

    /// The maximum election timeout, in microseconds.
    #[must_use]
    pub fn longest_timeout_us(&self) -> u64 {
        u64::from(self.election_max_ms) * MICROS_PER_MILLI
    }
}
