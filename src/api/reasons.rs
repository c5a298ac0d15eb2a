//! Tells JavaScript callers why a node acted. Each *note*, a node's own report of an action or a decision, becomes a
//! code with arguments and a sentence. The codes stay stable when the sentences are reworded.

use super::shapes::Noted;
use crate::raft::{ReplicaId, RequestError};
use crate::report::{code_and_args, wording};
use crate::session::Session;
use crate::sim::{TraceEvent, TraceEventKind, disk_notes_of, inputs_of};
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
pub fn notes(session: &Session, trace: &[TraceEvent]) -> Vec<Noted> {
    let mut notes = Vec::new();
    for input in inputs_of(trace) {
        let phrases = wording::step_phrases(session, &input.events);
        for event in &input.events {
            if let TraceEventKind::Note(note) = event.kind {
                notes.push(to_api_note(session, event.replica, &note, &phrases.note(event.replica, &note)));
            }
        }
        // Extended notes, such as those on disk work, are stored apart from the events of the trace.
        notes.extend(
            disk_notes_of(&input.events)
                .map(|(id, note)| to_api_note(session, id, &note, &phrases.disk_note(id, note))),
        );
    }
    notes
}
