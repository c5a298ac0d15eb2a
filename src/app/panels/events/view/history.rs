//! The event list: one line for each step around the current position, newest first.

use crate::app::common::view::message_filter::EventFilter;
use crate::explain::{Explanation, Trigger, explain};
use crate::raft::{NoteCategory, Traffic, Verdict};
use crate::report::wording;
use crate::session::Session;
use crate::sim::{TraceEvent, TraceEventKind};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventLine {
    /// The position after the step.
    pub step: u64,
    /// The time of the step, in global microseconds.
    pub at_us: u64,
    /// A one-line description.
    pub text: String,
    /// Whether this is the step at the current position.
    pub is_here: bool,
    /// Whether the step comes after the current position.
    pub is_ahead: bool,
}

impl EventFilter {
    fn accepts(&self, explanation: &Explanation, trace: &[TraceEvent]) -> bool {
        let event_kinds = || trace.iter().map(|event| event.kind);
        let has_note = |categories: &[NoteCategory]| {
            event_kinds()
                .any(|kind| matches!(kind, TraceEventKind::Note(note) if categories.contains(&note.summary().category)))
        };
        let is_vote_response = |trigger: &Trigger| {
            matches!(trigger, Trigger::Delivery { summary, .. }
                if summary.traffic() == Traffic::Votes && summary.verdict != Verdict::Request)
        };
        // `self.kind` is the selected option of the filter: 0 all events, 1 role changes, 2 votes, 3 rejections, 4
        // commits, 5 logs, 6 faults and commands, 7 clients.
        let matches_kind = match self.kind {
            1 => has_note(&[NoteCategory::Role]),
            2 => {
                has_note(&[NoteCategory::Vote, NoteCategory::VoteRefused, NoteCategory::Count])
                    || is_vote_response(&explanation.trigger)
            }
            3 => has_note(&[NoteCategory::VoteRefused, NoteCategory::Refusal]),
            4 => has_note(&[NoteCategory::Commit]),
            5 => has_note(&[NoteCategory::Log, NoteCategory::Truncation, NoteCategory::WriteAccepted]),
            6 => {
                matches!(explanation.trigger, Trigger::Command(_))
                    || event_kinds().any(|kind| matches!(kind, TraceEventKind::Failed(..) | TraceEventKind::Ended(_)))
            }
            7 => event_kinds().any(|kind| matches!(kind, TraceEventKind::Client(_))),
            _ => true,
        };
        matches_kind && self.replica.is_none_or(|id| trace.iter().any(|event| event.replica == id))
    }
}

/// The event list, with at most `past_limit` lines up to the current position and `future_limit` lines after it.
#[must_use]
pub fn events(session: &Session, filter: &EventFilter, past_limit: usize, future_limit: usize) -> Vec<EventLine> {
    // The current step counts even if it is still *open*, which means that only some of its tasks have run.
    let position = session.begun();
    let search_text = filter.search.trim().to_lowercase();
    let to_line = |(step, trace): (u64, &[TraceEvent])| {
        let is_unfinished = session.is_open() && step == position;
        let explanation = explain(trace, is_unfinished);
        let at_us = trace.first()?.at_us;
        if !filter.accepts(&explanation, trace) {
            return None;
        }
        let text = wording::plain(session, &wording::describe(session, trace, is_unfinished));
        let matches_search = search_text.is_empty() || text.to_lowercase().contains(&search_text);
        matches_search.then_some(EventLine { step, at_us, text, is_here: step == position, is_ahead: step > position })
    };
    let mut lines: Vec<EventLine> =
        session.traces().skip_while(|&(step, _)| step <= position).filter_map(to_line).take(future_limit).collect();
    lines.reverse();
    lines.extend(session.traces().rev().skip_while(|&(step, _)| step > position).filter_map(to_line).take(past_limit));
    lines
}
