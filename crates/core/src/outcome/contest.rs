//! Sets up an election with two candidates for the user to step through: either an open race or an exact tie.
//!
//! The commands are tried on a `DryRun`, a throwaway copy of the cluster, and are returned only if they work.

use super::ballots::{contested_term, supporters};
use super::script::{PHASE_BUDGET, deliver_vote_messages, flush_vote_messages};
use crate::explain::{candidates, change, is_running, rejects_until_timer_fires};
use crate::order::Order;
use crate::raft::{Log, ReplicaId, ReplicaSet, RoleKind, Verdict};
use crate::session::{Driver, DryRun, Session};
use crate::sim::{Command, EventName, Placed, Sim};
use std::cmp::Reverse;

/// How many pairs of candidates are tried.
const PAIRS_MAX: usize = 12;
/// In a tie, each voter hears from its own candidate first. The rival's request, which it rejects, arrives at least
/// this long after the last vote is cast.
const REJECTIONS_AFTER_US: u64 = 1_000;

fn running_voters(sim: &Sim) -> Vec<ReplicaId> {
    sim.ids().filter(|&id| sim.is_voter(id) && is_running(sim, id)).collect()
}

/// The node that has to crash for a tie, which needs an even number of voters: the leader, or else the last voter.
#[must_use]
pub fn node_to_crash_for_tie(sim: &Sim) -> Option<ReplicaId> {
    let voters = running_voters(sim);
    let leader = sim.leader().map(|(id, _)| id).filter(|id| voters.contains(id));
    leader.or(voters.last().copied()).filter(|_| voters.len() % 2 == 1)
}

/// The pairs of possible candidates: those with the best logs first, and then those that are furthest apart on the
/// ring in which the page draws the nodes.
fn candidate_pairs(sim: &Sim) -> Vec<[ReplicaId; 2]> {
    let mut eligible_nodes = running_voters(sim);
    // A possible candidate has an election timer that can be fired.
    eligible_nodes.retain(|&id| {
        sim.campaign(id).is_some() && sim.status(id).is_some_and(|status| status.role != RoleKind::Leader)
    });
    let mut pairs: Vec<_> = eligible_nodes
        .iter()
        .flat_map(|&first_node| {
            eligible_nodes
                .iter()
                .filter(move |&&second_node| second_node > first_node)
                .map(move |&second_node| [first_node, second_node])
        })
        .collect();
    pairs.order_by_key(|&[first_node, second_node]| {
        let worse_log = sim.log(first_node).map(Log::last).min(sim.log(second_node).map(Log::last));
        let ring_distance = second_node.0 - first_node.0;
        Reverse((worse_log, ring_distance.min(sim.replicas() - ring_distance)))
    });
    pairs.truncate(PAIRS_MAX);
    pairs
}

/// Makes both nodes candidates in one term, and returns that term. Their pre-votes are completed at once.
fn make_candidates(dry_run: &mut DryRun, pair: [ReplicaId; 2]) -> Option<u32> {
    let term_before = dry_run.sim().ids().filter_map(|id| Some(dry_run.sim().status(id)?.epoch)).max()?;
    for id in pair {
        dry_run.time_out(id).then_some(())?;
    }
    let is_prospective = |sim: &Sim, id| sim.status(id).is_some_and(|status| status.role == RoleKind::Prospective);
    if pair.iter().any(|&id| is_prospective(dry_run.sim(), id)) {
        // A follower that would reject the pre-vote until its own timeout has to time out as well.
        for voter in running_voters(dry_run.sim()) {
            if rejects_until_timer_fires(dry_run.sim(), voter, pair[0])
                && !pair.contains(&voter)
                && dry_run.time_out(voter)
            {
                // Its own requests are dropped, so that it does not become a third candidate.
                dry_run.drop_where(|(from, ..)| from == voter);
            }
        }
        deliver_vote_messages(dry_run, |message| pair.contains(&message.from) && message.verdict == Verdict::Request);
        // All responses are delivered, even after the pre-vote is won, because they would crowd the picture if they
        // stayed in flight.
        deliver_vote_messages(dry_run, |message| pair.contains(&message.to) && message.verdict != Verdict::Request);
    }
    dry_run.finish_work(PHASE_BUDGET, |_, id| pair.contains(&id));
    let term = contested_term(dry_run.sim()).filter(|&term| term > term_before)?;
    (candidates(dry_run.sim(), term) == pair.into_iter().collect::<ReplicaSet>()).then_some(term)
}

/// Delays requests so that each half of the other voters hears first from its own candidate.
fn divide_voters(dry_run: &mut DryRun, pair: [ReplicaId; 2], term: u32) -> Option<()> {
    let other_voters = running_voters(dry_run.sim()).into_iter().filter(|id| !pair.contains(id));
    let voter_candidate_pairs: Vec<_> = other_voters.zip(pair.into_iter().cycle()).collect();
    let requests = flush_vote_messages(dry_run)
        .into_iter()
        .filter(|message| (message.verdict, message.term) == (Verdict::Request, term));
    let (favoured_requests, other_requests): (Vec<_>, Vec<_>) =
        requests.partition(|message| voter_candidate_pairs.contains(&(message.to, message.from)));
    let pending_events = dry_run.sim().pending();
    let arrival_us = |event| {
        pending_events.iter().find(|pending_event| pending_event.name == event).map(|pending_event| pending_event.at_us)
    };
    let Some(last_vote_us) = favoured_requests.iter().filter_map(|request| arrival_us(request.delivery_event)).max()
    else {
        return Some(());
    };
    for request in other_requests {
        let EventName::Delivery { from, to, number, is_copy } = request.delivery_event else { continue };
        let by_us = (last_vote_us + REJECTIONS_AFTER_US).saturating_sub(arrival_us(request.delivery_event)?);
        if by_us > 0 && is_running(dry_run.sim(), to) {
            dry_run.apply(Command::Delay { from, to, number, is_copy, by_us: by_us.try_into().ok()? }).then_some(())?;
        }
    }
    Some(())
}

/// How many steps with a visible [change] it takes to elect a leader after the tie. `None` unless both candidates get
/// half of the votes in `term`, and a later term has a winner.
fn changes_to_resolve(mut dry_run: DryRun, pair: [ReplicaId; 2], term: u32) -> Option<usize> {
    let half_of_voters = running_voters(dry_run.sim()).len() / 2;
    let (mut change_count, mut has_tied) = (0, false);
    for _ in 0..PHASE_BUDGET.0 {
        has_tied |= pair.iter().all(|&id| supporters(dry_run.sim(), id, term).len() as usize == half_of_voters);
        if let Some((_, leader_term)) = dry_run.sim().leader().filter(|&(_, leader_term)| leader_term >= term) {
            return (has_tied && leader_term > term).then_some(change_count);
        }
        dry_run.step().then_some(())?;
        let is_commit = false;
        change_count += usize::from(change(dry_run.sim().last_step(), is_commit).is_some());
    }
    None
}

fn commands(dry_run: &DryRun) -> Vec<Command> {
    dry_run.commands().map(|placed_command| placed_command.command).collect()
}

/// The commands that make two nodes candidates in the same term. The network then decides between them.
#[must_use]
pub fn two_candidates(session: &Session) -> Option<Vec<Command>> {
    candidate_pairs(session.sim()).into_iter().find_map(|pair| {
        let mut dry_run = DryRun::new(session);
        make_candidates(&mut dry_run, pair).map(|_| commands(&dry_run))
    })
}

/// The commands after which two candidates each get half of the votes. Chooses the tie that resolves soonest.
#[must_use]
pub fn tie_commands(session: &Session) -> Option<Vec<Command>> {
    let mut base_run = DryRun::new(session);
    if let Some(replica) = node_to_crash_for_tie(session.sim()) {
        base_run.apply(Command::Crash { replica, keep_unflushed: false }).then_some(())?;
    }
    // The order within a pair decides which candidate gets which voters.
    let ordered_pairs = candidate_pairs(base_run.sim())
        .into_iter()
        .flat_map(|[first_node, second_node]| [[first_node, second_node], [second_node, first_node]]);
    let ties = ordered_pairs.filter_map(|pair| {
        let mut dry_run = base_run.clone();
        let term = make_candidates(&mut dry_run, pair)?;
        divide_voters(&mut dry_run, pair, term)?;
        Some((changes_to_resolve(dry_run.clone(), pair, term)?, dry_run))
    });
    ties.min_by_key(|&(change_count, _)| change_count).map(|(_, dry_run)| commands(&dry_run))
}

/// The beginning of some recorded commands, if it is what [`two_candidates`] or [`tie_commands`] does to a pair of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedContest {
    pub candidates: ReplicaSet,
    /// Whether requests were delayed to divide the voters.
    pub is_tie: bool,
    /// The number of its commands.
    pub length: usize,
}

impl RecordedContest {
    /// `sim` is the cluster before the commands. The crash that makes a tie possible is not part of a contest.
    #[must_use]
    pub fn first_of(sim: Sim, commands: &[Placed]) -> Option<Self> {
        let [first, second, ..] = commands else { return None };
        let pair = [first, second].map(|placed| placed.command.place());
        let mut dry_run = DryRun::of_cluster(sim, first.at_us);
        let recorded_length = |dry_run: &DryRun| {
            let length = dry_run.commands().count();
            let unchecked = commands.get(..length)?.iter().map(|&placed| Placed { check: None, ..placed });
            unchecked.eq(dry_run.commands()).then_some(length)
        };
        let term = make_candidates(&mut dry_run, pair)?;
        let race_length = recorded_length(&dry_run)?;
        let tie_length = divide_voters(&mut dry_run, pair, term).and_then(|()| recorded_length(&dry_run));
        let length = tie_length.unwrap_or(race_length);
        Some(Self { candidates: pair.into_iter().collect(), is_tie: length > race_length, length })
    }
}
