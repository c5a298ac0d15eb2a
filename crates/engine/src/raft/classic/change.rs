//! Changes of the members: one voter at a time, or any set of them through a joint configuration (dissertation §4; the
//! erratum of 2015).

use super::duties::{CatchUpProgress, Change};
use super::leader_state::LeaderState;
use super::members::Configuration;
use super::note::{Cause, ChangeEnd, Note};
use super::replica::{CATCH_UP, ClassicReplica, Cx, HEARTBEAT};
use super::rule::Rule;
use super::rulebook;
use super::state::{Progress, Role};
use super::variant::FIXED_MEMBERSHIP;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{applied, check};
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};
use crate::raft::request::{ChangeError, MemberChange, RequestError};
use crate::raft::voters::Voters;

/// The configuration that a change makes of another.
fn changed(now: Configuration, how: MemberChange, who: ReplicaSet) -> Configuration {
    let Configuration { voters, learners, .. } = now;
    match how {
        MemberChange::Add => {
            Configuration { voters: voters.union(who), learners: learners.without(who), ..Configuration::default() }
        }
        MemberChange::Remove => {
            Configuration { voters: voters.without(who), learners: learners.without(who), ..Configuration::default() }
        }
        MemberChange::Learn => {
            Configuration { voters: voters.without(who), learners: learners.union(who), ..Configuration::default() }
        }
        MemberChange::Replace => Configuration { voters: who, old: voters, learners: learners.without(who) },
    }
}

impl ClassicReplica {
    fn current_configuration(&self) -> Configuration {
        let (_, latest) = self.members.latest();
        if self.options.enforces(Rule::ConfigFromLog) { latest } else { self.members.as_of(self.commit_index).1 }
    }

    /// The new members that are catching up.
    fn joining(&self) -> ReplicaSet {
        match &self.duties.change {
            Some(Change::CatchingUp { joiners, .. }) => joiners.iter().map(|(id, _)| id).collect(),
            Some(Change::Appended) | None => ReplicaSet::default(),
        }
    }

    /// Derives the voters and the receivers from the configuration. A leader drops the progress of removed nodes.
    pub(super) fn apply_configuration(&mut self, cx: &mut Cx<'_>) {
        let it = self.current_configuration();
        let voters =
            if self.options.enforces(Rule::BothMajorities) { it.deciders() } else { Voters::new(it.with_a_vote()) };
        self.voters = self.options.electors(voters);
        let me = ReplicaSet::only(self.id);
        self.receivers = it.all().union(self.members.latest_configuration().all()).union(self.joining()).without(me);
        let next = self.last_index() + 1;
        let Role::Leader { progress, .. } = &mut self.role else { return };
        let new = Progress::unknown(next);
        let line = |id| (id, progress.get(id).cloned().unwrap_or_else(|| new.clone()));
        *progress = self.receivers.union(me).iter().map(line).collect();
        self.watch_quorum(cx);
    }

    /// Without the rule that the latest configuration in the log counts, a commit can change the configuration.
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
        how: MemberChange,
        who: ReplicaSet,
        cx: &mut Cx<'_>,
    ) -> Result<Option<u64>, RequestError> {
        self.check_leading();
        let Some(LeaderState { first_index, .. }) = self.leader_state() else {
            return Err(ChangeError::NotLeader.into());
        };
        if let Some(quorum) = self.options.quorum() {
            check!(FIXED_MEMBERSHIP, false, ["election" = quorum.election], ["commit" = quorum.commit]);
            return Err(RequestError::NoSuchThing);
        }
        let (index, now) = self.members.latest();
        let next = changed(now, how, who);
        if let Some(to) = self.blocking_transfer(|to| next.with_a_vote().contains(to)) {
            return Err(RequestError::Transferring { to });
        }
        let is_settled = check!(
            rulebook::ONE_CHANGE,
            index <= self.commit_index && !now.is_joint(),
            ["index" = index, "commitIndex" = self.commit_index],
            ["joint" = now.is_joint()]
        );
        let joining = self.joining();
        if !is_settled && self.options.enforces(Rule::OneChange)
            || !check!(rulebook::NO_CATCH_UP, joining.is_empty(), ["catchingUp" = joining])
        {
            return Err(ChangeError::Busy.into());
        }
        if !check!(
            rulebook::CHANGE_AFTER_COMMIT,
            self.commit_index >= first_index,
            ["commitIndex" = self.commit_index, "firstIndexOfTerm" = first_index]
        ) && self.options.enforces(Rule::ChangeAfterOwnEntry)
        {
            return Err(ChangeError::NothingCommitted.into());
        }
        let changes = next.voters.without(now.voters).union(now.voters.without(next.voters));
        let is_same = (next.voters, next.learners) == (now.voters, now.learners);
        let is_joint = how == MemberChange::Replace;
        if !check!(
            rulebook::VALID_CHANGE,
            !is_same && !next.voters.is_empty() && (is_joint || changes.len() <= 1),
            ["voters" = now.voters, "newVoters" = next.voters],
            ["learners" = now.learners, "newLearners" = next.learners],
            ["joint" = is_joint]
        ) {
            return Err(ChangeError::Invalid.into());
        }
        if self.duties.transfer.is_some() {
            self.end_transfer(cx);
        }
        let new = next.voters.without(now.voters);
        if new.is_empty() || !self.options.enforces(Rule::CatchUp) {
            self.append_change(next, cx);
            return Ok(None);
        }
        let joiner = CatchUpProgress {
            long_rounds: 0,
            goal: self.last_index(),
            since_us: cx.now_us,
            moved_us: cx.now_us,
            is_ready: false,
        };
        self.duties.change = Some(Change::CatchingUp { next, joiners: ById::of_each(new, &joiner) });
        applied!(rulebook::CATCH_UP, ["new" = new], ["index" = joiner.goal]);
        cx.note(Note::CatchingUp { whom: new, goal: joiner.goal });
        self.apply_configuration(cx);
        cx.arm(&mut self.timers, HEARTBEAT, 0);
        cx.arm(&mut self.timers, CATCH_UP, u64::from(cx.settings.election_min_ms) * MICROS_PER_MILLI);
        for id in new.iter() {
            self.end_rounds(id, cx);
        }
        Ok(None)
    }

    /// Appends the configuration that a change leads to: at first a joint one, if several voters change.
    fn append_change(&mut self, next: Configuration, cx: &mut Cx<'_>) {
        self.duties.change = Some(Change::Appended);
        cx.disarm(&mut self.timers, CATCH_UP);
        let old = if self.options.enforces(Rule::Joint) { next.old } else { ReplicaSet::default() };
        self.append_members(Configuration { old, ..next }, cx);
    }

    fn append_members(&mut self, configuration: Configuration, cx: &mut Cx<'_>) {
        self.log.append_batch(self.current_term, &[configuration.payload()]);
        let index = self.last_index();
        self.members.push(index, configuration);
        cx.persist();
        applied!(rulebook::APPEND_CONFIGURATION, ["index" = index]);
        applied!(rulebook::LATEST_CONFIGURATION, ["voters" = configuration.voters]);
        cx.note(Note::Members { index, configuration });
        self.apply_configuration(cx);
        cx.arm(&mut self.timers, HEARTBEAT, 0);
        self.advance_commit(cx);
    }

    /// A joining node has acknowledged an entry or a chunk.
    pub(super) fn on_joiner_progress(&mut self, id: ReplicaId, cx: &mut Cx<'_>) {
        let Some(Change::CatchingUp { joiners, .. }) = &mut self.duties.change else { return };
        let Some(joiner) = joiners.get_mut(id) else { return };
        joiner.moved_us = cx.now_us;
        applied!(rulebook::CATCH_UP, ["new" = ReplicaSet::only(id)], ["index" = joiner.goal]);
        let waits = joiners.iter().filter(|(_, joiner)| !joiner.is_ready).map(|(_, joiner)| joiner.moved_us);
        let timeout_us = u64::from(cx.settings.election_min_ms) * MICROS_PER_MILLI;
        let left_us = (waits.min().unwrap_or(cx.now_us) + timeout_us).saturating_sub(cx.now_us);
        cx.arm(&mut self.timers, CATCH_UP, left_us);
        self.end_rounds(id, cx);
    }

    /// Ends the rounds of a server that has come as far as their goals. One that was short enough is the last.
    fn end_rounds(&mut self, id: ReplicaId, cx: &mut Cx<'_>) {
        let last = self.last_index();
        let Some(matched) = self.leader_state().map(|leader| leader.progress(id).map_or(0, |it| it.matched)) else {
            return;
        };
        let Some(Change::CatchingUp { next, joiners }) = &mut self.duties.change else { return };
        let Some(joiner) = joiners.get_mut(id) else { return };
        let short_us = u64::from(cx.settings.election_min_ms) * MICROS_PER_MILLI;
        while matched >= joiner.goal && !joiner.is_ready {
            if cx.now_us - joiner.since_us < short_us {
                joiner.is_ready = true;
                continue;
            }
            joiner.long_rounds += 1;
            if joiner.long_rounds >= cx.settings.catch_up_rounds {
                self.give_up_change(cx);
                return;
            }
            (joiner.goal, joiner.since_us) = (last, cx.now_us);
            cx.note(Note::CatchingUp { whom: ReplicaSet::only(id), goal: last });
        }
        let next = *next;
        if joiners.iter().all(|(_, joiner)| joiner.is_ready) {
            self.append_change(next, cx);
        }
    }

    /// A new voter does not catch up: nothing was appended.
    pub(super) fn give_up_change(&mut self, cx: &mut Cx<'_>) {
        applied!(rulebook::CATCH_UP_FAILED, ["catchingUp" = self.joining()]);
        cx.disarm(&mut self.timers, CATCH_UP);
        self.duties.change = None;
        cx.note(Note::ChangeEnded { how: ChangeEnd::TimedOut });
        self.apply_configuration(cx);
    }

    /// Goes on with a change of the members once the latest configuration is committed: a joint one is followed by the new one
    /// alone, and a leader that is in it no more steps down.
    pub(super) fn follow_up_change(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = self.leader_state() else { return };
        let (index, latest) = self.members.latest();
        if index > self.commit_index || self.commit_index < leader.first_index {
            return;
        }
        if latest.is_joint() {
            if self.duties.transfer.is_none() {
                applied!(rulebook::LEAVE_JOINT, ["index" = index, "commitIndex" = self.commit_index]);
                self.append_members(Configuration { old: ReplicaSet::default(), ..latest }, cx);
            }
            return;
        }
        if self.duties.change == Some(Change::Appended) {
            self.duties.change = None;
            cx.note(Note::ChangeEnded { how: ChangeEnd::Committed { index } });
        }
        if !latest.voters.contains(self.id) {
            applied!(rulebook::REMOVED_LEADER, ["voters" = latest.voters]);
            self.become_follower(self.current_term, None, Cause::Removed, cx);
        }
    }
}
