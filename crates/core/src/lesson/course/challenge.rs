//! The methods of a lesson in progress for steps that are [challenges](crate::lesson::challenge): tasks that the
//! student solves on a live cluster. Each such step keeps its state in an [`Attempt`].

use super::step::Prompt;
use super::{Course, Stage, StudentResponse};
use crate::lesson::challenge::{Attempt, AttemptRules, Help, Outcome};
use crate::session::Session;

impl Course {
    /// The attempt, if the current step is a challenge.
    pub fn attempt(&self) -> Option<&Attempt> {
        if let Prompt::Challenge(attempt) = &self.current_step().prompt { Some(attempt) } else { None }
    }

    /// The attempt, if the current step is the challenge that ends a lesson. Only that one is graded.
    pub fn graded_attempt(&self) -> Option<&Attempt> {
        self.attempt().filter(|_| !self.is_at_follow_up && self.story().is_none())
    }

    /// Whether the step is an open challenge that the student has to try before they can see its solution.
    pub fn withholds_solution(&self) -> bool {
        self.is_open() && self.attempt().is_some_and(Attempt::withholds_solution)
    }

    pub fn attempt_mut(&mut self) -> Option<&mut Attempt> {
        if let Prompt::Challenge(attempt) = &mut self.current_step_mut().prompt { Some(attempt) } else { None }
    }

    /// Sets up the lesson's challenge for a student, with the help that they have had so far.
    pub fn assign_challenge(&mut self, rules: AttemptRules, help: Help) {
        if let Some(step) = self.steps.last_mut()
            && let Prompt::Challenge(attempt) = &mut step.prompt
        {
            // The lesson's variant selects the first variation and seed that the student gets.
            attempt.assign(self.variant, rules, help);
            step.fill_role_placeholders();
        }
    }

    /// Updates the attempt before its run is opened. If the student has asked for the solution, that is recorded. If
    /// they are about to try, the variations whose solutions they have seen are skipped.
    pub fn prepare_challenge(&mut self) {
        match (self.stage, self.attempt_mut()) {
            // The task is on display, and the student has not responded yet.
            (Stage::Told, Some(attempt)) => attempt.skip_revealed_cases(),
            (Stage::Guessed(StudentResponse::ShowMe), Some(attempt)) => {
                attempt.help_received.record_shown_solution(attempt.seed());
            }
            _ => {}
        }
        self.steps[self.step_index].fill_role_placeholders();
    }

    /// Continues with the variation of the task and the protocol configuration that a stored run uses.
    pub fn adopt_attempt(&mut self, session: &Session) {
        if let Some(attempt) = self.attempt_mut() {
            attempt.restore_from(session);
        }
        self.steps[self.step_index].fill_role_placeholders();
    }

    /// The help that the student has had with the lesson's challenge.
    pub fn help(&self) -> Option<&Help> {
        if let Prompt::Challenge(attempt) = &self.steps.last()?.prompt { Some(&attempt.help_received) } else { None }
    }

    pub fn precedes_challenge(&self) -> bool {
        !self.precedes_follow_up() && self.steps_ahead().next().is_some_and(|index| self.steps[index].is_challenge())
    }

    /// Whether the current step is finished, and only challenges follow it.
    pub fn has_only_challenges_left(&self) -> bool {
        self.is_step_finished() && self.steps_ahead().all(|index| self.steps[index].is_challenge())
    }

    /// Evaluates the open challenge. Returns true if the attempt has just ended.
    pub fn evaluate_challenge(&mut self, session: &Session, is_paused: bool) -> bool {
        let is_open = self.is_open();
        let outcome =
            self.attempt_mut().filter(|_| is_open).and_then(|attempt| attempt.update_outcome(session, is_paused));
        if outcome == Some(Outcome::Solved) {
            self.mark_solved();
        }
        outcome.is_some()
    }
}
