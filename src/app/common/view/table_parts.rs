//! The parts of the node table that other features point out or hide.

/// The keys of the term and of the vote, in Raft and in KRaft.
pub const TERM_KEYS: [&str; 2] = ["currentTerm", "leaderEpoch"];
pub const VOTE_KEYS: [&str; 2] = ["votedFor", "votedId"];

/// The marks that would answer an open question.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Withheld {
    #[default]
    Nothing,
    /// How each log compares with the leader's, or with the committed entries.
    Conflicts,
    /// Also what is committed.
    Commits,
}
