//! KRaft's implementation of [`Replica`], the interface through which the simulator runs either protocol.
//!
//! It routes messages and user requests to their handlers in the other files, and reports the replica's state. The
//! [parent module](super) lists those files, and defines Kafka's terms, such as *epoch* (term).

use super::message::{Address, Body, ClusterId, ErrorCode, KRaftMessage};
use super::note::Note;
use super::parked::ParkedFetch;
use super::replica::{Cx, ELECTION, FETCH, KRaftReplica, SHUTDOWN, Shutdown};
use super::rulebook;
use super::settings::KRaftSettings;
use super::state::{Disk, Role};
use super::voter_set::SUPPORTED_VERSION;
use crate::executor::{MICROS_PER_MILLI, NEVER};
use crate::raft::checks::applied;
use crate::raft::digest::Encoder;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::listener::Listener;
use crate::raft::log::Log;
use crate::raft::projection::{Fields, PeerView, Status, Votes};
use crate::raft::replica::Replica;
use crate::raft::request::{ChangeError, MemberChange, RequestError, ShutdownOutcome, UserRequest};
use crate::raft::timers::{Timer, TimerTable};

impl Replica for KRaftReplica {
    type Settings = KRaftSettings;
    type Message = KRaftMessage;
    type Disk = Disk;

    fn start(id: ReplicaId, replicas: u8, disk: Disk, cx: &mut Cx<'_>) -> Self {
        Self::initialize(id, replicas, disk, cx)
    }

    fn poll_state(&mut self, cx: &mut Cx<'_>) -> bool {
        self.poll_current_state(cx)
    }

    /// Follows `KafkaRaftClient.handleInboundMessage`.
    fn handle(&mut self, from: ReplicaId, message: KRaftMessage, cx: &mut Cx<'_>) {
        let KRaftMessage { address, correlation, body } = message;
        // If a follower's update period has ended, any message makes the check of its voter set entry due; see
        // `update_voter.rs`.
        self.notice_update_period();
        // Reject a request that is meant for a different cluster.
        if address.cluster == ClusterId::Other
            && let Some(body) = self.reject_other_cluster(&body)
        {
            cx.send(from, KRaftMessage { address: Address::default(), correlation, body });
            return;
        }
        // A handler returns `None` if it will respond later, as for a Fetch that the leader holds.
        let response = match body {
            Body::VoteRequest { epoch, last_epoch, last_offset, pre_vote } => {
                self.on_vote_request(from, address, epoch, (last_epoch, last_offset), pre_vote, cx)
            }
            Body::BeginQuorumEpochRequest { leader, epoch } => self.on_begin_quorum_request(address, leader, epoch, cx),
            Body::EndQuorumEpochRequest { leader, epoch, successors } => {
                self.on_end_quorum_request(leader, epoch, successors, cx)
            }
            Body::FetchRequest { epoch, offset, last_epoch, high_watermark, max_wait_ms } => {
                let fetch =
                    ParkedFetch::new(from, address.sender, correlation, epoch, offset, last_epoch, high_watermark);
                match self.on_fetch_request(fetch, max_wait_ms, cx) {
                    Some(response) => response,
                    None => return,
                }
            }
            Body::FetchSnapshotRequest { epoch, id, position } => {
                self.on_snapshot_request(from, address.sender, epoch, id, position, cx)
            }
            Body::ChangeRequest(change) => match self.on_change_request(from, correlation, change, cx) {
                Some(response) => response,
                None => return,
            },
            Body::ApiVersionsRequest => {
                applied!(rulebook::REPORT_VERSIONS);
                Body::ApiVersionsResponse { error: ErrorCode::None, supports: SUPPORTED_VERSION }
            }
            Body::VoteResponse { .. }
            | Body::BeginQuorumEpochResponse { .. }
            | Body::EndQuorumEpochResponse { .. }
            | Body::FetchResponse { .. }
            | Body::FetchSnapshotResponse { .. }
            | Body::ChangeResponse { .. }
            | Body::ApiVersionsResponse { .. } => {
                self.on_response(from, correlation, body, cx);
                return;
            }
        };
        // A replica that hit a fatal error while handling the request sends no response.
        if !cx.has_failed() {
            cx.send(from, KRaftMessage { address: Address::default(), correlation, body: response });
        }
    }

    fn poll_listeners(&mut self, cx: &mut Cx<'_>) {
        self.update_listener(cx);
    }

    fn fire(&mut self, timer: Timer, cx: &mut Cx<'_>) -> bool {
        // The user can fire a timer early. Moving its deadline to the present makes the poll treat it as expired.
        self.timers.hurry(timer, cx.now_us);
        self.poll_state(cx)
    }

    fn request(&mut self, request: UserRequest, cx: &mut Cx<'_>) -> Result<Option<u64>, RequestError> {
        match request {
            UserRequest::Resign { epoch } => self.request_resignation(epoch, cx).map(|()| None),
            UserRequest::Append { epoch, key, value, count } => {
                Ok(Some(self.prepare_append(epoch, key, value, count, cx)?))
            }
            UserRequest::ChangeMembers { change: kind, nodes } => {
                let is_added = match kind {
                    MemberChange::Add => true,
                    MemberChange::Remove => false,
                    // KRaft has no requests for learners or for joint consensus.
                    MemberChange::Learn | MemberChange::Replace => return Err(RequestError::NoSuchThing),
                };
                // KRaft changes one voter at a time.
                let mut voters = nodes.iter();
                let (Some(voter), None) = (voters.next(), voters.next()) else {
                    return Err(ChangeError::Invalid.into());
                };
                self.change_voter(voter, is_added, cx).map(|()| None)
            }
            // Only the paper's Raft has leadership transfer, reads and client sessions.
            UserRequest::Transfer { .. } | UserRequest::Ask { .. } => Err(RequestError::NoSuchThing),
            UserRequest::TakeSnapshot => self.take_snapshot(false, cx).map(Some),
            UserRequest::Upgrade { epoch } => self.upgrade(epoch),
            UserRequest::Shutdown { timeout_us } => {
                // A second request restarts the shutdown timeout.
                if !matches!(self.shutdown, Some(Shutdown::Ended(_))) {
                    self.shutdown = Some(Shutdown::InProgress);
                    cx.disarm(&mut self.timers, ELECTION);
                    cx.arm(&mut self.timers, SHUTDOWN, timeout_us);
                    let timeout_ms = u32::try_from(timeout_us / MICROS_PER_MILLI).unwrap_or(u32::MAX);
                    applied!(rulebook::SHUTDOWN, [TimeoutMs = timeout_ms]);
                    cx.note(Note::ShutdownAsked { timeout_ms });
                }
                Ok(None)
            }
        }
    }

    fn ended(&self) -> Option<ShutdownOutcome> {
        match self.shutdown {
            Some(Shutdown::Ended(outcome)) => Some(outcome),
            Some(Shutdown::InProgress) | None => None,
        }
    }

    fn timers(&self) -> &TimerTable {
        &self.timers
    }

    fn timers_mut(&mut self) -> &mut TimerTable {
        &mut self.timers
    }

    /// The timer that leads to an election: a follower's fetch timer, or the election timer of another role.
    fn campaigns_on(&self) -> Option<Timer> {
        let is_armed = |timer: &Timer| self.timers.deadline_us(*timer) != NEVER;
        [ELECTION, FETCH].into_iter().find(is_armed).filter(|_| self.is_voter())
    }

    fn log(&self) -> &Log {
        &self.log
    }

    fn stop(self, keep_unflushed: bool) -> Disk {
        self.into_disk(keep_unflushed)
    }

    fn status(&self) -> Status {
        Status {
            role: self.role.kind(),
            epoch: self.epoch,
            leader: self.leader(),
            // Like Kafka, report no vote for the epoch's leader; see `persist` in `transitions.rs`.
            voted: self.voted.filter(|_| self.leader() != Some(self.id)),
            committed: self.high_watermark,
            end_offset: self.log.end_offset(),
        }
    }

    fn votes(&self) -> Votes {
        let (granted, refused) = match &self.role {
            Role::Prospective { tally, .. } | Role::Candidate { tally, .. } => (tally.granted, tally.refused),
            Role::Unattached { .. } | Role::Leader { .. } | Role::Follower { .. } | Role::Resigned { .. } => {
                (ReplicaSet::default(), ReplicaSet::default())
            }
        };
        Votes { granted, refused, voters: self.voters }
    }

    fn listener(&self) -> &Listener {
        &self.listener
    }

    fn fields(&self, put: &mut Fields<'_>) {
        self.put_fields(put);
    }

    fn peers(&self) -> Option<Vec<PeerView>> {
        self.peer_views()
    }

    fn may_campaign(&self) -> bool {
        self.is_voter()
    }

    fn directory(&self) -> u16 {
        self.directory
    }

    fn counts_as_voter(&self, id: ReplicaId, directory: u16) -> bool {
        self.is_voter_key(id, directory)
    }

    /// The offset of the first record of a leader's epoch.
    fn commits_from(&self) -> Option<u64> {
        match self.role {
            Role::Leader { epoch_start, .. } => Some(epoch_start),
            _ => None,
        }
    }

    /// The leader that this replica considers alive, if that belief makes it reject PreVotes.
    fn loyal_to(&self, settings: &KRaftSettings, _: u64, _: ReplicaId) -> Option<ReplicaId> {
        let protects_leader = settings.rules.pre_vote && settings.rules.fetched_refuses_pre_vote;
        match self.role {
            Role::Follower { leader, has_fetched: true, .. } if protects_leader => Some(leader),
            Role::Leader { .. } if protects_leader => Some(self.id),
            _ => None,
        }
    }

    fn encode(&self, out: &mut Encoder) {
        // These bytes are hashed into a digest, which saved runs contain in order to verify their replay. To keep those
        // digests valid, a new field must be encoded only if it differs from its default. `is_preview` selects the
        // layout of the release before 1.0.
        out.u8(self.id.0);
        self.voters.encode(out);
        self.role.encode(out);
        out.u32(self.epoch);
        out.u8(self.voted.map_or(u8::MAX, |id| id.0));
        self.stored.encode(out);
        self.log.encode(out);
        out.u64(self.flushed);
        out.option(self.high_watermark);
        if self.high_watermark != Some(self.max_high_watermark) && !out.is_preview {
            out.u64(self.max_high_watermark);
        }
        self.listener.encode(out);
        self.accumulator.encode(out);
        out.u32(self.directory.into());
        self.connections.encode(out);
        self.timers.encode(out);
        out.u8(match self.shutdown {
            None => 0,
            Some(Shutdown::InProgress) => 1,
            Some(Shutdown::Ended(ShutdownOutcome::Completed)) => 2,
            Some(Shutdown::Ended(ShutdownOutcome::TimedOut)) => 3,
        });
        out.u64(self.parked.len() as u64);
        for parked in &self.parked {
            parked.encode(out);
        }
        // The remaining fields are encoded only when in use, which keeps the digests of older runs valid.
        if let Some(membership) = &self.membership {
            membership.encode(out);
            out.u8(self.endpoints_version);
            out.bool(self.has_upgraded);
            out.u32(self.voted_directory.into());
        }
        for snapshot in &self.snapshots {
            snapshot.encode(out);
        }
        if let Some(change) = &self.pending_change {
            change.encode(out);
        }
        // `later` takes a tag, a value and its default. It encodes nothing if the value equals the default.
        out.later(1, self.lacks_leader_endpoints().into(), 0);
        out.later(2, self.sole_voter_deadline_us, NEVER);
        out.later(3, self.other_disks.len() as u64, 0);
        for (id, disk) in &self.other_disks {
            out.u8(id.0);
            disk.encode(out);
        }
        self.sync_limit.encode(out);
    }

    fn encode_persisted(&self, out: &mut Encoder) {
        self.stored.encode(out);
    }
}
