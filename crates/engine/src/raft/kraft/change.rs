//! A KRaft leader's handling of membership changes (KIP-853).
//!
//! AddRaftVoter and RemoveRaftVoter add and remove one voter. UpdateRaftVoter corrects a voter's entry, such as its
//! network address. An *upgrade* turns a static quorum, whose voters are configured (`kraft.version` 0), into a dynamic
//! one, whose voters are in the log (`kraft.version` 1).
//!
//! A leader handles one change at a time. It writes the new voter set into a *voters record*, which takes effect as
//! soon as it is appended to the log. The leader normally responds once a majority of the *new* voters has that record.
//! If the request times out first, the record stays in the log.
//!
//! A voter's *key* is its node id and its *directory id*, which identifies its disk. Its *endpoints* are its network
//! addresses, which Kafka's messages and some fields here call `listeners`. The [parent module](super) defines Kafka's
//! other terms.
//!
//! Branches for a [`Behaviour`] (a revision of the simulated rules) below `V4` serve only to replay runs that older
//! releases saved.

use super::message::{Address, Body, Change, ChangeKind, ErrorCode, KRaftMessage};
use super::note::Note;
use super::pending::{PendingChange, Stage};
use super::replica::{Cx, KRaftReplica, VOTER_CHANGE};
use super::rulebook;
use super::settings::Behaviour;
use super::state::Role;
use super::voter_set::{SUPPORTED_VERSION, VoterInfo, VoterSetHistory};
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{ProtocolRule, applied, check};
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::log::{BATCH_ENTRIES, Payload};
use crate::raft::request::{ChangeError, RequestError};
use crate::raft::voters::Voters;

/// A new voter counts as caught up only if it has fetched within this time, which is one hour, as in Kafka.
const CAUGHT_UP_WINDOW_US: u64 = 3_600_000 * MICROS_PER_MILLI;

/// The error code of the response to a failed voter change.
const fn error_code(error: ChangeError) -> ErrorCode {
    match error {
        ChangeError::NotLeader => ErrorCode::NotLeaderOrFollower,
        ChangeError::ShuttingDown => ErrorCode::BrokerNotAvailable,
        ChangeError::Invalid | ChangeError::NotSupported | ChangeError::DoesNotFlush => ErrorCode::InvalidRequest,
        ChangeError::Busy
        | ChangeError::NothingCommitted
        | ChangeError::LastNotCommitted
        | ChangeError::Unreachable
        | ChangeError::Behind
        | ChangeError::TimedOut => ErrorCode::RequestTimedOut,
        ChangeError::Configured => ErrorCode::UnsupportedVersion,
        ChangeError::IsVoter => ErrorCode::DuplicateVoter,
        ChangeError::NoSuchVoter => ErrorCode::VoterNotFound,
    }
}

impl KRaftReplica {
    /// The new voter whose ApiVersions response a leader is waiting for.
    pub(crate) fn joining_nodes(&self) -> ReplicaSet {
        let addition = self.pending_change.filter(|change| matches!(change.stage, Stage::AwaitingApiVersions { .. }));
        addition.map(|change| ReplicaSet::only(change.voter)).unwrap_or_default()
    }

    /// Whether the replica with this node id and directory id is a voter. If the voter set lists no directory id for
    /// the node, as in a static quorum, any disk matches.
    #[inline]
    pub(super) fn is_voter_key(&self, id: ReplicaId, directory: u16) -> bool {
        let info = self.membership.as_ref().and_then(|membership| membership.latest().get(id));
        self.voters.contains(id) && info.is_none_or(|info| info.directory == 0 || info.directory == directory)
    }

    /// Evaluates [`is_voter_key`](Self::is_voter_key), and records the result for display as a check of `rule`, with
    /// the node id under the label `name`.
    #[inline]
    pub(super) fn check_voter(
        &self,
        rule: &'static ProtocolRule,
        name: &'static str,
        id: ReplicaId,
        directory: u16,
    ) -> bool {
        let is_voter = self.is_voter_key(id, directory);
        let voters = self.voters.all();
        // Show the directory ids only if they are the reason why the check fails.
        if is_voter || !voters.contains(id) {
            return check!(*rule, is_voter, [{ name } = id], ["voters" = voters]);
        }
        let listed = self.address_of(id).directory;
        check!(*rule, is_voter, [{ name } = id], ["voters" = voters], ["directoryId" = directory, "listed" = listed])
    }

    /// Checks that this replica is the leader of `epoch`.
    pub(super) fn check_is_leader(&self, epoch: i32) -> bool {
        let is_leader = epoch == self.signed_epoch() && matches!(self.role, Role::Leader { .. });
        check!(rulebook::ONLY_LEADER, is_leader, ["state" = self.role.kind()], [Epoch = epoch, Own = self.epoch])
    }

    /// The directory id in this replica's requests; 0 for a static quorum that cannot be upgraded.
    pub(super) fn sender_directory(&self) -> u16 {
        if self.membership.is_some() { self.directory } else { 0 }
    }

    /// The identifiers for a request to `peer`, with the peer's directory id from the latest voter set.
    pub(super) fn address_of(&self, peer: ReplicaId) -> Address {
        let info = self.membership.as_ref().and_then(|membership| membership.latest().get(peer));
        Address {
            directory: info.map_or(0, |info| info.directory),
            sender: self.sender_directory(),
            ..Address::of(peer)
        }
    }

    /// Adopts the voter set of any voters record that was appended at or after offset `from`.
    pub(super) fn read_voters(&mut self, from: u64, cx: &mut Cx<'_>) {
        if let Some(membership) = &mut self.membership
            && membership.read(&self.log, from)
        {
            self.use_latest_voters(cx);
        }
    }

    /// Reverts to the earlier voter set if truncating the log at offset `end` has removed a voters record.
    pub(super) fn truncate_voters(&mut self, end: u64, cx: &mut Cx<'_>) {
        if let Some(membership) = &mut self.membership
            && membership.truncate(end)
        {
            self.use_latest_voters(cx);
        }
    }

    /// Puts the latest voter set of the history into effect. A leader also adjusts its check-quorum timer, and selects
    /// the disk whose progress counts for each node (`progress.rs`).
    pub(super) fn use_latest_voters(&mut self, cx: &mut Cx<'_>) {
        let Some(membership) = &self.membership else { return };
        let voters = membership.latest().ids();
        if voters != self.voters.all() {
            let (added, removed) = (voters.without(self.voters.all()), self.voters.all().without(voters));
            self.voters = Voters::new(voters);
            applied!(rulebook::LATEST_VOTERS, ["voters" = voters]);
            cx.note(Note::VotersChanged { added, removed });
            self.update_check_quorum(cx);
        }
        self.select_primary_disks();
    }

    /// The control records that start a leader's epoch. The first is always LeaderChange.
    ///
    /// In a dynamic quorum, `kraft.version` (`Payload::Upgraded`) and the voter set follow in two cases: the log has no
    /// voters record yet, or the voter set lists outdated endpoints for this leader. A follower would have its
    /// endpoints corrected with UpdateRaftVoter, but a leader writes the record itself.
    pub(super) fn first_records(&self, granting: ReplicaSet) -> Vec<Payload> {
        let mut records = vec![Payload::LeaderChange { leader: self.id, granting }];
        let Some(membership) = &self.membership else { return records };
        let own_info = membership.latest().get(self.id);
        let has_outdated_endpoints = own_info.is_some_and(|info| info.listeners != self.endpoints_version);
        if membership.lacks_voters_record() || (membership.is_dynamic_quorum() && has_outdated_endpoints) {
            let members = membership.latest().ids();
            let (changed, directory, listeners) = (self.id, self.directory, self.endpoints_version);
            records.extend([Payload::Upgraded, Payload::Voters { members, changed, directory, listeners }]);
        }
        records
    }

    /// Adds control records to the accumulator, the leader's write buffer, and returns the offset of the first.
    fn prepare_control(&mut self, records: &[Payload]) -> u64 {
        let offset = self.next_prepared_offset();
        for batch in records.chunks(BATCH_ENTRIES) {
            self.accumulator.append_control(self.epoch, batch);
        }
        offset
    }

    /// Adds a voters record to the accumulator, and returns its offset. `members` is the new voter set, and `info`
    /// describes the voter that was added, removed or updated.
    fn prepare_voters_record(&mut self, members: ReplicaSet, changed: ReplicaId, info: VoterInfo) -> u64 {
        let VoterInfo { directory, listeners } = info;
        self.prepare_control(&[Payload::Voters { members, changed, directory, listeners }])
    }

    /// Checks that this replica leads `epoch` and is not shutting down.
    ///
    /// Follows `KafkaRaftClient.validateLeaderOnlyRequest`.
    pub(super) fn check_leader_request(&self, from: ReplicaId, epoch: i32, cx: &mut Cx<'_>) -> Result<(), ErrorCode> {
        if !check!(rulebook::CURRENT_EPOCH, epoch >= self.signed_epoch(), [Epoch = epoch, Own = self.epoch]) {
            cx.note(Note::Fenced { from, epoch: u32::try_from(epoch).unwrap_or(0) });
            return Err(ErrorCode::FencedLeaderEpoch);
        }
        if !self.check_is_leader(epoch) {
            if epoch > self.signed_epoch() {
                return Err(ErrorCode::UnknownLeaderEpoch);
            }
            cx.note(Note::NotLeader { from, leader: self.leader() });
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        if self.is_shutting_down() { Err(ErrorCode::BrokerNotAvailable) } else { Ok(()) }
    }

    /// Handles a request to change the voter set. Returns `None` if the leader will respond later.
    ///
    /// Follows `KafkaRaftClient.handleAddVoterRequest`, `handleRemoveVoterRequest` and `handleUpdateVoterRequest`.
    pub(super) fn on_change_request(
        &mut self,
        from: ReplicaId,
        correlation: u32,
        change: Change,
        cx: &mut Cx<'_>,
    ) -> Option<Body> {
        // Only UpdateRaftVoter carries an epoch. AddRaftVoter and RemoveRaftVoter are treated as requests of this
        // replica's current epoch.
        let epoch = if let Change::Update { epoch, .. } = change { epoch } else { self.signed_epoch() };
        let kind = change.kind();
        if let Err(error) = self.check_leader_request(from, epoch, cx) {
            return Some(Body::ChangeResponse { kind, header: self.response_header(error) });
        }
        let error = match self.begin_change(Some((from, correlation)), change, cx) {
            Ok(false) => return None,
            Ok(true) => ErrorCode::None,
            Err(error) => {
                cx.note(Note::ChangeRefused { why: error });
                error_code(error)
            }
        };
        Some(Body::ChangeResponse { kind, header: self.response_header(error) })
    }

    /// Handles a user's request to add or remove a voter. The user names only the node, so the leader looks up its
    /// directory id.
    pub(super) fn change_voter(
        &mut self,
        voter: ReplicaId,
        is_added: bool,
        cx: &mut Cx<'_>,
    ) -> Result<(), RequestError> {
        if !self.check_is_leader(self.signed_epoch()) {
            return Err(ChangeError::NotLeader.into());
        }
        if self.is_shutting_down() {
            return Err(ChangeError::ShuttingDown.into());
        }
        // An observer that does not flush its log (see `observers_flush`) must not become a voter, because the leader
        // would count its unflushed records towards a commit. Only a user's request needs this check, because such an
        // observer never sends AddRaftVoter for itself.
        let flushes = cx.settings.observers_flush;
        let must_flush = is_added && !self.voters.contains(voter) && self.behaviour >= Behaviour::V2;
        if must_flush && !check!(rulebook::FLUSHES, flushes, ["observersFlush" = flushes]) {
            return Err(ChangeError::DoesNotFlush.into());
        }
        let change = if is_added {
            // The directory id of a node that has never fetched is unknown (0), which would make the request invalid.
            // With 1 instead, the request fails for the real reason: the node has not caught up.
            let directory = self.newest_directory(voter).max(1);
            Change::Add { voter, directory, has_listener: true, acks_when_committed: true }
        } else {
            let info = self.membership.as_ref().and_then(|membership| membership.latest().get(voter));
            // Here too, 1 replaces an unknown directory id, so that a later check reports the real reason.
            Change::Remove { voter, directory: info.map_or(1, |info| info.directory.max(1)) }
        };
        self.begin_change(None, change, cx)?;
        Ok(())
    }

    /// Validates a change, with the checks in Kafka's order, and starts it. Returns true if the change is finished and
    /// the leader can respond immediately, or false if it is now pending.
    fn begin_change(
        &mut self,
        requester: Option<(ReplicaId, u32)>,
        change: Change,
        cx: &mut Cx<'_>,
    ) -> Result<bool, ChangeError> {
        let (voter, directory, has_needed_endpoints) = match change {
            Change::Add { voter, directory, has_listener, .. } => (voter, directory, has_listener),
            Change::Remove { voter, directory } => (voter, directory, true),
            Change::Update { voter, directory, listeners, .. } => (voter, directory, listeners.is_some()),
        };
        if !has_needed_endpoints || directory == 0 || voter.0 >= self.connections.replica_count() {
            return Err(ChangeError::Invalid);
        }
        // If the user has disabled the rule `one_change`, changes may overlap.
        let one_change = cx.settings.rules.one_change;
        let pending = self.pending_change.map(|pending| pending.voter);
        if !check!(rulebook::NO_PENDING_CHANGE, pending.is_none(), ["pendingVoter" = pending]) && one_change {
            return Err(ChangeError::Busy);
        }
        // A change requires a high watermark, which the leader has only once it has committed a record of its own
        // epoch. A change made before that commit could conflict with an uncommitted change of an earlier leader.
        check!(rulebook::CHANGE_AFTER_COMMIT, self.high_watermark.is_some(), [HighWatermark = self.high_watermark]);
        let high_watermark = self.high_watermark.ok_or(ChangeError::NothingCommitted)?;
        let is_dynamic = self.membership.as_ref().is_some_and(VoterSetHistory::is_dynamic_quorum);
        // In a static quorum, UpdateRaftVoter writes no record. The leader only remembers the reported key and
        // endpoints for a later upgrade.
        if let (Change::Update { listeners: Some(listeners), .. }, Some(membership)) = (change, &mut self.membership)
            && !is_dynamic
        {
            let voters = self.voters.all();
            check!(rulebook::KNOWN_VOTER, voters.contains(voter), ["voterId" = voter], ["voters" = voters]);
            let reported = membership.reported_info(voter, self.behaviour).ok_or(ChangeError::NoSuchVoter)?;
            *reported = VoterInfo { directory, listeners };
            applied!(rulebook::UPDATE_VOTER, ["voterId" = voter]);
            if self.behaviour >= Behaviour::V4 {
                self.record_contact(voter, directory, cx);
            }
            return Ok(true);
        }
        check!(rulebook::DYNAMIC_QUORUM, is_dynamic, ["kraft.version" = u8::from(is_dynamic)]);
        let membership = self.membership.as_ref().filter(|_| is_dynamic).ok_or(ChangeError::Configured)?;
        // The previous voters record must be committed, even if its request is no longer pending.
        let is_committed = |offset: u64| {
            check!(rulebook::ONE_CHANGE, offset < high_watermark, [Offset = offset, HighWatermark = high_watermark])
        };
        if !membership.last_record_offset().is_none_or(is_committed) && one_change {
            return Err(ChangeError::LastNotCommitted);
        }
        let (members, listed) = (membership.latest().ids(), membership.latest().get(voter));
        let mut remaining = members;
        remaining.remove(voter);
        match change {
            Change::Add { acks_when_committed, .. } => {
                if !check!(rulebook::NEW_VOTER, listed.is_none(), ["voterId" = voter], ["voters" = members]) {
                    return Err(ChangeError::IsVoter);
                }
                // The leader must first send ApiVersions to the node, so it needs a ready connection. It abandons a
                // timed-out request to get one. A leader that is no longer a voter can add itself, and sends
                // ApiVersions to itself in that case.
                if self.behaviour >= Behaviour::V4 {
                    self.abandon_if_overdue(voter, cx);
                }
                let is_ready =
                    self.connections.is_ready(voter) && (voter != self.id || self.behaviour >= Behaviour::V4);
                if !check!(rulebook::CONNECTION, is_ready, ["voterId" = voter], ["free" = is_ready]) {
                    return Err(ChangeError::Unreachable);
                }
                applied!(rulebook::ASK_VERSIONS, ["voterId" = voter]);
                self.send_request(voter, Body::ApiVersionsRequest, cx);
                let stage = Stage::AwaitingApiVersions { directory, acks_when_committed };
                self.pending_change = Some(PendingChange { requester, kind: ChangeKind::Add, voter, stage });
            }
            Change::Remove { .. } => {
                let is_removable = self.check_voter(&rulebook::KNOWN_VOTER, "voterId", voter, directory)
                    && check!(rulebook::VOTER_REMAINS, !remaining.is_empty(), ["voters" = members]);
                let info = listed.filter(|_| is_removable).ok_or(ChangeError::NoSuchVoter)?;
                applied!(rulebook::REMOVE_VOTER, ["voterId" = voter]);
                let offset = self.prepare_voters_record(remaining, voter, info);
                let stage = Stage::AwaitingCommit { offset };
                self.pending_change = Some(PendingChange { requester, kind: ChangeKind::Remove, voter, stage });
            }
            Change::Update { supports, .. } if supports < SUPPORTED_VERSION => return Err(ChangeError::NotSupported),
            Change::Update { listeners, .. } => {
                if !self.check_voter(&rulebook::KNOWN_VOTER, "voterId", voter, directory) {
                    return Err(ChangeError::NoSuchVoter);
                }
                applied!(rulebook::UPDATE_VOTER, ["voterId" = voter]);
                let listeners = listeners.unwrap_or(0);
                self.prepare_voters_record(members, voter, VoterInfo { directory, listeners });
                self.record_contact(voter, directory, cx);
                // The leader responds without waiting for the commit.
                return Ok(true);
            }
        }
        let timeout_us = u64::from(cx.settings.request_timeout_ms) * MICROS_PER_MILLI;
        cx.arm(&mut self.timers, VOTER_CHANGE, timeout_us);
        Ok(false)
    }

    /// Continues adding a voter after its response to ApiVersions. `supports` is the highest `kraft.version` that the
    /// new voter supports. Returns false if the connection must back off.
    ///
    /// Follows `AddVoterHandler.handleApiVersionsResponse`.
    pub(super) fn on_versions_response(
        &mut self,
        from: ReplicaId,
        error: ErrorCode,
        supports: u8,
        cx: &mut Cx<'_>,
    ) -> bool {
        let Some(pending) = self.pending_change.filter(|pending| pending.voter == from) else { return true };
        let Stage::AwaitingApiVersions { directory, acks_when_committed } = pending.stage else { return true };
        // The new voter's disk must have caught up with the leader's log at least once, and its last Fetch must be
        // recent (`CAUGHT_UP_WINDOW_US`). The rules before `V2` instead require that it was caught up recently.
        let is_caught_up = self.progress_of_disks(from).any(|replica| {
            let seen_us = if self.behaviour < Behaviour::V2 {
                replica.caught_up_us
            } else {
                replica.caught_up_us.and(replica.last_fetch_us)
            };
            replica.directory == directory
                && seen_us.is_some_and(|at_us| cx.now_us.saturating_sub(at_us) <= CAUGHT_UP_WINDOW_US)
        });
        if error != ErrorCode::None {
            self.end_change(Err(ChangeError::Unreachable), cx);
            return false;
        }
        if supports < SUPPORTED_VERSION {
            self.end_change(Err(ChangeError::NotSupported), cx);
        } else if !check!(rulebook::CAUGHT_UP, is_caught_up, ["voterId" = from], ["caughtUp" = is_caught_up]) {
            self.end_change(Err(ChangeError::Behind), cx);
        } else {
            let mut members = self.voters.all();
            members.insert(from);
            applied!(rulebook::ADD_VOTER, ["voters" = members]);
            // The record lists the node's initial endpoints. If they have changed, the new voter corrects them later
            // with UpdateRaftVoter.
            let offset = self.prepare_voters_record(members, from, VoterInfo { directory, listeners: 0 });
            if !acks_when_committed {
                self.respond_to_change(&pending, ErrorCode::None, cx);
            }
            let requester = pending.requester.filter(|_| acks_when_committed);
            self.pending_change = Some(PendingChange { requester, stage: Stage::AwaitingCommit { offset }, ..pending });
        }
        true
    }

    fn respond_to_change(&self, pending: &PendingChange, error: ErrorCode, cx: &mut Cx<'_>) {
        if let Some((to, correlation)) = pending.requester {
            let body = Body::ChangeResponse { kind: pending.kind, header: self.response_header(error) };
            cx.send(to, KRaftMessage { address: Address::default(), correlation, body });
        }
    }

    /// Ends the pending change, if there is one, and responds to its requester.
    pub(super) fn end_change(&mut self, result: Result<(), ChangeError>, cx: &mut Cx<'_>) {
        let Some(pending) = self.pending_change.take() else { return };
        cx.disarm(&mut self.timers, VOTER_CHANGE);
        self.respond_to_change(&pending, result.map_or_else(error_code, |()| ErrorCode::None), cx);
        let is_in_log = matches!(pending.stage, Stage::AwaitingCommit { offset } if offset < self.log.end_offset());
        cx.note(match result {
            Ok(()) => Note::ChangeCommitted { voter: pending.voter },
            Err(error) if is_in_log => Note::ChangeUncommitted { why: error },
            Err(error) => Note::ChangeRefused { why: error },
        });
    }

    /// Completes the pending change if its record is committed. A leader that has removed itself then resigns.
    pub(super) fn commit_change(&mut self, high_watermark: u64, cx: &mut Cx<'_>) {
        let is_committed = |pending: &PendingChange| match pending.stage {
            Stage::AwaitingCommit { offset } => offset < high_watermark,
            Stage::AwaitingApiVersions { .. } => false,
        };
        if let Some(PendingChange { kind, .. }) = self.pending_change.filter(is_committed) {
            applied!(rulebook::CHANGE_COMMITTED);
            self.end_change(Ok(()), cx);
            // A leader that is no longer a voter resigns when a pending removal commits. A removal that has timed out
            // is no longer pending, so the leader keeps leading, as in Kafka. Committing a later addition does not make
            // it resign. Runs saved by older releases did resign then, and must replay in the same way.
            let is_removed = !self.is_voter() && (kind == ChangeKind::Remove || self.behaviour < Behaviour::V4);
            if let Role::Leader { must_resign, .. } = &mut self.role {
                *must_resign |= is_removed;
            }
        }
    }

    /// Upgrades a static quorum by adding the records for `kraft.version` 1 and for the voters with their keys. Every
    /// follower must have reported its key with UpdateRaftVoter. Returns the offset of the first record, or `None` if
    /// the quorum is already dynamic or the upgrade has already been accepted.
    pub(super) fn upgrade(&mut self, epoch: u32) -> Result<Option<u64>, RequestError> {
        if epoch > self.epoch {
            return Err(ChangeError::Invalid.into());
        }
        if !self.check_is_leader(i32::try_from(epoch).unwrap_or(i32::MAX)) {
            return Err(ChangeError::NotLeader.into());
        }
        let (own_id, info) = (self.id, VoterInfo { directory: self.directory, listeners: self.endpoints_version });
        check!(rulebook::UPGRADABLE, self.membership.is_some(), ["upgradable" = self.membership.is_some()]);
        let Some(membership) = &mut self.membership else { return Err(ChangeError::Configured.into()) };
        if membership.is_dynamic_quorum() || self.has_upgraded {
            return Ok(None);
        }
        // The leader sends no UpdateRaftVoter, so it enters its own key here.
        if let Some(own) = membership.reported_info(own_id, self.behaviour) {
            *own = info;
        }
        let voters = membership.reported().clone();
        let is_unknown = |id: &ReplicaId| voters.get(*id).is_none_or(|info| info.directory == 0);
        let unknown: ReplicaSet = voters.ids().iter().filter(is_unknown).collect();
        if !check!(rulebook::KNOWN_DIRECTORIES, unknown.is_empty(), ["unknown" = unknown]) {
            return Err(ChangeError::NotSupported.into());
        }
        let mut records = vec![Payload::Upgraded];
        records.extend(voters.records());
        self.has_upgraded = true;
        Ok(Some(self.prepare_control(&records)))
    }
}
