//! Runs one event on a copy of the cluster, and records the checks that its node makes.

use crate::raft::ReplicaId;
use crate::raft::checks::{Check, record};
use crate::session::Session;
use crate::sim::{Action, Command, EventName, Placed, Sim, What};

#[derive(Clone, Debug)]
pub struct Replay {
    pub before: Sim,
    pub after: Sim,
    pub checks: Vec<Check>,
}

impl Replay {
    /// What a pending event would do now. `None` if it cannot run.
    pub fn ahead(session: &Session, event: EventName) -> Option<Self> {
        let (before, mut after) = (session.sim().clone(), session.sim().clone());
        let command = Placed {
            tasks: before.tasks_into(),
            ..Placed::by_hand(before.steps(), session.playhead_us(), Command::RunNow { event })
        };
        let (has_run, checks) = record(|| after.apply(command).is_ok());
        has_run.then_some(Self { before, after, checks })
    }

    /// The event with this number, or the part of it that has run.
    pub fn past(session: &Session, number: u64) -> Option<Self> {
        let (step, is_open) = (number.checked_sub(1)?, number > session.position());
        let kept = session.before().filter(|sim| (sim.steps(), sim.tasks_into()) == (step, 0));
        let before = kept.cloned().or_else(|| session.after_step(step))?;
        let command = action_at(session, step).filter(|_| !is_open);
        let mut after = before.clone();
        // A command that interrupts an event starts a new trace, so the tasks before it are not its own.
        for _ in 0..command.map_or(0, |placed| placed.tasks) {
            after.step_task();
        }
        let (_, checks) = record(|| match command {
            Some(placed) => after.perform(placed).is_ok(),
            None if is_open => (0..session.sim().tasks_into()).all(|_| after.step_task()),
            None => after.step(),
        });
        Some(Self { before, after, checks })
    }
}

fn action_at(session: &Session, step: u64) -> Option<Placed<Action>> {
    let actions = session.actions();
    actions.binary_search_by_key(&step, |placed| placed.step).ok().map(|index| actions[index])
}

/// The state before the last event, and the checks made in it.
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
        let Replay { before, after, checks } = Replay::past(session, session.begun())?;
        debug_assert_eq!(after.digests(), session.digests(), "the replay reaches the current state");
        let task = after.last_step().iter().find(|event| matches!(event.what, What::Task { .. }));
        let command = action_at(session, before.steps()).filter(|_| !session.is_open() && !checks.is_empty());
        let node = task.map(|event| event.replica).or(command.map(|placed| placed.command.place()));
        Some(Self { before, node, checks })
    }
}
