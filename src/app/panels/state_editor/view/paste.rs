//! The labels with which the [state editor](crate::app::panels::state_editor) shows how it has parsed pasted logs, and
//! lets the user correct that.
//!
//! The parser's result is a [`Reading`], which gives each token a [`Meaning`], such as a node's name or an entry's
//! term.

use crate::label;
use crate::raft::REPLICAS_MAX;
use crate::scenario::plain;
use crate::setup::paste::{BYTES_MAX, Choice, Meaning, Note, PasteError, Reading, Scope};
use crate::setup::{Column, ENTRIES_MAX};

/// A preview shows this many entries at each end of a log.
const ENTRIES_AT_EACH_END: usize = 8;

pub fn error_text(error: PasteError) -> String {
    match error {
        PasteError::TooLong => label!("paste-too-long", limit = BYTES_MAX / 1_000_000),
        PasteError::TooManyNodes => label!("finding-too-many-nodes", limit = REPLICAS_MAX),
        PasteError::TooManyEntries => label!("finding-too-many-entries", limit = ENTRIES_MAX),
        PasteError::NoLogs => label!("paste-no-logs"),
    }
}

/// The label of a drop-down list that settles an ambiguity, such as whether nodes are rows or columns, and the label of
/// this option in it.
pub fn choice_text(choice: Choice) -> (String, String) {
    match choice {
        Choice::NoHeadings => (label!("paste-layout"), label!("paste-lines")),
        Choice::RowsAreNodes => (label!("paste-layout"), label!("paste-rows")),
        Choice::ColumnsAreNodes => (label!("paste-layout"), label!("paste-columns")),
        Choice::Aligned => (label!("paste-alignment"), label!("paste-aligned")),
        Choice::Packed => (label!("paste-alignment"), label!("paste-packed")),
        Choice::IndexFirst => (label!("paste-pairs"), label!("paste-index-first")),
        Choice::TermFirst => (label!("paste-pairs"), label!("paste-term-first")),
        Choice::UnnamedContinue => (label!("paste-unnamed"), label!("paste-continue")),
        Choice::UnnamedAreNodes => (label!("paste-unnamed"), label!("paste-separate")),
        Choice::State(number) => (label!("paste-repeats"), label!("paste-state", number = number)),
        Choice::RepeatsContinue => (label!("paste-repeats"), label!("paste-continue")),
        Choice::RepeatsAreNodes => (label!("paste-repeats"), label!("paste-separate")),
        Choice::KeepIndexes(index) => (label!("paste-earlier", index = index), label!("paste-keep-indexes")),
        Choice::Renumber(index) => (label!("paste-earlier", index = index), label!("paste-renumber")),
    }
}

/// Says which tokens a correction applies to.
pub fn scope_text(scope: Scope, token_count: usize) -> String {
    match scope {
        Scope::Similar => label!("paste-scope-similar", count = token_count),
        Scope::FromStart => label!("paste-scope-start", count = token_count),
        Scope::FromEnd => label!("paste-scope-end", count = token_count),
        Scope::Alternate => label!("paste-scope-alternate", count = token_count),
        Scope::Line => label!("paste-scope-line", count = token_count),
        Scope::Numbers => label!("paste-scope-numbers", count = token_count),
        Scope::Single => label!("paste-scope-single"),
    }
}

/// Each meaning with two labels: the caption below a token, and the option in the drop-down list. `columns` are the
/// table's variables with their headings.
pub fn meaning_labels(columns: &[(Column, String)]) -> Vec<(Meaning, String, String)> {
    let with_one_label = |meaning, text: String| (meaning, text.clone(), text);
    let mut labels = vec![
        with_one_label(Meaning::Unused, label!("paste-mark-unused")),
        with_one_label(Meaning::Name, label!("editor-node")),
        with_one_label(Meaning::Role, label!("paste-mark-role")),
        (Meaning::Entry, label!("paste-mark-entry"), label!("paste-means-entry")),
        (Meaning::Index, label!("paste-mark-index"), label!("paste-means-index")),
        (Meaning::Length, label!("paste-mark-length"), label!("paste-means-length")),
        with_one_label(Meaning::LastTerm, label!("paste-mark-last-term")),
    ];
    labels.extend(columns.iter().map(|(column, heading)| with_one_label(Meaning::Variable(*column), heading.clone())));
    labels.extend([
        (Meaning::HighWatermark, label!("paste-mark-committed"), label!("paste-means-committed")),
        (Meaning::Repeat, label!("paste-mark-repeat"), label!("paste-means-repeat")),
        (Meaning::RangeEnd, label!("paste-mark-range-end"), label!("paste-means-range-end")),
        (Meaning::Digits, label!("paste-mark-digits"), label!("paste-means-digits")),
        (Meaning::BareEntry, label!("paste-mark-bare"), label!("paste-means-bare")),
        (Meaning::Command, label!("paste-mark-command"), label!("paste-means-command")),
        (Meaning::Label, String::new(), label!("paste-means-label")),
    ]);
    labels
}

/// Says how many nodes were read, which values were ignored, and what the parser had to assume.
pub fn reading_summary(reading: &Reading, node_count: usize) -> String {
    let mut sentences = vec![label!("paste-read", count = node_count)];
    // Only an ignored value or role is worth a warning, unlike the other words around the logs.
    let mut unused_tokens =
        reading.parts.iter().filter(|part| part.meaning == Meaning::Unused && (part.is_value || part.is_role));
    if let Some(first_unused) = unused_tokens.next() {
        let text = plain(&reading.text[first_unused.bytes.clone()], 20);
        sentences.push(label!("paste-unused", count = 1 + unused_tokens.count(), text = text));
    }
    sentences.extend(reading.notes.iter().map(|note| match *note {
        Note::AssumedTerms => label!("paste-assumed"),
        Note::MissingTerms => label!("paste-missing"),
        Note::Decreasing => label!("paste-decreasing"),
        Note::Renumbered(index) => label!("paste-renumbered", index = index),
    }));
    sentences.join(" ")
}

/// The entries of a log for a preview, each cut to 12 characters. The middle of a long log is left out.
pub fn log_preview(log: &str) -> Vec<String> {
    let mut entries: Vec<&str> = log.split_whitespace().collect();
    if entries.len() > 2 * ENTRIES_AT_EACH_END + 1 {
        entries.splice(ENTRIES_AT_EACH_END..entries.len() - ENTRIES_AT_EACH_END, ["…"]);
    }
    entries.into_iter().map(|entry| plain(entry, 12)).collect()
}
