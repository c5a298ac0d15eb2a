//! The rules of Raft and KRaft that a user can disable, to see what each of them is for.
//!
//! All are enabled by default, and the protocol is standard only if they all are. `docs/reference/raft.md` lists a run for
//! each rule that shows what breaks without it.
//!
//! Section numbers refer to the extended Raft paper, or to Ongaro's dissertation where it is named.

/// A rule that can be disabled. [`ProtocolSettings::rules`](super::ProtocolSettings::rules) lists those of a protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Rule {
    /// A node votes for at most one candidate in a term (§5.2).
    OneVote = 0,
    /// A vote is persisted before it is sent (dissertation §3.8).
    VoteOnDisk = 1,
    /// Entries are persisted before they are acknowledged (dissertation §3.8).
    EntriesOnDisk = 2,
    /// The election restriction: a node rejects a candidate whose log is less up-to-date than its own (§5.4.1).
    CompareLogs = 3,
    /// A leader commits only entries from its own term by counting replicas (§5.4.2).
    CountOwnTerm = 4,
    /// The consistency check: a follower's log must have an entry with prevLogTerm at prevLogIndex (§5.3).
    CheckPrev = 5,
    /// A follower truncates its log only where it conflicts with the leader's (§5.3).
    CutAtConflict = 6,
    /// A follower rejects AppendEntries from an earlier term (§5.1).
    RefuseOldTerm = 7,
    /// A node does not install a snapshot whose entries it already has (dissertation §5.1).
    KeepKnown = 8,
    /// A snapshot includes the client sessions (dissertation §5.1).
    SessionsInSnapshot = 9,
    /// A node uses the latest configuration in its log, whether or not it is committed (dissertation §4.1).
    ConfigFromLog = 10,
    /// A node reverts a configuration whose entry is truncated (dissertation §4.1).
    ConfigRollsBack = 11,
    /// A membership change starts only after the previous one is committed (dissertation §4.1).
    OneChange = 12,
    /// A leader starts a membership change only after committing an entry from its own term (Ongaro's 2015 correction
    /// to dissertation §4.1).
    ChangeAfterOwnEntry = 13,
    /// A change of several voters uses joint consensus (dissertation §4.3).
    Joint = 14,
    /// Joint consensus requires separate majorities of C_old and C_new (dissertation §4.3).
    BothMajorities = 15,
    /// A leader that is removing itself does not count itself towards a majority (dissertation §4.2.2).
    RemovedDoesNotCount = 16,
    /// A leader confirms its leadership with a round of heartbeats before it serves a read (dissertation §6.4).
    RoundForReads = 17,
    /// A leader serves reads only after committing an entry from its own term (dissertation §6.4).
    OwnEntryForReads = 18,
    /// With CheckQuorum, a node that has recently heard from a leader ignores RequestVote. Leases depend on this
    /// (dissertation §6.4.1).
    LeaseNeedsVotes = 19,
    /// With leases, a node that has just restarted assumes that it has recently heard from a leader.
    LeaseAndRestart = 20,
    /// With leases, a node remembers its last contact with a leader when its term increases.
    LeaseAndTerms = 21,
    /// A leader gives up its lease when it sends TimeoutNow (dissertation §6.4.1).
    LeaseAndTransfer = 22,
    /// A node that has recently heard from a leader rejects PreVote (dissertation §9.6).
    PreVoteLease = 23,
    /// A session's command is applied only once, even if the log has duplicates of it (dissertation §6.3).
    RunOnce = 24,
    /// A new voter catches up with the log before it joins the configuration (dissertation §4.2.1).
    CatchUp = 25,
    /// A leader sends TimeoutNow only once the target has its whole log (dissertation §3.10).
    TransferWhenCaughtUp = 26,
    /// KRaft's high watermark advances only once a majority has a record of the leader's epoch (KAFKA-12619).
    OwnEpoch = 27,
    /// Only the voters' fetch offsets count towards KRaft's high watermark (KIP-595).
    OnlyVoters = 28,
}

impl Rule {
    /// The rules of the paper's Raft, in the order of their numbers.
    pub const OF_RAFT: [Self; 27] = [
        Self::OneVote,
        Self::VoteOnDisk,
        Self::EntriesOnDisk,
        Self::CompareLogs,
        Self::CountOwnTerm,
        Self::CheckPrev,
        Self::CutAtConflict,
        Self::RefuseOldTerm,
        Self::KeepKnown,
        Self::SessionsInSnapshot,
        Self::ConfigFromLog,
        Self::ConfigRollsBack,
        Self::OneChange,
        Self::ChangeAfterOwnEntry,
        Self::Joint,
        Self::BothMajorities,
        Self::RemovedDoesNotCount,
        Self::RoundForReads,
        Self::OwnEntryForReads,
        Self::LeaseNeedsVotes,
        Self::LeaseAndRestart,
        Self::LeaseAndTerms,
        Self::LeaseAndTransfer,
        Self::PreVoteLease,
        Self::RunOnce,
        Self::CatchUp,
        Self::TransferWhenCaughtUp,
    ];

    /// The rules of KRaft.
    pub const OF_KRAFT: [Self; 6] =
        [Self::OneVote, Self::VoteOnDisk, Self::CompareLogs, Self::OwnEpoch, Self::OnlyVoters, Self::OneChange];

    /// Whether the rule matters only if reads use a lease.
    #[must_use]
    pub const fn is_about_leases(self) -> bool {
        matches!(self, Self::LeaseNeedsVotes | Self::LeaseAndRestart | Self::LeaseAndTerms | Self::LeaseAndTransfer)
    }

    /// Whether a committed entry can be lost if this rule is disabled. The other rules protect reads, sessions or
    /// progress.
    pub(crate) const fn protects_log(self) -> bool {
        !matches!(
            self,
            Self::SessionsInSnapshot
                | Self::RoundForReads
                | Self::OwnEntryForReads
                | Self::LeaseNeedsVotes
                | Self::LeaseAndRestart
                | Self::LeaseAndTerms
                | Self::LeaseAndTransfer
                | Self::PreVoteLease
                | Self::RunOnce
                | Self::CatchUp
                | Self::TransferWhenCaughtUp
        )
    }

    /// The rule's name in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::OneVote => "one_vote",
            Self::VoteOnDisk => "vote_on_disk",
            Self::EntriesOnDisk => "entries_on_disk",
            Self::CompareLogs => "compare_logs",
            Self::CountOwnTerm => "count_own_term",
            Self::CheckPrev => "check_prev",
            Self::CutAtConflict => "cut_at_conflict",
            Self::RefuseOldTerm => "refuse_old_term",
            Self::KeepKnown => "keep_known",
            Self::SessionsInSnapshot => "sessions_in_snapshot",
            Self::ConfigFromLog => "config_from_log",
            Self::ConfigRollsBack => "config_rolls_back",
            Self::OneChange => "one_change",
            Self::ChangeAfterOwnEntry => "change_after_own_entry",
            Self::Joint => "joint",
            Self::BothMajorities => "both_majorities",
            Self::RemovedDoesNotCount => "removed_does_not_count",
            Self::RoundForReads => "round_for_reads",
            Self::OwnEntryForReads => "own_entry_for_reads",
            Self::LeaseNeedsVotes => "lease_needs_votes",
            Self::LeaseAndRestart => "lease_and_restart",
            Self::LeaseAndTerms => "lease_and_terms",
            Self::LeaseAndTransfer => "lease_and_transfer",
            Self::PreVoteLease => "pre_vote_lease",
            Self::RunOnce => "run_once",
            Self::CatchUp => "catch_up",
            Self::TransferWhenCaughtUp => "transfer_when_caught_up",
            Self::OwnEpoch => "own_epoch",
            Self::OnlyVoters => "only_voters",
        }
    }
}
