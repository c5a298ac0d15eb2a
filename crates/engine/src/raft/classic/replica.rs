//! A Raft node's state, the rules for all servers (Figure 2), and the dispatch of messages, timers and requests.
//!
//! The [parent module](super) lists the file that has each handler. It also explains `check!`, `applied!`, notes and
//! `options`, which serve the user interface and are not part of Raft. The *listener* is the state machine.
//!
//! # Invariants
//!
//! - currentTerm, votedFor and the log are persisted before any message that depends on them is sent.
//! - commitIndex is at most the last index.
//! - On a leader, each follower's matchIndex is less than its nextIndex.
//! - A leader only appends to its log.
//! - Election timeouts are whole milliseconds in [minimum, maximum), or the minimum if the two are equal.

use super::arguments::Phase;
use super::entry_id::EntryId;
use super::extensions::{Change, LeaderExtensions};
use super::leader_state::LeaderState;
use super::members::Members;
use super::message::ClassicMessage;
use super::note::{Cause, ChangeEnd, Note};
use super::options::RuleOptions;
use super::progress::Progress;
use super::rulebook;
use super::settings::{ClassicSettings, Reads};
use super::snapshot::{IncomingSnapshot, Snapshot};
use super::state::{Disk, Role};
use super::variant::Variant;
use super::waiting::PendingRequest;
use crate::executor::{MICROS_PER_MILLI, NEVER};
use crate::raft::checks::{ValueName, applied, check, check_quorum};
use crate::raft::context::{Context, Purpose};
use crate::raft::digest::Encoder;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::listener::{Listener, SessionRules};
use crate::raft::log::{BATCH_ENTRIES, Log, Payload};
use crate::raft::projection::{Fields, PeerView, Value};
use crate::raft::projection::{RoleKind, Status, Votes};
use crate::raft::replica::Replica;
use crate::raft::request::{AppendError, RequestError, ShutdownOutcome, UserRequest};
use crate::raft::rule::Rule;
use crate::raft::sync_limit::SyncLimit;
use crate::raft::timers::{Timer, TimerKind, TimerTable};
use crate::raft::voters::Voters;
use std::sync::Arc;

pub(super) type Cx<'a> = Context<'a, ClassicSettings>;

pub(super) const ELECTION: Timer = Timer::new(TimerKind::Election);
pub(super) const HEARTBEAT: Timer = Timer::new(TimerKind::Heartbeat);
const CHECK_QUORUM: Timer = Timer::new(TimerKind::CheckQuorum);
pub(super) const TRANSFER: Timer = Timer::new(TimerKind::Transfer);
pub(super) const CATCH_UP: Timer = Timer::new(TimerKind::CatchUp);

/// One node of the paper's Raft, with the state of Figure 2 and of its extensions.
#[derive(Clone, Debug)]
pub struct ClassicReplica {
    pub(super) id: ReplicaId,
    /// The voters of the current configuration, with the quorum that elects a leader.
    pub(super) voters: Voters,
    /// The disabled rules and selected variants: a copy of `ClassicSettings::options`. `poll_state`, `handle`,
    /// `poll_listeners` and `request` refresh the copy when they start, so a caller can pass other settings to see what
    /// the node would do under other rules.
    pub(super) options: RuleOptions,
    /// The other nodes to which this node replicates while it is the leader: voters, learners and new voters that are
    /// catching up.
    pub(super) receivers: ReplicaSet,
    /// The configuration history.
    pub(super) members: Members,
    pub(super) role: Role,
    pub(super) current_term: u32,
    pub(super) voted_for: Option<ReplicaId>,
    pub(super) log: Log,
    pub(super) commit_index: u64,
    /// When the node last heard from a leader, in local microseconds.
    pub(super) leader_contact_us: Option<u64>,
    /// Whether `leader_contact_us` is the time of a restart, and not of a message. With read leases, a restarted node
    /// assumes that it has just heard from a leader. This flag is used only for display.
    pub(super) is_contact_assumed: bool,
    pub(super) snapshot: Option<Arc<Snapshot>>,
    pub(super) incoming_snapshot: Option<IncomingSnapshot>,
    /// A leader's state for membership changes, leadership transfers and reads.
    pub(super) extensions: LeaderExtensions,
    pub(super) pending_requests: Vec<PendingRequest>,
    pub(super) listener: Listener,
    pub(super) timers: TimerTable,
    /// Whether votedFor has not been persisted. That requires [`Rule::VoteOnDisk`] to be disabled.
    pub(super) is_vote_unsaved: bool,
    /// The index of the last entry that a crash keeps, which is also the offset of the first unsaved entry. It is
    /// `None` unless [`Rule::EntriesOnDisk`] is disabled. Without that rule, a follower that appends entries sets this
    /// to the index just before them, so a crash loses its latest append.
    pub(super) unsaved_from: Option<u64>,
    pub(in crate::raft) sync_limit: SyncLimit,
    /// Whether the node was asked to shut down.
    has_ended: bool,
}

pub(super) fn saturating_u8(count: u32) -> u8 {
    u8::try_from(count).unwrap_or(u8::MAX)
}

impl ClassicReplica {
    /// Replaces a running node's rule options, and resets its quorums to majorities. `options` must therefore not set
    /// explicit sizes for the election and commit quorums.
    pub(crate) const fn adopt_options(&mut self, options: RuleOptions) {
        (self.options, self.voters) = (options, self.voters.with_quorum(0));
    }

    /// The node's role, with the state that is specific to it.
    #[must_use]
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// currentTerm.
    #[must_use]
    pub const fn term(&self) -> u32 {
        self.current_term
    }

    /// votedFor.
    #[must_use]
    pub const fn voted(&self) -> Option<ReplicaId> {
        self.voted_for
    }

    /// votedFor, if it would survive a crash. A vote granted while [`Rule::VoteOnDisk`] is disabled would not.
    pub(in crate::raft) fn persistent_vote(&self) -> Option<ReplicaId> {
        self.voted_for.filter(|_| !self.is_vote_unsaved)
    }

    /// Whether the entries that the node appends are persisted before anything depends on them. Disabling
    /// [`Rule::EntriesOnDisk`] affects only followers.
    pub(in crate::raft) const fn persists_entries(&self) -> bool {
        self.is_leader() || self.options.enforces(Rule::EntriesOnDisk)
    }

    /// The index of the last log entry; 0 if there has never been one.
    #[must_use]
    pub const fn last_index(&self) -> u64 {
        self.log.end_offset()
    }

    /// commitIndex.
    #[must_use]
    pub const fn commit_index(&self) -> u64 {
        self.commit_index
    }

    /// The term of the entry at `index`, or 0 for index 0. Returns `None` past the end of the log, and for every
    /// compacted entry except the last.
    #[must_use]
    pub fn term_at(&self, index: u64) -> Option<u32> {
        let start = self.log.start();
        if index == start.end_offset {
            return Some(start.epoch);
        }
        self.log.get(index.checked_sub(1)?).map(|entry| entry.epoch)
    }

    /// The configurations that the node knows.
    #[must_use]
    pub const fn members(&self) -> &Members {
        &self.members
    }

    /// The latest snapshot.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_deref()
    }

    /// The leader of the current term, if the node knows it.
    #[must_use]
    pub const fn leader(&self) -> Option<ReplicaId> {
        match &self.role {
            Role::Follower { leader } => *leader,
            Role::Leader { .. } => Some(self.id),
            Role::PreCandidate(_) | Role::Candidate(_) => None,
        }
    }

    pub(super) const fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    #[inline]
    pub(super) fn leader_state(&self) -> Option<LeaderState<'_>> {
        LeaderState::of(self.id, &self.role, self.last_index().min(self.sync_limit.end))
    }

    /// lastLogTerm and lastLogIndex.
    #[must_use]
    pub fn last_entry(&self) -> EntryId {
        EntryId { term: self.term_at(self.last_index()).unwrap_or(0), index: self.last_index() }
    }

    /// The index of the last entry that compaction has discarded; 0 if there is none.
    pub(super) fn log_start_index(&self) -> u64 {
        self.log.start().end_offset
    }

    /// The last entry whose term and index are both at most those of `bound`, or else the position just before the
    /// log's first entry.
    pub(super) fn last_entry_within(&self, bound: EntryId) -> EntryId {
        let start = self.log.start();
        let mut indexes = (start.end_offset..=bound.index.min(self.last_index())).rev();
        let found = indexes
            .find_map(|index| Some(EntryId { term: self.term_at(index).filter(|&term| term <= bound.term)?, index }));
        found.unwrap_or(EntryId { term: start.epoch, index: start.end_offset })
    }

    /// Checks that a message is not from an earlier term (§5.1).
    pub(super) fn check_term(&self, term: u32) -> bool {
        check!(rulebook::CURRENT_TERM, term >= self.current_term, [Term = term, "currentTerm" = self.current_term])
    }

    /// The voters, with the quorum that commits an entry or confirms a leader.
    pub(super) const fn commit_quorum(&self) -> Voters {
        self.options.with_commit_quorum(self.voters)
    }

    /// Checks that this node is the leader, before it handles a request that only a leader accepts.
    pub(super) fn check_is_leader(&self) -> bool {
        let state = match self.role {
            Role::Follower { .. } => "follower",
            Role::PreCandidate(_) => "pre-candidate",
            Role::Candidate(_) => "candidate",
            Role::Leader { .. } => "leader",
        };
        check!(rulebook::ONLY_LEADER, self.is_leader(), ["state" = state])
    }

    /// Whether this node is the leader, or has heard from one within the minimum election timeout. The contact does not
    /// count if that leader is the `candidate`: a leader asks for votes only after it has restarted or stepped down.
    pub(super) fn has_recent_leader_contact(
        &self,
        candidate: ReplicaId,
        settings: &ClassicSettings,
        now_us: u64,
    ) -> bool {
        let window_us = u64::from(settings.election_min_ms) * MICROS_PER_MILLI;
        self.leader() != Some(candidate)
            && (self.is_leader()
                || self.leader_contact_us.is_some_and(|at_us| now_us.saturating_sub(at_us) < window_us))
    }

    // Transitions.

    pub(super) fn reset_election_timer(&mut self, cx: &mut Cx<'_>) {
        let ClassicSettings { election_min_ms: min, election_max_ms: max, .. } = *cx.settings;
        let timeout_ms = min + cx.random.below(Purpose::Election, max.saturating_sub(min));
        cx.arm(&mut self.timers, ELECTION, u64::from(timeout_ms) * MICROS_PER_MILLI);
    }

    fn arm_check_quorum(&mut self, cx: &mut Cx<'_>) {
        let window_us = u64::from(cx.settings.election_min_ms) * MICROS_PER_MILLI;
        applied!(rulebook::QUORUM_TIMER, [TimeoutMs = cx.settings.election_min_ms]);
        cx.arm(&mut self.timers, CHECK_QUORUM, window_us);
    }

    /// Starts a leader's CheckQuorum timer if CheckQuorum is enabled, unless the timer is running or the leader is a
    /// quorum by itself.
    pub(super) fn ensure_quorum_timer(&mut self, cx: &mut Cx<'_>) {
        let is_armed = self.timers.deadline_us(CHECK_QUORUM) != NEVER;
        if cx.settings.rules.check_quorum && !is_armed && !self.commit_quorum().is_majority(ReplicaSet::only(self.id)) {
            self.arm_check_quorum(cx);
        }
    }

    /// Whether the node remembers its last contact with a leader when its term increases. With read leases it must, or
    /// it could vote for a new leader while the old leader's lease is still valid.
    const fn remembers_leader(&self, cx: &Cx<'_>) -> bool {
        matches!(cx.settings.reads, Reads::Lease) && self.options.enforces(Rule::LeaseAndTerms)
    }

    /// Moves to a higher term with `voted` as votedFor, and persists both. A partly received snapshot is discarded.
    pub(super) fn enter_term(&mut self, term: u32, voted: Option<ReplicaId>, cx: &mut Cx<'_>) {
        (self.current_term, self.voted_for, self.incoming_snapshot) = (term, voted, None);
        if !self.remembers_leader(cx) {
            self.leader_contact_us = None;
        }
        cx.persist();
    }

    /// Adopts a higher term from a message. The vote is cleared, and the election timer keeps running.
    fn adopt_term(&mut self, term: u32, cx: &mut Cx<'_>) {
        applied!(
            *self.options.displayed_rule(&rulebook::HIGHER_TERM),
            [Term = term, "currentTerm" = self.current_term]
        );
        self.enter_term(term, self.voted_for.filter(|_| self.options.has_variant(Variant::KeepVoteAcrossTerms)), cx);
        if self.options.has_variant(Variant::ResetOnHigherTerm) {
            self.reset_election_timer(cx);
        }
    }

    /// The state that survives a crash: currentTerm, votedFor, the log and the snapshot. A [`Variant`] can make
    /// currentTerm, votedFor or the log volatile, or commitIndex persistent.
    fn into_disk(mut self) -> Disk {
        let options = self.options;
        let uses = |variant| options.has_variant(variant);
        if uses(Variant::VolatileLog) {
            let last = self.snapshot_index();
            self.log.truncate(last);
            self.members.truncate(last);
        }
        Disk {
            term: if uses(Variant::VolatileTerm) { self.log.last_epoch() } else { self.current_term },
            voted: self.voted_for.filter(|_| !uses(Variant::VolatileVote)),
            commit: if uses(Variant::PersistentCommit) { self.commit_index } else { 0 },
            log: self.log,
            members: self.members,
            snapshot: self.snapshot,
        }
    }

    /// Stops a leader's timers and ends its membership change.
    fn stop_leader_work(&mut self, cx: &mut Cx<'_>) {
        for timer in [HEARTBEAT, CHECK_QUORUM, TRANSFER, CATCH_UP] {
            cx.disarm(&mut self.timers, timer);
        }
        if let Some(change) = self.extensions.change.take() {
            let end = if change == Change::Appended { ChangeEnd::Unknown } else { ChangeEnd::NotLeader };
            cx.note(Note::ChangeEnded { how: end });
        }
    }

    /// Records a note about the transition from `old_role` to the current role, and requests a listener update.
    pub(super) fn note_role(&self, old_role: Option<RoleKind>, cause: Cause, cx: &mut Cx<'_>) {
        let (to, term, leader) = (self.role.kind(), self.current_term, self.leader());
        cx.note(Note::Became { from: old_role, to, term, cause, leader });
        cx.notify();
    }

    /// Becomes a follower in `term`, whose leader may not be known yet. A leader steps down.
    pub(super) fn become_follower(&mut self, term: u32, leader: Option<ReplicaId>, cause: Cause, cx: &mut Cx<'_>) {
        assert!(term >= self.current_term, "term {term} after {}", self.current_term);
        let (old_role, old_leader) = (self.role.kind(), self.leader());
        if term > self.current_term {
            self.adopt_term(term, cx);
        }
        self.role = Role::Follower { leader };
        if old_role != RoleKind::Follower || old_leader != leader || cause == Cause::HigherTerm {
            self.note_role(Some(old_role), cause, cx);
            self.abort_requests(cx);
        }
        if old_role == RoleKind::Leader {
            applied!(rulebook::STEP_DOWN, ["currentTerm" = self.current_term]);
            self.stop_leader_work(cx);
            self.extensions = LeaderExtensions::default();
            // A leader has no election timer running, so it must start one.
            self.reset_election_timer(cx);
        }
    }

    /// CheckQuorum: steps down unless a majority has responded since the last check, and otherwise starts the next
    /// period (dissertation §6.2). Returns whether the leader stepped down.
    fn check_quorum(&mut self, cx: &mut Cx<'_>) -> bool {
        let (voters, need) = (self.commit_quorum(), saturating_u8(self.commit_quorum().majority()));
        let Role::Leader { heard, .. } = &mut self.role else { return false };
        let have = saturating_u8(heard.len());
        if !check_quorum(
            self.options.displayed_rule(&rulebook::CHECK_QUORUM),
            ValueName::HeardFrom.label(),
            *heard,
            voters,
        ) {
            self.become_follower(self.current_term, None, Cause::QuorumLost, cx);
            return true;
        }
        *heard = ReplicaSet::only(self.id);
        cx.note(Note::QuorumHeard { have, need });
        self.arm_check_quorum(cx);
        false
    }
}

impl Replica for ClassicReplica {
    type Settings = ClassicSettings;
    type Message = ClassicMessage;
    type Disk = Disk;

    fn start(id: ReplicaId, replicas: u8, disk: Disk, cx: &mut Cx<'_>) -> Self {
        let Disk { term, voted, log, commit, members, snapshot } = disk;
        let options = cx.settings.options;
        let members = if members.is_empty() { Members::since((0, cx.settings.initial(replicas))) } else { members };
        // The entries that a snapshot covers are committed.
        let snapshot_index = snapshot.as_ref().map_or(0, |snapshot| snapshot.last_included.index);
        // Before it restarted, the node may have acknowledged a heartbeat on which a lease still depends. In term 0 it
        // has never heard from a leader.
        let assumes_leader_contact =
            cx.settings.reads == Reads::Lease && options.enforces(Rule::LeaseAndRestart) && term > 0;
        let mut replica = Self {
            id,
            voters: Voters::default(),
            options,
            receivers: ReplicaSet::default(),
            members,
            role: Role::Follower { leader: None },
            // If the log's last entry has a higher term than the persisted currentTerm, the node starts in the entry's
            // term. The persisted vote is from an earlier term in that case, and is dropped.
            current_term: term.max(log.last_epoch()),
            voted_for: voted.filter(|_| term >= log.last_epoch()),
            commit_index: commit.max(snapshot_index).min(log.end_offset()),
            log,
            leader_contact_us: assumes_leader_contact.then_some(cx.now_us),
            is_contact_assumed: assumes_leader_contact,
            snapshot,
            incoming_snapshot: None,
            extensions: LeaderExtensions::default(),
            pending_requests: Vec::new(),
            listener: Listener::default(),
            timers: TimerTable::new(replicas),
            is_vote_unsaved: false,
            unsaved_from: None,
            sync_limit: SyncLimit::NONE,
            has_ended: false,
        };
        if let Some(snapshot) = &replica.snapshot {
            replica.listener.load(snapshot_index, &snapshot.map, &snapshot.sessions);
        }
        applied!(
            *replica.options.displayed_rule(&rulebook::RESTART),
            ["currentTerm" = replica.current_term],
            [VotedFor = replica.voted_for],
            [CommitIndex = replica.commit_index]
        );
        replica.apply_configuration(cx);
        replica.reset_election_timer(cx);
        replica.note_role(None, Cause::Restart, cx);
        replica
    }

    fn poll_state(&mut self, cx: &mut Cx<'_>) -> bool {
        self.options = cx.settings.options;
        // After a possible change of role, return true, so that another poll does the work of the new role.
        if self.timers.is_expired(ELECTION, cx.now_us) && !self.is_leader() {
            self.on_election_timeout(cx);
            return true;
        }
        if self.timers.is_expired(CHECK_QUORUM, cx.now_us) && self.check_quorum(cx) {
            return true;
        }
        if self.timers.is_expired(TRANSFER, cx.now_us) {
            self.abort_transfer(cx);
        }
        if self.timers.is_expired(CATCH_UP, cx.now_us) {
            self.abort_change(cx);
        }
        // The leader's own copy of an entry counts only once it is synced, so a finished sync can commit entries.
        if self.sync_limit.has_advanced {
            self.sync_limit.has_advanced = false;
            self.advance_commit(cx);
        }
        self.replicate(cx);
        false
    }

    fn handle(&mut self, from: ReplicaId, message: ClassicMessage, cx: &mut Cx<'_>) {
        self.options = cx.settings.options;
        match message {
            ClassicMessage::RequestVote(request) => match request.phase {
                Phase::PreVote => self.on_pre_vote(from, request, cx),
                Phase::Vote => self.on_request_vote(from, request, cx),
            },
            ClassicMessage::RequestVoteResponse(response) => match response.phase {
                Phase::PreVote => self.on_pre_vote_response(from, response, cx),
                Phase::Vote => self.on_request_vote_response(from, response, cx),
            },
            ClassicMessage::AppendEntries(request) => self.on_append_entries(from, &request, cx),
            ClassicMessage::AppendEntriesResponse(response) => self.on_append_entries_response(from, response, cx),
            ClassicMessage::InstallSnapshot(request) => self.on_install_snapshot(from, &request, cx),
            ClassicMessage::InstallSnapshotResponse(response) => self.on_install_snapshot_response(from, response, cx),
            ClassicMessage::TimeoutNow { term } => self.on_timeout_now(from, term, cx),
            ClassicMessage::Transfer { to } => {
                // The follower that forwarded the request expects no response.
                if self.transfer_leadership(to, cx).is_err() {
                    cx.note(Note::Late { from });
                }
            }
            ClassicMessage::ReadIndex { ticket } => self.on_read_index(from, ticket, cx),
            ClassicMessage::ReadIndexResponse { ticket, index } => self.on_read_index_response(ticket, index, cx),
        }
    }

    fn poll_listeners(&mut self, cx: &mut Cx<'_>) {
        self.options = cx.settings.options;
        let before = self.listener.next_offset();
        let rules = SessionRules {
            sessions_max: cx.settings.sessions_max.into(),
            detects_duplicates: self.options.enforces(Rule::RunOnce),
        };
        let snapshot_interval = u64::from(cx.settings.snapshot_every);
        if before < self.commit_index {
            applied!(rulebook::APPLY, [CommitIndex = self.commit_index, "lastApplied" = before]);
        }
        while let Some(entry) =
            self.log.get(self.listener.next_offset()).filter(|_| self.listener.next_offset() < self.commit_index)
        {
            let applied = self.listener.apply(entry, rules);
            if !self.pending_requests.is_empty() {
                self.respond_to_applied(applied, cx);
            }
            if snapshot_interval > 0 && self.listener.next_offset() - self.snapshot_index() >= snapshot_interval {
                // This cannot fail, because entries have been applied since the last snapshot.
                let _ = self.take_snapshot(cx);
            }
        }
        if self.listener.next_offset() > before {
            cx.note(Note::Applied { to: self.listener.next_offset() });
        }
    }

    fn fire(&mut self, timer: Timer, cx: &mut Cx<'_>) -> bool {
        // The timer may be fired before its deadline, so make sure that the poll finds it expired.
        self.timers.hurry(timer, cx.now_us);
        self.poll_state(cx)
    }

    fn request(&mut self, request: UserRequest, cx: &mut Cx<'_>) -> Result<Option<u64>, RequestError> {
        self.options = cx.settings.options;
        match request {
            UserRequest::Resign { .. } | UserRequest::Upgrade { .. } => Err(RequestError::NoSuchThing),
            UserRequest::TakeSnapshot => self.take_snapshot(cx),
            UserRequest::ChangeMembers { change, nodes } => self.change_members(change, nodes, cx),
            UserRequest::Transfer { to } => self.transfer_leadership(to, cx),
            UserRequest::Ask { ticket, request } => {
                self.on_client_request(ticket, request, cx);
                Ok(None)
            }
            UserRequest::Append { epoch, key, value, count } => {
                if epoch > self.current_term {
                    return Err(AppendError::Ahead { epoch }.into());
                }
                if !self.check_is_leader() {
                    return Err(AppendError::NotLeader { epoch }.into());
                }
                if epoch < self.current_term {
                    check!(rulebook::CURRENT_TERM, false, [Term = epoch, "currentTerm" = self.current_term]);
                    return Err(AppendError::NotLeader { epoch }.into());
                }
                if let Some(to) = self.blocking_transfer(|_| true) {
                    return Err(RequestError::Transferring { to });
                }
                if count == 0 {
                    return Err(AppendError::Nothing.into());
                }
                if usize::from(count) > BATCH_ENTRIES {
                    return Err(AppendError::TooLarge { count }.into());
                }
                let commands =
                    (0..count).map(|position| Payload::Set { key, value: value.wrapping_add(position.into()) });
                self.append_commands(commands, cx);
                Ok(Some(self.last_index() - 1))
            }
            // Raft has no shutdown protocol. The persistent state is enough for a restart.
            UserRequest::Shutdown { .. } => {
                self.has_ended = true;
                Ok(None)
            }
        }
    }

    fn ended(&self) -> Option<ShutdownOutcome> {
        self.has_ended.then_some(ShutdownOutcome::Completed)
    }

    fn timers(&self) -> &TimerTable {
        &self.timers
    }

    fn timers_mut(&mut self) -> &mut TimerTable {
        &mut self.timers
    }

    fn campaigns_on(&self) -> Option<Timer> {
        let is_armed = self.timers.deadline_us(ELECTION) != NEVER;
        (is_armed && self.members.may_campaign(self.id, self.commit_index)).then_some(ELECTION)
    }

    fn log(&self) -> &Log {
        &self.log
    }

    fn stop(mut self, keep_unflushed: bool) -> Disk {
        // Unless `keep_unflushed` is set, the unsaved vote and entries are lost. They can be unsaved only if the user
        // has disabled the rule that persists them.
        self.voted_for = self.voted_for.filter(|_| keep_unflushed || !self.is_vote_unsaved);
        if let Some(last) = self.unsaved_from.filter(|_| !keep_unflushed) {
            self.log.truncate(last.max(self.log.start().end_offset));
            self.members.truncate(last);
        }
        self.into_disk()
    }

    fn status(&self) -> Status {
        Status {
            role: self.role.kind(),
            epoch: self.current_term,
            leader: self.leader(),
            voted: self.voted_for,
            committed: Some(self.commit_index),
            end_offset: self.log.end_offset(),
        }
    }

    fn votes(&self) -> Votes {
        let (granted, refused) = match &self.role {
            Role::PreCandidate(tally) | Role::Candidate(tally) => (tally.granted, tally.refused),
            Role::Follower { .. } | Role::Leader { .. } => (ReplicaSet::default(), ReplicaSet::default()),
        };
        Votes { granted, refused, voters: self.voters }
    }

    fn listener(&self) -> &Listener {
        &self.listener
    }

    fn fields(&self, put: &mut Fields<'_>) {
        // These names are keys that the package exposes and the user interface translates, so they must not change.
        put("lastApplied", Value::Number(self.listener.next_offset()));
        put("state machine", Value::Map(self.listener.map().to_vec()));
        if let Some(snapshot) = &self.snapshot {
            put("snapshot up to", Value::Number(snapshot.last_included.index));
            put("log after", Value::Number(self.log.start().end_offset));
        }
        let (index, members) = self.members.latest();
        // List the configuration once it is no longer the initial one, or if the node replicates to more nodes than
        // there are voters.
        if index > 0 || members.voters.len() < self.receivers.len() {
            put("voters", Value::Nodes(members.voters));
            if members.is_joint() {
                put("old voters", Value::Nodes(members.old));
            }
            if !members.learners.is_empty() {
                put("learners", Value::Nodes(members.learners));
            }
        }
        let sessions = self.listener.sessions();
        if !sessions.is_empty() {
            put("sessions", Value::Number(sessions.len() as u64));
        }
        if let Some(transfer) = self.extensions.transfer {
            put("hands over to", Value::Node(Some(transfer.to)));
        }
        if let Some(Change::CatchingUp { joiners, .. }) = &self.extensions.change {
            put("catching up", Value::Nodes(joiners.iter().map(|(id, _)| id).collect()));
        }
        match &self.role {
            Role::Leader { heard, .. } if self.timers.deadline_us(CHECK_QUORUM) != NEVER => {
                put("heard since CheckQuorum looked", Value::Nodes(*heard));
            }
            Role::Leader { .. } => {}
            Role::PreCandidate(tally) | Role::Candidate(tally) => {
                put("granted by", Value::Nodes(tally.granted));
                put("refused by", Value::Nodes(tally.refused));
            }
            Role::Follower { .. } => {}
        }
    }

    fn peers(&self) -> Option<Vec<PeerView>> {
        let Role::Leader { progress, heard, .. } = &self.role else { return None };
        let view = |(id, progress): (ReplicaId, &Progress)| PeerView {
            id,
            is_voter: self.voters.contains(id),
            matched: Some(if id == self.id { self.last_index() } else { progress.match_index }),
            next: Some(progress.next_index - 1),
            heard_us: progress.heard_us,
            is_counted: heard.contains(id),
        };
        Some(progress.iter().map(view).collect())
    }

    fn may_campaign(&self) -> bool {
        self.members.may_campaign(self.id, self.commit_index)
    }

    fn commits_from(&self) -> Option<u64> {
        self.leader_state().map(|leader| leader.first_index - 1)
    }

    fn loyal_to(&self, settings: &ClassicSettings, now_us: u64, candidate: ReplicaId) -> Option<ReplicaId> {
        let has_rule = settings.rules.pre_vote || settings.rules.check_quorum;
        self.leader().filter(|_| has_rule && self.has_recent_leader_contact(candidate, settings, now_us))
    }

    fn encode(&self, out: &mut Encoder) {
        // These bytes are hashed into a digest, which stored runs contain to verify their replay. A new field must
        // therefore be written only if it differs from its default.
        out.u8(self.id.0);
        self.voters.encode(out);
        self.role.encode(out);
        out.u32(self.current_term);
        out.u8(self.voted_for.map_or(u8::MAX, |id| id.0));
        self.log.encode(out);
        out.u64(self.commit_index);
        out.option(self.leader_contact_us);
        self.listener.encode(out);
        self.timers.encode(out);
        out.bool(self.has_ended);
        self.members.encode(out);
        if let Some(snapshot) = &self.snapshot {
            snapshot.encode(out);
        }
        if let Some(IncomingSnapshot { from, last, stored }) = self.incoming_snapshot {
            out.u8(from.0);
            out.u32(last.term);
            out.u64(last.index);
            out.u8(stored);
        }
        self.extensions.encode(out);
        for request in &self.pending_requests {
            request.encode(out);
        }
        // 1 and 2 are field tags.
        out.later(1, u64::from(self.is_vote_unsaved), 0);
        out.later(2, self.unsaved_from.map_or(0, |last| last + 1), 0);
        self.sync_limit.encode(out);
    }

    fn encode_persisted(&self, out: &mut Encoder) {
        out.u32(self.current_term);
        out.u8(self.voted_for.map_or(u8::MAX, |id| id.0));
        out.u64(self.log.end_offset());
        out.u32(self.log.last_epoch());
    }
}
