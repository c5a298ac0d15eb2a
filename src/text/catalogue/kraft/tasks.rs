//! Puts a [`Note`] of KRaft into a few words, for the list of a node's tasks.

use crate::raft::kraft::Note;
use crate::text::catalogue::locale::{Locale, Localized};
use crate::text::{Sentence, Terminology};

/// `None` for a minor note, and for one that reads the same in both protocols, such as a change of role.
pub fn summarise(locale: Locale, terminology: &Terminology, note: Note) -> Option<Sentence> {
    let last_entry = |end_offset: u64| Some(locale.entry(terminology, end_offset.checked_sub(1)?));
    Some(match note {
        Note::Counted { granted: true, have, need, .. } => say!(locale, "executor-did-count", have, need),
        Note::Appended { end_offset, .. } | Note::Drained { end_offset, .. } => {
            say!(locale, "executor-did-append", entry = last_entry(end_offset)?)
        }
        Note::HighWatermark { to } => say!(locale, "executor-did-commit", entry = last_entry(to)?),
        Note::LateAnswer { .. } | Note::OldAnswer { .. } => say!(locale, "executor-did-ignore"),
        Note::UpToDate { .. } => say!(locale, "executor-did-append-nothing"),
        Note::NotLeader { leader: None, .. } => say!(locale, "executor-did-find-no-leader"),
        Note::Parked { .. } => say!(locale, "executor-did-park"),
        Note::AppendTaken { .. } => say!(locale, "executor-did-buffer"),
        Note::RequestTimedOut { .. } => say!(locale, "executor-did-abandon"),
        Note::ShutdownAsked { .. } => say!(locale, "executor-did-begin-shutdown"),
        Note::ShutdownEnded { .. } => say!(locale, "executor-did-stop"),
        _ => return None,
    })
}
