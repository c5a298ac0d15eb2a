//! Names the writes in the narration. A retry has the same value as the first attempt, so its name says "retry".

use crate::label;
use crate::milestone::{LogEntry, is_retry};
use crate::raft::{Entry, Payload};
use crate::report::entry_names::write_text;
use crate::report::wording::language;
use crate::sim::Sim;
use crate::text::{Part, Referent, Sentence};

fn entry_name(write: &LogEntry, starts_sentence: bool) -> Option<String> {
    let text = write_text(write.entry.payload)?;
    if !write.is_retry {
        return Some(text);
    }
    // Capitalising the sentence afterwards would turn the key x into X.
    Some(label!(if starts_sentence { "headline-retry-first" } else { "headline-retry" }, write = text))
}

fn name(sim: &Sim, offset: u64, entry: Entry, starts_sentence: bool) -> Option<String> {
    entry_name(&LogEntry { offset, entry, is_retry: is_retry(sim, offset, entry.epoch) }, starts_sentence)
}

/// The write in an entry, for the middle of a sentence; `None` for other kinds of entry.
pub(super) fn write_name(sim: &Sim, offset: u64, entry: Entry) -> Option<String> {
    name(sim, offset, entry, /* starts_sentence */ false)
}

/// The write that starts a sentence, linked to its entry.
pub fn linked_entry(write: &LogEntry) -> Sentence {
    let text = entry_name(write, /* starts_sentence */ true).unwrap_or_default();
    Part::Subject(Referent::Entry(write.offset), text.into()).into()
}

pub(super) fn linked_name(sim: &Sim, offset: u64, entry: Entry) -> Sentence {
    linked_entry(&LogEntry { offset, entry, is_retry: is_retry(sim, offset, entry.epoch) })
}

/// Renames the retries in a sentence that was built from keys and values alone. `entry_at` gives the entry that the
/// sentence means by an offset.
pub(super) fn name_retries(sim: &Sim, mut sentence: Sentence, entry_at: &dyn Fn(u64) -> Option<Entry>) -> Sentence {
    for (index, part) in sentence.parts.iter_mut().enumerate() {
        if let Part::Subject(Referent::Entry(offset), text) = part
            && let Some(entry @ Entry { payload: Payload::Set { key, value }, .. }) = entry_at(*offset)
            && *text == language().write(key, value)
        {
            *text = name(sim, *offset, entry, index == 0).unwrap_or_default().into();
        }
    }
    sentence
}
