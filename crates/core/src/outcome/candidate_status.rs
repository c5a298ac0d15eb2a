//! Whether a node can still win the election or the pre-vote that it is holding, and if not, why.
//!
//! The answer is "yes" only if delivering the messages in flight elects the node, and "no" only if its defeat can be
//! proven. In every other case, it is [`CandidateStatus::Unknown`].

use super::obstacle::{Obstacle, Proofs};
use super::script::{PHASE_BUDGET, deliver_vote_messages};
use crate::explain::{Campaign, Direction, are_connected, is_running};
use crate::raft::{Family, Log, Replica, ReplicaId, ReplicaSet, RoleKind, Traffic, Verdict};
use crate::session::{Driver, DryRun, Session};
use crate::sim::Sim;
use std::cmp::Ordering;

/// Why a voter's vote is not available to a candidate, from the most lasting cause to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum VoteObstacle {
    /// It has voted for another node in this term.
    VotedForRival,
    /// Its log is more up-to-date.
    LogAhead,
    LaterTerm,
    /// It has rejected a pre-vote, and still follows a leader or is one.
    HasLeader,
    /// It has rejected the request for a reason that its state no longer shows.
    Rejected,
    Down,
    /// The link to it delivers nothing.
    Unreachable,
    /// The link from it delivers nothing.
    CannotAnswer,
    /// It is paused, but a resume would not help, because of such a link.
    PausedWithoutLink,
    /// It has ignored the request, or its response is missing for another reason.
    Silent,
    /// The request or the response was lost, and it would vote for the candidate if it were asked again. The paper
    /// allows that (§5.1), but our Raft candidates ask each voter once per term.
    NotAskedAgain,
}

/// The voters whose votes a candidate lacks for one reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostVotes {
    pub obstacle: VoteObstacle,
    pub voters: ReplicaSet,
    /// The nodes for which they have voted instead.
    pub rivals: ReplicaSet,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CandidateStatus {
    CanWin,
    /// A partition or blocked links keep it from too many of the running voters.
    CutOff(Direction),
    /// The voters with more up-to-date logs are enough to defeat it.
    LogBehind,
    /// These voters together are enough to defeat it.
    TooFewVotes(Vec<LostVotes>),
    /// Its defeat is certain only while these nodes are paused. `reasons` has any other voters needed to defeat it.
    WhilePaused {
        paused: ReplicaSet,
        reasons: Vec<LostVotes>,
    },
    Unknown,
}

impl CandidateStatus {
    /// Whether the node cannot win, whatever the user resumes.
    #[must_use]
    pub const fn is_defeat(&self) -> bool {
        matches!(self, Self::CutOff(_) | Self::LogBehind | Self::TooFewVotes(_))
    }
}

/// Whether a candidate's request to a voter, or a vote in return, is in flight or may be waiting for a disk.
fn is_vote_under_way(sim: &Sim, candidate: ReplicaId, voter: ReplicaId) -> bool {
    let is_in_flight = |from, to, verdict| {
        sim.flights().any(|(key, flight)| {
            let summary = flight.message.summary();
            (key.from, key.to, summary.traffic(), summary.verdict) == (from, to, Traffic::Votes, verdict)
        })
    };
    is_in_flight(candidate, voter, Verdict::Request)
        || is_in_flight(voter, candidate, Verdict::Granted)
        || [candidate, voter].into_iter().any(|node| sim.has_unfinished_work(node))
}

/// The voters from which no grant can follow in a node's current round: those that have rejected it, and in a pre-vote
/// also those that cannot be asked again.
fn final_refusals(sim: &Sim, candidate: ReplicaId) -> ReplicaSet {
    let tally = sim.votes(candidate).unwrap_or_default();
    let is_pre_vote = sim.status(candidate).is_some_and(|status| status.role == RoleKind::Prospective);
    // Raft sends each request once, and KRaft repeats one that gets no response.
    let can_ask_again = |voter| {
        sim.settings().protocol.family() == Family::KRaft
            && sim.replica(voter).is_some()
            && are_connected(sim, candidate, voter)
    };
    let has_refused = |voter| tally.refused.contains(voter) || is_pre_vote && !can_ask_again(voter);
    let other_voters = tally.voters.all().without(tally.granted).without(ReplicaSet::only(candidate));
    other_voters.iter().filter(|&voter| has_refused(voter) && !is_vote_under_way(sim, candidate, voter)).collect()
}

/// The most lasting reason why a voter does not vote for a node.
fn vote_obstacle(session: &Session, candidate: ReplicaId, voter: ReplicaId) -> Option<VoteObstacle> {
    let (sim, protocol) = (session.sim(), &session.base().protocol);
    let (own_status, tally, voter_status) = (sim.status(candidate)?, sim.votes(candidate)?, sim.status(voter)?);
    let is_pre_vote = own_status.role == RoleKind::Prospective;
    let has_changed_rules = !protocol.changes().is_empty();
    let now_us = sim.clock(voter).local_us(session.playhead_us());
    // `loyal_to` is the leader that the voter believes to be alive, if that makes it reject the request.
    let has_leader = || sim.replica(voter).and_then(|replica| replica.loyal_to(protocol, now_us, candidate)).is_some();
    let has_rejected = tally.refused.contains(voter);
    let is_ahead = sim.log(voter).map(Log::last) > sim.log(candidate).map(Log::last);
    let asks_once = protocol.family() == Family::Classic;
    Some(match has_rejected {
        // Under changed rules, the reason for a rejection cannot be inferred from the voter's state.
        true if has_changed_rules => VoteObstacle::Rejected,
        // What a voter does out of the candidate's reach does not change why its vote is missing.
        false if is_running(sim, voter) && !are_connected(sim, candidate, voter) => VoteObstacle::Unreachable,
        // A node adopts the later term from the answer to its pre-vote, but its log stays behind.
        _ if is_pre_vote && is_ahead => VoteObstacle::LogAhead,
        _ if voter_status.epoch > own_status.epoch => VoteObstacle::LaterTerm,
        _ if !is_pre_vote
            && voter_status.epoch == own_status.epoch
            && voter_status.voted.is_some_and(|voted| voted != candidate) =>
        {
            VoteObstacle::VotedForRival
        }
        _ if is_ahead => VoteObstacle::LogAhead,
        true if is_pre_vote && has_leader() => VoteObstacle::HasLeader,
        true => VoteObstacle::Rejected,
        false if sim.replica(voter).is_none() => VoteObstacle::Down,
        false if !are_connected(sim, candidate, voter) => VoteObstacle::PausedWithoutLink,
        false if asks_once && !is_pre_vote && !has_changed_rules && !has_leader() && is_running(sim, voter) => {
            VoteObstacle::NotAskedAgain
        }
        false => VoteObstacle::Silent,
    })
}

/// The nodes whose logs are more up-to-date than a candidate's with entries from before its term. Under the standard
/// rules they would refuse it anyway, so their later votes and terms do not change why it loses.
fn ahead_before_term(sim: &Sim, candidate: ReplicaId) -> ReplicaSet {
    if !sim.settings().protocol.changes().is_empty() {
        return ReplicaSet::default();
    }
    let term = sim.status(candidate).map_or(0, |status| status.epoch);
    let own_end = sim.log(candidate).map(Log::last);
    sim.ids()
        .filter(|&id| sim.log(id).is_some_and(|log| log.last_epoch() < term && Some(log.last()) > own_end))
        .collect()
}

/// Names the most lasting reasons that together defeat a node, given the voters that will not vote for it while
/// the nodes in `paused` stay paused.
fn explain_defeat(
    session: &Session,
    id: ReplicaId,
    unavailable_voters: ReplicaSet,
    paused: ReplicaSet,
) -> CandidateStatus {
    let sim = session.sim();
    let voters = sim.votes(id).unwrap_or_default().voters;
    let mut voters_by_obstacle = std::collections::BTreeMap::<VoteObstacle, ReplicaSet>::new();
    for voter in unavailable_voters.intersection(voters.all()).without(paused).iter() {
        voters_by_obstacle
            .entry(vote_obstacle(session, id, voter).unwrap_or(VoteObstacle::Down))
            .or_default()
            .insert(voter);
    }
    let denies_majority = |lost_votes: ReplicaSet| !voters.is_majority(voters.all().without(lost_votes));
    if paused.is_empty() {
        let voters_with = |obstacle| voters_by_obstacle.get(&obstacle).copied().unwrap_or_default();
        let unreachable_voters = voters_with(VoteObstacle::Unreachable);
        let down_voters = voters_with(VoteObstacle::Down);
        if denies_majority(unreachable_voters.union(down_voters)) && !denies_majority(down_voters) {
            return CandidateStatus::CutOff(Direction::to_majority(sim, id, voters));
        }
        let voters_ahead = ahead_before_term(sim, id).intersection(unavailable_voters);
        if denies_majority(voters_ahead.union(voters_with(VoteObstacle::LogAhead))) {
            return CandidateStatus::LogBehind;
        }
    }
    // Leaves out each reason without which the others still suffice, starting with the least lasting.
    let (mut reasons, mut lost_votes): (Vec<_>, _) =
        (voters_by_obstacle.into_iter().rev().collect(), unavailable_voters);
    reasons.retain(|&(_, nodes)| {
        let is_needed = !denies_majority(lost_votes.without(nodes));
        lost_votes = if is_needed { lost_votes } else { lost_votes.without(nodes) };
        is_needed
    });
    let to_lost_votes = |(obstacle, voters): (VoteObstacle, ReplicaSet)| {
        let only_lacks_answers =
            obstacle == VoteObstacle::Unreachable && Direction::to_any(sim, id, voters) == Direction::Inbound;
        let rivals = voters.iter().filter_map(|voter| sim.status(voter)?.voted);
        LostVotes {
            obstacle: if only_lacks_answers { VoteObstacle::CannotAnswer } else { obstacle },
            voters,
            rivals: if obstacle == VoteObstacle::VotedForRival { rivals.collect() } else { ReplicaSet::default() },
        }
    };
    let reasons = reasons.into_iter().rev().map(to_lost_votes).collect();
    if paused.is_empty() {
        CandidateStatus::TooFewVotes(reasons)
    } else {
        CandidateStatus::WhilePaused { paused, reasons }
    }
}

/// Whether a node wins its election or its pre-vote if its requests arrive first, and then the votes for it.
#[must_use]
pub fn wins_by_delivery(session: &Session, id: ReplicaId) -> bool {
    let mut dry_run = DryRun::new(session);
    let Some(before) = dry_run.sim().status(id) else { return false };
    deliver_vote_messages(&mut dry_run, |message| (message.from, message.verdict) == (id, Verdict::Request));
    deliver_vote_messages(&mut dry_run, |message| (message.to, message.verdict) == (id, Verdict::Granted));
    // The candidate may have to finish a disk sync before it handles the votes.
    dry_run.finish_work(PHASE_BUDGET, |_, node| node == id);
    dry_run.sim().status(id).is_some_and(|status| match before.role {
        RoleKind::Prospective => matches!(status.role, RoleKind::Candidate | RoleKind::Leader),
        _ => status.role == RoleKind::Leader && status.epoch == before.epoch,
    })
}

/// Whether a node can still win its current election or, in the role `Prospective`, its pre-vote.
#[must_use]
pub fn candidate_status(session: &Session, id: ReplicaId) -> CandidateStatus {
    let sim = session.sim();
    let Some((status, tally)) = sim.status(id).zip(sim.votes(id)).filter(|_| is_running(sim, id)) else {
        return CandidateStatus::Unknown;
    };
    let is_candidate = status.role == RoleKind::Candidate;
    let lost_votes = |proofs: Option<Proofs<'_>>| match proofs {
        Some(proofs)
            if matches!(proofs.obstacle(id), Some(Obstacle::TooFewVotes { .. } | Obstacle::LogBehind { .. })) =>
        {
            proofs.unavailable_votes(id).union(proofs.voters_ahead(id))
        }
        _ => final_refusals(sim, id),
    };
    let leaves_majority = |lost_votes| tally.voters.is_majority(tally.voters.all().without(lost_votes));
    let proofs = is_candidate.then(|| Proofs::new(session, status.epoch));
    let lost_now = lost_votes(proofs);
    if leaves_majority(lost_now) {
        let can_win = is_candidate && wins_by_delivery(session, id);
        return if can_win { CandidateStatus::CanWin } else { CandidateStatus::Unknown };
    }
    let lost_for_good = lost_votes(proofs.map(Proofs::despite_resume));
    match proofs {
        Some(proofs) if leaves_majority(lost_for_good) => {
            explain_defeat(session, id, lost_now, proofs.relevant_pauses(id))
        }
        _ => explain_defeat(session, id, lost_for_good, ReplicaSet::default()),
    }
}

/// Whether a majority has voted for the candidate, or may still answer its request. A viewer then cannot know the
/// result, even if the logs already determine it.
fn looks_open(sim: &Sim, candidate: ReplicaId) -> bool {
    let Some((campaign, tally)) = Campaign::of(sim, candidate).zip(sim.votes(candidate)) else { return false };
    let is_in_flight_from = |voter| {
        sim.flights().any(|(key, flight)| {
            (key.from, key.to, flight.message.summary().verdict) == (voter, candidate, Verdict::Granted)
        })
    };
    let may_vote = |&voter: &ReplicaId| {
        let is_free = sim.status(voter).is_none_or(|status| match status.epoch.cmp(&campaign.term) {
            _ if campaign.is_pre_vote => true,
            Ordering::Less => true,
            Ordering::Equal => status.voted.is_none_or(|voted| voted == candidate),
            // It may have voted before it left the term.
            Ordering::Greater => is_in_flight_from(voter),
        });
        is_free && is_vote_under_way(sim, candidate, voter)
    };
    tally.voters.is_majority(tally.granted.union(sim.ids().filter(may_vote).collect()))
}

/// Why a node cannot win, once the terms, the votes cast or the lost requests show that it cannot.
#[must_use]
pub fn visible_defeat(session: &Session, id: ReplicaId) -> Option<CandidateStatus> {
    if looks_open(session.sim(), id) {
        return None;
    }
    Some(candidate_status(session, id)).filter(CandidateStatus::is_defeat)
}

/// The nodes that must stay paused for the proof that a node cannot win a term. Empty if a resume changes nothing.
#[must_use]
pub fn pauses_behind_defeat(session: &Session, id: ReplicaId, term: u32) -> ReplicaSet {
    let proofs = Proofs::new(session, term);
    let needs_pause = proofs.obstacle(id).is_some() && proofs.despite_resume().obstacle(id).is_none();
    if needs_pause { proofs.relevant_pauses(id) } else { ReplicaSet::default() }
}
