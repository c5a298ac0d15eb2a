//! Explains why a read, a membership change or a leadership transfer is still [open](OpenRequest). It finds the
//! obstacles in the same way as for a write.

use super::builder::{Builder, CONTEXT, ESSENTIAL};
use super::chain::{Effect, EntryId, Event};
use super::factor::{Clue, FactorKind};
use super::obstacles::AwaitedMessage;
use crate::explain::{is_running, reach};
use crate::milestone::uncommitted_entries;
use crate::raft::{ReplicaId, ReplicaSet, Voters};
use crate::requests::{OpenRequest, Request, Wait, committers, reached_voters, reaches_majority};
use crate::sim::{Command, Placed};

impl Builder<'_> {
    /// Adds what keeps `node` from hearing from `peers`, since `start_step`.
    fn add_unheard_peers(&mut self, node: ReplicaId, peers: ReplicaSet, start_step: u64) {
        let (sim, end_step) = (self.session.sim(), self.session.position());
        let start_step = start_step.max(self.start_of_recent_past());
        self.onset = start_step.saturating_sub(1);
        let period = self.period(node, start_step..end_step);
        let findings = peers.iter().filter(|&peer| peer.0 < sim.replicas());
        let findings = findings.filter_map(|peer| period.main_obstacle(peer, AwaitedMessage::Delivery));
        self.add_obstacles(&period, findings.collect());
    }

    /// The entry whose commit a request is waiting for, if the leader has appended it.
    fn awaited_entry(&self, request: OpenRequest) -> Option<EntryId> {
        let (sim, leader) = (self.session.sim(), request.held_by);
        let term = sim.status(leader)?.epoch;
        let mut entries = uncommitted_entries(sim, leader).map(|(offset, entry)| EntryId::new(offset, entry));
        match request.wait {
            Wait::Copies { offset } => entries.find(|entry| entry.offset == offset),
            Wait::OwnTermCommit => entries.find(|entry| entry.term == term),
            _ => None,
        }
    }

    /// The nodes that a request is waiting to hear from, unless it waits for an entry.
    fn awaited_peers(&self, request: OpenRequest) -> ReplicaSet {
        let (sim, node) = (self.session.sim(), request.held_by);
        let known_leader = || sim.status(node).and_then(|status| status.leader).into_iter();
        match (request.wait, request.request) {
            (Wait::CatchUp { nodes }, _) => nodes,
            (Wait::Takeover, Request::Transfer { to }) => ReplicaSet::only(to),
            (Wait::Confirmation, _) => {
                let voters = committers(sim, node);
                // If a majority is out of reach, the answers of the others cannot help.
                let reached = if reaches_majority(sim, node) { Voters::new(ReplicaSet::only(node)) } else { voters };
                voters.all().without(reach(sim, node, reached))
            }
            (Wait::ReadIndex, _) => known_leader().collect(),
            // The node may lack the entries, or be slow to apply them.
            (Wait::Apply, _) => known_leader().chain([node]).collect(),
            _ => ReplicaSet::default(),
        }
    }

    /// Shows the user's last action of a kind, without claiming that it is a cause.
    pub fn add_request(&mut self, kinds: &'static [FactorKind], step: u64) {
        self.circumstances.push(Clue { kinds, nodes: None, steps: step - 1..step });
    }

    pub fn explain_request(&mut self, request: OpenRequest) -> Option<Effect> {
        let (sim, end_step, node) = (self.session.sim(), self.session.position(), request.held_by);
        let request_step = request.action(self.session).map(|action| action.step + 1);
        match (request.request, request_step) {
            (Request::Membership { .. }, Some(step)) => self.add_request(&[FactorKind::MembershipChange], step),
            (Request::Transfer { .. }, Some(step)) => self.add_request(&[FactorKind::Transfer], step),
            (_, Some(step)) => _ = self.add_link(step, Some(request.node), Event::Other, ESSENTIAL),
            (_, None) => {}
        }
        let awaited_entry = self.awaited_entry(request);
        if let Some(entry) = awaited_entry {
            self.add_missing_acknowledgements(node, entry)?;
        } else {
            let status = sim.status(node)?;
            let election = self.election(status.leader, status.epoch, end_step);
            self.leader_since = election.as_ref().map(|election| election.win.step);
            if let Some(election) = election.filter(|_| request.wait == Wait::OwnTermCommit) {
                self.add_win(&election, None, ReplicaSet::default(), CONTEXT);
            }
            self.add_unheard_peers(node, self.awaited_peers(request), request_step.unwrap_or(0));
        }
        self.add_link(end_step, Some(request.node), Event::Pending { request }, ESSENTIAL);
        match (request.request, request.wait) {
            // Only a write can end this wait, so no fault is to blame.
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
        let is_accepted_change = |action: &&Placed| {
            matches!(action.command, Command::ChangeMembers { .. })
                && !self.journal.refused_steps.contains(&(action.step + 1))
        };
        let Some(change) = session.actions().iter().rfind(is_accepted_change) else { return };
        let old_voters = self.sim_after(change.step).voters();
        let has_old_majority = |id| is_running(sim, id) && old_voters.is_majority(reached_voters(sim, id, old_voters));
        if old_voters != sim.voters() && sim.ids().any(has_old_majority) {
            self.suspect_last_action(&[FactorKind::MembershipChange], None, session.position());
        }
    }
}
