//! KRaft's messages about leadership, and the handling that all responses share (KIP-595).
//!
//! - BeginQuorumEpoch announces the leader of an *epoch* (term), so that the voters start fetching from it.
//! - EndQuorumEpoch announces that the leader has resigned. It lists the preferred *successors*, which seek election in
//!   that order.
//! - DescribeQuorum reports each replica's progress to an administrator.
//!
//! The [parent module](super) defines Kafka's other terms.

use super::message::{Address, Body, ChangeKind, ErrorCode, ResponseHeader, Successors};
use super::note::{Cause, Note};
use super::replica::{BEGIN_QUORUM, Cx, FETCH, KRaftReplica};
use super::rulebook;
use super::settings::Behaviour;
use super::state::{Follower, Role};
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{applied, check};
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::request::Fault;

impl KRaftReplica {
    /// Returns the epoch of a BeginQuorumEpoch or EndQuorumEpoch request, or the error code for the response if that
    /// epoch is outdated.
    fn check_leadership_request(&self, from: ReplicaId, epoch: i32, cx: &mut Cx<'_>) -> Result<u32, ErrorCode> {
        if !check!(rulebook::CURRENT_EPOCH, epoch >= self.signed_epoch(), [Epoch = epoch, Own = self.epoch]) {
            let epoch = u32::try_from(epoch).unwrap_or(0);
            cx.note(Note::Fenced { from, epoch });
            return Err(ErrorCode::FencedLeaderEpoch);
        }
        u32::try_from(epoch).map_err(|_| ErrorCode::InvalidRequest)
    }

    /// Builds the response to a request with a different cluster id. Returns `None` for ApiVersions and for responses,
    /// whose cluster id is not checked.
    pub(super) fn reject_other_cluster(&self, body: &Body) -> Option<Body> {
        let header = self.response_header(ErrorCode::InconsistentClusterId);
        match body {
            Body::VoteRequest { .. } => Some(Body::VoteResponse { header, granted: false }),
            Body::BeginQuorumEpochRequest { .. } => Some(Body::BeginQuorumEpochResponse { header }),
            Body::EndQuorumEpochRequest { .. } => Some(Body::EndQuorumEpochResponse { header }),
            Body::FetchRequest { .. } => Some(self.fetch_error(ErrorCode::InconsistentClusterId)),
            Body::FetchSnapshotRequest { position, .. } => {
                Some(Body::FetchSnapshotResponse { header, position: *position, snapshot: None })
            }
            Body::ChangeRequest(change) => Some(Body::ChangeResponse { kind: change.kind(), header }),
            Body::ApiVersionsRequest
            | Body::VoteResponse { .. }
            | Body::BeginQuorumEpochResponse { .. }
            | Body::EndQuorumEpochResponse { .. }
            | Body::FetchResponse { .. }
            | Body::FetchSnapshotResponse { .. }
            | Body::ChangeResponse { .. }
            | Body::ApiVersionsResponse { .. } => None,
        }
    }

    /// Checks that the request is addressed to this replica's node id and to its disk's directory id, which together
    /// form its *voter key*. A part that the request omits is not compared (KIP-853).
    pub(super) fn check_voter_key(&self, address: Address) -> bool {
        let Address { voter, directory, .. } = address;
        let has_id = voter.is_none_or(|voter| voter == self.id);
        if directory == 0 {
            return check!(rulebook::VOTER_KEY, has_id, ["voterId" = voter, Own = self.id]);
        }
        check!(
            rulebook::VOTER_KEY,
            has_id && directory == self.directory,
            ["voterId" = voter, Own = self.id],
            ["directoryId" = directory, Own = self.directory]
        )
    }

    /// Handles a leader's announcement: the replica becomes its follower, unless the epoch is outdated.
    ///
    /// Follows `KafkaRaftClient.handleBeginQuorumEpochRequest`.
    pub(super) fn on_begin_quorum_request(
        &mut self,
        address: Address,
        leader: ReplicaId,
        epoch: i32,
        cx: &mut Cx<'_>,
    ) -> Body {
        let error = match self.check_leadership_request(leader, epoch, cx) {
            Ok(epoch) => {
                self.maybe_transition(epoch, Some(leader), cx);
                cx.note(Note::HeardLeader { leader, epoch });
                // As in Kafka, the replica follows the leader even if the request is addressed to another voter key.
                if self.check_voter_key(address) { ErrorCode::None } else { ErrorCode::InvalidVoterKey }
            }
            Err(error) => error,
        };
        Body::BeginQuorumEpochResponse { header: self.acknowledge(error) }
    }

    /// Handles a leader's resignation. A follower shortens its wait for an election: it replaces its fetch timeout with
    /// a backoff that depends on its rank among the successors.
    ///
    /// Follows `KafkaRaftClient.handleEndQuorumEpochRequest`.
    pub(super) fn on_end_quorum_request(
        &mut self,
        leader: ReplicaId,
        epoch: i32,
        successors: Successors,
        cx: &mut Cx<'_>,
    ) -> Body {
        let error = match self.check_leadership_request(leader, epoch, cx) {
            Ok(epoch) => {
                self.maybe_transition(epoch, Some(leader), cx);
                if matches!(self.role, Role::Follower { leader: known, .. } if known == leader) {
                    let wait_ms = successor_wait_ms(cx.settings.election_backoff_max_ms, self.id, &successors);
                    cx.arm(&mut self.timers, FETCH, u64::from(wait_ms) * MICROS_PER_MILLI);
                    if let Role::Follower { leader_resigned, .. } = &mut self.role {
                        *leader_resigned = true;
                    }
                    applied!(rulebook::SUCCESSOR, ["backoffMs" = wait_ms]);
                    cx.note(Note::SuccessorWait { leader, wait_ms });
                }
                ErrorCode::None
            }
            Err(error) => error,
        };
        Body::EndQuorumEpochResponse { header: self.acknowledge(error) }
    }

    /// Builds the header of a BeginQuorumEpoch or EndQuorumEpoch response, and records a success for display.
    fn acknowledge(&self, error: ErrorCode) -> ResponseHeader {
        if error == ErrorCode::None {
            applied!(rulebook::ACKNOWLEDGE, [Epoch = self.epoch], [LeaderId = self.leader()]);
        }
        self.response_header(error)
    }

    /// Sends BeginQuorumEpoch to the voters that have not fetched for half the fetch timeout.
    pub(super) fn send_begin_quorum_epoch(&mut self, cx: &mut Cx<'_>) {
        let Role::Leader { followers, .. } = &self.role else {
            return;
        };
        let period_us = cx.settings.begin_quorum_us();
        let mut silent = ReplicaSet::default();
        for peer in self.voters.others(self.id).iter() {
            // The voter set names a particular disk of each voter. A Fetch from the node's replacement disk therefore
            // does not count, except when an older run is replayed under the rules before `V2`.
            let is_from_voter =
                |follower: &&Follower| self.behaviour < Behaviour::V2 || self.is_voter_key(peer, follower.directory);
            let last_fetch_us = followers.get(peer).filter(is_from_voter).and_then(|follower| follower.last_fetch_us);
            let is_silent = last_fetch_us.is_none_or(|at| cx.now_us.saturating_sub(at) >= period_us);
            if is_silent {
                silent.insert(peer);
            }
        }
        // Abandon timed-out requests to free their connections. Voters whose connections stay busy are skipped.
        for peer in silent.iter() {
            self.abandon_if_overdue(peer, cx);
        }
        silent = silent.without(self.connections.in_flight).without(self.connections.backing_off);
        for peer in silent.iter() {
            self.send_request(peer, Body::BeginQuorumEpochRequest { leader: self.id, epoch: self.signed_epoch() }, cx);
        }
        applied!(rulebook::BEGIN_QUORUM, ["voters" = silent]);
        cx.note(Note::BeginQuorumRound { told: u8::try_from(silent.len()).unwrap_or(u8::MAX) });
        // With a period of 0, the timer would expire again immediately.
        cx.arm(&mut self.timers, BEGIN_QUORUM, period_us.max(MICROS_PER_MILLI));
    }

    /// Sends EndQuorumEpoch to the voters that have not acknowledged it.
    pub(super) fn send_end_quorum_epoch(&mut self, cx: &mut Cx<'_>) {
        let Role::Resigned { unacked, successors } = &self.role else {
            return;
        };
        let (unacked, successors) = (*unacked, *successors);
        for peer in unacked.iter() {
            if self.connections.is_ready(peer) {
                let body = Body::EndQuorumEpochRequest { leader: self.id, epoch: self.signed_epoch(), successors };
                applied!(rulebook::END_QUORUM, ["voterId" = peer]);
                self.send_request(peer, body, cx);
            }
        }
    }

    /// Routes a response to its handler, if its request is still in flight.
    ///
    /// Follows `KafkaRaftClient.handleResponse`, and includes `handleBeginQuorumEpochResponse` and
    /// `handleEndQuorumEpochResponse`.
    pub(super) fn on_response(&mut self, from: ReplicaId, correlation: u32, body: Body, cx: &mut Cx<'_>) {
        if !check!(
            rulebook::EXPECTED_RESPONSE,
            self.connections.expects(from, correlation),
            ["correlationId" = correlation, "expected" = self.connections.expected_correlation(from)]
        ) {
            cx.note(Note::LateAnswer { from });
            return;
        }
        let header = match &body {
            Body::VoteResponse { header, .. }
            | Body::BeginQuorumEpochResponse { header }
            | Body::EndQuorumEpochResponse { header }
            | Body::FetchResponse { header, .. }
            | Body::FetchSnapshotResponse { header, .. }
            | Body::ChangeResponse { header, .. } => *header,
            // This response has no header, so build one around its error code. The other fields are not read.
            Body::ApiVersionsResponse { error, .. } => self.response_header(*error),
            Body::VoteRequest { .. }
            | Body::BeginQuorumEpochRequest { .. }
            | Body::EndQuorumEpochRequest { .. }
            | Body::FetchRequest { .. }
            | Body::FetchSnapshotRequest { .. }
            | Body::ChangeRequest(_)
            | Body::ApiVersionsRequest => return,
        };
        if header.error == ErrorCode::UnsupportedVersion
            && matches!(body, Body::VoteResponse { .. })
            && matches!(self.role, Role::Prospective { .. })
        {
            // A voter does not support PreVote, so the election proceeds without it (KIP-996).
            self.become_candidate(Cause::NoPreVote, cx);
            return;
        }
        // In Kafka, the responses to ApiVersions, AddRaftVoter and RemoveRaftVoter carry no epoch, so they skip
        // `on_common_response`. An UpdateRaftVoter response with the error UNSUPPORTED_VERSION skips it too. That error
        // must reach `on_change_response`, which stops the follower from sending more updates to this leader.
        let skips_common_handling = match body {
            Body::ApiVersionsResponse { .. } => true,
            Body::ChangeResponse { kind, .. } => {
                kind != ChangeKind::Update || header.error == ErrorCode::UnsupportedVersion
            }
            _ => false,
        };
        let common = if skips_common_handling { None } else { self.on_common_response(from, header, cx) };
        // Each handler returns true if the next request to this peer need not wait for a retry backoff.
        let skips_backoff = match common {
            Some(skips_backoff) => skips_backoff,
            None => match body {
                Body::VoteResponse { granted, .. } => self.on_vote_response(from, granted, cx),
                Body::FetchResponse { high_watermark, outcome, .. } => {
                    self.on_fetch_response(from, high_watermark, outcome, cx)
                }
                Body::EndQuorumEpochResponse { .. } => {
                    if let Role::Resigned { unacked, .. } = &mut self.role {
                        unacked.remove(from);
                    }
                    cx.note(Note::Acknowledged { by: from });
                    true
                }
                Body::BeginQuorumEpochResponse { .. } => {
                    cx.note(Note::Acknowledged { by: from });
                    true
                }
                Body::FetchSnapshotResponse { position, snapshot, .. } => {
                    self.on_snapshot_response(from, header, position, snapshot, cx)
                }
                Body::ChangeResponse { kind, .. } => self.on_change_response(kind, header, cx),
                Body::ApiVersionsResponse { error, supports } => self.on_versions_response(from, error, supports, cx),
                Body::VoteRequest { .. }
                | Body::BeginQuorumEpochRequest { .. }
                | Body::EndQuorumEpochRequest { .. }
                | Body::FetchRequest { .. }
                | Body::FetchSnapshotRequest { .. }
                | Body::ChangeRequest(_)
                | Body::ApiVersionsRequest => true,
            },
        };
        // A change of role resets the connections. If the handler caused one, there is no request left to complete.
        if self.connections.expects(from, correlation) {
            self.complete_request(from, skips_backoff, cx);
        }
    }

    /// Handles the epoch, the leader and the errors that all responses share. The first matching rule applies.
    ///
    /// Returns `None` if the handler for this type of response must still run. Otherwise the response is fully handled:
    /// `Some(true)` makes the connection ready at once, and `Some(false)` makes it back off first.
    ///
    /// Follows `KafkaRaftClient.maybeHandleCommonResponse`.
    fn on_common_response(&mut self, from: ReplicaId, header: ResponseHeader, cx: &mut Cx<'_>) -> Option<bool> {
        // Ignore a response with an invalid, negative epoch.
        let Ok(epoch) = u32::try_from(header.epoch) else {
            return Some(true);
        };
        // The peer cannot serve this request at all, so an immediate retry would fail too.
        if matches!(header.error, ErrorCode::InconsistentClusterId | ErrorCode::UnsupportedVersion) {
            return Some(false);
        }
        // Ignore a response from a peer whose epoch is behind.
        if !check!(rulebook::CURRENT_EPOCH, epoch >= self.epoch, [Epoch = epoch, Own = self.epoch])
            || header.error == ErrorCode::UnknownLeaderEpoch
        {
            cx.note(Note::OldAnswer { from, epoch });
            return Some(true);
        }
        // The request went to the wrong node or had an old epoch. Adopt the responder's epoch and leader.
        if epoch > self.epoch || matches!(header.error, ErrorCode::FencedLeaderEpoch | ErrorCode::NotLeaderOrFollower) {
            if header.error == ErrorCode::NotLeaderOrFollower {
                cx.note(Note::NotLeader { from, leader: header.leader });
            }
            self.maybe_transition(epoch, header.leader, cx);
            return Some(true);
        }
        // The response names the current epoch's leader, whose id or address this replica lacked. Follow that leader.
        // Only a response without an error continues to its own handler.
        let needs_endpoints = self.lacks_leader_endpoints() && matches!(self.role, Role::Unattached { .. });
        if header.leader.is_some() && (self.leader().is_none() || needs_endpoints) {
            self.maybe_transition(epoch, header.leader, cx);
            if header.error != ErrorCode::None {
                return Some(true);
            }
        }
        // The peer is shutting down.
        if header.error == ErrorCode::BrokerNotAvailable {
            return Some(false);
        }
        // The peer is not the voter that the request was meant for, for example because it has a new disk.
        if header.error == ErrorCode::InvalidVoterKey {
            return Some(true);
        }
        // A correct replica sends no invalid request, so this error is fatal, as in Kafka.
        if header.error == ErrorCode::InvalidRequest {
            cx.fail(Fault::InvalidRequest);
            return Some(true);
        }
        None
    }
}

/// The state of one replica in a DescribeQuorum response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaDescription {
    pub id: ReplicaId,
    /// The replica's end offset, if the leader knows it.
    pub log_end_offset: Option<u64>,
    /// The time of the last Fetch, in local microseconds. For the leader, this is the current time.
    pub last_fetch_us: Option<u64>,
    /// The last time at which the replica was caught up, in local microseconds. For the leader, this is the current
    /// time.
    pub last_caught_up_us: Option<u64>,
}

/// The DescribeQuorum response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuorumDescription {
    pub leader: ReplicaId,
    pub epoch: u32,
    /// The high watermark, if it is known.
    pub high_watermark: Option<u64>,
    pub voters: Vec<ReplicaDescription>,
    /// The observers that have fetched in the last five minutes.
    pub observers: Vec<ReplicaDescription>,
}

/// How long after an observer's last Fetch the leader may discard its progress: five minutes.
const OBSERVER_SESSION_US: u64 = 300_000 * MICROS_PER_MILLI;

impl KRaftReplica {
    /// Reports each replica's progress, and discards observers that have not fetched for five minutes.
    ///
    /// Follows `KafkaRaftClient.handleDescribeQuorumRequest`.
    ///
    /// # Errors
    /// [`ErrorCode::NotLeaderOrFollower`] if this replica is not the leader.
    pub fn describe_quorum(&mut self, now_us: u64) -> Result<QuorumDescription, ErrorCode> {
        let (id, epoch, high_watermark, voters) = (self.id, self.epoch, self.high_watermark, self.voters);
        let Role::Leader { followers, .. } = &mut self.role else {
            return Err(ErrorCode::NotLeaderOrFollower);
        };
        let mut description =
            QuorumDescription { leader: id, epoch, high_watermark, voters: Vec::new(), observers: Vec::new() };
        for (peer, follower) in followers.iter_mut() {
            let is_voter = voters.contains(peer);
            let silent_us = follower.last_fetch_us.map(|at_us| now_us.saturating_sub(at_us));
            if !is_voter && silent_us.is_none_or(|us| us >= OBSERVER_SESSION_US) {
                *follower = Follower::default();
                continue;
            }
            let leader_now_us = (peer == id).then_some(now_us);
            let replica = ReplicaDescription {
                id: peer,
                log_end_offset: follower.end_offset,
                last_fetch_us: leader_now_us.or(follower.last_fetch_us),
                last_caught_up_us: leader_now_us.or(follower.caught_up_us),
            };
            if is_voter { description.voters.push(replica) } else { description.observers.push(replica) }
        }
        // A node's other disks, such as the replacement for a voter's lost disk, are reported as observers.
        self.other_disks.retain(|(_, disk)| {
            disk.last_fetch_us.is_some_and(|at_us| now_us.saturating_sub(at_us) < OBSERVER_SESSION_US)
        });
        description.observers.extend(self.other_disks.iter().map(|&(id, disk)| ReplicaDescription {
            id,
            log_end_offset: disk.end_offset,
            last_fetch_us: disk.last_fetch_us,
            last_caught_up_us: disk.caught_up_us,
        }));
        Ok(description)
    }
}

/// How long a follower waits before it seeks election after its leader has resigned, in milliseconds.
///
/// The backoff is 0 for the first successor, or if the list is empty. From the second successor on, it doubles with
/// each rank, up to about half of `max_ms` for the last. A replica that is not listed waits `max_ms`.
fn successor_wait_ms(max_ms: u32, own_id: ReplicaId, successors: &Successors) -> u32 {
    if successors.is_empty() {
        return 0;
    }
    let len = u32::from(successors.len());
    match successors.iter().position(|id| id == own_id) {
        None => max_ms,
        Some(0) => 0,
        Some(rank) => {
            let rank = u32::try_from(rank).unwrap_or(u32::MAX);
            let base_ms = max_ms.checked_shr(len - 1).unwrap_or(0);
            u32::try_from(u64::from(base_ms) << (rank - 1).min(31)).map_or(max_ms, |wait| wait.min(max_ms))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn successors_back_off_exponentially() {
        let wait = |count: u8, own_rank: u8| {
            let list = Successors::new((0..count).map(|rank| ReplicaId(if rank == own_rank { 20 } else { rank })));
            successor_wait_ms(1000, ReplicaId(20), &list)
        };
        assert_eq!(wait(1, 0), 0);
        assert_eq!([wait(2, 0), wait(2, 1)], [0, 500]);
        assert_eq!([wait(3, 0), wait(3, 1), wait(3, 2)], [0, 250, 500]);
        assert_eq!([wait(4, 0), wait(4, 1), wait(4, 2), wait(4, 3)], [0, 125, 250, 500]);
        for n in 1..5 {
            assert_eq!(wait(n, 9), 1000);
        }
        assert_eq!(successor_wait_ms(1000, ReplicaId(0), &Successors::new([])), 0);
    }
}
