//! Replays the last event to find the state before it and the checks made in it.

use crate::raft::ReplicaId;
use crate::raft::checks::{Check, record};
use crate::session::Session;
use crate::sim::{Sim, What};

#[derive(Clone, Debug)]
pub struct Transition {
    pub before: Sim,
    /// The node that ran tasks in the event.
    pub node: Option<ReplicaId>,
    pub checks: Vec<Check>,
}

impl Transition {
    /// The last event, or the part of it that has run; `None` at the start of a run.
    #[must_use]
    pub fn last(session: &Session) -> Option<Self> {
        let step = session.begun().checked_sub(1)?;
        let kept = session.before().filter(|sim| (sim.steps(), sim.tasks_into()) == (step, 0));
        let before = kept.cloned().or_else(|| session.after_step(step))?;
        let commands = session.actions();
        let command = commands.binary_search_by_key(&step, |placed| placed.step).ok().map(|index| commands[index]);
        let command = command.filter(|_| !session.is_open());
        let mut sim = before.clone();
        // A command that interrupts an event starts a new trace, so the tasks before it are not its own.
        for _ in 0..command.map_or(0, |placed| placed.tasks) {
            sim.step_task();
        }
        let (_, checks) = record(|| match command {
            Some(placed) => sim.perform(placed).is_ok(),
            None if session.is_open() => (0..session.sim().tasks_into()).all(|_| sim.step_task()),
            None => sim.step(),
        });
        debug_assert_eq!(sim.digests(), session.digests(), "the replay reaches the current state");
        let node =
            sim.last_step().iter().find(|event| matches!(event.what, What::Task { .. })).map(|event| event.replica);
        let node = node.or(command.filter(|_| !checks.is_empty()).map(|placed| placed.command.place()));
        Some(Self { before, node, checks })
    }
}
