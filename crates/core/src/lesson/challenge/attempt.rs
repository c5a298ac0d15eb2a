//! A student's attempt at a [challenge](super), the task on a live cluster that ends a lesson.
//!
//! An [`Attempt`] selects the version of the task that the student gets, tracks hints, and notices when the student has
//! succeeded or failed. The cluster itself is a [`Session`], which the caller owns.
//!
//! A *case* is one version of the task, with other nodes in the key roles. Each retry begins a new *round*, which has
//! the next case or seed.

use super::{Challenge, Help, Outcome, is_student_action};
use crate::executor::NEVER;
use crate::session::Session;

/// The fewest steps in which a student can use up the time of a challenge.
const STEPS_PER_LIMIT: u64 = 10;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    /// The [case](Challenge::cases) that the student is working on, or the challenge itself if no cases are used.
    pub challenge: Challenge,
    seed: u64,
    /// The challenge with all its cases.
    full_challenge: Challenge,
    rules: AttemptRules,
    /// Whether the student has acted, in any round.
    has_tried: bool,
    /// Whether the student has chosen the setting of this round. That counts as acting once it has played to an outcome.
    has_chosen_setting: bool,
    /// Selects one of [`Challenge::cases_and_seeds`].
    round: usize,
    pub help_received: Help,
    /// The protocol configuration that the student has chosen, as an index into [`Challenge::runs`].
    pub setting_index: usize,
    /// The number of the hint on display, from 1; 0 if none is shown.
    pub hint_number: usize,
    failure: Option<Failure>,
}

/// How an assignment restricts its challenges. Outside an assignment, neither applies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AttemptRules {
    /// Whether the student always gets the original task. Assignments that were created without cases need this.
    pub ignores_cases: bool,
    /// Whether the student has to try before they can see a solution.
    pub must_try_first: bool,
}

/// A failed attempt stays failed while the run continues. Rewinding or undoing an action reopens it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Failure {
    outcome: Outcome,
    /// The position of the run at which the attempt failed.
    position: u64,
    /// See [`Attempt::obstacle_position`].
    obstacle_position: Option<u64>,
    /// The number of the student's actions.
    action_count: usize,
    /// The index of the first check of the goal that did not hold.
    unmet_check: Option<usize>,
}

fn has_action(session: &Session) -> bool {
    session.commands().iter().any(is_student_action)
}

/// Identifies an attempt by its cluster and the student's actions, wherever the playhead is.
fn checksum(session: &Session) -> u32 {
    const CRC: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);
    let mut run = session.run().rewound();
    run.commands = session.commands().iter().copied().filter(is_student_action).collect();
    CRC.checksum(run.to_link().as_bytes())
}

impl Attempt {
    pub fn new(challenge: Challenge, round: usize) -> Self {
        let mut attempt = Self { full_challenge: challenge.clone(), challenge, round, ..Self::default() };
        attempt.select_round(round, attempt.rules.ignores_cases);
        attempt
    }

    /// Switches to the case and seed of a round. After the last round, they repeat.
    fn select_round(&mut self, round: usize, ignores_cases: bool) {
        let rounds = self.full_challenge.cases_and_seeds(ignores_cases);
        if let Some((challenge, seed)) = round.checked_rem(rounds.len()).map(|index| rounds[index]) {
            (self.challenge, self.seed, self.round) = (challenge.clone(), seed, round);
        }
    }

    /// Switches to the round with this seed, which is sought among the cases first, and then in the original task.
    fn select_seed(&mut self, seed: u64) {
        for ignores_cases in [false, true] {
            if let Some(round) = self
                .full_challenge
                .cases_and_seeds(ignores_cases)
                .iter()
                .position(|&(_, round_seed)| round_seed == seed)
            {
                return self.select_round(round, ignores_cases);
            }
        }
    }

    pub const fn seed(&self) -> u64 {
        self.seed
    }

    pub const fn has_cases(&self) -> bool {
        !self.full_challenge.cases.is_empty()
    }

    /// Sets up the attempt for a student, with the help that they have had so far.
    pub fn assign(&mut self, round: usize, rules: AttemptRules, help_received: Help) {
        (self.rules, self.help_received, self.has_tried) = (rules, help_received, false);
        self.has_chosen_setting = false;
        self.select_round(round, rules.ignores_cases);
        self.skip_revealed_cases();
    }

    /// Whether the student cannot see a solution yet. A failure or a solution from an earlier visit counts as a try.
    pub const fn withholds_solution(&self) -> bool {
        let has_tried_before = self.help_received.failures() > 0 || !self.help_received.shown.is_empty();
        self.rules.must_try_first && !self.has_tried && !has_tried_before
    }

    /// Moves on to a case whose solution has not been shown, if one is left.
    pub fn skip_revealed_cases(&mut self) {
        for _ in 0..self.full_challenge.cases.len() {
            if self.help_received.shown.contains(&self.seed) {
                self.select_round(self.round + 1, self.rules.ignores_cases);
            }
        }
    }

    /// Returns to the case whose solution was shown last.
    pub fn return_to_revealed_case(&mut self) {
        if let Some(&seed) = self.help_received.shown.last() {
            self.select_seed(seed);
        }
    }

    /// Shows the next hint, or hides the last one.
    pub fn show_next_hint(&mut self, hint_count: usize) {
        self.hint_number = (self.hint_number + 1) % (hint_count + 1);
        self.help_received.hints = self.help_received.hints.max(self.hint_number);
    }

    /// The cluster as the student receives it.
    pub fn start(&self) -> Option<Session> {
        self.challenge.start(self.setting_index, self.seed())
    }

    /// The solution's run, positioned at the start of the challenge. The rest of the solution is already recorded.
    pub fn solution(&self) -> Option<Session> {
        let start_position = self.challenge.start(self.challenge.setting, self.seed())?.position();
        let (mut session, _) = self.challenge.solve(self.seed())?;
        session.seek(start_position);
        // Rebuilds the recent events that the page displays.
        session.look_back();
        Some(session)
    }

    /// Starts again with the setting that the student has chosen.
    pub const fn choose_setting(&mut self, setting_index: usize) {
        self.restart_with(setting_index);
        self.has_chosen_setting = true;
    }

    /// Starts again with the given setting and the same seed.
    pub const fn restart_with(&mut self, setting_index: usize) {
        (self.setting_index, self.failure) = (setting_index, None);
    }

    /// Starts again with the next case or seed. The hint is hidden, because it could give the new case away.
    pub fn retry(&mut self) {
        self.select_round(self.round + 1, self.rules.ignores_cases);
        (self.hint_number, self.has_chosen_setting) = (0, false);
        self.restart_with(0);
    }

    /// Takes the seed and the setting from a stored attempt.
    pub fn restore_from(&mut self, session: &Session) {
        self.select_seed(session.base().seed);
        self.setting_index = self.challenge.setting_of(session.base()).unwrap_or(0);
        self.has_chosen_setting = self.setting_index > 0;
        self.has_tried |= has_action(session);
    }

    /// Whether the student has acted or chosen a setting in this run. Until then, its outcome counts for nothing.
    pub fn is_begun(&self, session: &Session) -> bool {
        self.has_chosen_setting || has_action(session)
    }

    /// The time at which one step ends at the latest, so that no single press runs out the clock.
    pub fn step_end_us(&self, session: &Session) -> u64 {
        session.playhead_us().max(self.challenge.start_us()) + self.challenge.limit_ms * 1_000 / STEPS_PER_LIMIT
    }

    pub fn failure(&self) -> Option<Outcome> {
        self.failure.map(|failure| failure.outcome)
    }

    /// The position after the decision that best explains a failed attempt, such as a rejected vote. It is only sought
    /// if the student ran out of time or actions.
    pub fn obstacle_position(&self) -> Option<u64> {
        self.failure?.obstacle_position
    }

    /// The index of the first check of the goal that does not hold, or did not when the attempt failed.
    pub fn unmet_check(&self, session: &Session) -> Option<usize> {
        self.failure.map_or_else(|| self.challenge.unmet_check(session), |failure| failure.unmet_check)
    }

    /// Evaluates the run, and returns the outcome if it is new. While the run `is_paused`, an attempt also fails if no
    /// action is left and waiting would not solve it.
    pub fn update_outcome(&mut self, session: &Session, is_paused: bool) -> Option<Outcome> {
        self.has_tried |= has_action(session);
        let (position, action_count) =
            (session.position(), session.commands().iter().filter(|action| is_student_action(action)).count());
        // The attempt reopens if the student undoes an action, or rewinds to before both the failure and its obstacle.
        // If they ran out of actions, rewinding must also give one back.
        self.failure.take_if(|failure| {
            let is_rewound = position < failure.position
                && failure.obstacle_position.is_none_or(|obstacle_position| position < obstacle_position);
            let is_still_stuck =
                failure.outcome == Outcome::OutOfActions && self.challenge.actions_left(session) == Some(0);
            action_count < failure.action_count || is_rewound && !is_still_stuck
        });
        if self.failure.is_some() {
            return None;
        }
        let is_stuck = || {
            is_paused
                && self.challenge.actions_left(session) == Some(0)
                && self.challenge.play_to_end(&mut session.clone()) != Outcome::Solved
        };
        let outcome = self.challenge.evaluate(session).or_else(|| is_stuck().then_some(Outcome::OutOfActions))?;
        let has_run_out = matches!(outcome, Outcome::OutOfActions | Outcome::OutOfTime);
        let obstacle_position = has_run_out.then(|| self.challenge.obstacle_position(session)).flatten();
        self.failure = (outcome != Outcome::Solved).then_some(Failure {
            outcome,
            position,
            obstacle_position,
            action_count,
            unmet_check: self.challenge.unmet_check(session),
        });
        if outcome != Outcome::Solved && self.is_begun(session) {
            self.help_received.record_failure(checksum(session));
        }
        Some(outcome)
    }

    /// The position to which the run plays after the student has acted. That is normally [`Challenge::turn_ms`] later.
    ///
    /// The run plays further, to the outcome, if waiting is enough to reach the goal, or if a failure only awaits
    /// messages in flight. A newly chosen setting also plays to its outcome, unless the challenge limits the number of
    /// actions.
    pub fn turn_end(&self, session: &Session) -> u64 {
        let Challenge { actions: actions_max, turn_ms, .. } = self.challenge;
        // 0 means no limit. If there is nothing to undo, the student has only chosen a setting.
        let is_new_setting = actions_max == 0 && session.to_undo().is_none();
        let until_us = if is_new_setting { NEVER } else { session.playhead_us() + turn_ms * 1_000 };
        let mut lookahead = session.clone();
        let outcome = self.challenge.play(&mut lookahead, until_us);
        let turn_end_position = lookahead.position();
        if outcome.is_some() {
            return turn_end_position;
        }
        let is_failing = self.challenge.failures.iter().any(|check| check.holds(&lookahead, self.challenge.start_us()));
        if self.challenge.play_to_end(&mut lookahead) == Outcome::Solved || is_failing {
            lookahead.position()
        } else {
            turn_end_position
        }
    }
}
