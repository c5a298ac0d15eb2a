//! Determines which nodes can win an election, with whose votes, and what prevents the others.
//!
//! A node *can win* if it is elected when it times out first, again if necessary, and its messages arrive in time. Each
//! candidate is judged by its own configuration (dissertation §4.1).

use super::answer::{QuestionAnswer, saturating_u8};
use super::contenders::seeks_votes;
use super::reachability::{delivers, is_leader, is_running, reach, receivers};
use super::trial::{TrialElection, counts_as_vote, rejects_until_timer_fires};
use crate::raft::{AnyReplica, Ballot, Family, Replica, ReplicaId, ReplicaSet, RoleKind, TimerKind, Variant, Voters};
use crate::sim::{PPM, Sim, WorkKind};

/// Whether one node can win an election, and with whose votes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Prospect {
    /// What keeps it from winning, or [`QuestionAnswer::Nothing`] if it can win.
    pub because: QuestionAnswer,
    /// The voters that it can count on.
    pub votes: ReplicaSet,
    /// The voters that vote for it only after they have timed out on a leader that is gone.
    pub votes_after_timeout: ReplicaSet,
}

impl Prospect {
    fn new(answer: QuestionAnswer, votes: ReplicaSet) -> Self {
        Self { because: answer, votes, votes_after_timeout: ReplicaSet::default() }
    }
}

/// Whether a node has begun a graceful shutdown, and has not stopped yet.
#[must_use]
pub fn is_shutting_down(sim: &Sim, id: ReplicaId) -> bool {
    sim.timers(id).is_some_and(|(timers, _)| timers.armed().any(|(timer, _)| timer.kind == TimerKind::Shutdown))
}

/// The direction in which a node's exchange with others fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Its messages do not arrive, so it *cannot reach* them.
    Outbound,
    /// Its messages arrive, but it *does not hear back*.
    Inbound,
}

impl Direction {
    /// For a node that cannot exchange messages with a majority of `voters`.
    pub fn to_majority(sim: &Sim, id: ReplicaId, voters: Voters) -> Self {
        if voters.is_majority(receivers(sim, id)) { Self::Inbound } else { Self::Outbound }
    }

    /// For a node that cannot exchange messages with any of `peers`.
    pub fn to_any(sim: &Sim, id: ReplicaId, peers: ReplicaSet) -> Self {
        if peers.intersection(receivers(sim, id)).is_empty() { Self::Outbound } else { Self::Inbound }
    }
}

/// The voters of a replica's configuration that no longer have the disk that it lists.
pub fn wiped_voters(sim: &Sim, replica: &AnyReplica) -> ReplicaSet {
    replica.votes().voters.all().iter().filter(|&id| !replica.counts_as_voter(id, sim.directory(id))).collect()
}

/// Whether the task of the timer that would start a node's next election was cancelled.
pub fn is_timer_cancelled(sim: &Sim, id: ReplicaId) -> bool {
    sim.raft_client(id).is_some_and(|client| {
        // The replica waits for a timer that is not among those that its executor has scheduled.
        client.replica().campaigns_on().is_some_and(|timer| client.waking().all(|(scheduled, _)| scheduled != timer))
    })
}

/// The running voters whose own logs do not list them as voters yet.
pub fn unaware_voters(sim: &Sim) -> ReplicaSet {
    sim.ids().filter(|&id| sim.is_voter(id) && sim.replica(id).is_some_and(|replica| !replica.may_campaign())).collect()
}

/// Whether a node is a running leader, or keeps hearing from one.
pub fn has_active_leader(sim: &Sim, id: ReplicaId) -> bool {
    let followed_leader = sim.status(id).and_then(|status| status.leader);
    followed_leader.or_else(|| sim.leader().map(|(leader, _)| leader)).is_some_and(|leader| {
        // A KRaft follower hears from its leader only in response to its own requests.
        let leader_sends_unasked = sim.settings().protocol.family() == Family::Classic;
        let is_in_touch =
            id == leader || delivers(sim, leader, id) && (leader_sends_unasked || delivers(sim, id, leader));
        is_running(sim, leader) && is_leader(sim, leader) && is_in_touch
    })
}

/// The voters whose terms are later than the leader's. `None` if there are none, or it can commit without them.
pub fn deposing_voters(sim: &Sim, leader: ReplicaId) -> Option<ReplicaSet> {
    let (term, voters) = (sim.status(leader)?.epoch, sim.settings().protocol.committers(sim.votes(leader)?.voters));
    let later_term_voters: ReplicaSet =
        voters.all().iter().filter(|&id| sim.status(id).is_some_and(|status| status.epoch > term)).collect();
    (!later_term_voters.is_empty() && !voters.is_majority(voters.all().without(later_term_voters)))
        .then_some(later_term_voters)
}

/// Whether the leader can commit with voters that the candidates of later terms need, but cannot reach.
pub fn is_leader_undisturbed(sim: &Sim) -> bool {
    let Some((leader, term)) = sim.leader() else { return false };
    let Some(replica) = sim.replica(leader) else { return false };
    let is_in_later_term = |id| sim.status(id).is_some_and(|status| status.epoch > term);
    let candidates: ReplicaSet = sim.ids().filter(|&id| is_in_later_term(id) && seeks_votes(sim, id)).collect();
    let is_disturbed = |id| {
        is_in_later_term(id)
            || candidates.iter().any(|candidate| delivers(sim, candidate, id))
            // A message that was sent before its link was blocked still arrives.
            || sim.flights().any(|(key, flight)| {
                key.to == id && candidates.contains(key.from) && flight.message.summary().epoch > term
            })
    };
    if sim.is_paused(leader) || is_disturbed(leader) {
        return false;
    }
    let voters = sim.settings().protocol.committers(replica.votes().voters);
    let reached_voters = reach(sim, leader, voters).without(wiped_voters(sim, replica));
    let supporters: ReplicaSet = reached_voters.iter().filter(|&id| !is_disturbed(id)).collect();
    // With other voters or a smaller quorum, a candidate may win without them.
    let needs_supporters =
        |id| sim.votes(id).is_some_and(|votes| !votes.voters.is_majority(votes.voters.all().without(supporters)));
    voters.is_majority(supporters) && candidates.iter().all(needs_supporters)
}

/// The node's leader, if it reaches too few voters to commit, yet keeps resetting the node's election timer.
pub fn suppressing_leader(sim: &Sim, id: ReplicaId) -> Option<ReplicaId> {
    let (protocol, status) = (&sim.settings().protocol, sim.status(id)?);
    let leader = status
        .leader
        .filter(|&leader| sim.status(leader).is_some_and(|leader_status| leader_status.epoch == status.epoch))?;
    let voters = protocol.committers(sim.votes(leader)?.voters);
    let resets_timer = protocol.variants().all(|variant| variant != Variant::NoResetOnAppend);
    (resets_timer && has_active_leader(sim, id) && !voters.is_majority(reach(sim, leader, voters))).then_some(leader)
}

/// Whether a node is a leader or may start an election, and `available` includes a majority of its own voters.
pub(crate) fn has_quorum(sim: &Sim, id: ReplicaId, available: impl Fn(Voters) -> ReplicaSet) -> bool {
    sim.replica(id).filter(|replica| replica.may_campaign() || replica.status().role == RoleKind::Leader).is_some_and(
        |replica| {
            let voters = replica.votes().voters;
            voters.is_majority(available(voters).without(wiped_voters(sim, replica)))
        },
    )
}

/// The nodes that have voted in `term` for a node that satisfies `is_for`.
pub(super) fn votes_cast(sim: &Sim, term: u32, is_for: impl Fn(ReplicaId) -> bool) -> ReplicaSet {
    sim.ids()
        .filter(|&id| sim.status(id).is_some_and(|status| status.epoch == term && status.voted.is_some_and(&is_for)))
        .collect()
}

/// Whether a node can be elected at `now_us`, in global microseconds.
#[must_use]
pub fn prospect(sim: &Sim, now_us: u64, id: ReplicaId) -> Prospect {
    let answer = match sim.replica(id) {
        None => QuestionAnswer::IsDown,
        Some(_) if sim.is_paused(id) => QuestionAnswer::IsPaused,
        Some(replica) if replica.status().role == RoleKind::Leader => QuestionAnswer::Leads,
        Some(replica) if !replica.may_campaign() => QuestionAnswer::IsObserver,
        Some(replica) => return simulate_election_after_timeouts(sim, now_us, id, replica),
    };
    Prospect::new(answer, ReplicaSet::default())
}

/// Simulates an election. A voter stops rejecting candidates on behalf of a lost leader once it times out, so such
/// rejections are not reported as the obstacle.
fn simulate_election_after_timeouts(sim: &Sim, now_us: u64, id: ReplicaId, candidate: &AnyReplica) -> Prospect {
    let immediate_prospect = simulate_election(sim, now_us, id, candidate, ReplicaSet::default());
    let rejecting_voters = match immediate_prospect.because {
        QuestionAnswer::OthersFollow { refusing: rejecting_voters, .. }
        | QuestionAnswer::LeaseActive { refusing: rejecting_voters } => rejecting_voters,
        // Under a faulty variant of the rules, the election can fail for no recognised reason. Any reachable voter that
        // withheld its vote may then be one that still follows a leader.
        QuestionAnswer::Unknown if sim.settings().protocol.variants().next().is_some() => {
            reach(sim, id, candidate.votes().voters).without(immediate_prospect.votes).without(ReplicaSet::only(id))
        }
        _ => return immediate_prospect,
    };
    let never_times_out = |voter| is_timer_cancelled(sim, voter) && rejects_until_timer_fires(sim, voter, id);
    let timed_out: ReplicaSet =
        rejecting_voters.iter().filter(|&voter| !has_active_leader(sim, voter) && !never_times_out(voter)).collect();
    if timed_out.is_empty() {
        return immediate_prospect;
    }
    let later_prospect = simulate_election(sim, now_us, id, candidate, timed_out);
    Prospect { votes_after_timeout: timed_out.intersection(later_prospect.votes), ..later_prospect }
}

/// Lets a copy of the candidate campaign until it wins or meets a lasting obstacle. The voters in `timed_out` first
/// give up on their leader.
fn simulate_election(sim: &Sim, now_us: u64, id: ReplicaId, candidate: &AnyReplica, timed_out: ReplicaSet) -> Prospect {
    let (status, tally) = (candidate.status(), candidate.votes());
    let (voters, reachable_voters) = (tally.voters, reach(sim, id, tally.voters));
    let win_if_in_time = |trial: &TrialElection<'_>| {
        // A voter that rejected only the term can take the place of a slow one in a later round.
        let is_not_ahead = |&voter: &ReplicaId| sim.log(voter).is_some_and(|log| log.last() <= candidate.log().last());
        let later_votes = trial.voters_with_ballot(Ballot::TermTaken).iter().filter(is_not_ahead).collect();
        let obstacle = timing_obstacle(sim, now_us, id, trial.supporters().union(later_votes));
        Prospect::new(obstacle.unwrap_or(QuestionAnswer::Nothing), trial.supporters())
    };
    let mut trial = TrialElection::new(sim, now_us, id, candidate, reachable_voters);
    trial.let_time_out(timed_out);
    if timed_out.is_empty() && matches!(status.role, RoleKind::Candidate | RoleKind::Prospective) {
        trial.finish_current_round();
        if trial.is_won() {
            return win_if_in_time(&trial);
        }
    }
    // `lacking` returns the voter set in which these nodes are not a majority. A joint configuration has two sets.
    if let Some(unmet_quorum) = voters.lacking(reachable_voters) {
        let answer = QuestionAnswer::TooFewInReach {
            reach: reachable_voters.intersection(unmet_quorum.all()),
            need: saturating_u8(unmet_quorum.majority()),
        };
        return Prospect::new(answer, reachable_voters);
    }
    // A round can fail merely because the candidate learns of a later term or of its leader. Two rounds per node and
    // two more allow for that.
    let mut obstacle = None;
    for _ in 0..2 * sim.replicas() + 2 {
        if !trial.run_round() || trial.is_won() {
            break;
        }
        obstacle = defeat_by_rejections(sim, &trial, voters, reachable_voters);
        // A voter that rejected only the term may still grant its vote in the next round.
        if obstacle.is_some() && trial.voters_with_ballot(Ballot::TermTaken).is_empty() {
            break;
        }
    }
    let votes = trial.supporters();
    if !trial.is_won() {
        return obstacle.unwrap_or_else(|| Prospect::new(QuestionAnswer::Unknown, votes));
    }
    // The node wins eventually. If it is a candidate now, its current term may still be lost to other candidates.
    let voted_for_others = votes_cast(sim, status.epoch, |other| other != id).intersection(voters.all());
    let remaining_votes = votes.without(voted_for_others).union(tally.granted);
    match (win_if_in_time(&trial), voters.lacking(remaining_votes)) {
        (Prospect { because: QuestionAnswer::Nothing, .. }, Some(unmet_quorum))
            if status.role == RoleKind::Candidate =>
        {
            Prospect::new(
                QuestionAnswer::VotesAreGone { gone: voted_for_others, need: saturating_u8(unmet_quorum.majority()) },
                remaining_votes,
            )
        }
        (prospect, _) => prospect,
    }
}

/// The rejections of the last round that deny the candidate a majority. Voters are subtracted cause by cause, the most
/// lasting first, until the rest lack a majority. `None` if they never do.
fn defeat_by_rejections(
    sim: &Sim,
    trial: &TrialElection<'_>,
    voters: Voters,
    reachable_voters: ReplicaSet,
) -> Option<Prospect> {
    let wiped = trial.voters_with_ballot(Ballot::WrongDisk);
    let votes = reachable_voters.without(wiped);
    if let Some(unmet_quorum) = voters.lacking(votes) {
        return Some(Prospect::new(
            QuestionAnswer::DisksReplaced { wiped, need: saturating_u8(unmet_quorum.majority()) },
            votes,
        ));
    }
    let (voters_ahead, rejecting_voters) =
        (trial.voters_with_ballot(Ballot::LogBehind), trial.voters_with_ballot(Ballot::HasLeader));
    if let Some(unmet_quorum) = voters.lacking(votes.without(voters_ahead)) {
        let remaining_votes =
            trial.supporters().intersection(votes.without(voters_ahead)).intersection(unmet_quorum.all());
        let answer = QuestionAnswer::LogBehind {
            ahead: voters_ahead,
            rest: remaining_votes,
            need: saturating_u8(unmet_quorum.majority()),
        };
        return Some(Prospect::new(answer, votes.without(voters_ahead)));
    }
    let votes = votes.without(voters_ahead).without(rejecting_voters);
    voters.lacking(votes)?;
    let mut leaders = rejecting_voters.iter().map(|id| sim.status(id).and_then(|status| status.leader));
    let answer = match leaders.next()? {
        Some(leader) if leaders.all(|other| other == Some(leader)) => {
            QuestionAnswer::OthersFollow { refusing: rejecting_voters, leader }
        }
        _ => QuestionAnswer::LeaseActive { refusing: rejecting_voters },
    };
    Some(Prospect::new(answer, votes))
}

/// Compares the shortest round trip to a majority of `votes` with the longest time that the candidate waits (§5.6).
fn timing_obstacle(sim: &Sim, now_us: u64, id: ReplicaId, votes: ReplicaSet) -> Option<QuestionAnswer> {
    let (candidate, clock) = (sim.replica(id)?, sim.clock(id));
    let (tally, status) = (candidate.votes(), candidate.status());
    let round_trip_us_to = |voter| {
        if voter == id {
            0
        } else {
            // The request waits for the candidate's sync, and the response for the voter's.
            let one_way_us = |from, to| {
                u64::from(sim.disk_settings(from).wait_us(WorkKind::Sync))
                    + u64::from(sim.link(from, to).latency_min_us)
            };
            one_way_us(id, voter) + one_way_us(voter, id)
        }
    };
    let voters_within =
        |limit_us: u64| votes.iter().filter(|&voter| round_trip_us_to(voter) <= limit_us).collect::<ReplicaSet>();
    // The candidate's clock may run fast or slow, so convert its timeout to global time.
    let timeout_us = sim.settings().protocol.vote_timeout_us() * u64::from(PPM) / u64::from(clock.rate_ppm.max(1));
    if tally.voters.is_majority(voters_within(timeout_us)) {
        return None;
    }
    if status.role == RoleKind::Candidate {
        // The user may have delivered messages early or delayed the timer, so the current election can still succeed.
        let deadline_us = clock.global_us(candidate.timers().deadline_us(candidate.campaigns_on()?));
        let arriving_votes = sim.flights().filter(|(key, flight)| {
            key.to == id && key.at_us < deadline_us && counts_as_vote(sim, now_us, id, key.from, &flight.message)
        });
        let votes_in_time = tally.granted.union(arriving_votes.map(|(key, _)| key.from).collect());
        if tally.voters.is_majority(votes_in_time.union(voters_within(deadline_us.saturating_sub(now_us)))) {
            return None;
        }
    }
    let round_trip_us =
        votes.iter().map(round_trip_us_to).filter(|&us| tally.voters.is_majority(voters_within(us))).min()?;
    Some(QuestionAnswer::TooSlow { round_trip_us, timeout_us })
}

/// Groups the nodes by whether they can win an election, and by the obstacle if not. Observers are in no group.
pub(super) fn group_by_electability(sim: &Sim, now_us: u64) -> QuestionAnswer {
    let [mut leading, mut electable, mut stopped, mut unreachable, mut behind, mut refused] =
        [ReplicaSet::default(); 6];
    for id in sim.ids() {
        let group = match prospect(sim, now_us, id).because {
            QuestionAnswer::Leads => &mut leading,
            QuestionAnswer::Nothing | QuestionAnswer::VotesAreGone { .. } => &mut electable,
            QuestionAnswer::IsDown | QuestionAnswer::IsPaused if sim.is_voter(id) => &mut stopped,
            QuestionAnswer::TooFewInReach { .. }
            | QuestionAnswer::DisksReplaced { .. }
            | QuestionAnswer::TooSlow { .. } => &mut unreachable,
            QuestionAnswer::LogBehind { .. } => &mut behind,
            QuestionAnswer::OthersFollow { .. } | QuestionAnswer::LeaseActive { .. } => &mut refused,
            _ => continue,
        };
        group.insert(id);
    }
    let candidates = electable.union(unreachable).union(behind).union(refused);
    let votes_needed = candidates.iter().filter_map(|id| sim.votes(id)).map(|votes| votes.voters.majority()).max();
    let votes_needed = saturating_u8(votes_needed.unwrap_or_else(|| sim.voters().majority()));
    QuestionAnswer::Standings {
        leading,
        free: electable,
        stopped,
        apart: unreachable,
        behind,
        refused,
        need: votes_needed,
    }
}
