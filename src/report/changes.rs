//! Classifies what a node did in an event, such as voting or appending, to choose the sentence about that event. What
//! the event has achieved is a [milestone](crate::milestone).

use crate::explain::{Change, change};
use crate::session::Session;
use crate::sim::{MarkKind, TraceEvent};

/// The number of past steps that are searched for the last change. It is fixed, so that the narration does not depend
/// on how many traces are retained.
pub(crate) const SEARCHED_STEPS_MAX: u64 = 600;

/// The change that a step made; `None` if the step was routine.
#[must_use]
pub fn change_at(session: &Session, step: u64, trace: &[TraceEvent]) -> Option<Change> {
    // Marks are the run's index of notable moments, sorted by step. They tell whether this step committed an entry.
    let marks = session.marks();
    let first_mark = marks.partition_point(|mark| mark.step < step);
    let mut marks_of_step = marks[first_mark..].iter().take_while(|mark| mark.step == step);
    change(trace, marks_of_step.any(|mark| matches!(mark.kind, MarkKind::Committed { .. })))
}

/// The last change up to now: the position after its step, the change, and the trace of the step.
#[must_use]
pub fn last_notable_change(session: &Session) -> Option<(u64, Change, &[TraceEvent])> {
    // This includes a step of which only some tasks have run.
    let position = session.begun();
    let past_steps = session.traces().rev().skip_while(|&(step, _)| step > position);
    let mut recent_steps = past_steps.take_while(|&(step, _)| step + SEARCHED_STEPS_MAX > position);
    recent_steps.find_map(|(step, trace)| Some((step, change_at(session, step, trace)?, trace)))
}
