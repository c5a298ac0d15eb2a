//! A *skip* runs the simulation at full speed until something happens, as in *Until the next election*.
//!
//! It has a limit in virtual time, after which no event runs. If it has not reached its target by then, it returns to
//! its start and says why.

use super::obstacle::{Obstacle, can_waiting_help};
use super::stepping::SEARCH_STEPS_PER_FRAME;
use crate::executor::NEVER;
use crate::milestone::Milestone;
use crate::raft::checks::{ProtocolRule, record};
use crate::report::wording;
use crate::session::{Condition, Jump, Session};
use crate::text::Notice;
use crate::tr;
use std::ops::ControlFlow;

/// The limit of a first attempt, in virtual microseconds.
const FIRST_LIMIT_US: u64 = 60_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Condition(Condition),
    /// A node applies this rule.
    Rule(&'static ProtocolRule),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Skip {
    pub target: Target,
    /// The position at which it began.
    start_position: u64,
    start_us: u64,
    limit_us: u64,
}

impl Skip {
    pub const fn new(target: Target, session: &Session) -> Self {
        Self { target, start_position: session.position(), start_us: session.playhead_us(), limit_us: FIRST_LIMIT_US }
    }

    /// The same skip from the current moment, with twice the time limit.
    pub const fn with_doubled_limit(self, session: &Session) -> Self {
        Self { limit_us: self.limit_us.saturating_mul(2), ..Self::new(self.target, session) }
    }

    const fn end_us(self) -> u64 {
        self.start_us.saturating_add(self.limit_us)
    }

    fn is_met(self, condition: Condition, session: &Session) -> bool {
        let has_reached = |is_wanted: fn(&Milestone) -> bool| {
            session.position() > self.start_position && session.milestones_at(session.position()).iter().any(is_wanted)
        };
        match condition {
            Condition::Next(Jump::Election) => has_reached(|milestone| matches!(milestone, Milestone::Won { .. })),
            Condition::Next(Jump::Commit) => has_reached(|milestone| matches!(milestone, Milestone::Committed { .. })),
            _ => session.holds(condition, self.start_position),
        }
    }

    /// Runs as many events as one animation frame allows. Returns `Break(None)` at the target or at a new safety
    /// violation, `Break(Some(_))` if the skip has failed, and otherwise `Continue`.
    ///
    /// The caller must have called [`Session::mark_place`] at the start, because a failure returns there.
    pub fn run_frame(self, session: &mut Session) -> ControlFlow<Option<Notice>> {
        let violations_before = session.sim().violations().len();
        for _ in 0..SEARCH_STEPS_PER_FRAME {
            let mut step_within_limit = || session.next_due_us() <= self.end_us() && session.step();
            let (has_stepped, has_reached_target) = match self.target {
                Target::Condition(condition) => (step_within_limit(), self.is_met(condition, session)),
                Target::Rule(rule) => {
                    let (has_stepped, checks) = record(step_within_limit);
                    (has_stepped, checks.iter().any(|check| check.rule == rule))
                }
            };
            if has_reached_target || session.sim().violations().len() > violations_before {
                // Rebuild the traces of the last steps, which the narration needs.
                session.look_back();
                return ControlFlow::Break(None);
            }
            if !has_stepped {
                session.set_playhead(self.end_us());
                let failure = self.failure(session);
                session.return_to_marked_place();
                return ControlFlow::Break(Some(failure));
            }
        }
        ControlFlow::Continue(())
    }

    /// Explains why the skip has ended without reaching its target. A session is *full* once it has the most steps that
    /// a run may have.
    fn failure(self, session: &Session) -> Notice {
        let fail_with = |sentence, can_wait| {
            let text = wording::plain(session, &sentence);
            if can_wait { Notice::NotYet(text) } else { Notice::Never(text) }
        };
        if session.position() == self.start_position && (session.is_full() || session.next_due_us() == NEVER) {
            return if session.is_full() { Notice::Full } else { Notice::NothingLeft };
        }
        if session.is_full() {
            return fail_with(tr!("skip-full"), false);
        }
        let condition = if let Target::Condition(condition) = self.target { Some(condition) } else { None };
        let (obstacle, phrases) = (Obstacle::find(session, condition, self.start_position), wording::phrases(session));
        let limit_sentence = tr!("notice-not-yet", seconds = self.limit_us / 1_000_000);
        fail_with(
            phrases.join([limit_sentence, obstacle.sentence(phrases)]),
            can_waiting_help(session, condition, obstacle),
        )
    }
}
