//! The challenge that ends a lesson: a goal to reach on a live cluster, with a limited set of actions.
//!
//! A challenge is stored as a run whose actions are scheduled by time, so it works with any seed. The actions before
//! `start_ms` set up the cluster. The later ones are either faults that the student has to handle, or the model
//! solution, which is removed before the student gets the run.
//!
//! - A *setting* is one of several protocol configurations, in a challenge that lets the student choose one.
//! - A *case* is the same task with other nodes in the key roles, so that a solution cannot just be copied. A run's
//!   seed identifies its case.
//! - A *turn* is the period for which the run plays after each of the student's actions.
//!
//! [`Challenge::evaluate`] examines only the run. Any valid solution therefore counts, and the page, the lesson
//! generator and the grading of assignments agree.

mod attempt;
mod check;
mod help;
mod obstacle;
mod settling;
mod tool;

pub use attempt::{Attempt, AttemptRules};
pub use check::Check;
pub use help::Help;
pub use tool::Tool;

use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, Placed, Plan};
use serde::{Deserialize, Serialize};

/// A task on a live cluster: its initial state, the goal, and the actions and time that the student may use.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Challenge {
    /// The run of each setting that the student can choose, encoded as a link. The first is the initial one.
    pub runs: Vec<String>,
    /// The seeds with which the solution succeeds and waiting does not.
    pub seeds: Vec<u64>,
    pub start_ms: u64,
    /// The time that the student has, from the start.
    pub limit_ms: u64,
    /// How long the run plays after each action.
    pub turn_ms: u64,
    /// The kinds of action that the student may use.
    pub tools: Vec<Tool>,
    /// The maximum number of actions; 0 for no limit.
    pub actions: usize,
    /// All of these must hold at once.
    pub goal: Vec<Check>,
    /// Each of these puts the goal out of reach.
    pub failures: Vec<Check>,
    /// Whether a safety violation is part of the challenge. Otherwise it is a failure.
    pub is_unsafe: bool,
    /// Whether the verdict takes the messages in flight into account. The goal must then also hold after they have
    /// arrived, and a failure counts only once they have.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub settles: bool,
    /// The index in `runs` of the setting that the model solution uses.
    pub setting: usize,
    /// The indexes of the model solution's actions in [`Run::plans`].
    pub solution: Vec<usize>,
    /// The same task with other roles and logs, each with a seed of its own. If there are cases, the fields above serve
    /// only the assignments and the attempts that predate them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cases: Vec<Self>,
    /// In a case, the numbers of the nodes that the text calls `{1}`, `{2}` and so on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub roles: Vec<u8>,
}

/// How an attempt ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Solved,
    OutOfTime,
    OutOfActions,
    /// The run has an action that the challenge does not allow.
    Forbidden,
    Violation,
    /// The check with this index in [`Challenge::failures`] holds.
    Failed(usize),
}

impl Challenge {
    pub const fn start_us(&self) -> u64 {
        self.start_ms * 1_000
    }

    pub const fn deadline_us(&self) -> u64 {
        (self.start_ms + self.limit_ms) * 1_000
    }

    /// The case and the seed for the first attempt, the second one, and so on. With `ignores_cases`, only the seeds of
    /// the challenge itself are used.
    #[must_use]
    pub fn cases_and_seeds(&self, ignores_cases: bool) -> Vec<(&Self, u64)> {
        let cases = if ignores_cases || self.cases.is_empty() { std::slice::from_ref(self) } else { &self.cases };
        cases.iter().flat_map(|case| case.seeds.iter().map(move |&seed| (case, seed))).collect()
    }

    /// The index of the first check of the goal that does not hold.
    #[must_use]
    pub fn unmet_check(&self, session: &Session) -> Option<usize> {
        self.goal.iter().position(|check| !check.holds(session, self.start_us()))
    }

    /// The run of a setting without the solution, and the solution's actions.
    fn split_off_solution(&self, setting: usize) -> Option<(Run, Vec<Plan>)> {
        let mut run = Run::from_link(self.runs.get(setting)?).ok()??;
        let mut solution = Vec::new();
        for (index, plan) in std::mem::take(&mut run.plans).into_iter().enumerate() {
            if self.solution.contains(&index) { &mut solution } else { &mut run.plans }.push(plan);
        }
        Some((run, solution))
    }

    /// The cluster as the student receives it. `None` if the file is damaged.
    #[must_use]
    pub fn start(&self, setting: usize, seed: u64) -> Option<Session> {
        let (run, _) = self.split_off_solution(setting)?;
        let mut session = Session::from_run(Run { seed, ..run }).ok()?;
        while session.next_due_us() <= self.start_us() && session.step() {}
        session.set_playhead(self.start_us());
        Some(session)
    }

    /// Plays the model solution up to its outcome.
    #[must_use]
    pub fn solve(&self, seed: u64) -> Option<(Session, Outcome)> {
        let mut session = self.start(self.setting, seed)?;
        let (_, solution) = self.split_off_solution(self.setting)?;
        for Plan { at_us, command: action } in solution {
            if let Some(outcome) = self.play(&mut session, at_us) {
                return Some((session, outcome));
            }
            // A forced timeout is stored without the timer's number, which depends on the seed.
            let action = match action {
                Command::SetTimeout { replica, .. } => Command::RunNow { event: session.sim().campaign(replica)? },
                other => other,
            };
            session.act_without_undo(action).ok()?;
        }
        let outcome = self.play_to_end(&mut session);
        Some((session, outcome))
    }

    /// The setting that a run uses.
    pub(crate) fn setting_of(&self, run: &Run) -> Option<usize> {
        (0..self.runs.len()).find(|&setting| {
            self.split_off_solution(setting).is_some_and(|(setting_run, _)| setting_run.protocol == run.protocol)
        })
    }

    /// Whether the manual actions of a run solve the challenge. They are replayed on the challenge's own cluster, so
    /// nothing else in the run can help. `None` if they cannot be replayed.
    pub fn replay(&self, run: &Run) -> Option<Outcome> {
        let mut session = self.start(self.setting_of(run)?, run.seed).filter(|_| self.seeds.contains(&run.seed))?;
        for placed in run.commands.iter().filter(|placed| is_student_action(placed)) {
            while session.position() < placed.step {
                let outcome = self.evaluate(&session);
                if outcome.is_some() || !session.step_unseen() {
                    return outcome;
                }
            }
            // The student may have acted in the middle of a step, after only some of its executor tasks had run.
            while session.position() == placed.step && session.sim().tasks_into() < placed.tasks && session.step_task()
            {
            }
            session.set_playhead(placed.at_us);
            session.act_without_undo(placed.command).ok()?;
        }
        Some(self.play_to_end(&mut session))
    }

    /// Runs until the attempt ends, or at most until `until_us`.
    pub fn play(&self, session: &mut Session, until_us: u64) -> Option<Outcome> {
        loop {
            let outcome = self.evaluate(session);
            if outcome.is_some() {
                return outcome;
            }
            if session.next_due_us() > until_us || !session.step_unseen() {
                session.set_playhead(until_us);
                return None;
            }
        }
    }

    /// Runs until the attempt ends.
    pub fn play_to_end(&self, session: &mut Session) -> Outcome {
        self.play(session, self.deadline_us()).unwrap_or(Outcome::OutOfTime)
    }

    /// The outcome at the current position; `None` while the attempt is open.
    #[must_use]
    pub fn evaluate(&self, session: &Session) -> Option<Outcome> {
        let holds = |check: &Check| check.holds(session, self.start_us());
        // There is no verdict while the setup is still playing.
        if session.playhead_us() < self.start_us() && session.next_due_us() <= self.start_us() {
            None
        } else if !manual_actions(session).all(|(at_us, action)| at_us >= self.start_us() && self.allows(action)) {
            Some(Outcome::Forbidden)
        } else if self.actions > 0 && actions_used(session) > self.actions {
            Some(Outcome::OutOfActions)
        } else if session.sim().now_us() > self.deadline_us() {
            Some(Outcome::OutOfTime)
        } else if !self.is_unsafe && !session.sim().violations().is_empty() {
            Some(Outcome::Violation)
        } else if self.goal.iter().all(holds) && self.stays_solved(session) {
            Some(Outcome::Solved)
        } else {
            // A failure may have to wait for the messages in flight; see `settles`.
            self.failures.iter().position(holds).filter(|_| !self.is_unsettled(session)).map(Outcome::Failed)
        }
    }

    #[must_use]
    pub fn allows(&self, command: Command) -> bool {
        is_uncounted(command) || Tool::of(command).is_some_and(|tool| self.tools.contains(&tool))
    }

    /// Whether the student has acted, even in an earlier visit.
    #[must_use]
    pub fn has_begun(&self, session: &Session) -> bool {
        session.commands().iter().any(is_student_action)
    }

    /// How many more actions the student may take. `None` if there is no limit.
    pub fn actions_left(&self, session: &Session) -> Option<usize> {
        (self.actions > 0).then(|| self.actions.saturating_sub(actions_used(session)))
    }
}

/// Adding a client does not count as an action, because the first write or read does it automatically.
const fn is_uncounted(command: Command) -> bool {
    matches!(command, Command::AddClient { .. })
}

/// Whether the student took this action. `NumberEntries`, which gives the initial log entries their values, is
/// excluded: it belongs to the setup, although it cannot be scheduled.
pub fn is_student_action(placed: &Placed) -> bool {
    !placed.is_planned && placed.command != Command::NumberEntries
}

/// The student's actions up to the current position, with their times.
fn manual_actions(session: &Session) -> impl Iterator<Item = (u64, Command)> {
    let past_actions =
        session.commands().iter().filter(|placed| is_student_action(placed) && placed.step < session.begun());
    past_actions.map(|placed| (placed.at_us, placed.command))
}

fn actions_used(session: &Session) -> usize {
    manual_actions(session).filter(|&(_, action)| !is_uncounted(action)).count()
}
