//! Lets other features highlight or hide parts of the node table, which shows each node's variables and log.

/// The names by which the table identifies the term and the vote, in Raft and in KRaft.
pub const TERM_KEYS: [&str; 2] = ["currentTerm", "leaderEpoch"];
pub const VOTE_KEYS: [&str; 2] = ["votedFor", "votedId"];

/// What the table hides while it would reveal the answer to a lesson's question.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Withheld {
    #[default]
    Nothing,
    /// How each log compares with the leader's, or with the committed entries.
    Conflicts,
    /// Also what is committed.
    Commits,
}
