//! Puts each entry at its index, and writes the text of the log cells.

use super::entries::{Entry, Value};
use super::node::Node;
use super::reader::Reader;
use super::reading::{Choice, Note, PasteError};
use crate::setup::log_cell::{GAP, entries};
use crate::setup::parse::{ENTRIES_MAX, log};

/// Stands for an entry that the paste does not show. A log cell rejects it.
const UNKNOWN: &str = "?";

/// How the indexes of the paste relate to those of the table.
#[derive(Clone, Copy)]
pub struct Origin {
    /// The lowest index that the paste shows.
    first: u64,
    /// The index in the paste that becomes index 1.
    pub base: u64,
}

/// Removes what is not an entry from both ends of each log, and finds out where the logs start.
pub fn origin(nodes: &mut [Node], reader: &mut Reader<'_>) -> Origin {
    // Many implementations keep a dummy entry of term 0 at index 0.
    let has_dummy = |node: &Node| {
        node.log.entries.first().is_none_or(|it| it.value == Value::Term(0) && it.index.is_none_or(|index| index == 0))
    };
    let skipped = usize::from(nodes.iter().all(has_dummy));
    for entries in nodes.iter_mut().map(|it| &mut it.log.entries) {
        entries.drain(..skipped.min(entries.len()));
        while let Some(entry) = entries.pop_if(|it| it.is_blank() || it.value == Value::Ellipsis) {
            // An ellipsis at the end may stand for more entries, so it is reported.
            if entry.is_blank() {
                reader.account(&entry.tokens);
            }
        }
        let start = entries.iter().take_while(|it| it.is_blank() || it.value == Value::Ellipsis).count();
        if entries.get(start).is_some_and(|it| it.index.is_some()) {
            entries.drain(..start).for_each(|it| reader.account(&it.tokens));
        }
    }
    let first = nodes.iter().filter_map(|it| it.log.entries.first()).map(|it| it.index.unwrap_or(1)).min().unwrap_or(1);
    let choice = match first {
        1 => Choice::KeepIndexes(1),
        _ if first == 0 || first > ENTRIES_MAX as u64 => reader.state(Choice::Renumber(first)),
        _ => reader.ask(&[Choice::KeepIndexes(first), Choice::Renumber(first)]),
    };
    Origin { first, base: if choice == Choice::Renumber(first) { first } else { 1 } }
}

/// One word that shows the text and that a log cell rejects.
fn unreadable(text: &str) -> String {
    let word: String = entries(text).join("/").chars().take(40).collect();
    if log(&word).is_ok() { word + UNKNOWN } else { word }
}

pub fn log_text(node: &Node, origin: Origin, reader: &mut Reader<'_>) -> Result<String, PasteError> {
    let mut words = vec!["1".to_owned(); usize::try_from(origin.first - origin.base).unwrap_or(0)];
    let mut unread: Vec<(usize, String)> = Vec::new();
    let all = &node.log.entries;
    for (at, entry) in all.iter().enumerate() {
        let next = origin.base + words.len() as u64;
        let line = entry.tokens.first().map_or(node.line, |it| it.line);
        reader.account(&entry.tokens);
        if entry.value == Value::Ellipsis && all.get(at + 1).is_some_and(|it| it.index.is_some()) {
            continue;
        }
        let index = entry.index.unwrap_or(next);
        if index.max(next) - origin.base >= ENTRIES_MAX as u64 {
            return Err(PasteError::TooManyEntries);
        }
        if index > next {
            let (first, last) = (next, index - 1);
            let (word, note) = match (&all[at.saturating_sub(2)..at], entry.value) {
                ([before, Entry { value: Value::Ellipsis, .. }], Value::Term(term)) if before.value == entry.value => {
                    (term.to_string(), Note::Filled { line, first, last, term })
                }
                _ => (UNKNOWN.to_owned(), Note::Missing { line, first, last }),
            };
            words.extend((first..=last).map(|_| word.clone()));
            reader.notes.push(note);
        }
        words.push(match entry.value {
            Value::Term(term) if index >= next && term < u32::MAX.into() => term.to_string(),
            Value::Gap | Value::EmptyCell => GAP.to_owned(),
            _ => {
                let text = reader.text(&entry.tokens);
                let word = unreadable(&text);
                if text.is_empty() {
                    reader.notes.push(Note::Missing { line, first: index, last: index });
                } else {
                    unread.push((line, text));
                }
                word
            }
        });
    }
    for parts in unread.chunk_by(|one, other| one.0 == other.0) {
        let text = parts.iter().map(|it| it.1.as_str()).collect::<Vec<_>>().join(" ");
        reader.notes.push(Note::Unreadable { line: parts[0].0, text });
    }
    Ok(words.join(" "))
}
