//! The requests and responses of KRaft (KIP-595, KIP-630, KIP-853, KIP-996), and their encoding and display.
//!
//! Vote corresponds to RequestVote. Followers replicate with Fetch and FetchSnapshot, and a leader announces the start
//! and end of its *epoch* (term) with BeginQuorumEpoch and EndQuorumEpoch. The [parent module](super) defines Kafka's
//! other terms, such as *high watermark* (commit index) and *directory id* (the id of a node's disk).
//!
//! Epochs and offsets are signed, as in Kafka's schemas, so a request can carry a negative value, which the receiver
//! rejects. A response carries its request's correlation id, and is accepted only while that request is in flight.

use super::snapshot::Snapshot;
use crate::raft::digest::Encoder;
use crate::raft::ids::{REPLICAS_MAX, ReplicaId};
use crate::raft::log::{EpochEnd, Records, encode_entry};
use crate::raft::probe::Probe;
use crate::raft::projection::{MessageSummary, Traffic, Verdict};
use serde::Serialize;
use std::sync::Arc;

/// The Kafka error codes that KRaft uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum ErrorCode {
    None = 0,
    /// The request's epoch is lower than the receiver's.
    FencedLeaderEpoch = 1,
    /// The request's epoch is higher than the receiver's, and this type of request does not advance the epoch.
    UnknownLeaderEpoch = 2,
    /// The request is for the leader, and the receiver is not the leader.
    NotLeaderOrFollower = 3,
    /// The request's fields are invalid or inconsistent.
    InvalidRequest = 4,
    /// The leader is shutting down.
    BrokerNotAvailable = 5,
    /// The request is addressed to another node id, or to a disk (directory id) that the receiver no longer has.
    InvalidVoterKey = 6,
    /// The request has a different cluster id. In Kafka, it is a top-level error, which applies to the whole request.
    InconsistentClusterId = 7,
    /// The receiver does not support this request version, or the request would change the voters of a static quorum.
    /// In Kafka, it is a top-level error, which applies to the whole request.
    UnsupportedVersion = 8,
    /// The voter set cannot be changed now, or the change was not committed in time.
    RequestTimedOut = 9,
    /// The node to add is already a voter.
    DuplicateVoter = 10,
    /// The replica to remove or update is not a voter.
    VoterNotFound = 11,
    /// The leader no longer has the requested snapshot.
    SnapshotNotFound = 12,
    /// The requested position is outside the snapshot.
    PositionOutOfRange = 13,
}

/// The fields that responses have in common: the error code, and the responder's leader and epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ResponseHeader {
    pub error: ErrorCode,
    /// `leaderId`: the leader that the responder knows.
    pub leader: Option<ReplicaId>,
    /// `leaderEpoch`: the responder's epoch.
    pub epoch: i32,
}

/// The preferred successors of a resigning leader, most up-to-date first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Successors {
    ids: [u8; REPLICAS_MAX as usize],
    len: u8,
}

impl Successors {
    /// Creates a list that keeps the order of `ids`.
    #[must_use]
    pub fn new(ids: impl IntoIterator<Item = ReplicaId>) -> Self {
        let mut list = Self { ids: [0; REPLICAS_MAX as usize], len: 0 };
        for id in ids.into_iter().take(usize::from(REPLICAS_MAX)) {
            list.ids[usize::from(list.len)] = id.0;
            list.len += 1;
        }
        list
    }

    /// The ids in order of preference.
    pub fn iter(&self) -> impl Iterator<Item = ReplicaId> {
        self.ids[..usize::from(self.len)].iter().map(|&id| ReplicaId(id))
    }

    #[must_use]
    pub const fn len(&self) -> u8 {
        self.len
    }

    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }
}

/// The content of a successful Fetch response.
#[derive(Clone, Debug)]
pub enum FetchOutcome {
    /// The records from the fetch offset on; `None` if there are no new records.
    Records(Option<Records>),
    /// The follower's log conflicts with the leader's, and must be truncated. The value is the *diverging epoch*: the
    /// largest epoch in the leader's log that is not above the request's `last_epoch`, and the offset at which it ends.
    Diverging(EpochEnd),
    /// The id of the snapshot to fetch, because the leader no longer has the records that the follower needs.
    Snapshot(EpochEnd),
}

/// A request to change the voter set (KIP-853).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// AddRaftVoter.
    Add {
        voter: ReplicaId,
        /// The new voter's directory id; 0 is invalid.
        directory: u16,
        /// Whether the request includes an endpoint (a network address, Kafka's `listeners`) for the new voter. A
        /// request without one is invalid.
        has_listener: bool,
        /// Whether the leader responds only after the change is committed.
        acks_when_committed: bool,
    },
    /// RemoveRaftVoter.
    Remove { voter: ReplicaId, directory: u16 },
    /// UpdateRaftVoter: a follower reports its directory id, endpoints and supported kraft.version.
    Update {
        epoch: i32,
        voter: ReplicaId,
        directory: u16,
        /// A version number that represents the voter's endpoints (network addresses), which Kafka's messages call
        /// `listeners`; `None` if the request includes no endpoint, which is invalid.
        listeners: Option<u8>,
        /// The highest kraft.version that the voter supports.
        supports: u8,
    },
}

/// The type of a voter change: AddRaftVoter, RemoveRaftVoter or UpdateRaftVoter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[repr(u8)]
pub enum ChangeKind {
    Add = 0,
    Remove = 1,
    Update = 2,
}

impl Change {
    #[must_use]
    pub const fn kind(&self) -> ChangeKind {
        match self {
            Self::Add { .. } => ChangeKind::Add,
            Self::Remove { .. } => ChangeKind::Remove,
            Self::Update { .. } => ChangeKind::Update,
        }
    }
}

/// A request or a response. In a response, the field `answer` is the header: the error code, and the leader and epoch
/// that the responder knows.
#[derive(Clone, Debug)]
pub enum Body {
    /// Requests a vote or a PreVote.
    VoteRequest {
        /// The sender's epoch.
        epoch: i32,
        /// The epoch of the sender's last record.
        last_epoch: i32,
        /// The sender's end offset.
        last_offset: i64,
        /// Whether this is a PreVote, which does not bind the voter (KIP-996).
        pre_vote: bool,
    },
    /// The response to both Vote and PreVote.
    VoteResponse {
        header: ResponseHeader,
        granted: bool,
    },
    /// Announces the leader of an epoch to a voter.
    BeginQuorumEpochRequest {
        leader: ReplicaId,
        epoch: i32,
    },
    BeginQuorumEpochResponse {
        header: ResponseHeader,
    },
    /// Announces that the leader has resigned, so that the voters need not wait for the fetch timeout.
    EndQuorumEpochRequest {
        leader: ReplicaId,
        epoch: i32,
        successors: Successors,
    },
    EndQuorumEpochResponse {
        header: ResponseHeader,
    },
    /// Requests the records from `offset` on, and acknowledges all earlier records.
    FetchRequest {
        /// The sender's epoch.
        epoch: i32,
        /// `fetchOffset`: the sender's end offset.
        offset: i64,
        /// `lastFetchedEpoch`: the epoch of the sender's last record.
        last_epoch: i32,
        /// The sender's high watermark; -1 if unknown.
        high_watermark: i64,
        /// The longest time for which the leader may hold the request while it has nothing new.
        max_wait_ms: i32,
    },
    FetchResponse {
        header: ResponseHeader,
        /// The leader's high watermark; -1 if unknown.
        high_watermark: i64,
        outcome: FetchOutcome,
    },
    /// Requests a chunk of a snapshot.
    FetchSnapshotRequest {
        /// The sender's epoch.
        epoch: i32,
        /// The snapshot id: its end offset and the epoch of its last record.
        id: EpochEnd,
        /// The start of the chunk, in records from the start of the snapshot.
        position: i32,
    },
    FetchSnapshotResponse {
        header: ResponseHeader,
        /// The start of the chunk, in records from the start of the snapshot.
        position: i32,
        /// The snapshot; `None` after an error. To avoid copying, every response points to the whole snapshot, but the
        /// receiver counts only the [`CHUNK_RECORDS`](super::CHUNK_RECORDS) records from `position` as transferred.
        snapshot: Option<Arc<Snapshot>>,
    },
    /// AddRaftVoter, RemoveRaftVoter or UpdateRaftVoter.
    ChangeRequest(Change),
    /// The response to a voter change. In Kafka, only the response to UpdateRaftVoter has a leader and an epoch. The
    /// receiver therefore ignores both fields in a response to AddRaftVoter or RemoveRaftVoter.
    ChangeResponse {
        kind: ChangeKind,
        header: ResponseHeader,
    },
    /// Asks a node which kraft.version it supports, before the leader adds it as a voter.
    ApiVersionsRequest,
    ApiVersionsResponse {
        error: ErrorCode,
        /// The highest kraft.version that the sender supports.
        supports: u8,
    },
}

/// The cluster id in a request, relative to the receiver's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(u8)]
pub enum ClusterId {
    /// The receiver's cluster id.
    #[default]
    Ours = 0,
    /// No cluster id, so the receiver skips the check.
    Unnamed = 1,
    /// The id of a different cluster.
    Other = 2,
}

/// The identifiers in a request: the cluster id, the intended receiver's node id and directory id, and the sender's
/// directory id (KIP-853). Despite its name, it holds no network address.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Address {
    pub cluster: ClusterId,
    /// The receiver's node id; `None` skips the check.
    pub voter: Option<ReplicaId>,
    /// The receiver's directory id, as the sender's voter set lists it; 0 skips the check. The voter set of a static
    /// quorum lists none.
    pub directory: u16,
    /// The sender's own directory id; 0 in a static quorum that cannot be upgraded.
    pub sender: u16,
}

impl Address {
    /// The identifiers for a request to `voter` in this cluster, without directory ids, as in a static quorum.
    #[must_use]
    pub const fn of(voter: ReplicaId) -> Self {
        Self { cluster: ClusterId::Ours, voter: Some(voter), directory: 0, sender: 0 }
    }

    fn encode(self, out: &mut Encoder) {
        out.u8(self.cluster as u8);
        out.u8(self.voter.map_or(u8::MAX, |voter| voter.0));
        out.u32(self.directory.into());
        if self.sender > 0 {
            out.u32(self.sender.into());
        }
    }
}

/// A request or a response, with the identifiers that accompany it.
#[derive(Clone, Debug)]
pub struct KRaftMessage {
    /// The identifiers in a request. A response carries the default value.
    pub address: Address,
    /// The correlation id, which matches a response to its request.
    pub correlation: u32,
    pub body: Body,
}

/// The type of a message, which selects its label and its picture in the user interface.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// Vote with `preVote`.
    PreVote,
    Vote,
    BeginQuorumEpoch,
    EndQuorumEpoch,
    Fetch,
    /// The response to Vote or PreVote. A response does not say which of the two it answers.
    VoteResponse,
    /// The response to BeginQuorumEpoch.
    BeginQuorumEpochResponse,
    /// The response to EndQuorumEpoch.
    EndQuorumEpochResponse,
    /// The response to Fetch.
    FetchResponse,
    FetchSnapshot,
    /// The response to FetchSnapshot.
    FetchSnapshotResponse,
    /// AddRaftVoter, RemoveRaftVoter or UpdateRaftVoter.
    ChangeVoters(ChangeKind),
    /// The response to AddRaftVoter, RemoveRaftVoter or UpdateRaftVoter.
    ChangeVotersResponse(ChangeKind),
    ApiVersions,
    /// The response to ApiVersions.
    ApiVersionsResponse,
    /// A client's request or the response to it, which is not part of the protocol.
    Client,
}

/// A negative epoch, which only an invalid message has, is displayed as 0.
fn displayed_epoch(epoch: i32) -> u32 {
    u32::try_from(epoch).unwrap_or(0)
}

impl ResponseHeader {
    fn encode(self, out: &mut Encoder) {
        out.u8(self.error as u8);
        out.u8(self.leader.map_or(u8::MAX, |leader| leader.0));
        out.i64(i64::from(self.epoch));
    }

    const fn verdict(self) -> Verdict {
        if matches!(self.error, ErrorCode::None) { Verdict::Acknowledged } else { Verdict::Refused }
    }
}

impl MessageSummary<MessageKind> {
    /// The traffic category of the message.
    #[must_use]
    pub const fn traffic(&self) -> Traffic {
        match self.kind {
            MessageKind::PreVote | MessageKind::Vote | MessageKind::VoteResponse => Traffic::Votes,
            MessageKind::BeginQuorumEpoch | MessageKind::BeginQuorumEpochResponse => Traffic::QuorumControl,
            MessageKind::EndQuorumEpoch | MessageKind::EndQuorumEpochResponse => Traffic::Resignation,
            MessageKind::FetchResponse if self.entries > 0 => Traffic::Entries,
            MessageKind::FetchSnapshot | MessageKind::FetchSnapshotResponse => Traffic::Entries,
            MessageKind::ChangeVoters(_)
            | MessageKind::ChangeVotersResponse(_)
            | MessageKind::ApiVersions
            | MessageKind::ApiVersionsResponse => Traffic::QuorumControl,
            MessageKind::Fetch | MessageKind::FetchResponse => Traffic::Heartbeats,
            MessageKind::Client => Traffic::Clients,
        }
    }
}

impl KRaftMessage {
    /// Builds the request that `probe` describes, with which a user tests how the replica `to` would respond. Returns
    /// `None` for an append, because KRaft leaders do not push records.
    pub fn probe(to: ReplicaId, probe: &Probe) -> Option<Self> {
        let signed = |epoch: u32| i32::try_from(epoch).unwrap_or(i32::MAX);
        let offset = |offset: u64| i64::try_from(offset).unwrap_or(i64::MAX);
        let body = match *probe {
            Probe::Vote { epoch, last_epoch, last, is_pre_vote: pre_vote } => Body::VoteRequest {
                epoch: signed(epoch),
                last_epoch: signed(last_epoch),
                last_offset: offset(last),
                pre_vote,
            },
            Probe::Fetch { epoch, last_epoch, last } => Body::FetchRequest {
                epoch: signed(epoch),
                offset: offset(last),
                last_epoch: signed(last_epoch),
                high_watermark: -1,
                max_wait_ms: 0,
            },
            Probe::Append { .. } => return None,
        };
        Some(Self { address: Address::of(to), correlation: 0, body })
    }

    /// Encodes the message for a [digest](Encoder).
    pub fn encode(&self, out: &mut Encoder) {
        out.u32(self.correlation);
        self.address.encode(out);
        match &self.body {
            Body::VoteRequest { epoch, last_epoch, last_offset, pre_vote } => {
                out.u8(0);
                out.i64(i64::from(*epoch));
                out.i64(i64::from(*last_epoch));
                out.i64(*last_offset);
                out.bool(*pre_vote);
            }
            Body::VoteResponse { header, granted } => {
                out.u8(1);
                header.encode(out);
                out.bool(*granted);
            }
            Body::BeginQuorumEpochRequest { leader, epoch } => {
                out.u8(2);
                out.u8(leader.0);
                out.i64(i64::from(*epoch));
            }
            Body::BeginQuorumEpochResponse { header } => {
                out.u8(3);
                header.encode(out);
            }
            Body::EndQuorumEpochRequest { leader, epoch, successors } => {
                out.u8(4);
                out.u8(leader.0);
                out.i64(i64::from(*epoch));
                out.u8(successors.len());
                for id in successors.iter() {
                    out.u8(id.0);
                }
            }
            Body::EndQuorumEpochResponse { header } => {
                out.u8(5);
                header.encode(out);
            }
            Body::FetchRequest { epoch, offset, last_epoch, high_watermark, max_wait_ms } => {
                out.u8(6);
                out.i64(i64::from(*epoch));
                out.i64(*offset);
                out.i64(i64::from(*last_epoch));
                out.i64(*high_watermark);
                out.i64(i64::from(*max_wait_ms));
            }
            Body::FetchResponse { header, high_watermark, outcome } => {
                out.u8(7);
                header.encode(out);
                out.i64(*high_watermark);
                match outcome {
                    FetchOutcome::Records(None) => out.u8(0),
                    FetchOutcome::Records(Some(records)) => {
                        out.u8(1);
                        out.u64(records.base());
                        out.u64(records.entries().len() as u64);
                        for &record in records.entries() {
                            encode_entry(record, out);
                        }
                    }
                    FetchOutcome::Diverging(diverging) => {
                        out.u8(2);
                        out.u32(diverging.epoch);
                        out.u64(diverging.end_offset);
                    }
                    FetchOutcome::Snapshot(id) => {
                        out.u8(3);
                        out.u32(id.epoch);
                        out.u64(id.end_offset);
                    }
                }
            }
            Body::FetchSnapshotRequest { epoch, id, position } => {
                out.u8(8);
                out.i64((*epoch).into());
                out.u32(id.epoch);
                out.u64(id.end_offset);
                out.i64((*position).into());
            }
            Body::FetchSnapshotResponse { header, position, snapshot } => {
                out.u8(9);
                header.encode(out);
                out.i64((*position).into());
                // The committed log determines a snapshot's contents, so its end offset identifies it.
                out.option(snapshot.as_ref().map(|snapshot| snapshot.id.end_offset));
            }
            Body::ChangeRequest(change) => {
                out.u8(10);
                out.u8(change.kind() as u8);
                match *change {
                    Change::Add { voter, directory, has_listener, acks_when_committed } => {
                        out.u8(voter.0);
                        out.u32(directory.into());
                        out.bool(has_listener);
                        out.bool(acks_when_committed);
                    }
                    Change::Remove { voter, directory } => {
                        out.u8(voter.0);
                        out.u32(directory.into());
                    }
                    Change::Update { epoch, voter, directory, listeners, supports } => {
                        out.i64(epoch.into());
                        out.u8(voter.0);
                        out.u32(directory.into());
                        out.option(listeners.map(u64::from));
                        out.u8(supports);
                    }
                }
            }
            Body::ChangeResponse { kind, header } => {
                out.u8(11);
                out.u8(*kind as u8);
                header.encode(out);
            }
            Body::ApiVersionsRequest => out.u8(12),
            Body::ApiVersionsResponse { error, supports } => {
                out.u8(13);
                out.u8(*error as u8);
                out.u8(*supports);
            }
        }
    }

    /// The properties that the cluster view displays.
    #[must_use]
    pub fn summary(&self) -> MessageSummary<MessageKind> {
        let summary =
            |kind, epoch, verdict| MessageSummary { kind, epoch: displayed_epoch(epoch), verdict, entries: 0 };
        match &self.body {
            Body::VoteRequest { epoch, pre_vote: true, .. } => summary(MessageKind::PreVote, *epoch, Verdict::Request),
            Body::VoteRequest { epoch, .. } => summary(MessageKind::Vote, *epoch, Verdict::Request),
            Body::VoteResponse { header, granted } => {
                let verdict = if *granted { Verdict::Granted } else { Verdict::Refused };
                summary(MessageKind::VoteResponse, header.epoch, verdict)
            }
            Body::BeginQuorumEpochRequest { epoch, .. } => {
                summary(MessageKind::BeginQuorumEpoch, *epoch, Verdict::Request)
            }
            Body::BeginQuorumEpochResponse { header } => {
                summary(MessageKind::BeginQuorumEpochResponse, header.epoch, header.verdict())
            }
            Body::EndQuorumEpochRequest { epoch, .. } => summary(MessageKind::EndQuorumEpoch, *epoch, Verdict::Request),
            Body::EndQuorumEpochResponse { header } => {
                summary(MessageKind::EndQuorumEpochResponse, header.epoch, header.verdict())
            }
            Body::FetchRequest { epoch, .. } => summary(MessageKind::Fetch, *epoch, Verdict::Request),
            Body::FetchResponse { header, outcome, .. } => {
                let entries = match outcome {
                    FetchOutcome::Records(Some(records)) => u8::try_from(records.entries().len()).unwrap_or(u8::MAX),
                    FetchOutcome::Records(None) | FetchOutcome::Diverging(_) | FetchOutcome::Snapshot(_) => 0,
                };
                let verdict = match outcome {
                    FetchOutcome::Diverging(_) | FetchOutcome::Snapshot(_) => Verdict::Refused,
                    FetchOutcome::Records(_) => header.verdict(),
                };
                MessageSummary { entries, ..summary(MessageKind::FetchResponse, header.epoch, verdict) }
            }
            Body::FetchSnapshotRequest { epoch, .. } => summary(MessageKind::FetchSnapshot, *epoch, Verdict::Request),
            Body::FetchSnapshotResponse { header, .. } => {
                summary(MessageKind::FetchSnapshotResponse, header.epoch, header.verdict())
            }
            Body::ChangeRequest(change) => {
                let epoch = if let Change::Update { epoch, .. } = change { *epoch } else { 0 };
                summary(MessageKind::ChangeVoters(change.kind()), epoch, Verdict::Request)
            }
            Body::ChangeResponse { kind, header } => {
                let verdict = if header.error == ErrorCode::None { Verdict::Granted } else { Verdict::Refused };
                summary(MessageKind::ChangeVotersResponse(*kind), header.epoch, verdict)
            }
            Body::ApiVersionsRequest => summary(MessageKind::ApiVersions, 0, Verdict::Request),
            Body::ApiVersionsResponse { .. } => summary(MessageKind::ApiVersionsResponse, 0, Verdict::Acknowledged),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_is_at_most_64_bytes() {
        assert!(size_of::<KRaftMessage>() <= 64, "{}", size_of::<KRaftMessage>());
    }
}
