//! Tells JavaScript callers why a node acted. Each *note*, a node's own report of an action or a decision, becomes a
//! code with arguments and a sentence. The codes stay stable when the sentences are reworded.

use super::shapes::Noted;
use crate::raft::{ReplicaId, RequestError};
use crate::reports::{reason, wording};
use crate::session::Session;
use crate::sim::{StepTrace, TraceEvent, TraceEventKind};
use serde::Serialize;

/// The reason code for a request that a node rejected.
pub fn rejection_code(why: &RequestError) -> String {
    let (code, _) = match why {
        RequestError::Append(why) => reason(why),
        RequestError::Change(why) => reason(why),
        other => reason(other),
    };
    code
}

fn note_value(session: &Session, node: ReplicaId, of: &impl Serialize, says: &crate::text::Sentence) -> Noted {
    let (code, args) = reason(of);
    Noted { node: node.0 + 1, code, args, text: wording::plain(session, says), reference: says.reference }
}

/// Returns all notes of a step, in order.
pub fn notes(session: &Session, trace: StepTrace<'_>) -> Vec<Noted> {
    let phrases = wording::step_phrases(session, trace.events);
    let note = |event: &TraceEvent| match event.what {
        TraceEventKind::Note(it) => Some(note_value(session, event.replica, &it, &phrases.note(event.replica, &it))),
        _ => None,
    };
    let extended = |(id, it)| note_value(session, id, &it, &phrases.extended_note(id, it));
    trace.events.iter().filter_map(note).chain(trace.notes().map(extended)).collect()
}
