//! Estimates how likely each [`Outcome`] of an election is, such as "node 2 wins" or "split vote", by continuing the
//! run many times with other random numbers.

use super::ballots::{Ballots, Outcome, contested_term};
use crate::explain::candidates;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::session::{Session, just_elected};
use crate::sim::{Command, Placed, Sim};
use serde::{Deserialize, Serialize};

/// The usual number of runs.
pub const RUNS: u32 = 1_000;
/// No further run starts after this many events.
const EVENTS_MAX: u64 = 2_000_000;

/// How long a run waits for an election to begin, then for it to end, and then for a leader.
#[must_use]
pub fn election_wait_limit_us(session: &Session) -> u64 {
    2 * session.base().protocol.longest_timeout_us()
}

/// The runs with one outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    pub outcome: Outcome,
    pub count: u32,
    /// The seed of the first of them.
    pub seed: u32,
    /// The winner's voters in that run, or the losing candidates.
    pub nodes: ReplicaSet,
    /// Whether all runs have these `nodes`.
    pub has_same_nodes: bool,
    /// If the outcome has no winner: how often each node, by its index, won a later term instead.
    pub next: Vec<u32>,
}

/// How often each outcome occurred. The counts of the outcomes and `no_election` add up to `runs`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shares {
    pub runs: u32,
    pub outcomes: Vec<Share>,
    /// The runs in which no election began.
    pub no_election: u32,
}

impl Shares {
    #[must_use]
    pub fn of(&self, outcome: Outcome) -> Option<&Share> {
        self.outcomes.iter().find(|share| share.outcome == outcome)
    }
}

/// One random continuation.
struct Sample<'a> {
    session: &'a Session,
    sim: Sim,
    /// The first node that was elected in this continuation, and its term.
    first_leader: Option<(ReplicaId, u32)>,
}

impl<'a> Sample<'a> {
    fn new(session: &'a Session, seed: u32) -> Self {
        let mut sim = session.sim().clone();
        let _ = sim.perform(Placed::manual(sim.steps(), session.playhead_us(), Command::Reseed { seed }));
        Self { session, sim, first_leader: None }
    }

    fn event_count(&self) -> u64 {
        self.sim.steps() - self.session.position()
    }

    /// Runs until `is_done` holds after an event, or until the time limit for waiting has passed.
    fn run_until(&mut self, mut is_done: impl FnMut(&Self) -> bool) {
        let end_us = self.sim.now_us() + election_wait_limit_us(self.session);
        while self.sim.next_due_us() <= end_us && self.event_count() < EVENTS_MAX && self.sim.step() {
            self.first_leader = self.first_leader.or_else(|| just_elected(&self.sim));
            if is_done(self) {
                break;
            }
        }
    }

    /// Runs to the end of the election in progress, or of the next one. `None` if none begins.
    fn finish_election(&mut self) -> Option<(Outcome, ReplicaSet)> {
        if contested_term(&self.sim).is_none() {
            self.run_until(|sample| sample.first_leader.is_some() || contested_term(&sample.sim).is_some());
        }
        let term = self.first_leader.map(|(_, term)| term).or_else(|| contested_term(&self.sim))?;
        let mut ballots = Ballots::new(&self.sim, term);
        // A node has won without being seen as a candidate between two events, as a sole voter does.
        if self.first_leader.is_some() {
            ballots.observe(&self.sim);
            return Some(ballots.outcome());
        }
        self.run_until(|Sample { sim, first_leader, .. }| {
            ballots.observe(sim);
            // A term without candidates is not over yet while a node in an earlier term could still become one, unless
            // a later term has been won.
            let is_behind = |id| sim.replica(id).is_some() && sim.status(id).is_some_and(|status| status.epoch < term);
            let is_term_over =
                || first_leader.is_some_and(|(_, won_term)| won_term > term) || !sim.ids().any(is_behind);
            ballots.winner.is_some() || candidates(sim, term).is_empty() && is_term_over()
        });
        Some(ballots.outcome())
    }

    fn await_leader(&mut self) -> Option<ReplicaId> {
        if self.first_leader.is_none() {
            self.run_until(|sample| sample.first_leader.is_some());
        }
        self.first_leader.map(|(id, _)| id)
    }
}

/// Counts the outcomes of up to `max_runs` continuations. Messages in flight and running timers stay. The messages'
/// remaining latencies, and all later random numbers, differ.
#[must_use]
pub fn shares(session: &Session, max_runs: u32) -> Shares {
    let (mut shares, mut total_events) = (Shares::default(), 0);
    while shares.runs < max_runs && total_events < EVENTS_MAX {
        let mut sample = Sample::new(session, shares.runs);
        if let Some((outcome, nodes)) = sample.finish_election() {
            let index = shares.outcomes.iter().position(|share| share.outcome == outcome).unwrap_or_else(|| {
                let next = vec![0; session.sim().replicas().into()];
                shares.outcomes.push(Share { outcome, count: 0, seed: shares.runs, nodes, has_same_nodes: true, next });
                shares.outcomes.len() - 1
            });
            let share = &mut shares.outcomes[index];
            share.count += 1;
            share.has_same_nodes &= share.nodes == nodes;
            if matches!(outcome, Outcome::NoWinner(_))
                && let Some(leader) = sample.await_leader()
            {
                share.next[leader.index()] += 1;
            }
        } else {
            shares.no_election += 1;
        }
        shares.runs += 1;
        total_events += sample.event_count();
    }
    shares
}

/// The continuation with a seed, up to its outcome.
pub(super) fn example(session: &Session, seed: u32) -> Option<Session> {
    let mut sample = Sample::new(session, seed);
    sample.finish_election()?;
    let mut session = session.ending_at(session.position());
    session.act_without_undo(Command::Reseed { seed }).ok()?;
    while session.position() < sample.sim.steps() && session.step() {}
    Some(session)
}
