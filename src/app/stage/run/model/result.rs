//! Tells whether the result of a student's action is still to come, so that a task is not judged too early. This
//! affects only what the page says, and never a grade.

use super::context::RunContext;
use crate::lesson::challenge::Outcome;
use crate::lesson::{Stage, StudentResponse};
use crate::raft::{Payload, Replica};
use crate::session::Session;
use crate::sim::Sim;

/// How many events are searched for a result.
const LOOKAHEAD_STEPS: usize = 200;

/// The first position, from the present on, at which a condition holds if nobody acts.
fn position_where(session: &Session, holds: impl Fn(&Session) -> bool) -> Option<u64> {
    let mut lookahead = session.detached();
    for _ in 0..LOOKAHEAD_STEPS {
        if holds(&lookahead) {
            return Some(lookahead.position());
        }
        lookahead.step_unseen();
    }
    None
}

/// Whether the leader's log ends with a configuration that is not committed.
fn is_changing_members(sim: &Sim) -> bool {
    let Some(log) = sim.leader().and_then(|(id, _)| sim.replica(id)).map(Replica::log) else { return false };
    let uncommitted_offsets = sim.committed_log().end_offset()..log.end_offset();
    let last_entry = uncommitted_offsets.last().and_then(|offset| log.get(offset));
    last_entry.is_some_and(|entry| matches!(entry.payload, Payload::Members { .. } | Payload::Voters { .. }))
}

impl RunContext<'_> {
    /// Where the picture will show the student's success, if it does not yet. A membership change solves a task as
    /// soon as the leader appends it, while the other nodes still count the old voters.
    pub(crate) fn success_position_ahead(&self) -> Option<u64> {
        let (course, session) = self.lesson_player.course().zip(self.session)?;
        if course.stage() != Stage::Shown(StudentResponse::Did) || !is_changing_members(session.sim()) {
            return None;
        }
        // A commit is a visible success, even if the leader follows it with another configuration.
        let previous_sim = session.after_step(session.position().checked_sub(1)?)?;
        if previous_sim.committed_log().end_offset() < session.sim().committed_log().end_offset() {
            return None;
        }
        position_where(session, |run| !is_changing_members(run.sim()))
    }

    /// Where the open task is solved, if waiting is enough for that.
    pub(super) fn solving_position(&self) -> Option<u64> {
        let (course, session) = self.lesson_player.course().zip(self.session)?;
        let Some(attempt) = course.attempt() else {
            let is_solved = |run: &Session| course.task().iter().all(|&goal| run.holds(goal, course.begins()));
            return if course.task().is_empty() { None } else { position_where(session, is_solved) };
        };
        let mut lookahead = session.detached();
        let is_solved = attempt.failure().is_none() && attempt.challenge.play_to_end(&mut lookahead) == Outcome::Solved;
        is_solved.then(|| lookahead.position())
    }

    /// Whether a challenge's turn is still playing, or waiting is enough to solve the open task.
    pub(crate) fn awaits_result(&self) -> bool {
        let is_open = self.challenge_attempt().is_some_and(|attempt| attempt.failure().is_none());
        is_open && self.playback.is_active() || self.solving_position().is_some()
    }

    /// Where the result of the student's move appears, if it is still to come.
    pub(crate) fn result_position(&self) -> Option<u64> {
        let (course, session) = self.lesson_player.course().zip(self.session)?;
        if !course.has_task() {
            return self.success_position_ahead();
        }
        let end_of_turn = || {
            // An experiment without a goal has no verdict to wait for.
            if course.is_open_ended() || !self.awaits_result() {
                return None;
            }
            let attempt = course.attempt()?;
            Some(self.playback.destination().unwrap_or_else(|| attempt.turn_end(session)))
        };
        self.solving_position().or_else(end_of_turn).filter(|&position| position > session.position())
    }
}
