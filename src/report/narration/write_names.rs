//! Names the writes in the narration. A retry has the same value as the first attempt, so its name says "retry". An
//! entry of the initial logs is named by its index and its term.

use crate::label;
use crate::milestone::{LogEntry, is_retry};
use crate::raft::{Entry, Payload};
use crate::report::entry_names::{initial_entry_name, write_text};
use crate::report::wording::language;
use crate::session::Session;
use crate::text::{Part, Referent, Sentence};

fn entry_name(session: &Session, write: &LogEntry, starts_sentence: bool) -> Option<String> {
    let text = write_text(write.entry.payload)?;
    if let Some(name) = initial_entry_name(session, write.offset, write.entry.epoch) {
        return Some(if starts_sentence { name.capital() } else { name }.plain(&[]));
    }
    if !write.is_retry {
        return Some(text);
    }
    // Capitalising the sentence afterwards would turn the key x into X.
    Some(label!(if starts_sentence { "headline-retry-first" } else { "headline-retry" }, write = text))
}

fn name(session: &Session, offset: u64, entry: Entry, starts_sentence: bool) -> Option<String> {
    entry_name(
        session,
        &LogEntry { offset, entry, is_retry: is_retry(session.sim(), offset, entry.epoch) },
        starts_sentence,
    )
}

/// The write in an entry, for the middle of a sentence; `None` for other kinds of entry.
pub(super) fn write_name(session: &Session, offset: u64, entry: Entry) -> Option<String> {
    name(session, offset, entry, /* starts_sentence */ false)
}

/// The write that starts a sentence, linked to its entry.
pub fn linked_entry(session: &Session, write: &LogEntry) -> Sentence {
    let text = entry_name(session, write, /* starts_sentence */ true).unwrap_or_default();
    Part::Subject(Referent::Entry(write.offset), text.into()).into()
}

pub(super) fn linked_name(session: &Session, offset: u64, entry: Entry) -> Sentence {
    linked_entry(session, &LogEntry { offset, entry, is_retry: is_retry(session.sim(), offset, entry.epoch) })
}

/// Renames the retries and the initial entries in a sentence that was built from keys and values alone. `entry_at` gives the entry that the
/// sentence means by an offset.
pub(super) fn rename_writes(
    session: &Session,
    mut sentence: Sentence,
    entry_at: &dyn Fn(u64) -> Option<Entry>,
) -> Sentence {
    for (index, part) in sentence.parts.iter_mut().enumerate() {
        if let Part::Subject(Referent::Entry(offset), text) = part
            && let Some(entry @ Entry { payload: Payload::Set { key, value }, .. }) = entry_at(*offset)
            && *text == language().write(key, value)
        {
            *text = name(session, *offset, entry, index == 0).unwrap_or_default().into();
        }
    }
    sentence
}
