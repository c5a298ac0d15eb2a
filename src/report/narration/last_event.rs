//! The description of the last event, or of the last task, in the protocol view.

use crate::raft::NoteCategory;
use crate::report::inputs::{as_if_scheduled, input_that};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{TraceEvent, TraceEventKind, notes_of};
use crate::text::Sentence;
use crate::tr;

/// If the last event delivered a vote: the earlier event in which the voter decided, and its reason.
fn vote_decision(session: &Session) -> Option<(u64, Sentence)> {
    let reply_id = session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { from, number, .. } => Some((from, event.replica, number)),
        _ => None,
    })?;
    let is_reply = |event: &TraceEvent| {
        matches!(event.kind, TraceEventKind::Sent { to, number, summary, .. }
            if (event.replica, to, number) == reply_id && summary.verdict != crate::raft::Verdict::Request)
    };
    let (step, request) = session
        .traces()
        .rev()
        .find_map(|(step, trace)| Some((step, input_that(trace, |events| events.iter().any(is_reply))?)))?;
    request.events.iter().find_map(|event| match event.kind {
        TraceEventKind::Note(note)
            if matches!(note.summary().category, NoteCategory::Vote | NoteCategory::VoteRefused) =>
        {
            Some((step, wording::phrases(session).note(event.replica, &note)))
        }
        _ => None,
    })
}

/// Describes the last event in full. A delivery reads the same whether or not it was made by hand, and a vote comes
/// with the voter's reason.
#[must_use]
pub fn describe_last_event(session: &Session) -> Sentence {
    let sentence = wording::describe(session, as_if_scheduled(session.last_step()), session.is_open());
    match vote_decision(session) {
        Some((step, reason)) => tr!("narration-vote", now = sentence, event = step, reason = reason),
        None => sentence,
    }
}

/// Describes only the task that has just run: what it decided, or else what it sent. `None` if no task has run.
pub(crate) fn describe_last_task(session: &Session) -> Option<Sentence> {
    let (phrases, events) = (wording::phrases(session), session.last_step());
    let (index, node, kind) = events.iter().enumerate().rev().find_map(|(index, event)| match event.kind {
        TraceEventKind::Task { kind, .. } => Some((index, event.replica, kind)),
        _ => None,
    })?;
    let effects = &events[index..];
    let send_count = effects.iter().filter(|event| matches!(event.kind, TraceEventKind::Sent { .. })).count();
    let effect = match notes_of(effects).max_by_key(|note| (note.ballot().is_some(), note.summary().weight)) {
        _ if effects.iter().any(|event| matches!(event.kind, TraceEventKind::Failed(..))) => return None,
        Some(note) => wording::step_phrases(session, events).note(node, &note),
        None if send_count > 0 => tr!("narration-task-sends", count = send_count),
        None => Sentence::default(),
    };
    Some(
        phrases
            .join([tr!("narration-task", node = language().who(node), task = language().task(kind)).capital(), effect]),
    )
}
