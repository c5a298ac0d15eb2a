//! How often each outcome happens when the run continues with other random numbers.

use super::strategy::{candidates, open_term};
use crate::raft::ReplicaId;
use crate::session::{Session, elected};
use crate::sim::{Action, Placed, Sim};
use serde::{Deserialize, Serialize};

/// The usual number of runs.
pub const RUNS: u32 = 1_000;
/// No further run starts after this many events.
const EVENTS_MAX: u64 = 2_000_000;
/// A run waits this many of the longest timeouts for an election to begin, and as long for it to end.
const TIMEOUTS_MAX: u64 = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Winner(ReplicaId),
    NoWinner,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shares {
    pub runs: u32,
    /// The runs that each node won, by its index.
    pub wins: Vec<u32>,
    pub no_winner: u32,
    /// The runs in which no election began.
    pub no_election: u32,
}

impl Shares {
    #[must_use]
    pub fn count(&self, outcome: Outcome) -> u32 {
        match outcome {
            Outcome::Winner(id) => self.wins.get(id.index()).copied().unwrap_or(0),
            Outcome::NoWinner => self.no_winner,
        }
    }
}

/// One continuation, and the position at which it is decided.
fn sample(session: &Session, seed: u32) -> (Option<Outcome>, u64) {
    let mut sim: Sim = session.sim().clone();
    let wait_us = TIMEOUTS_MAX * session.base().protocol.longest_timeout_us();
    let (mut term, mut end_us) = (open_term(&sim), session.playhead_us() + wait_us);
    let _ = sim.perform(Placed::manual(sim.steps(), session.playhead_us(), Action::Reseed { seed }));
    while sim.next_due_us() <= end_us && sim.steps() < session.position() + EVENTS_MAX && sim.step() {
        match (term, elected(&sim)) {
            (_, Some((id, won))) if term.is_none_or(|term| term == won) => {
                return (Some(Outcome::Winner(id)), sim.steps());
            }
            (None, _) => {
                term = open_term(&sim);
                end_us = term.map_or(end_us, |_| sim.now_us() + wait_us);
            }
            (Some(term), _) => {
                let is_behind = |id| sim.replica(id).is_some() && sim.status(id).is_some_and(|it| it.epoch < term);
                if candidates(&sim, term).is_empty() && !sim.ids().any(is_behind) {
                    break;
                }
            }
        }
    }
    (term.map(|_| Outcome::NoWinner), sim.steps())
}

/// The continuations with the seeds from 0 on, within the limit of events.
fn samples(session: &Session, runs: u32) -> impl Iterator<Item = (u32, Option<Outcome>, u64)> {
    (0..runs).scan(0, |events, seed| {
        let (outcome, end) = (*events < EVENTS_MAX).then(|| sample(session, seed))?;
        *events += end - session.position();
        Some((seed, outcome, end))
    })
}

/// Messages in flight and running timers stay. Their remaining latencies, and all later random numbers, differ.
#[must_use]
pub fn shares(session: &Session, runs: u32) -> Shares {
    let mut shares = Shares { wins: vec![0; session.sim().replicas().into()], ..Shares::default() };
    for (_, outcome, _) in samples(session, runs) {
        shares.runs += 1;
        match outcome {
            Some(Outcome::Winner(id)) => shares.wins[id.index()] += 1,
            Some(Outcome::NoWinner) => shares.no_winner += 1,
            None => shares.no_election += 1,
        }
    }
    shares
}

/// The first of those runs that has an outcome.
pub(super) fn example(session: &Session, outcome: Outcome) -> Option<Session> {
    let (seed, _, end) = samples(session, RUNS).find(|&(_, found, _)| found == Some(outcome))?;
    let mut run = session.ending_at(session.position());
    run.act_without_undo(Action::Reseed { seed }).ok()?;
    while run.position() < end && run.step() {}
    Some(run)
}
