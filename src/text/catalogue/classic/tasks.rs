//! Puts a [`Note`] of Raft into a few words, for the list of a node's tasks.

use crate::raft::classic::Note;
use crate::text::catalogue::locale::{Locale, Localized};
use crate::text::{Sentence, Terminology};

/// `None` for a minor note, and for one that reads the same in both protocols, such as a change of role.
pub fn summarise(locale: Locale, terminology: &Terminology, note: Note) -> Option<Sentence> {
    let last_entry = |end_offset: u64| Some(locale.entry(terminology, end_offset.checked_sub(1)?));
    Some(match note {
        Note::Counted { granted: true, have, need, .. } => say!(locale, "executor-did-count", have, need),
        Note::Appended { last: index, .. } | Note::Took { index, .. } | Note::NoOp { index } => {
            say!(locale, "executor-did-append", entry = last_entry(index)?)
        }
        Note::Committed { to, .. } => say!(locale, "executor-did-commit", entry = last_entry(to)?),
        Note::Applied { to } => say!(locale, "executor-did-apply", entry = last_entry(to)?),
        Note::Late { .. } => say!(locale, "executor-did-ignore"),
        Note::InStep { .. } => say!(locale, "executor-did-append-nothing"),
        Note::Matched { .. } | Note::Back { .. } => say!(locale, "executor-did-track"),
        _ => return None,
    })
}
