//! Replays a run with modified commands, to check whether it still reproduces a violation or a condition.

use crate::executor::NEVER;
use crate::scenario::{Run, validate_command};
use crate::session::{Condition, Session};
use crate::sim::{Command, Placed, Property, Sim};

/// The violation or the condition with which a run ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchFinding {
    /// The last event violated a safety property.
    Violation(Property),
    /// A condition holds after the last event, and did not before.
    Holds(Condition),
}

/// A run that ends right after the event that violates a property or meets a condition.
#[derive(Clone, Debug)]
pub struct FoundRun {
    /// The violated property or the condition that the run demonstrates.
    pub finding: SearchFinding,
    pub run: Run,
}

impl FoundRun {
    #[must_use]
    pub const fn new(finding: SearchFinding, run: Run) -> Self {
        Self { finding, run }
    }

    /// The run of a session up to its first violation, if it has one.
    #[must_use]
    pub fn here(session: &Session) -> Option<Self> {
        let violation = session.sim().violations().first()?;
        let mut run = session.run();
        run.commands.retain(|placed| placed.step < violation.step);
        // Commands that are scheduled for later are not needed.
        run.plans.clear();
        Some(Self {
            finding: SearchFinding::Violation(violation.property),
            run: Run { position: violation.step, ..run },
        })
    }
}

/// A command that is tied to a time instead of a step, so that it keeps its timing when other commands are removed.
/// Several events can be due at `at_us`, and the command is performed after `events_at_instant` of them.
#[derive(Clone, Copy, Debug)]
pub struct TimedCommand {
    pub at_us: u64,
    pub events_at_instant: u32,
    pub command: Command,
}

/// A replay in progress, with the number of events that have happened at the current time.
pub struct Player {
    pub sim: Sim,
    events_at_instant: u32,
}

impl Player {
    /// Starts a replay without the run's commands. Returns `None` if the settings are invalid.
    pub fn new(run: &Run) -> Option<Self> {
        Some(Self { sim: Session::from_run(run.at_start(run.seed)).ok()?.sim().clone(), events_at_instant: 0 })
    }

    fn step(&mut self) -> bool {
        let before_us = self.sim.now_us();
        let has_stepped = self.sim.step();
        self.events_at_instant = if self.sim.now_us() == before_us { self.events_at_instant + 1 } else { 1 };
        has_stepped
    }

    /// Whether a command comes before the next event: its time is earlier, or it is now and enough events of this
    /// instant have run.
    fn is_time_for(&self, timed: &TimedCommand) -> bool {
        let now_us = self.sim.now_us();
        timed.at_us < now_us.max(self.sim.next_due_us())
            || timed.at_us == now_us && timed.events_at_instant <= self.events_at_instant
    }

    /// Performs the next command if it is due, or else runs the next event. An impossible command is skipped. Returns
    /// false if no command or event remains.
    pub fn perform_or_step<'a>(
        &mut self,
        replica_count: u8,
        commands: &mut std::iter::Peekable<impl Iterator<Item = &'a TimedCommand>>,
        performed_commands: &mut Vec<Placed>,
    ) -> bool {
        let Some(timed) = commands.next_if(|timed| self.is_time_for(timed)) else {
            return self.sim.next_due_us() < NEVER && self.step();
        };
        let placed = Placed::manual(self.sim.steps(), timed.at_us.max(self.sim.now_us()), timed.command);
        // The command may name a node that has been removed. The empty string would only label the error.
        if validate_command("", &timed.command, replica_count).is_ok() && self.sim.perform(placed).is_ok() {
            performed_commands.push(placed);
        }
        true
    }
}

/// The run up to the first step after which a condition holds, if there is such a step.
pub fn run_until_condition(run: &Run, condition: Condition) -> Option<FoundRun> {
    let mut session = Session::from_run(Run { position: 0, ..run.clone() }).ok()?;
    while session.position() < run.position && session.step_unseen() {
        // A condition that asks whether something has happened looks at all events since step 0.
        if session.holds(condition, 0) {
            let position = session.position();
            let mut run = run.clone();
            run.commands.retain(|placed| placed.step < position);
            return Some(FoundRun { finding: SearchFinding::Holds(condition), run: Run { position, ..run } });
        }
    }
    None
}

/// The commands of a run, with their times.
pub fn timed_commands(run: &Run) -> Vec<TimedCommand> {
    let mut player = Player::new(run).expect("the run can be opened");
    let perform_and_time = |placed: &Placed| {
        while player.sim.steps() < placed.step && player.step() {}
        player.sim.perform(*placed).expect("it was possible then");
        TimedCommand { at_us: placed.at_us, events_at_instant: player.events_at_instant, command: placed.command }
    };
    run.commands.iter().map(perform_and_time).collect()
}

/// Replays `commands` at their times for at most `events_max` events. Returns the resulting run if it reproduces
/// `finding`.
pub fn play(run: &Run, commands: &[TimedCommand], finding: SearchFinding, events_max: u64) -> Option<FoundRun> {
    let mut player = Player::new(run)?;
    let (mut commands, mut performed) = (commands.iter().peekable(), Vec::new());
    let is_violated = |sim: &Sim| match finding {
        SearchFinding::Violation(property) => sim.violations().iter().any(|violation| violation.property == property),
        SearchFinding::Holds(_) => false,
    };
    while player.sim.steps() < events_max
        && !is_violated(&player.sim)
        && player.perform_or_step(run.replicas, &mut commands, &mut performed)
    {}
    let run = Run { commands: performed, position: player.sim.steps(), ..run.at_start(run.seed) };
    match finding {
        SearchFinding::Violation(_) => is_violated(&player.sim).then_some(FoundRun { finding, run }),
        SearchFinding::Holds(condition) => run_until_condition(&run, condition),
    }
}

/// Whether the result depends on a rule change, that is, the same commands do not reproduce it under the unchanged
/// protocol.
pub fn depends_on_rule_change(found_run: &FoundRun) -> bool {
    let mut run = found_run.run.clone();
    run.protocol.clear_changes();
    play(&run, &timed_commands(&found_run.run), found_run.finding, found_run.run.position).is_none()
}
