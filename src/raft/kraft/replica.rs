//! The member itself: its state, its transitions and what each role does when looked at (spec 3.3 to 3.5).
//!
//! Each transition is one function that asserts its premises; the table of legal ones stands in `state`. A look at the
//! state does one role's work and asks to be called again when the role changed, as Kafka's poll does.

use super::accumulator::Accumulator;
use super::connections::Connections;
use super::message::{Address, Answer, Body, ClusterId, ErrorCode, KRaftMessage, Successors};
use super::note::{Cause, Note};
use super::parked::ParkedFetch;
use super::pending::Pending;
use super::rulebook;
use super::settings::{Behaviour, Bootstrap, KRaftSettings, VoterSource};
use super::snapshot::Snapshot;
use super::state::{Disk, Follower, QuorumRecord, Role, Tally};
use super::voter_set::Membership;
use crate::executor::{MICROS_PER_MILLI, NEVER, in_order};
use crate::raft::checks::applied;
use crate::raft::context::{Context, Purpose};
use crate::raft::digest::Encoder;
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};
use crate::raft::listener::Listener;
use crate::raft::log::{BATCH_ENTRIES, Log, Payload};
use crate::raft::projection::{Fields, PeerView};
use crate::raft::projection::{RoleKind, Status, Votes};
use crate::raft::replica::Replica;
use crate::raft::request::{AppendError, ChangeError, Ended, Fault, MemberChange, RequestError, UserRequest};
use crate::raft::timers::{Timer, TimerKind, TimerTable};
use crate::raft::voters::Voters;
use std::sync::Arc;

pub(super) type Cx<'a> = Context<'a, KRaftSettings>;

pub(super) const ELECTION: Timer = Timer::new(TimerKind::Election);
pub(super) const FETCH: Timer = Timer::new(TimerKind::Fetch);
pub(super) const CHECK_QUORUM: Timer = Timer::new(TimerKind::CheckQuorum);
pub(super) const BEGIN_QUORUM: Timer = Timer::new(TimerKind::BeginQuorumEpoch);
const LINGER: Timer = Timer::new(TimerKind::Linger);
const SHUTDOWN: Timer = Timer::new(TimerKind::Shutdown);
pub(super) const LONG_POLL: Timer = Timer::new(TimerKind::LongPoll);
pub(super) const UPDATE_VOTER: Timer = Timer::new(TimerKind::UpdateVoter);
pub(super) const VOTER_CHANGE: Timer = Timer::new(TimerKind::VoterChange);

/// One KRaft member.
#[derive(Clone, Debug)]
pub struct KRaftReplica {
    pub(super) id: ReplicaId,
    /// The latest voters that it knows of.
    pub(super) voters: Voters,
    /// Where it knows them from, unless they are configured for ever.
    pub(super) membership: Option<Membership>,
    pub(super) role: Role,
    pub(super) epoch: u32,
    pub(super) voted: Option<ReplicaId>,
    pub(super) voted_directory: u16,
    pub(super) stored: QuorumRecord,
    pub(super) log: Log,
    pub(super) flushed: u64,
    /// Exclusive; `None` while unknown.
    pub(super) high_watermark: Option<u64>,
    /// The highest it has known since it started, whatever its role was: its log is never cut below that.
    pub(super) committed: u64,
    pub(super) listener: Listener,
    pub(super) accumulator: Accumulator,
    pub(super) directory: u16,
    /// The number of its own address.
    pub(super) listeners: u8,
    /// The oldest first.
    pub(super) snapshots: Vec<Arc<Snapshot>>,
    /// What a leader works on.
    pub(super) change: Option<Pending>,
    /// Whether a leader has written kraft.version 1, which may not be in the log yet.
    pub(super) has_upgraded: bool,
    pub(super) connections: Connections,
    pub(super) timers: TimerTable,
    pub(super) parked: Vec<ParkedFetch>,
    pub(super) shutdown: Option<Shutdown>,
    pub(super) behaviour: Behaviour,
    /// Whether it became Prospective from Unattached, a state that keeps the leader's id but not its endpoints.
    was_unattached: bool,
}

/// How far a graceful shutdown is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shutdown {
    /// It waits for somebody else to lead.
    Waits,
    /// It is over.
    Ended(Ended),
}

impl KRaftReplica {
    /// Its role with what belongs to it.
    #[must_use]
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// The durable election state.
    #[must_use]
    pub const fn stored(&self) -> QuorumRecord {
        self.stored
    }

    /// The voters it knows of.
    #[must_use]
    pub const fn voters(&self) -> Voters {
        self.voters
    }

    /// How many appended records wait to be written.
    #[must_use]
    pub fn waiting_records(&self) -> usize {
        self.accumulator.len()
    }

    /// How far the log is flushed.
    #[must_use]
    pub const fn flushed(&self) -> u64 {
        self.flushed
    }

    /// The leader it knows.
    #[must_use]
    pub const fn leader(&self) -> Option<ReplicaId> {
        match &self.role {
            Role::Unattached { leader } | Role::Prospective { leader, .. } => *leader,
            Role::Candidate { .. } => None,
            Role::Leader { .. } | Role::Resigned { .. } => Some(self.id),
            Role::Follower { leader, .. } => Some(*leader),
        }
    }

    pub(super) fn is_voter(&self) -> bool {
        self.is_voter_key(self.id, self.directory)
    }

    /// Whether it knows who leads but not how to reach that node (spec 3.3).
    pub(super) fn lacks_leader_endpoints(&self) -> bool {
        self.behaviour >= Behaviour::V2
            && match self.role {
                Role::Unattached { leader: Some(_) } => true,
                Role::Prospective { leader: Some(_), .. } => self.was_unattached,
                _ => false,
            }
    }

    pub(super) fn answer(&self, error: ErrorCode) -> Answer {
        Answer { error, leader: self.leader(), epoch: self.signed_epoch() }
    }

    pub(super) fn signed_epoch(&self) -> i32 {
        i32::try_from(self.epoch).unwrap_or(i32::MAX)
    }

    /// The position by which logs are compared: (last epoch, end offset).
    pub(super) fn log_position(&self) -> (u32, u64) {
        (self.log.last_epoch(), self.log.end_offset())
    }

    fn persist(&mut self, cx: &mut Cx<'_>) {
        let leader = self.leader();
        // A leader's own vote is not kept (spec 3.1; KAFKA-18389 would keep it).
        let is_kept = leader != Some(self.id) && cx.settings.rules.vote_on_disk;
        let voted = self.voted.filter(|_| is_kept);
        let voted_directory = if voted.is_some() { self.voted_directory } else { 0 };
        self.stored = QuorumRecord { epoch: self.epoch, leader, voted, voted_directory };
        cx.persist();
    }

    fn note_role(&self, from: RoleKind, cause: Cause, cx: &mut Cx<'_>) {
        cx.note(Note::Became {
            from: Some(from),
            to: self.role.kind(),
            epoch: self.epoch,
            cause,
            leader: self.leader(),
        });
        cx.notify();
    }

    pub(super) const fn is_shutting_down(&self) -> bool {
        self.shutdown.is_some()
    }

    /// A new random election timeout: uniform in [T, 2T - 1] milliseconds. None while shutting down: it would be
    /// ignored (spec 3.5).
    fn arm_election(&mut self, cx: &mut Cx<'_>) {
        if self.is_shutting_down() {
            cx.disarm(&mut self.timers, ELECTION);
            return;
        }
        let t = cx.settings.election_timeout_ms;
        let timeout_ms = u64::from(t) + u64::from(cx.random.below(Purpose::Election, t));
        cx.arm(&mut self.timers, ELECTION, timeout_ms * MICROS_PER_MILLI);
    }

    /// Answers to older requests are expected no longer.
    fn reset_connections(&mut self, cx: &mut Cx<'_>) {
        for peer in self.connections.waiting.iter() {
            cx.disarm(&mut self.timers, Timer::of(TimerKind::Request, peer));
        }
        for peer in self.connections.backing_off.iter() {
            cx.disarm(&mut self.timers, Timer::of(TimerKind::RetryBackoff, peer));
        }
        self.connections.waiting = ReplicaSet::default();
        self.connections.overdue = ReplicaSet::default();
        self.connections.backing_off = ReplicaSet::default();
    }

    /// What ends with leadership: its timers, and what clients had appended and was not written (spec 3.3).
    fn leave_leadership(&mut self, cx: &mut Cx<'_>) {
        self.accumulator.clear();
        self.has_upgraded = false;
        self.end_change(Err(ChangeError::NotLeader), cx);
        cx.disarm(&mut self.timers, LINGER);
        cx.disarm(&mut self.timers, CHECK_QUORUM);
        cx.disarm(&mut self.timers, BEGIN_QUORUM);
    }

    /// Starts or stops a leader's check-quorum timer after the voters changed. It never expires with one voter (KAFKA-16144).
    pub(super) fn update_check_quorum(&mut self, cx: &mut Cx<'_>) {
        if self.behaviour < Behaviour::V2 || !matches!(self.role, Role::Leader { .. }) {
            return;
        }
        if self.voters.all().len() == 1 {
            cx.disarm(&mut self.timers, CHECK_QUORUM);
        } else if cx.settings.rules.check_quorum && self.timers.deadline_us(CHECK_QUORUM) == NEVER {
            cx.arm(&mut self.timers, CHECK_QUORUM, cx.settings.check_quorum_us());
        }
    }

    /// Begins to follow: the timers of a follower.
    fn arm_following(&mut self, cx: &mut Cx<'_>) {
        cx.arm(&mut self.timers, FETCH, cx.settings.fetch_timeout_us());
        if self.membership.is_some() {
            cx.arm(&mut self.timers, UPDATE_VOTER, cx.settings.fetch_timeout_us());
        }
    }

    fn disarm_following(&mut self, cx: &mut Cx<'_>) {
        cx.disarm(&mut self.timers, FETCH);
        cx.disarm(&mut self.timers, UPDATE_VOTER);
        if let Some(membership) = &mut self.membership {
            membership.is_update_due = false;
        }
    }

    // Transitions.

    pub(super) fn become_unattached(&mut self, epoch: u32, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        let carries_timer = match &self.role {
            Role::Unattached { .. } | Role::Candidate { .. } | Role::Resigned { .. } => true,
            Role::Prospective { .. } => cause != Cause::MajorityRefused,
            Role::Leader { .. } | Role::Follower { .. } => false,
        };
        assert!(
            epoch > self.epoch || (epoch == self.epoch && from == RoleKind::Prospective),
            "Unattached in epoch {epoch} from {from:?} in epoch {}",
            self.epoch
        );
        let leader = if epoch == self.epoch { self.leader() } else { None };
        if epoch > self.epoch {
            self.voted = None;
        }
        if from == RoleKind::Leader {
            self.leave_leadership(cx);
        }
        self.epoch = epoch;
        self.role = Role::Unattached { leader };
        self.disarm_following(cx);
        if !self.is_voter() {
            cx.disarm(&mut self.timers, ELECTION);
        } else if carries_timer {
            cx.rearm(&mut self.timers, ELECTION);
        } else {
            self.arm_election(cx);
        }
        self.reset_connections(cx);
        self.persist(cx);
        self.note_role(from, cause, cx);
    }

    /// Votes for a candidate, whose disk has that directory id (0 with kraft.version 0).
    pub(super) fn add_vote(&mut self, candidate: ReplicaId, directory: u16, cx: &mut Cx<'_>) {
        assert!(self.voted.is_none() && candidate != self.id, "a second vote in epoch {}", self.epoch);
        let role = self.role.kind();
        assert!(matches!(role, RoleKind::Unattached | RoleKind::Prospective), "a vote from {role:?}");
        if let Role::Prospective { tally, .. } = &mut self.role {
            *tally = Tally { granted: ReplicaSet::only(self.id), refused: ReplicaSet::default() };
        }
        (self.voted, self.voted_directory) = (Some(candidate), directory);
        self.arm_election(cx);
        self.persist(cx);
    }

    pub(super) fn become_prospective(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        assert!(self.is_voter(), "an observer never campaigns");
        assert!(!matches!(from, RoleKind::Leader | RoleKind::Prospective), "Prospective from {from:?}");
        let leader = self.leader();
        self.was_unattached = from == RoleKind::Unattached;
        self.disarm_following(cx);
        applied!(rulebook::PRE_VOTE, ["epoch" = self.epoch]);
        self.role = Role::Prospective {
            leader,
            tally: Tally { granted: ReplicaSet::only(self.id), refused: ReplicaSet::default() },
        };
        self.arm_election(cx);
        self.reset_connections(cx);
        self.note_role(from, cause, cx);
        if !cx.settings.rules.pre_vote {
            self.become_candidate(Cause::NoPreVote, cx);
        } else if self.voters.all().len() == 1 {
            self.become_candidate(Cause::OnlyVoter, cx);
        }
    }

    pub(super) fn become_candidate(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        assert_eq!(from, RoleKind::Prospective, "Candidate from {from:?}");
        self.epoch += 1;
        (self.voted, self.voted_directory) = (Some(self.id), self.sender());
        applied!(rulebook::START_ELECTION, ["epoch" = self.epoch], ["votedId" = self.voted]);
        self.role = Role::Candidate {
            tally: Tally { granted: ReplicaSet::only(self.id), refused: ReplicaSet::default() },
            is_lost: false,
        };
        self.arm_election(cx);
        self.reset_connections(cx);
        self.persist(cx);
        self.note_role(from, cause, cx);
        if self.voters.all().len() == 1 {
            self.become_leader(Cause::OnlyVoter, cx);
        }
    }

    pub(super) fn become_leader(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        let Role::Candidate { tally, .. } = &self.role else {
            panic!("Leader from {from:?}");
        };
        let granting = tally.granted;
        assert!(self.voters.is_majority(granting), "Leader without a majority");
        let replicas = self.connections.len();
        self.log.start_epoch(self.epoch);
        self.role = Role::Leader {
            epoch_start: self.log.end_offset(),
            is_first_record_due: true,
            granting,
            followers: ById::of_each(ReplicaSet::first(replicas), &Follower::default()),
            fetched: ReplicaSet::default(),
            must_resign: false,
        };
        self.high_watermark = None;
        cx.disarm(&mut self.timers, ELECTION);
        if self.voters.all().len() > 1 && cx.settings.rules.check_quorum {
            cx.arm(&mut self.timers, CHECK_QUORUM, cx.settings.check_quorum_us());
        }
        cx.arm(&mut self.timers, BEGIN_QUORUM, 0);
        self.reset_connections(cx);
        self.persist(cx);
        self.note_role(from, cause, cx);
    }

    pub(super) fn become_resigned(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        let Role::Leader { followers, .. } = &self.role else {
            panic!("Resigned from {from:?}");
        };
        let others = self.voters.others(self.id).iter().collect();
        // Furthest first, unknown last, ties by ascending id (spec 4.3).
        let others = in_order(others, |id: &ReplicaId| {
            let known = followers.get(*id).and_then(|follower| follower.end_offset);
            [u64::from(known.is_none()), known.map_or(0, |end| u64::MAX - end), id.0.into()]
        });
        let successors = Successors::new(others);
        self.high_watermark = None;
        self.role = Role::Resigned { unacked: self.voters.others(self.id), successors };
        self.leave_leadership(cx);
        self.arm_election(cx);
        self.reset_connections(cx);
        self.note_role(from, cause, cx);
        self.fail_parked(cx);
    }

    pub(super) fn become_follower(&mut self, epoch: u32, leader: ReplicaId, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        assert_ne!(leader, self.id, "a follower of itself");
        assert!(epoch >= self.epoch, "Follower in epoch {epoch} after {}", self.epoch);
        assert!(
            epoch > self.epoch || !matches!(from, RoleKind::Leader | RoleKind::Follower),
            "Follower in its own epoch {epoch} from {from:?}"
        );
        if epoch > self.epoch {
            self.voted = None;
        }
        if from == RoleKind::Leader {
            self.leave_leadership(cx);
        }
        self.epoch = epoch;
        applied!(rulebook::FOLLOW_LEADER, ["leaderId" = leader], ["epoch" = epoch]);
        self.role = Role::Follower { leader, has_fetched: false, leader_resigned: false, download: None };
        cx.disarm(&mut self.timers, ELECTION);
        self.arm_following(cx);
        self.reset_connections(cx);
        self.persist(cx);
        self.note_role(from, cause, cx);
        self.fail_parked(cx);
    }

    /// A Prospective that cannot win goes back to what it knows (spec 3.3).
    pub(super) fn give_up_pre_vote(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        let is_reachable = |leader| match self.behaviour {
            Behaviour::Preview | Behaviour::V1 => self.voters.contains(leader),
            Behaviour::V2 => !self.lacks_leader_endpoints(),
        };
        match self.leader() {
            Some(leader) if leader != self.id && is_reachable(leader) => {
                self.become_follower(self.epoch, leader, cause, cx);
            }
            _ => self.become_unattached(self.epoch, cause, cx),
        }
    }

    /// Takes over what a message says of epoch and leader, which may change the role (spec 4.0, `maybeTransition`).
    pub(super) fn adopt(&mut self, epoch: u32, leader: Option<ReplicaId>, cx: &mut Cx<'_>) {
        let contradicts = match leader {
            Some(leader) if leader == self.id => {
                epoch > self.epoch || !matches!(self.role, Role::Leader { .. } | Role::Resigned { .. })
            }
            Some(leader) => epoch == self.epoch && self.leader().is_some_and(|known| known != leader),
            None => false,
        };
        if contradicts {
            cx.fail(Fault::ContradictoryLeader { epoch });
            return;
        }
        if epoch > self.epoch {
            applied!(rulebook::HIGHER_EPOCH, ["epoch" = epoch, "own" = self.epoch]);
        }
        // A leader that is nowhere to be reached cannot be followed.
        match leader.filter(|leader| leader.0 < self.connections.len()) {
            Some(leader) if epoch > self.epoch => self.become_follower(epoch, leader, Cause::HigherEpoch, cx),
            None if epoch > self.epoch => self.become_unattached(epoch, Cause::HigherEpoch, cx),
            Some(leader) if epoch == self.epoch && (self.leader().is_none() || self.lacks_leader_endpoints()) => {
                self.become_follower(epoch, leader, Cause::LeaderNamed, cx);
            }
            _ => {}
        }
    }

    // Sending.

    pub(super) fn send_request(&mut self, peer: ReplicaId, body: Body, cx: &mut Cx<'_>) {
        let correlation = self.connections.begin(peer);
        let timeout_us = u64::from(cx.settings.request_timeout_ms) * MICROS_PER_MILLI;
        cx.arm(&mut self.timers, Timer::of(TimerKind::Request, peer), timeout_us);
        cx.send(peer, KRaftMessage { address: self.address_of(peer), correlation, body });
    }

    /// Gives up a request whose time is over, so that the connection is ready again.
    pub(super) fn release_connection(&mut self, peer: ReplicaId, cx: &mut Cx<'_>) {
        if self.connections.overdue.contains(peer) {
            self.connections.overdue.remove(peer);
            self.connections.waiting.remove(peer);
            cx.note(Note::RequestTimedOut { peer });
        }
    }

    /// Whether a role looks at all its connections each time it is looked at. A leader looks at one when it has something to say to
    /// that voter, and a candidate that has lost looks at none: both still take a late answer.
    const fn looks_at_connections(&self) -> bool {
        !matches!(self.role, Role::Leader { .. } | Role::Candidate { is_lost: true, .. })
    }

    /// Makes connections ready whose request or backoff time is over.
    fn sweep_connections(&mut self, cx: &mut Cx<'_>) {
        for peer in self.connections.waiting.iter() {
            let timer = Timer::of(TimerKind::Request, peer);
            if self.timers.is_expired(timer, cx.now_us) {
                cx.disarm(&mut self.timers, timer);
                self.connections.overdue.insert(peer);
            }
            if self.looks_at_connections() {
                self.release_connection(peer, cx);
            }
        }
        for peer in self.connections.backing_off.iter() {
            let timer = Timer::of(TimerKind::RetryBackoff, peer);
            if self.timers.is_expired(timer, cx.now_us) {
                cx.disarm(&mut self.timers, timer);
                self.connections.backing_off.remove(peer);
                cx.note(Note::BackoffOver { peer });
            }
        }
    }

    /// An answer came: the connection is ready again, or backs off.
    pub(super) fn settle_connection(&mut self, peer: ReplicaId, is_handled: bool, cx: &mut Cx<'_>) {
        cx.disarm(&mut self.timers, Timer::of(TimerKind::Request, peer));
        self.connections.waiting.remove(peer);
        self.connections.overdue.remove(peer);
        if !is_handled {
            self.connections.backing_off.insert(peer);
            let backoff_us = u64::from(cx.settings.retry_backoff_ms) * MICROS_PER_MILLI;
            cx.arm(&mut self.timers, Timer::of(TimerKind::RetryBackoff, peer), backoff_us);
        }
    }

    // What each role does.

    fn poll_nominee(&mut self, pre_vote: bool, cx: &mut Cx<'_>) {
        let (Role::Prospective { tally, .. } | Role::Candidate { tally, .. }) = &self.role else {
            return;
        };
        let unrecorded = self.voters.all().without(tally.granted).without(tally.refused);
        let (last_epoch, end) = self.log_position();
        for peer in unrecorded.iter() {
            if self.connections.is_ready(peer) {
                let body = Body::VoteRequest {
                    epoch: self.signed_epoch(),
                    last_epoch: i32::try_from(last_epoch).unwrap_or(i32::MAX),
                    last_offset: i64::try_from(end).unwrap_or(i64::MAX),
                    pre_vote,
                };
                self.send_request(peer, body, cx);
            }
        }
    }

    fn poll_leader(&mut self, cx: &mut Cx<'_>) -> bool {
        if self.is_shutting_down() {
            self.become_resigned(Cause::ShuttingDown, cx);
            return true;
        }
        if matches!(self.role, Role::Leader { must_resign: true, .. }) {
            self.become_resigned(if self.is_voter() { Cause::ResignAsked } else { Cause::Removed }, cx);
            return true;
        }
        if self.timers.is_expired(CHECK_QUORUM, cx.now_us) {
            applied!(rulebook::CHECK_QUORUM, ["timeoutMs" = cx.settings.check_quorum_us() / MICROS_PER_MILLI]);
            self.become_resigned(Cause::QuorumLost, cx);
            return true;
        }
        if self.timers.is_expired(VOTER_CHANGE, cx.now_us) {
            self.end_change(Err(ChangeError::TimedOut), cx);
        }
        self.drain(cx);
        self.expire_parked(cx);
        if self.timers.is_expired(BEGIN_QUORUM, cx.now_us) {
            self.begin_quorum_round(cx);
        }
        false
    }

    /// Writes what is due: the first record of the epoch, and what clients have appended once it need not wait.
    fn drain(&mut self, cx: &mut Cx<'_>) {
        let Role::Leader { is_first_record_due, granting, .. } = &mut self.role else {
            return;
        };
        let (is_first, granting) = (std::mem::take(is_first_record_due), *granting);
        let is_over = self.timers.is_expired(LINGER, cx.now_us);
        let drains = !self.accumulator.is_empty() && (is_over || self.accumulator.has_complete());
        if !is_first && !drains {
            return;
        }
        let before = self.log.end_offset();
        if is_first {
            self.log.append_batch(self.epoch, &self.first_records(granting));
            applied!(rulebook::LEADER_CHANGE, ["offset" = before]);
            cx.note(Note::LeaderChangeAppended { offset: before });
        }
        if drains {
            self.log.append_entries(self.accumulator.entries());
            let count = u16::try_from(self.accumulator.len()).unwrap_or(u16::MAX);
            applied!(rulebook::APPEND_BATCH, ["records" = count], ["logEndOffset" = self.log.end_offset()]);
            cx.note(Note::Drained { count, end_offset: self.log.end_offset() });
            self.accumulator.clear();
            cx.disarm(&mut self.timers, LINGER);
        }
        self.read_voters(before, cx);
        let (end_offset, directory) = (self.log.end_offset(), self.sender());
        if let Role::Leader { followers, .. } = &mut self.role
            && let Some(own) = followers.get_mut(self.id)
        {
            (own.end_offset, own.directory) = (Some(end_offset), directory);
        }
        // Before the flush, as in Kafka (spec 4.4).
        self.update_high_watermark(cx);
        self.flushed = self.log.end_offset();
        self.complete_parked(cx);
    }

    /// The offset that the next record will have that waits to be written.
    pub(super) fn next_prepared_offset(&self) -> u64 {
        let first = match &self.role {
            Role::Leader { is_first_record_due: true, granting, .. } => self.first_records(*granting).len(),
            _ => 0,
        };
        self.log.end_offset() + (first + self.accumulator.len()) as u64
    }

    /// Takes records of a client (spec 5.6, `prepareAppend` and `schedulePreparedAppend` in one); gives the last one's offset.
    fn prepare_append(
        &mut self,
        epoch: u32,
        key: u16,
        value: u64,
        count: u8,
        cx: &mut Cx<'_>,
    ) -> Result<u64, AppendError> {
        let Role::Leader { is_first_record_due, .. } = &self.role else {
            return Err(AppendError::NotLeader { epoch });
        };
        // The order of these checks is Kafka's.
        if count == 0 {
            return Err(AppendError::Nothing);
        }
        if epoch < self.epoch {
            return Err(AppendError::NotLeader { epoch });
        }
        if epoch > self.epoch {
            return Err(AppendError::Ahead { epoch });
        }
        if self.accumulator.is_full(*is_first_record_due) {
            return Err(AppendError::Full);
        }
        if usize::from(count) > BATCH_ENTRIES {
            return Err(AppendError::TooLarge { count });
        }
        let offset = self.next_prepared_offset() + u64::from(count) - 1;
        let payloads = (0..count).map(|n| Payload::Set { key, value: value.wrapping_add(n.into()) });
        self.accumulator.append(epoch, payloads);
        if self.timers.deadline_us(LINGER) == NEVER {
            cx.arm(&mut self.timers, LINGER, u64::from(cx.settings.linger_ms) * MICROS_PER_MILLI);
        }
        cx.note(Note::AppendTaken { offset, count });
        Ok(offset)
    }

    fn poll_resigned(&mut self, cx: &mut Cx<'_>) -> bool {
        self.end_quorum_round(cx);
        let is_over = self.timers.is_expired(ELECTION, cx.now_us);
        if is_over {
            self.become_unattached(self.epoch + 1, Cause::ElectionTimeout, cx);
        }
        is_over
    }

    fn poll_follower(&mut self, leader: ReplicaId, cx: &mut Cx<'_>) -> bool {
        if self.timers.is_expired(FETCH, cx.now_us) && !self.is_voter() {
            // An observer has nothing to campaign for; it goes on asking (KAFKA-19354).
            cx.disarm(&mut self.timers, FETCH);
        }
        if self.timers.is_expired(FETCH, cx.now_us) {
            let is_successor = matches!(self.role, Role::Follower { leader_resigned: true, .. });
            self.become_prospective(if is_successor { Cause::NamedSuccessor } else { Cause::FetchTimeout }, cx);
            return true;
        }
        self.note_update_due(cx);
        let leader_timed_out = self.connections.waiting.contains(leader)
            && self.timers.is_expired(Timer::of(TimerKind::Request, leader), cx.now_us);
        let leader_backs_off = self.connections.backing_off.contains(leader)
            && !self.timers.is_expired(Timer::of(TimerKind::RetryBackoff, leader), cx.now_us);
        self.sweep_connections(cx);
        if (leader_timed_out || leader_backs_off) && cx.settings.bootstrap != Bootstrap::Nobody {
            self.fetch_from_bootstrap(cx);
        } else if self.connections.waiting.is_empty() && self.connections.is_ready(leader) {
            if self.update_voter(leader, cx) {
                return false;
            }
            match self.role {
                Role::Follower { download: Some(download), .. } => self.send_snapshot_fetch(leader, download, cx),
                _ => self.send_fetch(leader, cx),
            }
        }
        false
    }

    /// An older epoch than ours is over anyway; a newer one cannot be given up.
    fn ask_to_resign(&mut self, epoch: u32, cx: &mut Cx<'_>) -> Result<(), RequestError> {
        let current = self.epoch;
        if epoch > current {
            return Err(RequestError::ResignAhead { epoch, current });
        }
        if epoch == current {
            match &mut self.role {
                Role::Leader { must_resign, .. } => *must_resign = true,
                Role::Resigned { .. } => {}
                Role::Unattached { .. } | Role::Prospective { .. } | Role::Candidate { .. } | Role::Follower { .. } => {
                    return Err(RequestError::NotLeader { epoch });
                }
            }
        }
        cx.note(Note::ResignAsked { epoch, current });
        Ok(())
    }

    /// Whether the graceful shutdown is over: by its time, or because nobody needs this replica (spec 3.5): somebody
    /// else leads, it is an observer, or there is nobody else.
    fn end_shutdown(&mut self, cx: &mut Cx<'_>) -> bool {
        if matches!(self.shutdown, Some(Shutdown::Ended(_))) {
            return true;
        }
        let others_lead = self.leader().is_some_and(|leader| leader != self.id);
        let ended = if self.timers.is_expired(SHUTDOWN, cx.now_us) {
            Ended::TimedOut
        } else if others_lead || !self.is_voter() || self.voters.all().len() == 1 {
            Ended::Completed
        } else {
            return false;
        };
        self.shutdown = Some(Shutdown::Ended(ended));
        for index in 0..Timer::table_len(self.connections.len()) {
            cx.disarm(&mut self.timers, Timer::at_index(index));
        }
        cx.note(Note::ShutdownEnded { ended, leader: self.leader() });
        true
    }

    /// Asks a random ready bootstrap server, if nothing is in flight. Draws only when there is one to ask.
    fn fetch_from_bootstrap(&mut self, cx: &mut Cx<'_>) {
        if cx.settings.bootstrap == Bootstrap::Nobody || !self.connections.waiting.is_empty() {
            return;
        }
        // Their addresses are configured, whoever votes by now.
        let servers = cx.settings.voters(self.connections.len()).all();
        if !servers.iter().any(|peer| self.connections.is_ready(peer)) {
            return;
        }
        let start = cx.random.below(Purpose::Bootstrap, servers.len());
        let from_start = servers.iter().skip(start as usize).chain(servers.iter().take(start as usize));
        if let Some(peer) = from_start.into_iter().find(|&peer| self.connections.is_ready(peer)) {
            applied!(rulebook::DISCOVER, ["server" = peer]);
            self.send_fetch(peer, cx);
        }
    }
}

impl Replica for KRaftReplica {
    type Settings = KRaftSettings;
    type Message = KRaftMessage;
    type Disk = Disk;

    fn start(id: ReplicaId, replicas: u8, disk: Disk, cx: &mut Cx<'_>) -> Self {
        let configured = cx.settings.voters(replicas);
        let Disk { quorum, log, snapshots, high_watermark, directory, correlation } = disk;
        let flushed = log.end_offset();
        let mut me = Self {
            id,
            voters: configured,
            membership: match cx.settings.voters_from {
                VoterSource::Configured => None,
                VoterSource::Upgradable => Some(Membership::configured(configured.all())),
                // A new disk was formatted without voters: the node learns them from the log.
                VoterSource::Log if directory > 1 => Some(Membership::formatted(ReplicaSet::default())),
                VoterSource::Log if !configured.contains(id) => Some(Membership::formatted(ReplicaSet::default())),
                VoterSource::Log => Some(Membership::formatted(configured.all())),
            },
            role: Role::Unattached { leader: None },
            epoch: quorum.epoch,
            voted: quorum.voted,
            voted_directory: quorum.voted_directory,
            stored: quorum,
            log,
            flushed,
            high_watermark,
            committed: high_watermark.unwrap_or(0),
            listener: Listener::default(),
            accumulator: Accumulator::default(),
            directory,
            listeners: u8::from(cx.settings.moved.contains(id)),
            snapshots,
            change: None,
            has_upgraded: false,
            connections: Connections::new(replicas, correlation),
            timers: TimerTable::new(replicas),
            parked: Vec::new(),
            shutdown: None,
            behaviour: cx.settings.behaviour,
            was_unattached: false,
        };
        if let Some(membership) = &mut me.membership {
            if let Some(snapshot) = me.snapshots.last().filter(|_| me.log.start().end_offset > 0) {
                membership.load(snapshot.voters.as_ref());
            }
            membership.read(&me.log, 0);
            me.voters = Voters::new(membership.latest().ids());
        }
        let voters = me.voters;
        // Spec 3.2, in this order.
        if quorum.epoch < me.log.last_epoch() {
            me.epoch = me.log.last_epoch();
            me.voted = None;
            me.arm_election(cx);
        } else if quorum.leader == Some(id) {
            // Never Leader again: unflushed records of this epoch may be lost (KAFKA-10527).
            me.role = Role::Resigned { unacked: voters.others(id), successors: Successors::new([]) };
            me.arm_election(cx);
        } else if quorum.voted == Some(id) && quorum.leader.is_none() && me.is_voter() {
            // If another node won the epoch, it is over: an only voter would lead it a second time.
            let tally = Tally { granted: ReplicaSet::only(id), refused: ReplicaSet::default() };
            me.role = Role::Candidate { tally, is_lost: false };
            me.arm_election(cx);
        } else if let Some(leader) = quorum.leader.filter(|&leader| voters.contains(leader)) {
            me.role = Role::Follower { leader, has_fetched: false, leader_resigned: false, download: None };
            me.arm_following(cx);
        } else {
            me.role = Role::Unattached { leader: quorum.leader };
            me.arm_election(cx);
        }
        me.persist(cx);
        if me.behaviour != Behaviour::Preview {
            cx.notify();
        }
        cx.note(Note::Became {
            from: None,
            to: me.role.kind(),
            epoch: me.epoch,
            cause: Cause::Restart,
            leader: me.leader(),
        });
        if voters.all() == ReplicaSet::only(id) && me.is_voter() {
            match me.role {
                Role::Candidate { .. } => me.become_leader(Cause::OnlyVoter, cx),
                Role::Unattached { .. } | Role::Follower { .. } | Role::Resigned { .. } => {
                    me.become_prospective(Cause::OnlyVoter, cx);
                }
                Role::Prospective { .. } | Role::Leader { .. } => {}
            }
        }
        me
    }

    fn poll_state(&mut self, cx: &mut Cx<'_>) -> bool {
        if self.is_shutting_down() && self.end_shutdown(cx) {
            return false;
        }
        match &self.role {
            Role::Unattached { .. } => {
                if self.timers.is_expired(ELECTION, cx.now_us) {
                    if self.is_voter() {
                        self.become_prospective(Cause::ElectionTimeout, cx);
                        return true;
                    }
                    cx.disarm(&mut self.timers, ELECTION);
                }
                self.sweep_connections(cx);
                if !self.is_shutting_down() {
                    self.fetch_from_bootstrap(cx);
                }
                self.expire_parked(cx);
                false
            }
            Role::Prospective { .. } => {
                if self.timers.is_expired(ELECTION, cx.now_us) {
                    self.give_up_pre_vote(Cause::ElectionTimeout, cx);
                    return true;
                }
                self.sweep_connections(cx);
                self.poll_nominee(true, cx);
                self.expire_parked(cx);
                false
            }
            Role::Candidate { is_lost, .. } => {
                let is_lost = *is_lost;
                if self.timers.is_expired(ELECTION, cx.now_us) {
                    self.become_prospective(Cause::ElectionTimeout, cx);
                    return true;
                }
                self.sweep_connections(cx);
                if !is_lost {
                    self.poll_nominee(false, cx);
                }
                self.expire_parked(cx);
                false
            }
            Role::Leader { .. } => {
                self.sweep_connections(cx);
                self.poll_leader(cx)
            }
            Role::Resigned { .. } => {
                self.sweep_connections(cx);
                self.poll_resigned(cx)
            }
            Role::Follower { leader, .. } => {
                let leader = *leader;
                self.poll_follower(leader, cx)
            }
        }
    }

    fn handle(&mut self, from: ReplicaId, message: KRaftMessage, cx: &mut Cx<'_>) {
        let KRaftMessage { address, correlation, body } = message;
        if address.cluster == ClusterId::Other
            && let Some(body) = self.refuse_foreign(&body)
        {
            cx.send(from, KRaftMessage { address: Address::default(), correlation, body });
            return;
        }
        let answer = match body {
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
                    Some(answer) => answer,
                    None => return,
                }
            }
            Body::FetchSnapshotRequest { epoch, id, position } => {
                self.on_snapshot_request(from, address.sender, epoch, id, position, cx)
            }
            Body::ChangeRequest(change) => match self.on_change_request(from, correlation, change, cx) {
                Some(answer) => answer,
                None => return,
            },
            Body::ApiVersionsRequest => Body::ApiVersionsResponse { error: ErrorCode::None, supports: 1 },
            Body::VoteResponse { .. }
            | Body::BeginQuorumEpochResponse { .. }
            | Body::EndQuorumEpochResponse { .. }
            | Body::FetchResponse { .. }
            | Body::FetchSnapshotResponse { .. }
            | Body::ChangeResponse { .. }
            | Body::ApiVersionsResponse { .. } => {
                self.on_answer(from, correlation, body, cx);
                return;
            }
        };
        // Whoever stops on what it was told answers nobody.
        if !cx.has_failed() {
            cx.send(from, KRaftMessage { address: Address::default(), correlation, body: answer });
        }
    }

    fn poll_listeners(&mut self, cx: &mut Cx<'_>) {
        if let Some(high_watermark) = self.high_watermark {
            // After a restart it begins with a snapshot, if there is one.
            if let Some(snapshot) = self.snapshots.last().filter(|it| it.id.end_offset <= high_watermark) {
                self.listener.load(snapshot.id.end_offset, &snapshot.map, &[]);
            }
            self.listener.feed(&self.log, high_watermark);
            let newest = self.snapshots.last().map_or(0, |snapshot| snapshot.id.end_offset);
            let every = u64::from(cx.settings.snapshot_every);
            if every > 0 && self.listener.next_offset() >= newest + every {
                // Within a batch there is none; then the next record brings it.
                let _ = self.take_snapshot(true, cx);
            }
        }
        let is_told = match &self.role {
            // It must have been fed its own first record.
            Role::Leader { epoch_start, .. } => self.listener.next_offset() > *epoch_start,
            Role::Resigned { .. } => false,
            Role::Unattached { .. } | Role::Prospective { .. } | Role::Candidate { .. } | Role::Follower { .. } => true,
        };
        if is_told && self.listener.tell(self.epoch, self.leader()) {
            cx.note(Note::Told { epoch: self.epoch, leader: self.leader() });
        }
    }

    fn fire(&mut self, timer: Timer, cx: &mut Cx<'_>) -> bool {
        self.timers.hurry(timer, cx.now_us);
        self.poll_state(cx)
    }

    fn request(&mut self, request: UserRequest, cx: &mut Cx<'_>) -> Result<Option<u64>, RequestError> {
        match request {
            UserRequest::Resign { epoch } => self.ask_to_resign(epoch, cx).map(|()| None),
            UserRequest::Append { epoch, key, value, count } => {
                Ok(Some(self.prepare_append(epoch, key, value, count, cx)?))
            }
            UserRequest::ChangeMembers { how, who } => {
                let is_added = match how {
                    MemberChange::Add => true,
                    MemberChange::Remove => false,
                    MemberChange::Learn | MemberChange::Replace => return Err(RequestError::NoSuchThing),
                };
                // One voter at a time.
                let mut voters = who.iter();
                let (Some(voter), None) = (voters.next(), voters.next()) else {
                    return Err(ChangeError::Invalid.into());
                };
                self.change_voter(voter, is_added, cx).map(|()| None)
            }
            UserRequest::Transfer { .. } | UserRequest::Ask { .. } => Err(RequestError::NoSuchThing),
            UserRequest::TakeSnapshot => self.take_snapshot(false, cx).map(Some),
            UserRequest::Upgrade { epoch } => self.upgrade(epoch),
            UserRequest::Shutdown { timeout_us } => {
                // A second request has its own time.
                if !matches!(self.shutdown, Some(Shutdown::Ended(_))) {
                    self.shutdown = Some(Shutdown::Waits);
                    cx.disarm(&mut self.timers, ELECTION);
                    cx.arm(&mut self.timers, SHUTDOWN, timeout_us);
                    let timeout_ms = u32::try_from(timeout_us / MICROS_PER_MILLI).unwrap_or(u32::MAX);
                    cx.note(Note::ShutdownAsked { timeout_ms });
                }
                Ok(None)
            }
        }
    }

    fn ended(&self) -> Option<Ended> {
        match self.shutdown {
            Some(Shutdown::Ended(ended)) => Some(ended),
            Some(Shutdown::Waits) | None => None,
        }
    }

    fn timers(&self) -> &TimerTable {
        &self.timers
    }

    fn timers_mut(&mut self) -> &mut TimerTable {
        &mut self.timers
    }

    fn campaigns_on(&self) -> Option<Timer> {
        let is_armed = |timer: &Timer| self.timers.deadline_us(*timer) != NEVER;
        [ELECTION, FETCH].into_iter().find(is_armed).filter(|_| self.is_voter())
    }

    fn log(&self) -> &Log {
        &self.log
    }

    fn stop(mut self, keep_unflushed: bool) -> Disk {
        let durable = if keep_unflushed { self.log.end_offset() } else { self.flushed };
        let may_reset = self.behaviour >= Behaviour::V2 || durable < self.log.start().end_offset;
        // A snapshot is always durable. If it is ahead of the flushed log, the log restarts at its end (spec 5.5).
        match self.snapshots.pop_if(|newest| may_reset && durable < newest.id.end_offset) {
            Some(newest) => (self.log, self.snapshots) = (Log::after(newest.id), vec![newest]),
            None => self.log.truncate(durable),
        }
        Disk {
            quorum: self.stored,
            log: self.log,
            snapshots: self.snapshots,
            high_watermark: None,
            directory: self.directory,
            correlation: self.connections.next_correlation(),
        }
    }

    fn status(&self) -> Status {
        Status {
            role: self.role.kind(),
            epoch: self.epoch,
            leader: self.leader(),
            // A leader's own vote is not kept, see `persist`.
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
        self.own_fields(put);
    }

    fn peers(&self) -> Option<Vec<PeerView>> {
        self.followers_seen()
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

    fn commits_from(&self) -> Option<u64> {
        match self.role {
            Role::Leader { epoch_start, .. } => Some(epoch_start),
            _ => None,
        }
    }

    fn loyal_to(&self, settings: &KRaftSettings, _: u64, _: ReplicaId) -> Option<ReplicaId> {
        let has_rule = settings.rules.pre_vote && settings.rules.fetched_refuses_pre_vote;
        match self.role {
            Role::Follower { leader, has_fetched: true, .. } if has_rule => Some(leader),
            Role::Leader { .. } if has_rule => Some(self.id),
            _ => None,
        }
    }

    fn encode(&self, out: &mut Encoder) {
        // Links keep this digest: a new field is written only where it is not at its default.
        out.u8(self.id.0);
        self.voters.encode(out);
        self.role.encode(out);
        out.u32(self.epoch);
        out.u8(self.voted.map_or(u8::MAX, |id| id.0));
        self.stored.encode(out);
        self.log.encode(out);
        out.u64(self.flushed);
        out.option(self.high_watermark);
        if self.high_watermark != Some(self.committed) && !out.is_preview {
            out.u64(self.committed);
        }
        self.listener.encode(out);
        self.accumulator.encode(out);
        out.u32(self.directory.into());
        self.connections.encode(out);
        self.timers.encode(out);
        out.u8(match self.shutdown {
            None => 0,
            Some(Shutdown::Waits) => 1,
            Some(Shutdown::Ended(Ended::Completed)) => 2,
            Some(Shutdown::Ended(Ended::TimedOut)) => 3,
        });
        out.u64(self.parked.len() as u64);
        for parked in &self.parked {
            parked.encode(out);
        }
        // What came later is written only where it is used.
        if let Some(membership) = &self.membership {
            membership.encode(out);
            out.u8(self.listeners);
            out.bool(self.has_upgraded);
            out.u32(self.voted_directory.into());
        }
        for snapshot in &self.snapshots {
            snapshot.encode(out);
        }
        if let Some(change) = &self.change {
            change.encode(out);
        }
        out.later(1, self.lacks_leader_endpoints().into(), 0);
    }

    fn encode_persisted(&self, out: &mut Encoder) {
        self.stored.encode(out);
    }
}
