//! Builds the [`Narration`] beside the cluster: a headline about its situation, and a sentence about the last notable
//! change. Both depend only on the run and the position.

use super::brief::{brief, quiet_brief};
use super::headline::headline;
use super::statement::Statement;
use crate::report::changes::last_notable_change;
use crate::report::stops::last_stop;
use crate::report::wording;
use crate::session::Session;
use crate::text::Sentence;

/// The text that describes one moment of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Narration {
    pub headline: Sentence,
    /// The name of the lesson that explains the headline, if there is one.
    pub lesson: Option<&'static str>,
    /// The position after the first step that violated a safety property, if any.
    pub violation_position: Option<u64>,
    /// Whether the run is at that position.
    pub is_at_violation: bool,
    /// The last change, in a few words.
    pub brief: Sentence,
    /// The last change in full, with its reason and where to read more.
    pub full: Sentence,
    /// The rule that the nodes followed, if there was one.
    pub rule: Option<&'static str>,
}

impl Narration {
    /// The text below the headline.
    pub(crate) const fn line(&self) -> &Sentence {
        if self.brief.is_empty() { &self.full } else { &self.brief }
    }
}

/// The headline and its reason, for a text that has only one place for both.
pub(crate) fn headline_with_reason(session: &Session) -> Sentence {
    let Statement { text, reason, .. } = headline(session);
    wording::phrases(session).join([text, reason])
}

/// Describes the current moment. `is_single_step` means that the user has just stepped by one event. The text then
/// describes that event, even if it is routine.
#[must_use]
pub fn narration(session: &Session, is_single_step: bool) -> Narration {
    narration_under(session, &headline(session), is_single_step)
}

/// The same for a headline that has been chosen already.
pub(crate) fn narration_under(session: &Session, statement: &Statement, is_single_step: bool) -> Narration {
    let violation_step = session.sim().violations().first().map(|violation| violation.step);
    // An event can matter without changing a node's role or log, as when a follower learns of a commit.
    let stop = last_stop(session);
    let last_change = last_notable_change(session).filter(|&(step, ..)| Some(step) == stop);
    let trace = if is_single_step { Some(session.last_step()) } else { stop.and_then(|step| session.trace_at(step)) };
    let is_step_unfinished = is_single_step && session.is_open();
    let full_description = trace.map(|trace| wording::describe(session, trace, is_step_unfinished));
    let brief = match (last_change, stop) {
        _ if is_single_step => Sentence::default(),
        (Some((step, change, trace)), _) => brief(session, step, change, trace),
        (None, Some(step)) => quiet_brief(session, step).unwrap_or_default(),
        (None, None) if session.begun() == 0 => {
            wording::phrases(session).introduction(session.sim().voters().all().len())
        }
        (None, None) => Sentence::default(),
    };
    Narration {
        headline: statement.text.clone(),
        lesson: statement.lesson_id,
        violation_position: violation_step,
        is_at_violation: violation_step == Some(session.position()),
        brief,
        full: full_description.unwrap_or_default(),
        rule: trace.and_then(|trace| wording::rule(session, trace)),
    }
}
