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

    /// Whether a challenge's turn is still playing, or waiting is enough to solve the open task.
    pub(crate) fn awaits_result(&self) -> bool {
        let Some((course, session)) = self.lesson_player.course().zip(self.session) else { return false };
        let Some(attempt) = course.attempt() else {
            let is_solved = |run: &Session| course.task().iter().all(|&goal| run.holds(goal, course.begins()));
            return !course.task().is_empty() && position_where(session, is_solved).is_some();
        };
        attempt.failure().is_none()
            && (self.playback.is_going() || attempt.challenge.play_to_end(&mut session.detached()) == Outcome::Solved)
    }
}
