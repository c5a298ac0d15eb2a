//! The leader's handling of membership changes: one voter at a time, or any set of voters through joint consensus (§6;
//! dissertation §4).
//!
//! A new voter, called a *joiner*, first catches up with the log, and the leader then appends the new configuration. It
//! catches up in *rounds*, each of which replicates the entries that the leader had when the round began. A leader
//! starts no change before it has committed an entry from its own term. Ongaro added that rule in 2015, because the
//! dissertation's single-server changes are unsafe without it.
//!
//! `self.options.enforces` is true unless the user has disabled that [`Rule`] to see what breaks.

use super::extensions::{CatchUpProgress, Change};
use super::leader_state::LeaderState;
use super::members::Configuration;
use super::note::{Cause, ChangeEnd, Note};
use super::progress::Progress;
use super::replica::{CATCH_UP, ClassicReplica, Cx, HEARTBEAT};
use super::rulebook;
use super::state::Role;
use super::variant::FIXED_MEMBERSHIP;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{applied, check};
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};
use crate::raft::request::{ChangeError, MemberChange, RequestError};
use crate::raft::rule::Rule;
use crate::raft::voters::Voters;

/// The configuration that results from applying a change to `current`.
fn changed_configuration(current: Configuration, operation: MemberChange, nodes: ReplicaSet) -> Configuration {
    let Configuration { voters, learners, .. } = current;
    match operation {
        MemberChange::Add => {
            Configuration { voters: voters.union(nodes), learners: learners.without(nodes), ..Configuration::default() }
        }
        MemberChange::Remove => Configuration {
            voters: voters.without(nodes),
            learners: learners.without(nodes),
            ..Configuration::default()
        },
        MemberChange::Learn => {
            Configuration { voters: voters.without(nodes), learners: learners.union(nodes), ..Configuration::default() }
        }
        MemberChange::Replace => Configuration { voters: nodes, old: voters, learners: learners.without(nodes) },
    }
}

impl ClassicReplica {
    /// The new voters that are catching up before a leader appends their configuration.
    pub(crate) fn joining_nodes(&self) -> ReplicaSet {
        match &self.extensions.change {
            Some(Change::CatchingUp { joiners, .. }) => joiners.iter().map(|(id, _)| id).collect(),
            _ => ReplicaSet::default(),
        }
    }

    /// The configuration in effect. It is the latest one in the log, or the latest committed one if
    /// [`Rule::ConfigFromLog`] is disabled.
    fn current_configuration(&self) -> Configuration {
        let (_, latest) = self.members.latest();
        if self.options.enforces(Rule::ConfigFromLog) { latest } else { self.members.as_of(self.commit_index).1 }
    }

    /// Whether a leader has accepted a change that waits for the commit of an entry from its own term.
    pub(crate) const fn has_deferred_change(&self) -> bool {
        matches!(self.extensions.change, Some(Change::Deferred { .. }))
    }

    /// Updates the voters, and the nodes to which a leader replicates, from the current configuration. A leader drops
    /// the progress of removed nodes.
    pub(super) fn apply_configuration(&mut self, cx: &mut Cx<'_>) {
        let configuration = self.current_configuration();
        let voters = if self.options.enforces(Rule::BothMajorities) {
            configuration.deciders()
        } else {
            // The rule is disabled, so the node wrongly requires one majority of C_old and C_new combined, instead of a
            // majority of each.
            Voters::new(configuration.with_a_vote())
        };
        self.voters = self.options.with_election_quorum(voters);
        let own_id = ReplicaSet::only(self.id);
        // The configuration in effect differs from the latest one only if `Rule::ConfigFromLog` is disabled.
        self.receivers = configuration
            .all()
            .union(self.members.latest_configuration().all())
            .union(self.joining_nodes())
            .without(own_id);
        let next_index = self.last_index() + 1;
        let Role::Leader { progress, .. } = &mut self.role else { return };
        let initial = Progress::unknown(next_index);
        let entry = |id| (id, progress.get(id).cloned().unwrap_or_else(|| initial.clone()));
        *progress = self.receivers.union(own_id).iter().map(entry).collect();
        self.ensure_quorum_timer(cx);
    }

    /// Applies a configuration when it is committed. This happens only if [`Rule::ConfigFromLog`] is disabled, because
    /// a configuration normally takes effect when it is appended.
    pub(super) fn apply_committed_configuration(&mut self, cx: &mut Cx<'_>) {
        if !self.options.enforces(Rule::ConfigFromLog) {
            let before = self.voters;
            self.apply_configuration(cx);
            if self.voters != before {
                applied!(rulebook::LATEST_CONFIGURATION, ["voters" = self.voters.all()]);
            }
        }
    }

    /// Starts a requested membership change.
    pub(super) fn change_members(
        &mut self,
        operation: MemberChange,
        nodes: ReplicaSet,
        cx: &mut Cx<'_>,
    ) -> Result<Option<u64>, RequestError> {
        // This call only records the check for display.
        self.check_is_leader();
        let Some(LeaderState { first_index, .. }) = self.leader_state() else {
            return Err(ChangeError::NotLeader.into());
        };
        // Explicit quorum sizes are valid for only one cluster size, so they rule out membership changes.
        if let Some(quorum) = self.options.quorum() {
            check!(FIXED_MEMBERSHIP, false, ["election" = quorum.election], ["commit" = quorum.commit]);
            return Err(RequestError::NoSuchThing);
        }
        let (index, current) = self.members.latest();
        let next = changed_configuration(current, operation, nodes);
        // A leadership transfer blocks the change, unless the transfer's target is not a voter in the next
        // configuration.
        if let Some(to) = self.blocking_transfer(|to| next.with_a_vote().contains(to)) {
            return Err(RequestError::Transferring { to });
        }
        // Only one change can be in progress: the latest configuration must be committed and not joint, and no joiner
        // may be catching up.
        let is_settled = check!(
            rulebook::ONE_CHANGE,
            index <= self.commit_index && !current.is_joint(),
            [Index = index, CommitIndex = self.commit_index],
            ["joint" = current.is_joint()]
        );
        let joining = self.joining_nodes();
        if !is_settled && self.options.enforces(Rule::OneChange)
            || !check!(rulebook::NO_CATCH_UP, joining.is_empty(), ["catchingUp" = joining])
        {
            return Err(ChangeError::Busy.into());
        }
        // The leader must have committed an entry from its own term. If it may append a no-op, the change waits for that.
        let is_too_early = !check!(
            rulebook::CHANGE_AFTER_COMMIT,
            self.commit_index >= first_index,
            [CommitIndex = self.commit_index, "firstIndexOfTerm" = first_index]
        ) && self.options.enforces(Rule::ChangeAfterOwnEntry);
        // Only one change can wait. This follows the check, so that *Rules applied* shows what it waits for.
        if self.has_deferred_change() {
            return Err(ChangeError::Busy.into());
        }
        if is_too_early && !cx.settings.rules.no_op_on_demand {
            return Err(ChangeError::NothingCommitted.into());
        }
        // The change must alter something, and at least one voter must remain. Without joint consensus, it can affect
        // at most one voter.
        let changed_voters = next.voters.without(current.voters).union(current.voters.without(next.voters));
        let is_same = (next.voters, next.learners) == (current.voters, current.learners);
        let is_joint = operation == MemberChange::Replace;
        if !check!(
            rulebook::VALID_CHANGE,
            !is_same && !next.voters.is_empty() && (is_joint || changed_voters.len() <= 1),
            ["voters" = current.voters, "newVoters" = next.voters],
            ["learners" = current.learners, "newLearners" = next.learners],
            ["joint" = is_joint]
        ) {
            return Err(ChangeError::Invalid.into());
        }
        // `blocking_transfer` allows a change during a leadership transfer only if the transfer's target is not a voter
        // in the new configuration. That target cannot lead, so abort the transfer.
        if self.extensions.transfer.is_some() {
            self.abort_transfer(cx);
        }
        if is_too_early {
            self.extensions.change = Some(Change::Deferred { next });
            self.append_no_op_if_needed(cx);
        } else {
            self.begin_change(next, cx);
        }
        Ok(None)
    }

    /// Lets the new voters of an accepted change catch up or, if there are none, appends its configuration.
    fn begin_change(&mut self, next: Configuration, cx: &mut Cx<'_>) {
        let new_voters = next.voters.without(self.members.latest_configuration().voters);
        if new_voters.is_empty() || !self.options.enforces(Rule::CatchUp) {
            return self.append_change(next, cx);
        }
        let joiner = CatchUpProgress {
            slow_rounds: 0,
            target_index: self.last_index(),
            round_start_us: cx.now_us,
            last_progress_us: cx.now_us,
            is_caught_up: false,
        };
        self.extensions.change = Some(Change::CatchingUp { next, joiners: ById::of_each(new_voters, &joiner) });
        applied!(rulebook::CATCH_UP, [New = new_voters], [Index = joiner.target_index]);
        cx.note(Note::CatchingUp { whom: new_voters, goal: joiner.target_index });
        self.apply_configuration(cx);
        // Start replicating to the joiners at the next state poll.
        cx.arm(&mut self.timers, HEARTBEAT, 0);
        cx.arm(&mut self.timers, CATCH_UP, u64::from(cx.settings.election_min_ms) * MICROS_PER_MILLI);
        // A joiner that was a learner may have all entries already.
        for id in new_voters.iter() {
            self.end_catch_up_rounds(id, cx);
        }
    }

    /// Appends the first configuration of a change, which is the joint configuration C_old,new for
    /// [`MemberChange::Replace`].
    fn append_change(&mut self, next: Configuration, cx: &mut Cx<'_>) {
        self.extensions.change = Some(Change::Appended);
        cx.disarm(&mut self.timers, CATCH_UP);
        let old = if self.options.enforces(Rule::Joint) { next.old } else { ReplicaSet::default() };
        self.append_configuration(Configuration { old, ..next }, cx);
    }

    fn append_configuration(&mut self, configuration: Configuration, cx: &mut Cx<'_>) {
        self.log.append_batch(self.current_term, &[configuration.payload()]);
        let index = self.last_index();
        self.members.push(index, configuration);
        cx.persist();
        applied!(rulebook::APPEND_CONFIGURATION, [Index = index]);
        applied!(rulebook::LATEST_CONFIGURATION, ["voters" = configuration.voters]);
        cx.note(Note::Members { index, configuration });
        self.apply_configuration(cx);
        // Send the entry at the next state poll. A sole voter can commit it at once.
        cx.arm(&mut self.timers, HEARTBEAT, 0);
        self.advance_commit(cx);
    }

    /// Records that a new voter which is catching up has acknowledged an entry or a snapshot chunk. The catch-up timer
    /// expires when any joiner has made no progress for the minimum election timeout.
    pub(super) fn on_joiner_progress(&mut self, id: ReplicaId, cx: &mut Cx<'_>) {
        let Some(Change::CatchingUp { joiners, .. }) = &mut self.extensions.change else { return };
        let Some(joiner) = joiners.get_mut(id) else { return };
        joiner.last_progress_us = cx.now_us;
        applied!(rulebook::CATCH_UP, [New = ReplicaSet::only(id)], [Index = joiner.target_index]);
        let progress_times_us =
            joiners.iter().filter(|(_, joiner)| !joiner.is_caught_up).map(|(_, joiner)| joiner.last_progress_us);
        let timeout_us = u64::from(cx.settings.election_min_ms) * MICROS_PER_MILLI;
        let remaining_us = (progress_times_us.min().unwrap_or(cx.now_us) + timeout_us).saturating_sub(cx.now_us);
        cx.arm(&mut self.timers, CATCH_UP, remaining_us);
        self.end_catch_up_rounds(id, cx);
    }

    /// Ends each catch-up round whose target index the joiner has reached. The joiner has caught up once a round takes
    /// less than the minimum election timeout (dissertation §4.2.1). After `catch_up_rounds` slower rounds, the leader
    /// aborts the change. When all joiners have caught up, the leader appends the configuration.
    fn end_catch_up_rounds(&mut self, id: ReplicaId, cx: &mut Cx<'_>) {
        let last = self.last_index();
        let Some(leader) = self.leader_state() else { return };
        let match_index = leader.progress(id).map_or(0, |progress| progress.match_index);
        let Some(Change::CatchingUp { next, joiners }) = &mut self.extensions.change else { return };
        let Some(joiner) = joiners.get_mut(id) else { return };
        let timeout_us = u64::from(cx.settings.election_min_ms) * MICROS_PER_MILLI;
        while match_index >= joiner.target_index && !joiner.is_caught_up {
            if cx.now_us - joiner.round_start_us < timeout_us {
                joiner.is_caught_up = true;
                continue;
            }
            joiner.slow_rounds += 1;
            if joiner.slow_rounds >= cx.settings.catch_up_rounds {
                self.abort_change(cx);
                return;
            }
            (joiner.target_index, joiner.round_start_us) = (last, cx.now_us);
            cx.note(Note::CatchingUp { whom: ReplicaSet::only(id), goal: last });
        }
        let next = *next;
        if joiners.iter().all(|(_, joiner)| joiner.is_caught_up) {
            self.append_change(next, cx);
        }
    }

    /// Aborts a change because a new voter has not caught up. No configuration has been appended yet.
    pub(super) fn abort_change(&mut self, cx: &mut Cx<'_>) {
        applied!(rulebook::CATCH_UP_FAILED, ["catchingUp" = self.joining_nodes()]);
        cx.disarm(&mut self.timers, CATCH_UP);
        self.extensions.change = None;
        cx.note(Note::ChangeEnded { how: ChangeEnd::TimedOut });
        self.apply_configuration(cx);
    }

    /// Continues a membership change once the latest configuration is committed. C_old,new is followed by C_new, and a
    /// leader that is not a voter in C_new steps down (§6).
    pub(super) fn continue_change(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = self.leader_state() else { return };
        let (index, latest) = self.members.latest();
        // The configuration must be committed. A leader that inherited the change must also have committed an entry
        // from its own term.
        if index > self.commit_index || self.commit_index < leader.first_index {
            return;
        }
        if latest.is_joint() {
            // A leader appends nothing during a leadership transfer. `abort_transfer` calls this function again.
            if self.extensions.transfer.is_none() {
                applied!(rulebook::LEAVE_JOINT, [Index = index, CommitIndex = self.commit_index]);
                self.append_configuration(Configuration { old: ReplicaSet::default(), ..latest }, cx);
            }
            return;
        }
        if let Some(Change::Deferred { next }) = self.extensions.change {
            if self.extensions.transfer.is_none() {
                self.begin_change(next, cx);
            }
            return;
        }
        if self.extensions.change == Some(Change::Appended) {
            self.extensions.change = None;
            cx.note(Note::ChangeEnded { how: ChangeEnd::Committed { index } });
        }
        if !latest.voters.contains(self.id) {
            applied!(rulebook::REMOVED_LEADER, ["voters" = latest.voters]);
            self.become_follower(self.current_term, None, Cause::Removed, cx);
        }
    }
}
