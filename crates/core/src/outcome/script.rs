//! A scripted continuation of an election. It only delivers, delays or drops messages, moves timers and ends work.

use super::ballots::Ballots;
use crate::raft::{ReplicaId, Traffic, Verdict};
use crate::session::{Budget, Driver, DryRun};
use crate::sim::{Command, EventName, FlightName, Sim};

/// The budget of each phase, such as the rest of a term without a winner.
pub(super) const BUDGET: Budget = Budget(2_000);

#[derive(Clone)]
pub(super) struct Script {
    pub run: DryRun,
    pub ballots: Ballots,
}

impl Script {
    pub fn new(run: DryRun, term: u32) -> Self {
        Self { ballots: Ballots::new(run.sim(), term), run }
    }
}

impl Driver for Script {
    fn sim(&self) -> &Sim {
        self.run.sim()
    }

    fn apply(&mut self, command: Command) -> bool {
        self.run.apply(command).then(|| self.ballots.observe(self.run.sim())).is_some()
    }

    fn step(&mut self) -> bool {
        self.run.step().then(|| self.ballots.observe(self.run.sim())).is_some()
    }
}

/// Whether a message belongs to an election.
pub(super) fn is_vote(sim: &Sim, name: FlightName) -> bool {
    sim.flights().any(|(key, it)| {
        (key.from, key.to, key.number, key.is_copy) == name && it.message.summary().traffic() == Traffic::Votes
    })
}

/// A request for a vote or a pre-vote, or its response.
#[derive(Clone, Copy)]
pub(super) struct Message {
    pub event: EventName,
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub verdict: Verdict,
    pub term: u32,
}

/// Finishes the work in progress, and returns the election's messages in the order in which they are due.
pub(super) fn messages(run: &mut impl Driver) -> Vec<Message> {
    run.finish_work(BUDGET, |_, _| true);
    let mut flights: Vec<_> =
        run.sim().flights().filter(|(_, flight)| flight.message.summary().traffic() == Traffic::Votes).collect();
    flights.sort_by_key(|(key, _)| (key.at_us, key.to, key.from));
    let messages = flights.into_iter().map(|(key, flight)| Message {
        event: (key.from, key.to, key.number, key.is_copy).into(),
        from: key.from,
        to: key.to,
        verdict: flight.message.summary().verdict,
        term: flight.message.summary().epoch,
    });
    messages.collect()
}
