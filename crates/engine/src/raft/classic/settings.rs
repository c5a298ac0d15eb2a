//! The settings of the paper's Raft, and of what the dissertation and its followers add.

use super::members::Configuration;
use super::options::RuleOptions;
use super::rule::Rule;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::ids::ReplicaSet;

/// How a leader finds where a follower's log agrees with its own (paper §5.3).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Backtracking {
    /// One entry back after each refusal.
    #[default]
    OneByOne,
    /// The follower names its last index, or the term it has there and the first index of that term.
    TermHint,
    /// The follower names its last entry whose term is not above the leader's, and the leader does the same.
    TwoSidedHint,
}

/// What a candidate does once a majority has refused it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WhenRefused {
    /// It waits for its election timeout (the paper).
    #[default]
    Waits,
    /// It becomes follower of the same term (etcd).
    StepsDown,
}

/// How a read is answered (dissertation §6.4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Reads {
    /// As an entry, when it is applied.
    Log,
    /// Once a majority has answered a heartbeat that was sent after the read was asked.
    #[default]
    Index,
    /// At once, as long as nobody else can have been elected.
    Lease,
    /// At once, by whoever is asked: what it shows may be old.
    Local,
}

/// Rules beyond the plain paper.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rules {
    /// Ask before raising the term (dissertation §9.6), with the lease rule: whoever heard from a live leader within the
    /// shortest election timeout refuses.
    pub pre_vote: bool,
    /// A leader that has not heard from a majority for an election timeout steps down (dissertation §6.2), and the lease
    /// rule holds for plain votes (dissertation §4.2.3; paper §6).
    pub check_quorum: bool,
    /// A new leader appends an entry of its own at once (paper §8).
    pub no_op: bool,
}

/// Timeouts in whole milliseconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClassicSettings {
    /// The shortest election timeout.
    pub election_min_ms: u32,
    /// The longest election timeout, exclusive unless it equals the shortest.
    pub election_max_ms: u32,
    /// From one heartbeat to the next.
    pub heartbeat_ms: u32,
    /// How many entries one AppendEntries carries at most.
    pub batch: u8,
    /// How logs are brought together.
    pub backtracking: Backtracking,
    /// What a candidate does once a majority has refused it.
    pub refused: WhenRefused,
    /// Rules beyond the plain paper.
    pub rules: Rules,
    /// Servers that belong to the cluster only once somebody adds them.
    pub newcomers: ReplicaSet,
    /// After how many applied entries a server takes a snapshot; 0: only when asked.
    pub snapshot_every: u32,
    /// How many entries before the end of its snapshot a server keeps.
    pub snapshot_keep: u32,
    /// In how many chunks a snapshot is sent.
    pub snapshot_chunks: u8,
    /// After how many rounds of catching up that were too long a new voter is given up.
    pub catch_up_rounds: u8,
    /// How reads are answered.
    pub reads: Reads,
    /// By how much clocks may differ in their speed, in percent; leases are shorter by that.
    pub lease_drift_percent: u8,
    /// How many sessions of clients are kept.
    pub sessions_max: u8,
    /// The disabled rules and the other choices that change a rule.
    pub off: RuleOptions,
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
            rules: Rules::default(),
            newcomers: ReplicaSet::default(),
            snapshot_every: 0,
            snapshot_keep: 0,
            snapshot_chunks: 1,
            catch_up_rounds: 10,
            reads: Reads::default(),
            lease_drift_percent: 10,
            sessions_max: 8,
            off: RuleOptions::default(),
        }
    }
}

impl ClassicSettings {
    /// Whether a rule of Raft is on.
    #[must_use]
    #[inline]
    pub const fn has(&self, rule: Rule) -> bool {
        !self.off.contains(rule)
    }

    /// The configuration that all servers are set to, of so many.
    #[must_use]
    pub const fn initial(&self, replicas: u8) -> Configuration {
        Configuration::of(ReplicaSet::first(replicas).without(self.newcomers))
    }

    /// The longest time for which a server waits before it seeks votes, in microseconds.
    #[must_use]
    pub fn longest_timeout_us(&self) -> u64 {
        u64::from(self.election_max_ms) * MICROS_PER_MILLI
    }
}
