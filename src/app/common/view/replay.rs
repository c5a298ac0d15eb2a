//! Runs one event on a copy of the cluster, and records each [`Check`] of a protocol rule that its node makes. The
//! inspector and the *Rules* tab use this to say why a node did something, or what it would do.

use crate::decision::{Decision, Departure};
use crate::label;
use crate::raft::ReplicaId;
use crate::raft::checks::{Check, record};
use crate::session::Session;
use crate::sim::{Action, Command, EventName, Placed, Sim, TraceEventKind};

/// How to run an event from the state before it. An event consists of tasks on a node's executor, and the user can stop
/// between them. [`Sim::tasks_into`] counts the tasks of such an unfinished event that have run.
#[derive(Clone, Copy, Debug)]
enum Event {
    /// Performs a user's action. [`Placed`] adds its moment in the run: the step, and the number of tasks into it.
    Action(Placed<Action>),
    /// Runs only this many tasks of the next event.
    Tasks(u32),
    /// Runs the whole next event.
    Next,
}

impl Event {
    /// Returns whether it could run, and its checks.
    fn run(self, sim: &mut Sim) -> (bool, Vec<Check>) {
        if let Self::Action(placed_action) = self {
            // If the action interrupted an event, first run the tasks that preceded it, without recording checks.
            for _ in sim.tasks_into()..placed_action.tasks {
                sim.step_task();
            }
        }
        record(|| match self {
            Self::Action(placed_action) => sim.perform(placed_action).is_ok(),
            Self::Tasks(count) => (0..count).all(|_| sim.step_task()),
            Self::Next => sim.step(),
        })
    }
}

/// The cluster before and after one event, and the checks made in it.
#[derive(Clone, Debug)]
pub struct Replay {
    pub before: Sim,
    pub after: Sim,
    pub checks: Vec<Check>,
    event: Event,
}

impl Replay {
    /// Runs the event. The flag says whether it could run.
    fn of(before: Sim, event: Event) -> (Self, bool) {
        let mut after = before.clone();
        let (has_run, checks) = event.run(&mut after);
        (Self { before, after, checks, event }, has_run)
    }

    /// What a pending event would do now. `None` if it cannot run.
    pub fn of_pending_event(session: &Session, event: EventName) -> Option<Self> {
        let before = session.sim().clone();
        let command = Command::RunNow { event };
        let placed_action =
            Placed { tasks: before.tasks_into(), ..Placed::by_hand(before.steps(), session.playhead_us(), command) };
        let (replay, has_run) = Self::of(before, Event::Action(placed_action.into()));
        has_run.then_some(replay)
    }

    /// Replays the event with this number, counted from 1, or the part of it that has run.
    pub fn past(session: &Session, event_number: u64) -> Option<Self> {
        let (step, is_unfinished) = (event_number.checked_sub(1)?, event_number > session.position());
        // The session keeps one earlier state. Any other has to be rebuilt by replaying the run.
        let cached_sim = session.before().filter(|sim| (sim.steps(), sim.tasks_into()) == (step, 0));
        let before = cached_sim.cloned().or_else(|| session.after_step(step))?;
        let event = if is_unfinished {
            Event::Tasks(session.sim().tasks_into())
        } else {
            action_at(session, step).map_or(Event::Next, Event::Action)
        };
        let (replay, _) = Self::of(before, event);
        Some(replay)
    }

    /// The decision that the checks amount to, such as granting a vote.
    pub fn decision(&self) -> Option<Decision> {
        Decision::of(&self.after, self.checks.clone())
    }

    /// What `node` would have done under the standard rules, as a sentence, if that is something else.
    pub fn standard_behaviour(&self, session: &Session, node: ReplicaId) -> Option<String> {
        let (states, decision) = ([&self.before, &self.after], self.decision());
        let departure = Departure::of_event(session, states, node, decision.as_ref(), |sim| _ = self.event.run(sim))?;
        Some(label!(match departure {
            Departure::DoesNotAccept => "departure-does-not-accept",
            Departure::Accepts => "departure-accepts",
            Departure::DoesNotWin => "departure-does-not-win",
            Departure::Wins => "departure-wins",
            Departure::CommitsLess => "departure-commits-less",
            Departure::CommitsMore => "departure-commits-more",
            Departure::CountsOthers => "departure-counts-others",
            Departure::ActsDifferently => "departure-acts-differently",
        }))
    }
}

fn action_at(session: &Session, step: u64) -> Option<Placed<Action>> {
    let actions = session.actions();
    actions.binary_search_by_key(&step, |placed_action| placed_action.step).ok().map(|index| actions[index])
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
        let Replay { before, after, checks, .. } = Replay::past(session, session.begun())?;
        debug_assert_eq!(after.digests(), session.digests(), "the replay reaches the current state");
        let task_event = after.last_step().iter().find(|event| matches!(event.what, TraceEventKind::Task { .. }));
        // An action can make checks without running a task. The node is then the one at which the action took place.
        let checked_action = action_at(session, before.steps()).filter(|_| !session.is_open() && !checks.is_empty());
        let node =
            task_event.map(|event| event.replica).or(checked_action.map(|placed_action| placed_action.command.place()));
        Some(Self { before, node, checks })
    }
}
