//! Builds the [`Narration`] beside the cluster: a headline about its situation, and a sentence about the last notable
//! change. Both depend only on the run and the position.

use super::brief::{brief, change_context, quiet_brief};
use super::headline::headline;
use super::stall::describe_without_advice;
use super::statement::Statement;
use crate::app::common::view::changes::last_notable_change;
use crate::app::common::view::stops::last_stop;
use crate::app::common::view::wording;
use crate::explain::Change;
use crate::explain::stall::Stall;
use crate::session::Session;
use crate::text::Sentence;

/// The text that describes one moment of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Narration {
    pub headline: Sentence,
    /// The name of the lesson that explains the headline, if there is one.
    pub lesson: Option<&'static str>,
    /// The position after the first step that violated a safety property, if any.
    pub broken: Option<u64>,
    /// Whether the run is at that position.
    pub is_at_break: bool,
    /// The last change, in a few words.
    pub brief: Sentence,
    /// The last change in full, with its reason and where to read more.
    pub full: Sentence,
    /// The rule that the nodes followed, if there was one.
    pub rule: Option<&'static str>,
}

/// Why the cluster makes no progress, if the headline reports that.
fn reported_stall(session: &Session) -> Option<Stall> {
    headline(session).stall
}

/// Whether the headline reports a lost write, which the line below it then explains.
pub(crate) fn explains_lost_write(session: &Session) -> bool {
    headline(session).loss_explanation.is_some()
}

/// The headline without its advice, if it reports a stall.
pub(crate) fn headline_without_advice(session: &Session) -> Option<Sentence> {
    reported_stall(session).map(|stall| describe_without_advice(session, stall))
}

/// Describes the current moment. `is_single_step` means that the user has just stepped by one event. The text then
/// describes that event, even if it is routine.
#[must_use]
pub fn narration(session: &Session, is_single_step: bool) -> Narration {
    let (language, terminology) = (wording::language(), wording::words(session));
    let Statement { text: headline, lesson_id: lesson, loss_explanation, .. } = headline(session);
    let violation_step = session.sim().violations().first().map(|violation| violation.step);
    // An event can matter without changing a node's role or log, as when a follower learns of a commit.
    let stop = last_stop(session);
    let last_change = last_notable_change(session).filter(|&(step, ..)| Some(step) == stop);
    let trace = if is_single_step { Some(session.last_trace()) } else { stop.and_then(|step| session.trace_at(step)) };
    let is_step_unfinished = is_single_step && session.is_open();
    let full_description = trace.map(|trace| wording::describe(session, trace, is_step_unfinished));
    // Below a headline about a lost write, a sentence about the replication or the commit of another entry would seem
    // to describe that write. The explanation of the loss replaces it, unless the node has appended a lost entry
    // (`is_in_vain`).
    let loss_explanation = loss_explanation.filter(|_| match last_change {
        None | Some((_, Change::Committed { .. } | Change::Role(_), _)) => true,
        Some((step, change @ Change::Log(_), _)) => !change_context(session, step, change).is_in_vain,
        Some(_) => false,
    });
    // If the brief is empty, the page shows the full description instead.
    let brief = match (last_change, stop) {
        _ if is_single_step => Sentence::default(),
        _ if loss_explanation.is_some() => loss_explanation.unwrap_or_default(),
        (Some((step, change, trace)), _) => brief(session, step, change, trace),
        (None, Some(step)) => quiet_brief(session, step).unwrap_or_default(),
        (None, None) if session.begun() == 0 => language.start(terminology, session.sim().voters().all().len()),
        (None, None) => Sentence::default(),
    };
    Narration {
        headline,
        lesson,
        broken: violation_step,
        is_at_break: violation_step == Some(session.position()),
        brief,
        full: full_description.unwrap_or_default(),
        rule: trace.and_then(|trace| wording::rule(session, trace)),
    }
}
