//! Puts a [`Note`] of KRaft into a few words, for the list of a node's tasks.

use crate::raft::kraft::Note;
use crate::text::{Phrases, Sentence};
use crate::tr;

/// `None` for a minor note, and for one that reads the same in both protocols, such as a change of role.
pub fn summarise(phrases: Phrases, note: Note) -> Option<Sentence> {
    let last_entry = |end_offset: u64| Some(phrases.entry(end_offset.checked_sub(1)?));
    Some(match note {
        Note::Counted { granted: true, have, need, .. } => tr!(for phrases, "executor-did-count", have, need),
        Note::Appended { end_offset, .. } | Note::Drained { end_offset, .. } => {
            tr!(for phrases, "executor-did-append", entry = last_entry(end_offset)?)
        }
        Note::HighWatermark { to } => tr!(for phrases, "executor-did-commit", entry = last_entry(to)?),
        Note::LateAnswer { .. } | Note::OldAnswer { .. } => tr!(for phrases, "executor-did-ignore"),
        Note::UpToDate { .. } => tr!(for phrases, "executor-did-append-nothing"),
        Note::NotLeader { leader: None, .. } => tr!(for phrases, "executor-did-find-no-leader"),
        Note::Parked { .. } => tr!(for phrases, "executor-did-park"),
        Note::AppendTaken { .. } => tr!(for phrases, "executor-did-buffer"),
        Note::RequestTimedOut { .. } => tr!(for phrases, "executor-did-abandon"),
        Note::ShutdownAsked { .. } => tr!(for phrases, "executor-did-begin-shutdown"),
        Note::ShutdownEnded { .. } => tr!(for phrases, "executor-did-stop"),
        _ => return None,
    })
}
