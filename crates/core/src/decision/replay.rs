//! Runs one event on a copy of the cluster, to recover what a run does not keep: the checks that the node made, and
//! the states between the event's inputs.

use crate::raft::checks::Check;
use crate::session::Session;
use crate::sim::{Command, EventName, HandledInput, Placed, Sim};
use std::cell::Cell;

/// How to run an event from the state before it. An event consists of tasks on a node's executor, and the user can stop
/// between them. [`Sim::tasks_into`] counts the tasks of such an unfinished event that have run.
#[derive(Clone, Copy, Debug)]
pub(super) enum Event {
    /// Performs a user's command. [`Placed`] adds its moment in the run: the step, and the number of tasks into it.
    Command(Placed),
    /// Runs only this many tasks of the next event.
    Tasks(u32),
    /// Runs the whole next event.
    Next,
}

impl Event {
    /// The event that follows a position.
    pub fn at(session: &Session, position: u64) -> Self {
        let commands = session.commands();
        commands
            .binary_search_by_key(&position, |placed| placed.step)
            .map_or(Self::Next, |index| Self::Command(commands[index]))
    }

    /// If this is a command that interrupted an event, runs the tasks that preceded it.
    fn catch_up(self, sim: &mut Sim) {
        if let Self::Command(placed) = self {
            for _ in sim.tasks_into()..placed.tasks {
                sim.step_task();
            }
        }
    }

    /// Returns whether it could run.
    pub fn run(self, sim: &mut Sim) -> bool {
        self.catch_up(sim);
        match self {
            Self::Command(placed) => sim.perform(placed).is_ok(),
            Self::Tasks(count) => (0..count).all(|_| sim.step_task()),
            Self::Next => sim.step(),
        }
    }

    /// `None` if it cannot run.
    pub fn replay(self, before: &Sim) -> Option<Vec<HandledInput>> {
        let (mut start, has_run) = (before.clone(), Cell::new(false));
        self.catch_up(&mut start);
        let inputs = start.replay_by_input(&|sim| has_run.set(self.run(sim)));
        has_run.get().then_some(inputs)
    }
}

/// One event, divided by input.
#[derive(Debug)]
pub struct Replay {
    /// Unlike [`before`](Self::before), this precedes the tasks that a command has interrupted.
    pub start: Sim,
    /// There is at least one.
    pub inputs: Vec<HandledInput>,
    pub(super) event: Event,
}

impl Replay {
    fn of(before: Sim, event: Event) -> Option<Self> {
        Some(Self { inputs: event.replay(&before)?, start: before, event })
    }

    /// What a pending event would do now. `None` if it cannot run.
    pub fn of_pending_event(session: &Session, event: EventName) -> Option<Self> {
        let before = session.sim().clone();
        let placed = Placed::manual(before.steps(), session.playhead_us(), Command::RunNow { event });
        let placed = Placed { tasks: before.tasks_into(), ..placed };
        Self::of(before, Event::Command(placed))
    }

    /// Replays the event with this number, counted from 1, or the part of it that has run.
    pub fn past(session: &Session, event_number: u64) -> Option<Self> {
        let (step, is_unfinished) = (event_number.checked_sub(1)?, event_number > session.position());
        // The session keeps one earlier state. Any other has to be rebuilt by replaying the run.
        let cached_sim = session.before().filter(|sim| (sim.steps(), sim.tasks_into()) == (step, 0));
        let before = cached_sim.cloned().or_else(|| session.after_step(step))?;
        let event = if is_unfinished { Event::Tasks(session.sim().tasks_into()) } else { Event::at(session, step) };
        Self::of(before, event)
    }

    pub fn before(&self) -> &Sim {
        &self.inputs[0].before
    }

    /// The cluster after the event. Its trace covers only the last input.
    pub fn after(&self) -> &Sim {
        self.inputs.last().map_or(&self.start, |input| &input.after)
    }

    /// The index of the input after which the event is named.
    pub fn trigger_index(&self) -> usize {
        self.inputs.iter().position(|input| input.is_trigger).unwrap_or(0)
    }

    /// The checks for all inputs, in order.
    pub fn checks(&self) -> Vec<Check> {
        self.inputs.iter().flat_map(|input| input.checks.clone()).collect()
    }

    /// The user's command, if the event is one.
    pub const fn command(&self) -> Option<Command> {
        if let Event::Command(placed) = self.event { Some(placed.command) } else { None }
    }
}
