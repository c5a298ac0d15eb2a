//! The wording for what was read from a paste.

use crate::label;
use crate::raft::REPLICAS_MAX;
use crate::scenario::plain;
use crate::setup::ENTRIES_MAX;
use crate::setup::paste::{BYTES_MAX, Choice, Note, PasteError, Reading};

/// The longest quotation from a paste, in characters.
const QUOTE_MAX: usize = 80;
/// A preview shows this many entries at each end of a log.
const END_ENTRIES: usize = 8;

pub fn error_text(error: PasteError) -> String {
    match error {
        PasteError::TooLong => label!("paste-too-long", limit = BYTES_MAX / 1_000_000),
        PasteError::TooManyNodes => label!("finding-too-many-nodes", limit = REPLICAS_MAX),
        PasteError::TooManyEntries => label!("finding-too-many-entries", limit = ENTRIES_MAX),
        PasteError::TooManyReadings => label!("paste-too-many-readings"),
        PasteError::NoLogs => label!("paste-no-logs"),
    }
}

pub fn choice_text(choice: Choice) -> String {
    match choice {
        Choice::LineIsNode(line) => label!("paste-line-node", line = line),
        Choice::LineIsText(line) => label!("paste-line-text", line = line),
        Choice::LineIsIndexes(line) => label!("paste-line-indexes", line = line),
        Choice::BulletsAreNodes => label!("paste-bullets-nodes"),
        Choice::BulletsAreText => label!("paste-bullets-text"),
        Choice::NamesBeforeLogs => label!("paste-names-first"),
        Choice::UnnamedAreNodes => label!("paste-unnamed-nodes"),
        Choice::UnnamedContinue => label!("paste-unnamed-continue"),
        Choice::UnnamedAreText => label!("paste-unnamed-text"),
        Choice::NumberInName => label!("paste-number-name"),
        Choice::NumberInLog => label!("paste-number-log"),
        Choice::TermIsCurrent => label!("paste-term-current"),
        Choice::TermStartsLog => label!("paste-term-log"),
        Choice::IndexFirst => label!("paste-index-first"),
        Choice::TermFirst => label!("paste-term-first"),
        Choice::NoPairs => label!("paste-no-pairs"),
        Choice::Digits => label!("paste-digits"),
        Choice::WholeNumbers => label!("paste-whole-numbers"),
        Choice::KeepIndexes(index) => label!("paste-keep-indexes", index = index),
        Choice::Renumber(index) => label!("paste-renumber", index = index),
        Choice::FormerLeaderLeads => label!("paste-former-leads"),
        Choice::FormerLeaderFollows => label!("paste-former-follows"),
        Choice::RowsAreNodes => label!("paste-rows"),
        Choice::ColumnsAreNodes => label!("paste-columns"),
        Choice::Aligned => label!("paste-aligned"),
        Choice::Packed => label!("paste-packed"),
        Choice::ColumnsAreEntries => label!("paste-columns-entries"),
        Choice::ColumnsAreText => label!("paste-columns-text"),
    }
}

pub fn note_text(note: &Note) -> String {
    let quote = |text: &str| plain(text, QUOTE_MAX);
    let range = |first: u64, last: u64| if first == last { first.to_string() } else { format!("{first}–{last}") };
    match *note {
        Note::Unused { line, ref text } => label!("paste-unused", line = line, text = quote(text)),
        Note::UnusedColumn { ref heading, ref text } => {
            label!("paste-unused-column", heading = quote(heading), text = quote(text))
        }
        Note::Commands(ref text) => label!("paste-commands", text = quote(text)),
        Note::Unreadable { line, ref text } => label!("paste-unreadable", line = line, text = quote(text)),
        Note::Missing { line, first, last } => label!("paste-missing", line = line, range = range(first, last)),
        Note::Filled { line, first, last, term } => {
            label!("paste-filled", line = line, range = range(first, last), term = term)
        }
        Note::RepeatedName { line, ref name } => label!("paste-repeated-name", line = line, name = quote(name)),
    }
}

/// The choices that set a reading apart from the others.
pub fn differences(reading: &Reading, all: &[Reading]) -> Vec<String> {
    let is_own = |choice: &&Choice| all.iter().any(|other| !other.choices.contains(choice));
    reading.choices.iter().filter(is_own).map(|&choice| choice_text(choice)).collect()
}

/// The entries of a log for a preview. The middle of a long log is left out.
pub fn preview(log: &str) -> Vec<String> {
    let mut entries: Vec<String> = log.split_whitespace().map(|entry| plain(entry, 12)).collect();
    if entries.len() > 2 * END_ENTRIES + 1 {
        entries.splice(END_ENTRIES..entries.len() - END_ENTRIES, ["…".to_owned()]);
    }
    entries
}
