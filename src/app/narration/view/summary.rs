//! The headline, and a sentence about the last change. Both depend only on the run and the position.

use super::brief::{around, brief};
use super::headline::{Summary, summary};
use crate::app::common::view::wording;
use crate::explain::{Change, change};
use crate::session::Session;
use crate::sim::{Marked, TraceEvent};
use crate::text::Sentence;

/// How many steps before the present are searched for the last change. The number is fixed, so that the words do not
/// depend on how many traces are kept.
pub(super) const STEPS_BACK: u64 = 600;

/// What is said of a moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Narration {
    pub headline: Sentence,
    /// The name of the lesson that explains the headline, if there is one.
    pub lesson: Option<&'static str>,
    /// The position after the step that broke a safety property, if one was broken.
    pub broken: Option<u64>,
    /// Whether the run stands at that position.
    pub is_at_break: bool,
    /// The last change, in a few words.
    pub brief: Sentence,
    /// The last change in full, with its reason and where to read more.
    pub full: Sentence,
    /// The rule that the nodes followed, if there was one.
    pub rule: Option<&'static str>,
}

/// The change that a step made; `None` if the step was routine.
#[must_use]
pub fn change_at(session: &Session, step: u64, trace: &[TraceEvent]) -> Option<Change> {
    let marks = session.marks();
    let at = marks.partition_point(|mark| mark.step < step);
    let mut here = marks[at..].iter().take_while(|mark| mark.step == step);
    change(trace, here.any(|mark| matches!(mark.what, Marked::Committed { .. })))
}

/// The last change up to now: the position after its step, the change, and the trace of the step.
#[must_use]
pub fn last_moment(session: &Session) -> Option<(u64, Change, &[TraceEvent])> {
    let here = session.begun();
    let past = session.recent().rev().skip_while(|&(step, _)| step > here);
    let mut near = past.take_while(|&(step, _)| step + STEPS_BACK > here);
    near.find_map(|(step, trace)| Some((step, change_at(session, step, trace)?, trace)))
}

/// The words for the present moment. `is_single` says that the visitor has just gone on by a single event. The words
/// are then about this event, even if it is routine.
#[must_use]
pub fn narration(session: &Session, is_single: bool) -> Narration {
    let (language, words) = (wording::language(), wording::words(session));
    let last = last_moment(session);
    let Summary { text: headline, lesson, loss } =
        wording::under_rules(session, || summary(session, last.map(|(_, change, _)| change)));
    let broken = session.sim().violations().first().map(|violation| violation.step);
    let trace = if is_single { Some(session.last_trace()) } else { last.and_then(|(step, ..)| session.trace_at(step)) };
    let is_open = is_single && session.is_open();
    let sentence = trace.map(|trace| wording::describe(session, trace, is_open));
    // The usual sentence about replication or a commit would seem to describe the lost write.
    let loss = loss.filter(|_| match last {
        None | Some((_, Change::Committed { .. } | Change::Role(_), _)) => true,
        Some((step, change @ Change::Log(_), _)) => !around(session, step, change).is_in_vain,
        Some(_) => false,
    });
    let brief = match last {
        _ if is_single => Sentence::default(),
        _ if loss.is_some() => loss.unwrap_or_default(),
        Some((step, change, trace)) => wording::under_rules(session, || brief(session, step, change, trace)),
        None if session.begun() == 0 => language.start(words, session.sim().voters().all().len()),
        None => Sentence::default(),
    };
    Narration {
        headline,
        lesson,
        broken,
        is_at_break: broken == Some(session.position()),
        brief,
        full: sentence.unwrap_or_default(),
        rule: trace.and_then(|trace| wording::rule(session, trace)),
    }
}
