//! Writes the log cells of a state table, such as `1 1 2`, from the entries that were found in [pasted text](super).
//!
//! An entry's index can come from a number beside it, from its column's heading, or from a *ruler*: a line of indexes
//! above the logs. Repetitions such as `1×3` are expanded, and entries that the text omits get a placeholder.

use super::answers::{Choice, Meaning, Questions};
use super::nodes::{Entry, Node};
use super::reading::{Note, PasteError};
use super::token::Token;
use crate::setup::log_cell::GAP;
use crate::setup::parse::ENTRIES_MAX;

/// Stands for an entry that the paste does not show. A log cell rejects it.
const UNKNOWN_TERM: &str = "?";
/// The term given to entries whose term the text omits, as in "3 entries". No later entry can have a lower one.
const ASSUMED_TERM: &str = "1";

/// One or more consecutive entries whose term is given by one token.
struct EntrySpan<'a> {
    token: &'a Token<'a>,
    /// Each of these three is `None` if the text does not give it.
    first_index: Option<u64>,
    count: Option<u64>,
    last_index: Option<u64>,
}

impl EntrySpan<'_> {
    fn is_placeholder(&self) -> bool {
        self.token.is_blank() || self.token.is_separator() || self.token.is_symbol("…")
    }
}

/// For each entry, the number with this meaning that belongs to it, such as its index. Numbers are paired with entries
/// in order if each entry has one or they are listed first, and otherwise by distance. Leftover numbers are marked as
/// unused.
fn paired_values(node: &Node<'_>, meaning: Meaning) -> Vec<Option<u64>> {
    let (values, entries) = (node.values_marked(meaning), &node.entries);
    let mut values_by_entry = vec![None; entries.len()];
    let ends_before_entries = |last_value: &&Token<'_>| {
        values.len() > 1 && entries.first().is_some_and(|entry| last_value.id < entry.token.id)
    };
    let is_in_order = values.len() == entries.len() || values.last().is_some_and(ends_before_entries);
    for (position, value) in values.iter().enumerate() {
        let next_entry = entries.partition_point(|entry| entry.token.id < value.id);
        let distance = |&entry_position: &usize| {
            (
                entries[entry_position].token.line != value.line,
                entries[entry_position].token.start.abs_diff(value.start),
            )
        };
        let nearest_entry = (next_entry.saturating_sub(1)..entries.len().min(next_entry + 1)).min_by_key(distance);
        let owning_entry = if is_in_order { Some(position) } else { nearest_entry };
        match owning_entry.and_then(|entry_position| values_by_entry.get_mut(entry_position)) {
            Some(slot @ None) => *slot = value.value(),
            // Indexes without entries still give the log's length; see `length_and_last_term`.
            _ if entries.is_empty() && meaning == Meaning::Index => {}
            _ => value.mark(Meaning::Unused),
        }
    }
    values_by_entry
}

/// The index of each entry, if the entries take the ruler's indexes one after the other.
fn packed_indexes(node: &Node<'_>) -> Vec<Option<u64>> {
    let mut ruler = node.ruler.iter().peekable();
    let mut take_index = |token: &Token<'_>| {
        let has_ellipsis = ruler.next_if(|ruler_token| ruler_token.value().is_none()).is_some();
        if token.is_symbol("…") && !has_ellipsis {
            // The log skips entries where the ruler does not, so the rest of the ruler no longer applies.
            ruler.by_ref().for_each(drop);
        }
        if has_ellipsis && token.value().is_none() { None } else { ruler.next()?.value() }
    };
    node.entries.iter().map(|entry| take_index(entry.token)).collect()
}

/// The index of each entry, if it takes the ruler's index directly above it. `None` if some entry is under none.
fn aligned_indexes(node: &Node<'_>) -> Option<Vec<Option<u64>>> {
    let mut ruler = node.ruler.iter();
    let mut find_index_above = |token: &Token<'_>| {
        ruler.find(|ruler_token| {
            ruler_token.text_columns.start < token.text_columns.end
                && token.text_columns.start < ruler_token.text_columns.end
        })
    };
    node.entries.iter().map(|entry| find_index_above(entry.token).map(|ruler_token| ruler_token.value())).collect()
}

/// A node's entries with their indexes, without trailing placeholders. `is_lined_up` says whether some log of the text
/// is aligned with its ruler, so that horizontal positions can be trusted.
fn spans<'a>(node: &Node<'a>, is_lined_up: bool, questions: &mut Questions<'_>) -> Vec<EntrySpan<'a>> {
    let [indexes, repeat_counts, range_ends] =
        [Meaning::Index, Meaning::Repeat, Meaning::RangeEnd].map(|meaning| paired_values(node, meaning));
    let indexes_if_packed = packed_indexes(node);
    let is_padded = is_lined_up && node.entries.iter().any(|entry| entry.token.spaces_before > 1);
    // Extra spaces may stand for skipped indexes. The user is asked only if that makes a difference.
    let ruler_indexes = match aligned_indexes(node) {
        Some(indexes_if_aligned)
            if is_padded && indexes_if_aligned != indexes_if_packed && questions.ask_if_aligned() =>
        {
            indexes_if_aligned
        }
        _ => indexes_if_packed,
    };
    let span = |(position, &Entry { token, index_heading: heading }): (usize, &Entry<'a>)| EntrySpan {
        token,
        first_index: indexes[position].or(heading.and_then(Token::value)).or(ruler_indexes[position]),
        count: repeat_counts[position],
        last_index: range_ends[position],
    };
    let mut spans: Vec<EntrySpan<'a>> = node.entries.iter().enumerate().map(span).collect();
    while let Some(EntrySpan { token, .. }) = spans.pop_if(|span| span.is_placeholder()) {
        if token.is_symbol("…") && token.means(Meaning::Entry) {
            token.mark(Meaning::Unused);
        }
    }
    // Leading placeholders are not needed if the first real entry has its own index.
    let placeholder_count = spans.iter().take_while(|span| span.is_placeholder()).count();
    spans.split_off(if spans.get(placeholder_count).is_some_and(|span| span.first_index.is_some()) {
        placeholder_count
    } else {
        0
    })
}

/// Splits terms that have lost their spaces. Terms have two digits from the first zero on: `891011` is `8 9 10 11`.
fn split_digits(mut digits: &str) -> Vec<String> {
    let (mut terms, mut digits_per_term) = (Vec::new(), 1);
    while !digits.is_empty() {
        digits_per_term = if digits.as_bytes().get(1) == Some(&b'0') { 2 } else { digits_per_term };
        let (term, rest) = digits.split_at(digits_per_term.min(digits.len()));
        terms.push(term.to_owned());
        digits = rest;
    }
    terms
}

/// Repeats a term until the log has this length.
fn extend_to(log: &mut Vec<String>, length: u64, term_text: &str) -> Result<(), PasteError> {
    let length =
        usize::try_from(length).ok().filter(|&count| count <= ENTRIES_MAX).ok_or(PasteError::TooManyEntries)?;
    log.resize(length.max(log.len()), term_text.to_owned());
    Ok(())
}

/// Appends the spans to a log whose first entry has the index `base_index`.
fn append_spans(
    log: &mut Vec<String>,
    spans: &[EntrySpan<'_>],
    base_index: u64,
    notes: &mut Vec<Note>,
) -> Result<(), PasteError> {
    for (position, span @ EntrySpan { token, .. }) in spans.iter().enumerate() {
        if token.is_symbol("…") && spans.get(position + 1).is_some_and(|next| next.first_index.is_some()) {
            continue;
        }
        let mut term_text = match token.value() {
            _ if token.means(Meaning::BareEntry) => ASSUMED_TERM.to_owned(),
            Some(term) => term.to_string(),
            None if span.is_placeholder() && !token.is_symbol("…") => GAP.to_owned(),
            // Other text is copied, cut to a readable length, so that the log cell reports it as an error.
            None => token.text.chars().take(40).collect(),
        };
        // In `2 … 2`, the omitted entries must have the same term.
        let repeats_across_ellipsis =
            position > 0 && spans[position - 1].token.is_symbol("…") && log.last() == Some(&term_text);
        if repeats_across_ellipsis || token.means(Meaning::BareEntry) {
            notes.push(Note::AssumedTerms);
        }
        match span.first_index {
            // This index is already taken. The entry becomes `2?`, for example, which the user must correct.
            Some(index) if index < base_index + log.len() as u64 => term_text += UNKNOWN_TERM,
            Some(index) => {
                extend_to(log, index - base_index, if repeats_across_ellipsis { &term_text } else { UNKNOWN_TERM })?;
            }
            None => {}
        }
        let is_digits = token.means(Meaning::Digits) && token.is_number();
        for term_text in if is_digits { split_digits(token.text) } else { vec![term_text] } {
            let length_by_count = log.len() as u64 + span.count.unwrap_or(1);
            extend_to(
                log,
                span.last_index.map_or(length_by_count, |end| (end + 1).saturating_sub(base_index)),
                &term_text,
            )?;
        }
    }
    Ok(())
}

/// The length and the last term of a log whose entries are not listed.
fn length_and_last_term(node: &Node<'_>) -> Option<(u64, u64)> {
    let value = |meaning| node.values_marked(meaning).first()?.value();
    let (term, indexes) = (value(Meaning::LastTerm), node.values_marked(Meaning::Index));
    let last_index = indexes.last().and_then(|token| token.value()).map(|last| last.max(indexes.len() as u64));
    // If only the last term is given, the log has one entry, or none for term 0.
    let length = value(Meaning::Length).or(last_index).or(term.map(|term| term.min(1)))?;
    node.entries.iter().all(|entry| entry.token.is_blank()).then_some((length, term.unwrap_or(1)))
}

/// The log cell of each node, and the index in the pasted text that becomes index 1. Assumptions are added to `notes`.
pub fn log_cells(
    nodes: &[Node<'_>],
    questions: &mut Questions<'_>,
    notes: &mut Vec<Note>,
) -> Result<(Vec<String>, u64), PasteError> {
    let is_lined_up =
        nodes.iter().any(|node| !node.entries.is_empty() && aligned_indexes(node) == Some(packed_indexes(node)));
    let mut spans_by_node: Vec<Vec<EntrySpan<'_>>> =
        nodes.iter().map(|node| spans(node, is_lined_up, questions)).collect();
    // Many implementations keep a dummy entry of term 0 at index 0.
    let is_dummy = |span: &EntrySpan<'_>| span.token.value() == Some(0) && span.first_index.unwrap_or(0) == 0;
    if spans_by_node.iter().filter_map(|spans| spans.first()).all(is_dummy) {
        for spans in spans_by_node.iter_mut().filter(|spans| !spans.is_empty()) {
            spans.remove(0).token.mark(Meaning::Unused);
        }
    }
    let first_spans = spans_by_node.iter().filter_map(|spans| spans.first());
    let first_index = first_spans.map(|span| span.first_index.unwrap_or(1)).min().unwrap_or(1);
    let (keep, renumber) = (Choice::KeepIndexes(first_index), Choice::Renumber(first_index));
    let must_renumber = first_index == 0 || first_index > ENTRIES_MAX as u64;
    notes.extend(must_renumber.then_some(Note::Renumbered(first_index)));
    let renumbers = must_renumber || first_index > 1 && questions.ask(&[keep, renumber], keep) == renumber;
    let base_index = if renumbers { first_index } else { 1 };
    let summaries: Vec<_> = nodes.iter().map(length_and_last_term).collect();
    let mut cells = Vec::new();
    for ((node, spans), summary) in nodes.iter().zip(&spans_by_node).zip(&summaries) {
        let mut log = Vec::new();
        if let Some((length, term)) = *summary {
            // Log Matching requires a term to start at the same index in all logs.
            let same_term_summaries =
                summaries.iter().flatten().filter(|&&(length, last_term)| last_term == term && length > 0);
            let term_start_index = same_term_summaries.map(|&(length, _)| length).min();
            extend_to(&mut log, term_start_index.unwrap_or(0).min(length).saturating_sub(1), ASSUMED_TERM)?;
            extend_to(&mut log, length, &term.to_string())?;
            notes.push(Note::AssumedTerms);
        } else {
            extend_to(&mut log, first_index - base_index, ASSUMED_TERM)?;
            append_spans(&mut log, spans, base_index, notes)?;
        }
        let terms: Vec<u64> = log.iter().filter_map(|text| text.parse().ok()).collect();
        let last_term = *terms.last().unwrap_or(&0);
        // A stated length or last term that contradicts the log is shown as unused.
        for (meaning, actual_value) in [(Meaning::Length, log.len() as u64), (Meaning::LastTerm, last_term)] {
            for token in node.values_marked(meaning).iter().filter(|token| token.value() != Some(actual_value)) {
                token.mark(Meaning::Unused);
            }
        }
        notes.extend((terms.len() < log.len()).then_some(Note::MissingTerms));
        notes.extend((!terms.is_sorted()).then_some(Note::Decreasing));
        cells.push(log.join(" "));
    }
    // Report each note only once.
    for note in std::mem::take(notes) {
        notes.extend(Some(note).filter(|note| !notes.contains(note)));
    }
    Ok((cells, base_index))
}
