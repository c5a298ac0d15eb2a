//! Shared tools for steering an election to a chosen outcome, to show that this outcome is possible.
//!
//! A [`Script`] only changes the timing: it delivers, delays or drops messages, moves timers, and completes disk syncs
//! and other work early.

use super::ballots::Ballots;
use crate::order::Order;
use crate::raft::{ReplicaId, Traffic, Verdict};
use crate::session::{Budget, Driver, DryRun};
use crate::sim::{Command, EventName, FlightName, Sim};

/// How many events each phase of a script may take, such as the rest of a term without a winner.
pub(super) const PHASE_BUDGET: Budget = Budget(2_000);

/// A throwaway copy of the cluster, with a tally of one term's votes that is updated after each step.
#[derive(Clone)]
pub(super) struct Script {
    pub dry_run: DryRun,
    pub ballots: Ballots,
}

impl Script {
    pub fn new(dry_run: DryRun, term: u32) -> Self {
        Self { ballots: Ballots::new(dry_run.sim(), term), dry_run }
    }
}

impl Driver for Script {
    fn sim(&self) -> &Sim {
        self.dry_run.sim()
    }

    fn apply(&mut self, command: Command) -> bool {
        self.dry_run.apply(command).then(|| self.ballots.observe(self.dry_run.sim())).is_some()
    }

    fn step(&mut self) -> bool {
        self.dry_run.step().then(|| self.ballots.observe(self.dry_run.sim())).is_some()
    }
}

/// Whether a message belongs to an election.
pub(super) fn is_vote_message(sim: &Sim, flight_name: FlightName) -> bool {
    sim.flights().any(|(key, flight)| {
        (key.from, key.to, key.number, key.is_copy) == flight_name
            && flight.message.summary().traffic() == Traffic::Votes
    })
}

/// A request for a vote or a pre-vote, or its response.
#[derive(Clone, Copy)]
pub(super) struct VoteMessage {
    /// The event that delivers it.
    pub delivery_event: EventName,
    pub from: ReplicaId,
    pub to: ReplicaId,
    /// Whether it is a request, a granted vote or a rejection.
    pub verdict: Verdict,
    pub term: u32,
}

/// Completes the nodes' disk syncs and other work, which may release messages. Then returns the election's messages in
/// the order in which they are due.
pub(super) fn flush_vote_messages(driver: &mut impl Driver) -> Vec<VoteMessage> {
    driver.finish_work(PHASE_BUDGET, |_, _| true);
    let mut flights: Vec<_> =
        driver.sim().flights().filter(|(_, flight)| flight.message.summary().traffic() == Traffic::Votes).collect();
    flights.order_by_key(|(key, _)| (key.at_us, key.to, key.from));
    let messages = flights.into_iter().map(|(key, flight)| VoteMessage {
        delivery_event: (key.from, key.to, key.number, key.is_copy).into(),
        from: key.from,
        to: key.to,
        verdict: flight.message.summary().verdict,
        term: flight.message.summary().epoch,
    });
    messages.collect()
}

/// Delivers the selected ones of the election's messages at once. Any responses to them are not delivered.
pub(super) fn deliver_vote_messages(driver: &mut impl Driver, is_selected: impl Fn(&VoteMessage) -> bool) {
    for message in flush_vote_messages(driver).into_iter().filter(is_selected) {
        driver.run_now(message.delivery_event);
    }
}
