//! Operations for steering a run from code, for example to make a chosen node win an election.
//!
//! The caller, a *strategy*, decides which timers fire and which messages arrive. A [`Driver`] performs each such
//! *move*, either on a [`Session`] or on a throwaway [`DryRun`](super::DryRun).

use super::Session;
use crate::raft::ReplicaId;
use crate::sim::{Command, EventName, FlightName, NextEvent, Sim};

/// The number of events after which a strategy gives up.
#[derive(Clone, Copy)]
pub(crate) struct Budget(pub u64);

impl Budget {
    pub const fn allows_more_after(self, event_count: u64) -> bool {
        event_count < self.0
    }
}

/// A run that a strategy can continue. A single move returns false, and changes nothing, if it is impossible.
pub(crate) trait Driver: Sized {
    fn sim(&self) -> &Sim;

    /// Performs and records a command.
    fn apply(&mut self, command: Command) -> bool;

    /// Lets the next event happen.
    fn step(&mut self) -> bool;

    fn run_now(&mut self, event: EventName) -> bool {
        self.apply(Command::RunNow { event })
    }

    /// Fires the timer that makes a node start an election.
    fn time_out(&mut self, id: ReplicaId) -> bool {
        self.sim().campaign(id).is_some_and(|event| self.run_now(event))
    }

    /// Delivers the selected messages in the order in which they are due. Their responses stay in flight.
    fn deliver_where(&mut self, is_selected: impl Fn(&Sim, FlightName) -> bool) {
        for message in in_flight(self.sim()) {
            if is_selected(self.sim(), message) {
                self.run_now(message.into());
            }
        }
    }

    fn drop_where(&mut self, is_selected: impl Fn(FlightName) -> bool) {
        for (from, to, number, is_copy) in in_flight(self.sim()).filter(|&message| is_selected(message)) {
            self.apply(Command::Drop { from, to, number, is_copy });
        }
    }

    /// Completes the slow work of the selected nodes, such as disk syncs, at once, and runs the tasks that were waiting
    /// for it. `is_selected` is asked again before each event.
    fn finish_work(&mut self, budget: Budget, is_selected: impl Fn(&Sim, ReplicaId) -> bool) {
        let next_busy_node = |sim: &Sim| sim.ids().find(|&id| is_working(sim, id) && is_selected(sim, id));
        let run_pending_work = |sim: &Sim, _| Some(Command::RunNow { event: sim.work_event(next_busy_node(sim)?)? });
        self.drive_until(budget, |driver| next_busy_node(driver.sim()).is_none(), run_pending_work);
    }

    /// Lets events happen until `is_reached` holds. `intercept` can give a command to perform instead of the next
    /// event. Returns false if the budget or the events run out first.
    fn drive_until(
        &mut self,
        budget: Budget,
        is_reached: impl Fn(&Self) -> bool,
        intercept: impl Fn(&Sim, NextEvent) -> Option<Command>,
    ) -> bool {
        for _ in 0..budget.0 {
            if is_reached(self) {
                return true;
            }
            let Some(next_event) = self.sim().next_event() else { break };
            let is_intercepted = intercept(self.sim(), next_event).is_some_and(|command| self.apply(command));
            if !is_intercepted && !self.step() {
                break;
            }
        }
        false
    }
}

/// The session's scheduled commands still happen. The moves cannot be undone.
impl Driver for Session {
    fn sim(&self) -> &Sim {
        self.sim()
    }

    fn apply(&mut self, command: Command) -> bool {
        self.act_without_undo(command).is_ok()
    }

    fn step(&mut self) -> bool {
        self.step()
    }
}

pub(super) fn is_working(sim: &Sim, id: ReplicaId) -> bool {
    sim.has_unfinished_work(id) && !sim.is_paused(id)
}

/// The messages in the order in which they are due.
pub(super) fn in_flight(sim: &Sim) -> impl Iterator<Item = FlightName> + use<> {
    sim.pending().into_iter().filter_map(|next_event| match next_event.name {
        EventName::Delivery { from, to, number, is_copy } => Some((from, to, number, is_copy)),
        _ => None,
    })
}
