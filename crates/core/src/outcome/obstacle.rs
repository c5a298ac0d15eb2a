//! Proves that a node cannot win the election of a given term, whatever the order of messages and timeouts. For
//! example, too many voters have already voted for others.
//!
//! The proofs are cautious: any vote or entry that might still arrive is assumed to arrive.

use crate::explain::durability::has_guarantees;
use crate::explain::pause::paused_nodes;
use crate::explain::{QuestionAnswer, delivers, has_new_disk, is_running, is_shutting_down};
use crate::raft::{Family, Log, MemberChange, Replica, ReplicaId, ReplicaSet, RoleKind, Status, Traffic, Verdict};
use crate::session::Session;
use crate::sim::{Command, Sim};
use serde::Serialize;

/// Why a node cannot win.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    Down,
    Paused,
    NotAVoter,
    /// A KRaft voter that has restarted with an empty disk is no voter either.
    #[serde(rename = "not_a_voter")]
    NewDisk,
    /// It has begun a graceful shutdown, and so starts no election.
    ShuttingDown,
    /// It has voted for another node in this term.
    Voted {
        candidate: ReplicaId,
    },
    /// It cannot become a candidate in the term, so its next election is for a later one.
    PastTerm,
    /// These voters have voted otherwise, or cannot exchange messages with it.
    TooFewVotes {
        unavailable: ReplicaSet,
        /// How many votes it can get at most.
        left: u32,
        need: u32,
    },
    /// These voters have more up-to-date logs.
    LogBehind {
        ahead: ReplicaSet,
    },
    /// No election is in progress, and this is what would keep the node from winning one now. It may be temporary.
    Now(QuestionAnswer),
    /// Neither a way to win nor a proof was found.
    NotFound,
}

/// The nodes that no node counts as voters, and that neither a request nor auto-join can have added to a configuration.
fn lasting_non_voters(session: &Session) -> ReplicaSet {
    let sim = session.sim();
    if sim.settings().protocol.has_auto_join() {
        return ReplicaSet::default();
    }
    let is_counted = |id| {
        let mut replicas = sim.ids().filter_map(|node| sim.replica(node));
        sim.is_voter(id) || replicas.any(|replica| replica.counts_as_voter(id, sim.directory(id)))
    };
    let mut possible_voters: ReplicaSet = sim.ids().filter(|&id| is_counted(id)).collect();
    for placed in session.past_commands() {
        match placed.command {
            // The voters that it leaves out are not named, and get their votes back if it is overwritten.
            Command::ChangeMembers { change: MemberChange::Replace, .. } => return ReplicaSet::default(),
            Command::ChangeMembers { nodes, .. } => possible_voters = possible_voters.union(nodes),
            _ => {}
        }
    }
    sim.ids().filter(|&id| !possible_voters.contains(id)).collect()
}

/// The facts that the proofs about one term share.
#[derive(Clone, Copy)]
pub(super) struct Proofs<'a> {
    sim: &'a Sim,
    term: u32,
    /// Whether the protocol is the paper's Raft, and not KRaft.
    is_classic_raft: bool,
    /// Whether no node's voter set can change.
    are_voters_fixed: bool,
    /// The nodes that have no vote, and cannot get one from any entry that is still on its way.
    lasting_non_voters: ReplicaSet,
    /// The nodes that are assumed to handle messages.
    active_nodes: ReplicaSet,
    /// The nodes that have received messages and not handled them yet.
    queueing_nodes: ReplicaSet,
    /// The nodes whose messages wait for their disks.
    withholding_nodes: ReplicaSet,
    /// The nodes whose logs can change before they reach the term.
    nodes_with_changing_logs: ReplicaSet,
    /// Whether the proofs need to hold only until some node is elected.
    ends_at_next_leader: bool,
}

impl<'a> Proofs<'a> {
    pub fn new(session: &'a Session, term: u32) -> Self {
        let sim = session.sim();
        let is_classic_raft = sim.settings().protocol.family() == Family::Classic;
        let has_changed_members = session
            .commands()
            .iter()
            .any(|placed| placed.step < session.position() && matches!(placed.command, Command::ChangeMembers { .. }));
        // An observer of a dynamic quorum can join by itself.
        let can_join = !is_classic_raft && sim.ids().any(|id| !sim.is_voter(id));
        let agree_on_voters = sim.ids().filter_map(|id| sim.votes(id)).all(|votes| votes.voters == sim.voters());
        let work_of = |id| sim.node_work(id, sim.now_us());
        let mut proofs = Self {
            sim,
            term,
            is_classic_raft,
            are_voters_fixed: !sim.settings().protocol.changes_voters()
                || agree_on_voters && !has_changed_members && !can_join,
            lasting_non_voters: lasting_non_voters(session),
            active_nodes: sim.ids().filter(|&id| is_running(sim, id)).collect(),
            queueing_nodes: sim.ids().filter(|&id| work_of(id).inbox > 0 || !work_of(id).ready.is_empty()).collect(),
            withholding_nodes: sim.ids().filter(|&id| work_of(id).withheld > 0).collect(),
            nodes_with_changing_logs: ReplicaSet::default(),
            ends_at_next_leader: false,
        };
        proofs.nodes_with_changing_logs = proofs.find_changing_logs();
        proofs
    }

    /// The proofs for all terms that a node has yet to reach, as long as no new leader is elected.
    pub fn until_next_leader(session: &'a Session) -> Self {
        let sim = session.sim();
        // No vote has been cast for this term or the one before, so it stands for any later election.
        let highest_term = sim.ids().filter_map(|id| sim.status(id)).map(|status| status.epoch).max().unwrap_or(0);
        let mut proofs = Self { ends_at_next_leader: true, ..Self::new(session, highest_term.saturating_add(2)) };
        proofs.nodes_with_changing_logs = proofs.find_changing_logs();
        proofs
    }

    /// The proofs that also hold if the paused nodes resume.
    pub fn despite_resume(mut self) -> Self {
        self.active_nodes = self.active_nodes.union(paused_nodes(self.sim));
        self.nodes_with_changing_logs = self.find_changing_logs();
        self
    }

    fn status_satisfies(&self, id: ReplicaId, predicate: impl FnOnce(Status) -> bool) -> bool {
        self.sim.status(id).is_some_and(predicate)
    }

    /// The nodes in earlier terms that may still append or truncate: entries are on their way to them, or a leader of
    /// an earlier term can reach them.
    fn find_changing_logs(&self) -> ReplicaSet {
        let Self { sim, term, .. } = *self;
        // A node can lead an earlier term if it can still start one, or is already the leader or a candidate of one.
        let may_lead_earlier = |status: Status| {
            if self.ends_at_next_leader {
                return status.role == RoleKind::Leader;
            }
            status.epoch + 1 < term
                || status.epoch < term && matches!(status.role, RoleKind::Leader | RoleKind::Candidate)
        };
        let possible_senders: ReplicaSet = sim
            .ids()
            .filter(|&id| {
                self.active_nodes.contains(id)
                    && (self.status_satisfies(id, may_lead_earlier) || self.withholding_nodes.contains(id))
            })
            .collect();
        let log_messages = sim.flights().filter(|(_, flight)| {
            let summary = flight.message.summary();
            match summary.traffic() {
                // In Raft, only the request carries entries.
                Traffic::Entries => !self.is_classic_raft || summary.verdict == Verdict::Request,
                // An empty Fetch response can truncate.
                Traffic::Heartbeats => !self.is_classic_raft && summary.verdict != Verdict::Request,
                _ => false,
            }
        });
        let receiving_nodes = self.queueing_nodes.union(log_messages.map(|(key, _)| key.to).collect());
        let can_change = |id| {
            receiving_nodes.contains(id) || possible_senders.iter().any(|node| node == id || delivers(sim, node, id))
        };
        sim.ids().filter(|&id| self.status_satisfies(id, |status| status.epoch < term) && can_change(id)).collect()
    }

    /// Whether an election message of this kind may be on its way: withheld, in flight or queued.
    fn is_vote_message_pending(&self, from: ReplicaId, to: ReplicaId, verdict: Verdict, term: u32) -> bool {
        let mut flights = self.sim.flights().filter(|(key, _)| (key.from, key.to) == (from, to));
        self.queueing_nodes.contains(to)
            || self.withholding_nodes.contains(from) && delivers(self.sim, from, to)
            || flights.any(|(_, flight)| {
                let summary = flight.message.summary();
                (summary.traffic(), summary.verdict, summary.epoch) == (Traffic::Votes, verdict, term)
            })
    }

    /// Whether a node in the previous term cannot become a candidate in this one, so that its next election is for a
    /// later one.
    fn skips_term(&self, id: ReplicaId, status: Status) -> bool {
        let (sim, tally) = (self.sim, self.sim.votes(id).unwrap_or_default());
        // A KRaft voter responds to a pre-vote with its own epoch, which the prospective node then adopts.
        let may_grant_pre_vote = |&voter: &ReplicaId| {
            self.active_nodes.contains(voter)
                && self.status_satisfies(voter, |voter_status| voter_status.epoch < self.term)
                || status.role == RoleKind::Prospective
                    && (tally.granted.contains(voter)
                        || self.is_vote_message_pending(voter, id, Verdict::Granted, status.epoch))
        };
        status.epoch + 1 == self.term
            && match status.role {
                // A Raft leader never starts an election, unless CheckQuorum makes it step down first.
                RoleKind::Leader if self.is_classic_raft => !sim.settings().protocol.has_check_quorum(),
                // A KRaft leader first resigns, and then enters the next epoch without being a candidate in it.
                RoleKind::Leader | RoleKind::Resigned => true,
                _ if self.is_classic_raft || !sim.settings().protocol.has_pre_vote() => false,
                _ => !tally.voters.is_majority(sim.ids().filter(may_grant_pre_vote).collect()),
            }
    }

    /// Whether a voter's log is more up-to-date than a node's, and stays so until the term.
    fn stays_ahead(&self, voter: ReplicaId, candidate: ReplicaId) -> bool {
        let [voter_log_end, candidate_log_end] = [voter, candidate].map(|node| self.sim.log(node).map(Log::last));
        // No leader before this term deletes an entry of the previous one.
        let only_grows = voter_log_end.is_some_and(|(last_term, _)| last_term + 1 == self.term);
        voter_log_end > candidate_log_end
            && !self.nodes_with_changing_logs.contains(candidate)
            && (only_grows || !self.nodes_with_changing_logs.contains(voter))
    }

    fn is_candidate(&self, id: ReplicaId) -> bool {
        self.status_satisfies(id, |status| (status.role, status.epoch) == (RoleKind::Candidate, self.term))
    }

    /// Whether `voter` may already have voted for `candidate` in the term. A voter in a later term no longer shows how
    /// it voted.
    fn may_have_voted(&self, voter: ReplicaId, candidate: ReplicaId) -> bool {
        let is_possible =
            |status: Status| status.epoch > self.term || (status.epoch, status.voted) == (self.term, Some(candidate));
        voter == candidate || self.is_candidate(candidate) && self.status_satisfies(voter, is_possible)
    }

    /// The voters whose vote a node neither has nor can get, whatever its log. Assumes the standard rules.
    pub fn unavailable_votes(&self, candidate: ReplicaId) -> ReplicaSet {
        let Self { sim, term, .. } = *self;
        let (tally, is_candidate) = (sim.votes(candidate).unwrap_or_default(), self.is_candidate(candidate));
        let has_granted = |voter| {
            voter == candidate
                || self.may_have_voted(voter, candidate)
                    && (tally.granted.contains(voter)
                        || self.is_vote_message_pending(voter, candidate, Verdict::Granted, term))
        };
        // A Raft candidate sends each request once.
        let can_send_request = !is_candidate || !self.is_classic_raft;
        let can_still_grant = |voter| {
            self.active_nodes.contains(voter)
                && self.status_satisfies(voter, |status| {
                    status.epoch < term || status.epoch == term && status.voted.is_none_or(|node| node == candidate)
                })
                && delivers(sim, voter, candidate)
                && (can_send_request && delivers(sim, candidate, voter)
                    || is_candidate && self.is_vote_message_pending(candidate, voter, Verdict::Request, term))
        };
        tally.voters.all().iter().filter(|&voter| !has_granted(voter) && !can_still_grant(voter)).collect()
    }

    /// The voters that will reject a node's log. Assumes the standard rules.
    pub fn voters_ahead(&self, candidate: ReplicaId) -> ReplicaSet {
        let voters = self.sim.votes(candidate).unwrap_or_default().voters.all();
        voters
            .iter()
            .filter(|&voter| !self.may_have_voted(voter, candidate) && self.stays_ahead(voter, candidate))
            .collect()
    }

    /// The voters that a node can reach, and that will reject its log. Empty unless the standard rules apply.
    pub fn refusing_voters(&self, candidate: ReplicaId) -> ReplicaSet {
        let voters = self.voters_ahead(candidate).without(self.unavailable_votes(candidate));
        if self.is_standard() { voters } else { ReplicaSet::default() }
    }

    fn is_standard(&self) -> bool {
        has_guarantees(self.sim) && self.sim.settings().protocol.changes().is_empty()
    }

    /// The paused voters whose votes a resume makes available to a node. If there are none, any paused node may matter,
    /// because it can send entries.
    pub fn relevant_pauses(&self, candidate: ReplicaId) -> ReplicaSet {
        let voters = self.unavailable_votes(candidate).without(self.despite_resume().unavailable_votes(candidate));
        if voters.is_empty() { paused_nodes(self.sim) } else { voters }
    }

    /// The proven reason why a node cannot win the term. `None` does not mean that it can.
    pub fn obstacle(&self, id: ReplicaId) -> Option<Obstacle> {
        let Self { sim, term, .. } = *self;
        let Some(replica) = sim.replica(id) else { return Some(Obstacle::Down) };
        if !self.active_nodes.contains(id) {
            return Some(Obstacle::Paused);
        }
        let (status, tally) = (replica.status(), replica.votes());
        let is_candidate = self.is_candidate(id);
        if status.epoch >= term && !is_candidate {
            let rival = status.voted.filter(|&candidate| status.epoch == term && candidate != id);
            return Some(rival.map_or(Obstacle::PastTerm, |candidate| Obstacle::Voted { candidate }));
        }
        // A node that is already asking for votes may still get them before it stops.
        if is_shutting_down(sim, id) && !matches!(status.role, RoleKind::Candidate | RoleKind::Prospective) {
            return Some(Obstacle::ShuttingDown);
        }
        // This needs no guarantee about the logs, which the lost disk has ended.
        if has_new_disk(sim, id) && self.lasting_non_voters.contains(id) && !is_candidate {
            return Some(Obstacle::NewDisk);
        }
        if !self.is_standard() {
            return None;
        }
        // A node that can still receive entries can also get another configuration.
        if !self.are_voters_fixed && self.nodes_with_changing_logs.contains(id) {
            return self.lasting_non_voters.contains(id).then_some(Obstacle::NotAVoter);
        }
        if !is_candidate && !replica.may_campaign() {
            return Some(Obstacle::NotAVoter);
        }
        let available_voters = tally.voters.all().without(self.unavailable_votes(id));
        if let Some(unmet_quorum) = tally.voters.lacking(available_voters) {
            let available_voters = available_voters.intersection(unmet_quorum.all());
            return Some(Obstacle::TooFewVotes {
                unavailable: unmet_quorum.all().without(available_voters),
                left: available_voters.len(),
                need: unmet_quorum.majority(),
            });
        }
        let ahead = self.voters_ahead(id).intersection(available_voters);
        if !tally.voters.is_majority(available_voters.without(ahead)) {
            return Some(Obstacle::LogBehind { ahead });
        }
        self.skips_term(id, status).then_some(Obstacle::PastTerm)
    }
}
