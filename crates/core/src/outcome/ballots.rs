//! Follows the votes of one term through a run, and says how the term ended.
//!
//! It serves both the elections that are steered to an outcome and those that are left to chance.

use crate::explain::{candidates, is_running, reach};
use crate::raft::{AnyNote, Ballot, Log, ReplicaId, ReplicaSet, RoleKind, Rule, Status, Variant, Voters};
use crate::sim::{Sim, TraceEventKind};
use serde::{Deserialize, Serialize};

/// Why a candidate loses. A term without a winner has the reason of the candidate that came closest, which is the last
/// in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Defeat {
    /// It cannot exchange messages with enough voters.
    Unreachable,
    /// Too many voters reject its log.
    LogRejected,
    /// Too many voters ignore it, because they hear from a leader.
    LeaderActive,
    /// The votes that it needs go to other candidates.
    SplitVote,
    /// Requests or votes are late or lost.
    VotesMissing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Outcome {
    Winner(ReplicaId),
    NoWinner(Defeat),
}

/// The nodes that are in `term`, and have voted for `candidate` in it.
pub(super) fn supporters(sim: &Sim, candidate: ReplicaId, term: u32) -> ReplicaSet {
    let has_voted = |status: Status| (status.epoch, status.voted) == (term, Some(candidate));
    sim.ids().filter(|&id| sim.status(id).is_some_and(has_voted)).collect()
}

/// The highest term that has a candidate, unless that term or a later one has a leader.
pub(super) fn contested_term(sim: &Sim) -> Option<u32> {
    let running_statuses = sim.ids().filter(|&id| sim.replica(id).is_some()).filter_map(|id| sim.status(id));
    let term = running_statuses.filter(|status| status.role == RoleKind::Candidate).map(|status| status.epoch).max()?;
    let mut statuses = sim.ids().filter_map(|id| sim.status(id));
    (!statuses.any(|status| status.epoch >= term && status.leader.is_some())).then_some(term)
}

/// How the voters have responded to one node.
#[derive(Clone, Copy, Default)]
struct Candidacy {
    /// The voters according to this node. `None` unless it was seen as a candidate.
    voters: Option<Voters>,
    reachable_voters: ReplicaSet,
    /// The voters that have voted for it.
    votes_cast: ReplicaSet,
    /// The voters whose votes have reached it.
    votes_received: ReplicaSet,
    voters_rejecting_log: ReplicaSet,
}

/// The votes of one term so far.
#[derive(Clone)]
pub(super) struct Ballots {
    pub term: u32,
    pub winner: Option<ReplicaId>,
    /// By the index of the node.
    candidacies: Vec<Candidacy>,
    /// The voters that have ignored a request because they still hear from a leader.
    voters_with_leader: ReplicaSet,
    /// Whether each voter has exactly one vote per term. The user can change that rule.
    is_vote_final: bool,
}

impl Ballots {
    /// Reads the responses so far from the state.
    pub fn new(sim: &Sim, term: u32) -> Self {
        let (protocol, candidacies) = (&sim.settings().protocol, vec![Candidacy::default(); sim.replicas().into()]);
        let is_vote_final = !protocol.has(Rule::OneVote) && !protocol.has(Variant::KeepVoteAcrossTerms);
        let compares_logs = !protocol.has(Rule::CompareLogs) && !protocol.changes_log_comparison();
        let mut ballots =
            Self { term, winner: None, candidacies, voters_with_leader: ReplicaSet::default(), is_vote_final };
        let votes_in_term =
            || sim.ids().filter_map(|id| Some((id, sim.status(id).filter(|status| status.epoch == term)?.voted)));
        for (voter, candidate) in votes_in_term().filter_map(|(id, voted_for)| Some((id, voted_for?))) {
            ballots.candidacies[candidate.index()].votes_cast.insert(voter);
        }
        for id in candidates(sim, term).iter() {
            ballots.add_candidate(sim, id);
            // Rejections are not stored. A node in this term that has not voted and has a better log is taken to have
            // rejected the candidate.
            let is_ahead = |node| compares_logs && sim.log(node).map(Log::last) > sim.log(id).map(Log::last);
            ballots.candidacies[id.index()].voters_rejecting_log = votes_in_term()
                .filter(|&(node, voted_for)| voted_for.is_none() && is_ahead(node))
                .map(|(node, _)| node)
                .collect();
        }
        ballots
    }

    fn add_candidate(&mut self, sim: &Sim, id: ReplicaId) {
        let (candidacy, tally) = (&mut self.candidacies[id.index()], sim.votes(id).unwrap_or_default());
        candidacy.voters = Some(tally.voters);
        candidacy.reachable_voters =
            if is_running(sim, id) { reach(sim, id, tally.voters) } else { ReplicaSet::default() };
        candidacy.votes_received = tally.granted.union(ReplicaSet::only(id));
        candidacy.votes_cast = candidacy.votes_cast.union(candidacy.votes_received);
    }

    /// Adds the last event of `sim`.
    pub fn observe(&mut self, sim: &Sim) {
        for event in sim.last_step() {
            if let TraceEventKind::Note(note) = event.kind {
                self.add_note(sim, event.replica, note);
            }
        }
    }

    /// Counts a note, in which the node `id` reports what it has just done.
    fn add_note(&mut self, sim: &Sim, id: ReplicaId, note: AnyNote) {
        match note.role_change().filter(|change| change.epoch == self.term).map(|change| change.to) {
            Some(RoleKind::Candidate) => self.add_candidate(sim, id),
            Some(RoleKind::Leader) => self.winner = self.winner.or(Some(id)),
            _ => {}
        }
        let node_term = || sim.status(id).map_or(0, |status| status.epoch);
        // A note with a ballot is a voter's decision, and `peer` is the candidate. A vote without a ballot is a
        // response that a candidate has received, and `peer` is the voter.
        match (note.ballot(), note.vote()) {
            _ if note.is_pre_vote() => {}
            (Some(Ballot::HasLeader), _) if node_term() < self.term && !candidates(sim, self.term).is_empty() => {
                self.voters_with_leader.insert(id);
            }
            (ballot, Some((peer, is_granted))) if node_term() == self.term => match ballot {
                Some(Ballot::Granted) => self.candidacies[peer.index()].votes_cast.insert(id),
                Some(Ballot::LogBehind) => self.candidacies[peer.index()].voters_rejecting_log.insert(id),
                None if is_granted => self.candidacies[id.index()].votes_received.insert(peer),
                _ => {}
            },
            _ => {}
        }
    }

    fn nodes_where(&self, predicate: impl Fn(&Candidacy) -> bool) -> ReplicaSet {
        let indexed_candidacies = (0..).zip(&self.candidacies);
        indexed_candidacies.filter_map(|(index, candidacy)| predicate(candidacy).then_some(ReplicaId(index))).collect()
    }

    /// Why a candidate loses. Voters are subtracted for one reason after another, until the rest are no majority.
    /// `None` if the node was no candidate.
    fn defeat(&self, candidacy: &Candidacy) -> Option<Defeat> {
        let (voters, mut remaining_voters) = (candidacy.voters?, candidacy.reachable_voters);
        let spent_votes =
            self.candidacies.iter().filter(|_| self.is_vote_final).flat_map(|other| other.votes_cast.iter()).collect();
        let losses = [
            // `remaining_voters` starts without the unreachable voters.
            (Defeat::Unreachable, ReplicaSet::default()),
            (Defeat::LogRejected, candidacy.voters_rejecting_log),
            (Defeat::LeaderActive, self.voters_with_leader),
            (Defeat::SplitVote, spent_votes),
        ];
        let decisive_loss = losses.into_iter().find(|&(_, lost_voters)| {
            remaining_voters = remaining_voters.without(lost_voters);
            !voters.is_majority(remaining_voters.union(candidacy.votes_cast))
        });
        Some(decisive_loss.map_or(Defeat::VotesMissing, |(defeat, _)| defeat))
    }

    /// The outcome if the term ends now, with the winner's voters or else the candidates that lose in this way.
    pub fn outcome(&self) -> (Outcome, ReplicaSet) {
        if let Some(id) = self.winner {
            let Candidacy { voters, votes_received, .. } = self.candidacies[id.index()];
            return (Outcome::Winner(id), votes_received.intersection(voters.unwrap_or_default().all()));
        }
        let defeats = self.candidacies.iter().filter_map(|candidacy| self.defeat(candidacy));
        let defeat = defeats.max().unwrap_or(Defeat::VotesMissing);
        let losers = match defeat {
            Defeat::SplitVote => self.nodes_where(|candidacy| !candidacy.votes_cast.is_empty()),
            _ => self.nodes_where(|candidacy| self.defeat(candidacy) == Some(defeat)),
        };
        (Outcome::NoWinner(defeat), losers)
    }
}
