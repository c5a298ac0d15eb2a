//! [`RuleName`], which identifies a protocol rule independently of the protocol.
//!
//! Each protocol's `rulebook.rs` gives its rules ids such as `raft-one-vote` and `kraft-one-vote`. Both have the name
//! `OneVote`, so code that explains a decision can match on one enum. A modified form of a rule, which the user can
//! select, has the same name as the standard rule.
//!
//! Each line of the `rule_names!` list has a name and the id without its protocol prefix. The rules' texts are in
//! `locales/en/rules.ftl`.

macro_rules! rule_names {
    ($($name:ident = $text:literal,)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum RuleName { $($name,)* }

        impl RuleName {
            const ALL: &[Self] = &[$(Self::$name,)*];

            /// The id of the rule, without its protocol prefix.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$name => $text,)* }
            }
        }
    };
}

impl RuleName {
    /// Parses the name from an id such as `raft-one-vote`. In a rulebook, an unknown id fails to compile.
    pub(super) const fn of_id(id: &str) -> Self {
        // Skip the protocol prefix. Iterators and `==` on strings are not available in a `const fn`.
        let mut start = 1;
        while id.as_bytes()[start - 1] != b'-' {
            start += 1;
        }
        let (_, text) = id.split_at(start);
        let mut index = 0;
        while !Self::ALL[index].as_str().eq_ignore_ascii_case(text) {
            index += 1;
            assert!(index < Self::ALL.len(), "add this rule to `rule_names!`");
        }
        Self::ALL[index]
    }
}

rule_names! {
    AbortRequests = "abort-requests",
    AbortTransfer = "abort-transfer",
    Accumulate = "accumulate",
    Acknowledge = "acknowledge",
    AddVoter = "add-voter",
    AlreadyWon = "already-won",
    Append = "append",
    AppendBatch = "append-batch",
    AppendConfiguration = "append-configuration",
    Apply = "apply",
    AskReadIndex = "ask-read-index",
    AskVersions = "ask-versions",
    Backoff = "backoff",
    BecomeLeader = "become-leader",
    BeginQuorum = "begin-quorum",
    CatchUp = "catch-up",
    CatchUpFailed = "catch-up-failed",
    CaughtUp = "caught-up",
    ChangeAfterCommit = "change-after-commit",
    ChangeCommitted = "change-committed",
    ChangeTimeout = "change-timeout",
    CheckQuorum = "check-quorum",
    ClientCommand = "client-command",
    Commit = "commit",
    Concede = "concede",
    Conflict = "conflict",
    Connection = "connection",
    Consistency = "consistency",
    CurrentElection = "current-election",
    CurrentEpoch = "current-epoch",
    CurrentTerm = "current-term",
    Discover = "discover",
    DynamicQuorum = "dynamic-quorum",
    EndQuorum = "end-quorum",
    ExpectedResponse = "expected-response",
    Fetch = "fetch",
    FetchOffset = "fetch-offset",
    FetchSnapshot = "fetch-snapshot",
    FetchTimer = "fetch-timer",
    FixedMembership = "variant-quorum-fixed",
    Flushes = "flushes",
    FollowLeader = "follow-leader",
    FollowerCommit = "follower-commit",
    FollowerWatermark = "follower-watermark",
    ForwardTransfer = "forward-transfer",
    GrantPreVote = "grant-pre-vote",
    GrantVote = "grant-vote",
    Heartbeat = "heartbeat",
    HighWatermark = "high-watermark",
    HigherEpoch = "higher-epoch",
    HigherTerm = "higher-term",
    InLog = "in-log",
    InstallSnapshot = "install-snapshot",
    KeepCommitted = "keep-committed",
    KnownDirectories = "known-directories",
    KnownLeader = "known-leader",
    KnownSnapshot = "known-snapshot",
    KnownVoter = "known-voter",
    LateVote = "late-vote",
    LatestConfiguration = "latest-configuration",
    LatestVoters = "latest-voters",
    LeaderChange = "leader-change",
    LeaderContact = "leader-contact",
    LeaderTerm = "leader-term",
    Lease = "lease",
    LeaveJoint = "leave-joint",
    LeftElection = "left-election",
    LocalRead = "local-read",
    LongPoll = "long-poll",
    LongPollEnd = "long-poll-end",
    LostEntries = "lost-entries",
    MajorityMatch = "majority-match",
    MajorityOffset = "majority-offset",
    MajorityPreVotes = "majority-pre-votes",
    MajorityVotes = "majority-votes",
    MatchIndex = "match-index",
    NewSnapshot = "new-snapshot",
    NewVoter = "new-voter",
    NextIndex = "next-index",
    NoCatchUp = "no-catch-up",
    NoLeader = "no-leader",
    NoOp = "no-op",
    NoPendingChange = "no-pending-change",
    NoProgress = "no-progress",
    NoTransfer = "no-transfer",
    NonVoter = "non-voter",
    OneChange = "one-change",
    OneLeader = "one-leader",
    OneVote = "one-vote",
    OnlyLeader = "only-leader",
    OnlyVoters = "only-voters",
    OwnEpoch = "own-epoch",
    OwnTerm = "own-term",
    Pipeline = "pipeline",
    PreVote = "pre-vote",
    PreVoteContact = "pre-vote-contact",
    PreVoteFailed = "pre-vote-failed",
    QuorumTimer = "quorum-timer",
    ReadAfterCommit = "read-after-commit",
    ReadQuorum = "read-quorum",
    RemoveVoter = "remove-voter",
    RemovedLeader = "removed-leader",
    RepeatVote = "repeat-vote",
    ReportVersions = "report-versions",
    RequestChange = "request-change",
    RequestTimeout = "request-timeout",
    RequestVotes = "request-votes",
    Resign = "resign",
    ResignedTimeout = "resigned-timeout",
    Respond = "respond",
    Restart = "restart",
    RevertConfiguration = "revert-configuration",
    SendEntries = "send-entries",
    SendReadIndex = "send-read-index",
    SendSnapshot = "send-snapshot",
    ServeFetch = "serve-fetch",
    ServeSnapshot = "serve-snapshot",
    SessionExpired = "session-expired",
    Shutdown = "shutdown",
    ShutdownEnd = "shutdown-end",
    SnapshotExists = "snapshot-exists",
    SnapshotProgress = "snapshot-progress",
    StartElection = "start-election",
    StartTransfer = "start-transfer",
    StepDown = "step-down",
    StoreChunk = "store-chunk",
    Successor = "successor",
    TakeSnapshot = "take-snapshot",
    TermOrder = "term-order",
    TimeoutNow = "timeout-now",
    Transfer = "transfer",
    TransferTarget = "transfer-target",
    TransferVote = "transfer-vote",
    Truncate = "truncate",
    Unattached = "unattached",
    UpToDate = "up-to-date",
    UpdatePeriod = "update-period",
    UpdateVoter = "update-voter",
    Upgradable = "upgradable",
    ValidChange = "valid-change",
    VoterKey = "voter-key",
    VoterRemains = "voter-remains",
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Family;

    #[test]
    fn every_name_is_in_a_rulebook() {
        let rules = Family::ALL.into_iter().flat_map(Family::rulebook).flat_map(|(_, rules)| rules.iter());
        let used: Vec<_> = rules.map(|rule| rule.name).collect();
        let unused: Vec<_> = RuleName::ALL.iter().filter(|name| !used.contains(name)).collect();
        assert_eq!(unused, [&RuleName::FixedMembership], "only separate quorum sizes add a rule");
    }
}
