//! Tells JavaScript callers why a node acted. Each *note*, a node's own report of an action or a decision, becomes a
//! code with arguments and a sentence. The codes stay stable when the sentences are reworded.

use super::shapes::Noted;
use crate::raft::{ReplicaId, RequestError};
use crate::reports::{code_and_args, wording};
use crate::session::Session;
use crate::sim::{StepTrace, TraceEvent, TraceEventKind};
use serde::Serialize;

/// The reason code for a request that a node rejected.
pub fn rejection_code(error: &RequestError) -> String {
    let (code, _) = match error {
        RequestError::Append(error) => code_and_args(error),
        RequestError::Change(error) => code_and_args(error),
        other => code_and_args(other),
    };
    code
}

fn to_api_note(session: &Session, node: ReplicaId, note: &impl Serialize, sentence: &crate::text::Sentence) -> Noted {
    let (code, args) = code_and_args(note);
    Noted { node: node.0 + 1, code, args, text: wording::plain(session, sentence), reference: sentence.reference }
}

/// Returns all notes of a step, in order.
pub fn notes(session: &Session, trace: StepTrace<'_>) -> Vec<Noted> {
    let phrases = wording::step_phrases(session, trace.events);
    let convert_event = |event: &TraceEvent| match event.what {
        TraceEventKind::Note(note) => {
            Some(to_api_note(session, event.replica, &note, &phrases.note(event.replica, &note)))
        }
        _ => None,
    };
    // Extended notes, such as those on disk work, are stored apart from the events of the trace.
    let convert_extended_note = |(id, note)| to_api_note(session, id, &note, &phrases.extended_note(id, note));
    trace.events.iter().filter_map(convert_event).chain(trace.notes().map(convert_extended_note)).collect()
}
