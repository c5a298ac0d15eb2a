//! What moves in the picture while the sentence of a [beat](super::beat::Beat) is read.
//!
//! A lesson's script describes a message by its kind and its ends. [`NamedMessage::find`] looks it up in the run, for
//! the page and for the generator, which checks that it exists in every variant.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Movement {
    /// Everything between the previous beat and this one.
    Events,
    /// The timers run down after the beat's event, but none expires.
    Countdown,
    Message(NamedMessage),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MessageKind {
    /// This kind and the next two include pre-votes.
    VoteRequest,
    GrantedVote,
    RefusedVote,
    Heartbeat,
    /// An AppendEntries request or a Fetch response that carries entries.
    Entries,
    /// A successful response to AppendEntries.
    Acknowledgement,
    /// An unsuccessful response to AppendEntries or Fetch.
    Rejection,
    Fetch,
    /// A successful response to Fetch, without records.
    FetchResponse,
    Snapshot,
    BeginQuorumEpoch,
    EndQuorumEpoch,
    TimeoutNow,
    ClientRequest,
    ClientResponse,
    /// The [story](super::story) draws bids and their responses, although they do not cross the simulated network.
    Bid,
    BidResponse,
}

/// A part of a message that its label spells out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Field {
    Term,
    /// prevLogIndex and prevLogTerm.
    PreviousEntry,
    LeaderCommit,
    /// The index up to which a follower confirms its log.
    MatchIndex,
    /// The hint in a rejection, with fast backtracking.
    Hint,
    SnapshotIndex,
    FetchOffset,
    LastFetchedEpoch,
    HighWatermark,
    Successors,
}

/// The message that a sentence is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NamedMessage {
    pub kind: MessageKind,
    /// The sender's number, from 1; `None` for any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sender: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub receiver: Option<u8>,
    /// Whether the matching messages on other links count too, as in a broadcast.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_plural: bool,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub fields: Vec<Field>,
}

impl NamedMessage {
    #[must_use]
    pub fn from(self, sender: u8) -> Self {
        Self { sender: Some(sender), ..self }
    }

    #[must_use]
    pub fn to(self, receiver: u8) -> Self {
        Self { receiver: Some(receiver), ..self }
    }

    #[must_use]
    pub fn with(mut self, field: Field) -> Self {
        self.fields.push(field);
        self
    }
}

impl From<NamedMessage> for Movement {
    fn from(message: NamedMessage) -> Self {
        Self::Message(message)
    }
}
