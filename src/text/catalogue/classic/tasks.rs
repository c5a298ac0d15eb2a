//! Puts a [`Note`] of Raft into a few words, for the list of a node's tasks.

use crate::raft::classic::Note;
use crate::text::{Phrases, Sentence};
use crate::tr;

/// `None` for a minor note, and for one that reads the same in both protocols, such as a change of role.
pub fn summarise(phrases: Phrases, note: Note) -> Option<Sentence> {
    let last_entry = |end_offset: u64| Some(phrases.entry(end_offset.checked_sub(1)?));
    Some(match note {
        Note::Counted { granted: true, have, need, .. } => tr!(for phrases, "executor-did-count", have, need),
        Note::Appended { last: index, .. }
        | Note::Took { index, .. }
        | Note::NoOp { index }
        | Note::NoOpOnDemand { index, .. } => {
            tr!(for phrases, "executor-did-append", entry = last_entry(index)?)
        }
        Note::Committed { to, .. } => tr!(for phrases, "executor-did-commit", entry = last_entry(to)?),
        Note::Applied { to } => tr!(for phrases, "executor-did-apply", entry = last_entry(to)?),
        Note::Late { .. } => tr!(for phrases, "executor-did-ignore"),
        Note::InStep { .. } => tr!(for phrases, "executor-did-append-nothing"),
        Note::Matched { .. } | Note::Back { .. } => tr!(for phrases, "executor-did-track"),
        _ => return None,
    })
}
