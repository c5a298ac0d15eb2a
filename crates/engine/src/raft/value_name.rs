//! The names of the values in a [check](super::checks) that other code reads. A value that is only displayed has a
//! plain label instead.

macro_rules! value_names {
    ($($name:ident = $label:literal,)*) => {
        /// A value that a check records, named as in the Raft paper or in Kafka.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum ValueName {
            $($name,)*
        }

        impl ValueName {
            /// The name under which the value is recorded and displayed.
            #[must_use]
            pub const fn label(self) -> &'static str {
                match self {
                    $(Self::$name => $label,)*
                }
            }
        }
    };
}

value_names! {
    CommitIndex = "commitIndex",
    Entries = "entries",
    Epoch = "epoch",
    FetchOffset = "fetchOffset",
    Follower = "follower",
    GrantedBy = "grantedBy",
    HeardFrom = "heardFrom",
    HighWatermark = "highWatermark",
    Index = "index",
    LastFetchedEpoch = "lastFetchedEpoch",
    LastLogIndex = "lastLogIndex",
    LastLogTerm = "lastLogTerm",
    LastOffset = "lastOffset",
    LastOffsetEpoch = "lastOffsetEpoch",
    LeaderCommit = "leaderCommit",
    LeaderId = "leaderId",
    LogEndOffset = "logEndOffset",
    Majority = "majority",
    MajorityOffset = "majorityOffset",
    MatchIndex = "matchIndex",
    MinTimeoutMs = "minTimeoutMs",
    N = "N",
    New = "new",
    Offset = "offset",
    Own = "own",
    PrevLogIndex = "prevLogIndex",
    PrevLogTerm = "prevLogTerm",
    Quorum = "quorum",
    Records = "records",
    RejectedBy = "rejectedBy",
    SinceContactMs = "sinceContactMs",
    SinceRestartMs = "sinceRestartMs",
    Term = "term",
    TimeoutMs = "timeoutMs",
    VotedFor = "votedFor",
    VotedId = "votedId",
}
