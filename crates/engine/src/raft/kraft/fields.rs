//! Lists the fields of a KRaft replica and of its messages as names and values, for the user interface to display.
//!
//! Nothing here affects the protocol. Message fields have the names in Kafka's schemas, and `message.rs` explains them.
//! Programs read these names, so they must not change.

use super::message::{Body, Change, ChangeKind, ErrorCode, FetchOutcome, KRaftMessage, ResponseHeader};
use super::replica::KRaftReplica;
use super::state::Role;
use crate::raft::ids::ReplicaId;
use crate::raft::projection::{Fields, PeerView, Value};

impl KRaftReplica {
    /// Passes the name and value of each displayed field of the replica to `put`.
    pub(super) fn put_fields(&self, put: &mut Fields<'_>) {
        let is_voter = self.is_voter();
        put("membership", Value::Word(if is_voter { "voter" } else { "observer" }));
        if self.membership.is_some() {
            put("voters by its log", Value::Nodes(self.voters.all()));
            put("directory id", Value::Number(self.directory.into()));
        }
        if let Some(snapshot) = self.snapshots.last() {
            put("newest snapshot", Value::EpochEnd(snapshot.id));
            put("log start offset", Value::Number(self.log.start().end_offset));
        }
        put("flushed to", Value::Number(self.flushed.min(self.sync_limit.end)));
        put("applied to", Value::Number(self.listener.next_offset()));
        put("state machine", Value::Map(self.listener.map().to_vec()));
        // The state machine's latest notification of the epoch and its leader.
        put("was told", Value::Told(self.listener.heard()));
        match &self.role {
            Role::Leader { epoch_start, granting, .. } => {
                put("epoch start offset", Value::Number(*epoch_start));
                put("elected by", Value::Nodes(*granting));
                // The records in the leader's write buffer, which are not in the log yet.
                put("lingering records", Value::Number(self.waiting_records() as u64));
            }
            Role::Follower { has_fetched, .. } => put("has fetched from leader", Value::Bool(*has_fetched)),
            Role::Prospective { tally, .. } | Role::Candidate { tally, .. } => {
                put("granted by", Value::Nodes(tally.granted));
                put("refused by", Value::Nodes(tally.refused));
            }
            Role::Resigned { unacked, successors } => {
                put("not acknowledged by", Value::Nodes(*unacked));
                put("preferred successors", Value::Ranked(successors.iter().collect()));
            }
            Role::Unattached { .. } => {}
        }
    }

    /// The leader's view of each node's progress; `None` if this replica is not the leader.
    pub(super) fn peer_views(&self) -> Option<Vec<PeerView>> {
        let Role::Leader { followers, fetched, .. } = &self.role else { return None };
        let views = followers.iter().map(|(id, follower)| PeerView {
            id,
            // Until a node has fetched, the leader does not know the node's directory id (its disk), so it compares
            // only the node id.
            is_voter: if follower.directory == 0 {
                self.voters.contains(id)
            } else {
                self.is_voter_key(id, follower.directory)
            },
            matched: follower.end_offset,
            next: None,
            heard_us: follower.last_fetch_us,
            is_counted: fetched.contains(id),
        });
        Some(views.collect())
    }
}

/// Kafka's name for an error code.
const fn error_name(error: ErrorCode) -> &'static str {
    match error {
        ErrorCode::None => "NONE",
        ErrorCode::FencedLeaderEpoch => "FENCED_LEADER_EPOCH",
        ErrorCode::UnknownLeaderEpoch => "UNKNOWN_LEADER_EPOCH",
        ErrorCode::NotLeaderOrFollower => "NOT_LEADER_OR_FOLLOWER",
        ErrorCode::InvalidRequest => "INVALID_REQUEST",
        ErrorCode::BrokerNotAvailable => "BROKER_NOT_AVAILABLE",
        ErrorCode::InvalidVoterKey => "INVALID_VOTER_KEY",
        ErrorCode::InconsistentClusterId => "INCONSISTENT_CLUSTER_ID",
        ErrorCode::UnsupportedVersion => "UNSUPPORTED_VERSION",
        ErrorCode::RequestTimedOut => "REQUEST_TIMED_OUT",
        ErrorCode::DuplicateVoter => "DUPLICATE_VOTER",
        ErrorCode::VoterNotFound => "VOTER_NOT_FOUND",
        ErrorCode::SnapshotNotFound => "SNAPSHOT_NOT_FOUND",
        ErrorCode::PositionOutOfRange => "POSITION_OUT_OF_RANGE",
    }
}

fn put_header(header: &ResponseHeader, put: &mut Fields<'_>) {
    put("errorCode", Value::Word(error_name(header.error)));
    put("leaderId", Value::Node(header.leader));
    put("leaderEpoch", Value::Signed(header.epoch.into()));
}

impl KRaftMessage {
    /// Passes the name and value of each field of the message to `put`. `from` is the sender.
    pub fn fields(&self, from: ReplicaId, put: &mut Fields<'_>) {
        let put_leadership = |leader: ReplicaId, epoch: i32, put: &mut Fields<'_>| {
            put("leaderId", Value::Node(Some(leader)));
            put("leaderEpoch", Value::Signed(epoch.into()));
        };
        match &self.body {
            Body::VoteRequest { epoch, last_epoch, last_offset, pre_vote } => {
                put("replicaId", Value::Node(Some(from)));
                put("replicaEpoch", Value::Signed((*epoch).into()));
                put("lastOffsetEpoch", Value::Signed((*last_epoch).into()));
                put("lastOffset", Value::Signed(*last_offset));
                put("preVote", Value::Bool(*pre_vote));
            }
            Body::VoteResponse { header, granted } => {
                put_header(header, put);
                put("voteGranted", Value::Bool(*granted));
            }
            Body::BeginQuorumEpochRequest { leader, epoch } => put_leadership(*leader, *epoch, put),
            Body::EndQuorumEpochRequest { leader, epoch, successors } => {
                put_leadership(*leader, *epoch, put);
                put("preferredCandidates", Value::Ranked(successors.iter().collect()));
            }
            Body::BeginQuorumEpochResponse { header } | Body::EndQuorumEpochResponse { header } => {
                put_header(header, put);
            }
            Body::FetchRequest { epoch, offset, last_epoch, high_watermark, max_wait_ms } => {
                put("replicaId", Value::Node(Some(from)));
                put("currentLeaderEpoch", Value::Signed((*epoch).into()));
                put("fetchOffset", Value::Signed(*offset));
                put("lastFetchedEpoch", Value::Signed((*last_epoch).into()));
                put("highWatermark", Value::Signed(*high_watermark));
                put("maxWaitMs", Value::Signed((*max_wait_ms).into()));
            }
            Body::FetchResponse { header, high_watermark, outcome } => {
                put_header(header, put);
                put("highWatermark", Value::Signed(*high_watermark));
                match outcome {
                    FetchOutcome::Diverging(diverging) => put("divergingEpoch", Value::EpochEnd(*diverging)),
                    FetchOutcome::Records(records) => put("records", Value::Records(records.clone())),
                    FetchOutcome::Snapshot(id) => put("snapshotId", Value::EpochEnd(*id)),
                }
            }
            Body::FetchSnapshotRequest { epoch, id, position } => {
                put("replicaId", Value::Node(Some(from)));
                put("currentLeaderEpoch", Value::Signed((*epoch).into()));
                put("snapshotId", Value::EpochEnd(*id));
                put("position", Value::Signed((*position).into()));
            }
            Body::FetchSnapshotResponse { header, position, snapshot } => {
                put_header(header, put);
                put("position", Value::Signed((*position).into()));
                if let Some(snapshot) = snapshot {
                    put("snapshotId", Value::EpochEnd(snapshot.id));
                    put("size", Value::Number(snapshot.size().into()));
                }
            }
            Body::ChangeRequest(change) => {
                let (Change::Add { voter, directory, .. }
                | Change::Remove { voter, directory }
                | Change::Update { voter, directory, .. }) = *change;
                put("voterId", Value::Node(Some(voter)));
                put("voterDirectoryId", Value::Number(directory.into()));
                match *change {
                    Change::Add { acks_when_committed, .. } => {
                        put("ackWhenCommitted", Value::Bool(acks_when_committed));
                    }
                    Change::Remove { .. } => {}
                    Change::Update { epoch, .. } => put("currentLeaderEpoch", Value::Signed(epoch.into())),
                }
            }
            // Of the three responses to a voter change, only this one has a leader and an epoch in Kafka.
            Body::ChangeResponse { kind: ChangeKind::Update, header } => put_header(header, put),
            Body::ChangeResponse { header: ResponseHeader { error, .. }, .. }
            | Body::ApiVersionsResponse { error, .. } => {
                put("errorCode", Value::Word(error_name(*error)));
            }
            Body::ApiVersionsRequest => {}
        }
        put("correlation id", Value::Number(self.correlation.into()));
    }
}
