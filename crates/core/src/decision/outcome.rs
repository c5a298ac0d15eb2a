//! What a node can decide in one event, such as granting a vote or committing an entry. See
//! [`Decision`](super::Decision).

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// A vote or a pre-vote.
    GrantVote,
    RejectVote,
    /// A candidate has counted a response, and still lacks a majority.
    AwaitVotes,
    WinPreVote,
    Win,
    /// A candidate ends its election because of a higher term or a leader.
    Concede,
    StepDown,
    Append,
    /// A request is from an earlier term, or fails the consistency check.
    RejectRequest,
    /// A leader moves nextIndex after a rejection.
    Backtrack,
    Truncate,
    InstallSnapshot,
    /// A leader has counted a replica of an entry, and still lacks a majority.
    AwaitReplicas,
    /// A majority stores an entry, but it is from an earlier term.
    RefuseCommit,
    Commit,
    /// A follower learns of a commit from the leader.
    LearnCommit,
    /// A message has arrived too late to change anything.
    IgnoreLate,
}

impl Outcome {
    /// Whether it is important enough to interrupt playback.
    pub(super) const fn is_notable(self) -> bool {
        self.is_refusal() || matches!(self, Self::Win | Self::StepDown | Self::Truncate | Self::Commit)
    }

    pub const fn is_refusal(self) -> bool {
        matches!(self, Self::RejectVote | Self::RejectRequest | Self::RefuseCommit)
    }
}
