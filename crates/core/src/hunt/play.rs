//! Replays a run with modified actions, to check whether it still reproduces a violation or a condition.

use crate::executor::NEVER;
use crate::scenario::{Run, validate_action};
use crate::session::{Condition, Session};
use crate::sim::{Action, Placed, Property, Sim};

/// The violation or the condition with which a run ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchFinding {
    /// The last event violated a safety property.
    Broken(Property),
    /// A condition holds after the last event, and did not before.
    Holds(Condition),
}

/// A run that ends right after the event that violates a property or meets a condition.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct FoundRun {
    /// The violated property or the condition that the run demonstrates.
    pub shows: SearchFinding,
    pub run: Run,
}

impl FoundRun {
    #[must_use]
    pub const fn new(shows: SearchFinding, run: Run) -> Self {
        Self { shows, run }
    }

    /// The run of a session up to its first violation, if it has one.
    #[must_use]
    pub fn here(session: &Session) -> Option<Self> {
        let broken = session.sim().violations().first()?;
        let mut record = session.run();
        record.commands.retain(|placed| placed.step < broken.step);
        record.plans.clear();
        Some(Self { shows: SearchFinding::Broken(broken.property), run: Run { position: broken.step, ..record } })
    }
}

/// An action and its time. It is performed after `events_at_instant` of the events that are due at `at_us`.
#[derive(Clone, Copy, Debug)]
pub struct TimedAction {
    pub at_us: u64,
    pub events: u32,
    pub command: Action,
}

/// A replay in progress, with the number of events that have happened at the current time.
pub struct Player {
    pub sim: Sim,
    events: u32,
}

impl Player {
    /// Starts a replay without the run's actions. Returns `None` if the settings are invalid.
    pub fn new(record: &Run) -> Option<Self> {
        Some(Self { sim: Session::from_run(record.at_start(record.seed)).ok()?.sim().clone(), events: 0 })
    }

    fn step(&mut self) -> bool {
        let before_us = self.sim.now_us();
        let has_stepped = self.sim.step();
        self.events = if self.sim.now_us() == before_us { self.events + 1 } else { 1 };
        has_stepped
    }

    fn is_time_for(&self, act: &TimedAction) -> bool {
        let now_us = self.sim.now_us();
        act.at_us < now_us.max(self.sim.next_due_us()) || act.at_us == now_us && act.events <= self.events
    }

    /// Performs the next action if it is due, or else runs the next event. An impossible action is skipped. Returns
    /// false if no action or event remains.
    pub fn perform_or_step<'a>(
        &mut self,
        replicas: u8,
        acts: &mut std::iter::Peekable<impl Iterator<Item = &'a TimedAction>>,
        done: &mut Vec<Placed<Action>>,
    ) -> bool {
        let Some(act) = acts.next_if(|act| self.is_time_for(act)) else {
            return self.sim.next_due_us() < NEVER && self.step();
        };
        let placed = Placed::manual(self.sim.steps(), act.at_us.max(self.sim.now_us()), act.command);
        if validate_action("", &act.command, replicas).is_ok() && self.sim.perform(placed).is_ok() {
            done.push(placed);
        }
        true
    }
}

/// The run up to the first step after which a condition holds, if there is such a step.
pub fn run_until_condition(record: &Run, condition: Condition) -> Option<FoundRun> {
    let mut session = Session::from_run(Run { position: 0, ..record.clone() }).ok()?;
    while session.position() < record.position && session.step_unseen() {
        if session.holds(condition, 0) {
            let position = session.position();
            let mut record = record.clone();
            record.commands.retain(|placed| placed.step < position);
            return Some(FoundRun { shows: SearchFinding::Holds(condition), run: Run { position, ..record } });
        }
    }
    None
}

/// The actions of a run, with their times.
pub fn timed_actions(record: &Run) -> Vec<TimedAction> {
    let mut player = Player::new(record).expect("the run can be opened");
    let act = |placed: &Placed<Action>| {
        while player.sim.steps() < placed.step && player.step() {}
        player.sim.perform(*placed).expect("it was possible then");
        TimedAction { at_us: placed.at_us, events: player.events, command: placed.command }
    };
    record.commands.iter().map(act).collect()
}

/// Replays `actions` at their times for at most `events_max` events. Returns the resulting run if it reproduces
/// `finding`.
pub fn play(record: &Run, acts: &[TimedAction], shows: SearchFinding, most: u64) -> Option<FoundRun> {
    let mut player = Player::new(record)?;
    let (mut acts, mut commands) = (acts.iter().peekable(), Vec::new());
    let ends = |sim: &Sim| match shows {
        SearchFinding::Broken(property) => sim.violations().iter().any(|violation| violation.property == property),
        SearchFinding::Holds(_) => false,
    };
    while player.sim.steps() < most
        && !ends(&player.sim)
        && player.perform_or_step(record.replicas, &mut acts, &mut commands)
    {}
    let record = Run { commands, position: player.sim.steps(), ..record.at_start(record.seed) };
    match shows {
        SearchFinding::Broken(_) => ends(&player.sim).then_some(FoundRun { shows, run: record }),
        SearchFinding::Holds(condition) => run_until_condition(&record, condition),
    }
}

/// Whether the result depends on a rule change, that is, the same actions do not reproduce it under the unchanged
/// protocol.
pub fn depends_on_rule_change(found: &FoundRun) -> bool {
    let mut record = found.run.clone();
    record.protocol.clear_changes();
    play(&record, &timed_actions(&found.run), found.shows, found.run.position).is_none()
}
