//! Explains why a request is still [open](OpenRequest), or why its node has given it up. Both answers show the
//! request's [`Obstacles`](crate::requests::Obstacles), and the faults behind them.

use super::builder::{Builder, CONTEXT, ESSENTIAL};
use super::chain::{Effect, EntryId, Event};
use super::factor::{Clue, FactorKind};
use crate::explain::{entry_on, is_running};
use crate::raft::ReplicaSet;
use crate::requests::{OpenRequest, Request, Wait, reached_voters};
use crate::sim::{Command, Placed, Sim};

/// The entry whose commit a request is waiting for, if the leader has appended it.
fn awaited_entry(sim: &Sim, request: OpenRequest) -> Option<EntryId> {
    let offset = request.obstacles(sim).awaited_offset?;
    Some(EntryId::new(offset, entry_on(sim, request.held_by, offset)?))
}

impl Builder<'_> {
    /// The position two timeouts before a moment. Losses before it have been made up for, unless nobody resends.
    fn start_of_recent_past(&self, now_us: u64) -> u64 {
        let span_us = 2 * self.session.base().protocol.longest_timeout_us();
        self.journal.position_before_time(now_us.saturating_sub(span_us))
    }

    /// Adds the obstacles that a request has in `sim`, the cluster at the present or at an earlier step. The chain
    /// begins with the append of `entry`, if there is one.
    pub fn add_wait(&mut self, request: OpenRequest, entry: Option<EntryId>, sim: &Sim) -> Option<()> {
        let (node, end_step, obstacles) = (request.held_by, sim.steps(), request.obstacles(sim));
        let status = sim.status(node)?;
        let append_step = entry.and_then(|entry| self.add_append(entry, ESSENTIAL)).map(|fact| fact.step);
        let election = self.election(status.leader, status.epoch, end_step);
        let election_step = election.as_ref().map_or(0, |election| election.win.step);
        self.leader_since = Some(election_step);
        // The election explains why an entry is from an earlier term, or why the leader has none of its own.
        let is_about_term = entry.map_or(obstacles.lacks_own_entry, |entry| entry.term < status.epoch);
        if let Some(election) = election.filter(|_| is_about_term) {
            self.add_win(&election, None, ReplicaSet::default(), CONTEXT);
        }
        let request_step =
            || request.command(self.session).map(|placed| placed.step + 1).filter(|&step| step <= end_step);
        let mut start_step = append_step.or_else(request_step).unwrap_or(0).max(election_step);
        if obstacles.single_rpc.is_none() {
            let now_us = if end_step == self.session.position() { self.session.playhead_us() } else { sim.now_us() };
            start_step = start_step.max(self.start_of_recent_past(now_us)).min(end_step);
        }
        self.onset = start_step.saturating_sub(1);
        let period = self.period_of_rpc(node, start_step..end_step, obstacles.single_rpc);
        let findings = period.request_findings(&obstacles);
        // A message can also vanish because its receiver was down when it arrived.
        if obstacles.is_lost && findings.is_empty() {
            obstacles.peers.iter().for_each(|peer| self.add_faults_between([node, peer.id], start_step, end_step));
        }
        self.add_obstacles(&period, findings);
        Some(())
    }

    /// Shows the user's last command of a kind, without claiming that it is a cause.
    pub fn add_request(&mut self, kinds: &'static [FactorKind], step: u64) {
        self.circumstances.push(Clue { kinds, nodes: None, steps: step - 1..step });
    }

    /// Adds the move with which the user has made a request.
    fn add_move(&mut self, request: OpenRequest) {
        let Some(step) = request.command(self.session).map(|placed| placed.step + 1) else { return };
        match request.request {
            Request::Membership { .. } => self.add_request(&[FactorKind::MembershipChange], step),
            Request::Transfer { .. } => self.add_request(&[FactorKind::Transfer], step),
            Request::Read(_) | Request::Write(_) => {
                _ = self.add_link(step, Some(request.node), Event::Other, ESSENTIAL);
            }
        }
    }

    /// Explains why a node has given up a request in the event `step`, by the obstacles that it had until then.
    pub fn explain_abandonment(&mut self, request: OpenRequest, step: u64) -> Option<()> {
        let sim = self.sim_after(step - 1);
        self.add_move(request);
        self.add_wait(request, awaited_entry(&sim, request), &sim)?;
        self.add_fact_at(step, None, CONTEXT);
        self.add_link(step, Some(request.node), Event::GaveUp { request }, ESSENTIAL);
        Some(())
    }

    pub fn explain_request(&mut self, request: OpenRequest) -> Option<Effect> {
        let (sim, end_step) = (self.session.sim(), self.session.position());
        let awaited_entry = awaited_entry(sim, request);
        self.add_move(request);
        self.add_wait(request, awaited_entry, sim)?;
        self.add_link(end_step, Some(request.node), Event::Pending { request }, ESSENTIAL);
        match (request.request, request.wait) {
            // Only a write can end this wait, so no replay without a fault would.
            (_, Wait::OwnTermCommit) if awaited_entry.is_none() => None,
            (Request::Read(read), _) => Some(Effect::Unanswered { node: read.node }),
            (Request::Transfer { to }, _) => Some(Effect::NoTakeover { node: to }),
            (Request::Membership { .. }, Wait::CatchUp { nodes }) => Some(Effect::NotAdded { nodes }),
            (Request::Membership { .. } | Request::Write(_), _) => awaited_entry.map(|entry| Effect::Wait { entry }),
        }
    }

    /// Suspects the last membership change, if the voters before it would still have a majority.
    pub fn suspect_membership_change(&mut self) {
        let (session, sim) = (self.session, self.session.sim());
        let is_accepted_change = |placed: &&Placed| {
            matches!(placed.command, Command::ChangeMembers { .. })
                && !self.journal.refused_steps.contains(&(placed.step + 1))
        };
        let Some(change) = session.commands().iter().rfind(is_accepted_change) else { return };
        let old_voters = self.sim_after(change.step).voters();
        let has_old_majority = |id| is_running(sim, id) && old_voters.is_majority(reached_voters(sim, id, old_voters));
        if old_voters != sim.voters() && sim.ids().any(has_old_majority) {
            self.suspect_last_command(&[FactorKind::MembershipChange], None, session.position());
        }
    }
}
