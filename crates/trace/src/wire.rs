//! The values of `event` and `message.type` in the JSON-lines format. Their comments are part of its schema.

use serde::Deserialize;

/// What has happened. Without it, a line only says how the node is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// The node starts, for the first time or again.
    Start,
    /// It stops.
    Stop,
    /// It sends `message`.
    Send,
    /// It has received `message`.
    Receive,
    /// Its state machine applies the entry at `index`.
    Apply,
}

/// What a message is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    PreVote,
    PreVoteAnswer,
    Vote,
    VoteAnswer,
    /// `AppendEntries`, heartbeats too.
    Append,
    AppendAnswer,
    Snapshot,
    SnapshotAnswer,
}
