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
const UNKNOWN: &str = "?";
/// The term of entries that are only counted. It conflicts with no later entry.
const ASSUMED: &str = "1";

/// One or more consecutive entries whose term is given by one token.
struct Run<'a> {
    token: &'a Token<'a>,
    /// The index of the first entry, the number of entries and the last index, as far as the text gives them.
    index: Option<u64>,
    count: Option<u64>,
    end: Option<u64>,
}

impl Run<'_> {
    fn is_filler(&self) -> bool {
        self.token.is_blank() || self.token.is_separator() || self.token.is_mark("…")
    }
}

/// For each entry, the number with this meaning that belongs to it, such as its index. Numbers are paired with entries
/// in order if each entry has one or they are listed first, and otherwise by distance. Leftover numbers are marked as
/// unused.
fn partners(node: &Node<'_>, meaning: Meaning) -> Vec<Option<u64>> {
    let (values, entries) = (node.marked(meaning), &node.entries);
    let mut partners = vec![None; entries.len()];
    let is_list = |last: &&Token<'_>| values.len() > 1 && entries.first().is_some_and(|it| last.id < it.token.id);
    let is_in_order = values.len() == entries.len() || values.last().is_some_and(is_list);
    for (position, value) in values.iter().enumerate() {
        let next = entries.partition_point(|it| it.token.id < value.id);
        let distance = |&at: &usize| (entries[at].token.line != value.line, entries[at].token.start.abs_diff(value.start));
        let nearest = (next.saturating_sub(1)..entries.len().min(next + 1)).min_by_key(distance);
        match if is_in_order { Some(position) } else { nearest }.and_then(|at| partners.get_mut(at)) {
            Some(partner @ None) => *partner = value.value(),
            _ if entries.is_empty() && meaning == Meaning::Index => {}
            _ => value.mark(Meaning::Unused),
        }
    }
    partners
}

/// The index of each entry, if the entries take the ruler's indexes one after the other.
fn packed(node: &Node<'_>) -> Vec<Option<u64>> {
    let mut marks = node.ruler.iter().peekable();
    let mut index = |token: &Token<'_>| {
        let has_ellipsis = marks.next_if(|it| it.value().is_none()).is_some();
        if token.is_mark("…") && !has_ellipsis {
            marks.by_ref().for_each(drop);
        }
        if has_ellipsis && token.value().is_none() { None } else { marks.next()?.value() }
    };
    node.entries.iter().map(|it| index(it.token)).collect()
}

/// The index of each entry, if it takes the ruler's index directly above it. `None` if some entry is under none.
fn aligned(node: &Node<'_>) -> Option<Vec<Option<u64>>> {
    let mut marks = node.ruler.iter();
    let mut above = |token: &Token<'_>| {
        marks.find(|it| it.columns.start < token.columns.end && token.columns.start < it.columns.end)
    };
    node.entries.iter().map(|it| above(it.token).map(|mark| mark.value())).collect()
}

/// A node's entries with their indexes, without trailing placeholders. `is_lined_up` says whether some log of the text
/// is aligned with its ruler, so that horizontal positions can be trusted.
fn runs<'a>(node: &Node<'a>, is_lined_up: bool, questions: &mut Questions<'_>) -> Vec<Run<'a>> {
    let [indexes, counts, ends] = [Meaning::Index, Meaning::Repeat, Meaning::RangeEnd].map(|it| partners(node, it));
    let (packed, is_padded) = (packed(node), is_lined_up && node.entries.iter().any(|it| it.token.spaces > 1));
    let ruler = aligned(node).filter(|it| is_padded && *it != packed && questions.is_aligned()).unwrap_or(packed);
    let run = |(at, &Entry { token, heading }): (usize, &Entry<'a>)| Run {
        token,
        index: indexes[at].or(heading.and_then(Token::value)).or(ruler[at]),
        count: counts[at],
        end: ends[at],
    };
    let mut runs: Vec<Run<'a>> = node.entries.iter().enumerate().map(run).collect();
    while let Some(Run { token, .. }) = runs.pop_if(|it| it.is_filler()) {
        if token.is_mark("…") && token.means(Meaning::Entry) {
            token.mark(Meaning::Unused);
        }
    }
    let start = runs.iter().take_while(|it| it.is_filler()).count();
    runs.split_off(if runs.get(start).is_some_and(|it| it.index.is_some()) { start } else { 0 })
}

/// Splits terms that have lost their spaces. Terms have two digits from the first zero on: `891011` is `8 9 10 11`.
fn split_digits(mut digits: &str) -> Vec<String> {
    let (mut terms, mut width) = (Vec::new(), 1);
    while !digits.is_empty() {
        width = if digits.as_bytes().get(1) == Some(&b'0') { 2 } else { width };
        let (term, rest) = digits.split_at(width.min(digits.len()));
        terms.push(term.to_owned());
        digits = rest;
    }
    terms
}

/// Repeats a word until the log has this length.
fn fill(log: &mut Vec<String>, length: u64, word: &str) -> Result<(), PasteError> {
    let length = usize::try_from(length).ok().filter(|&it| it <= ENTRIES_MAX).ok_or(PasteError::TooManyEntries)?;
    log.resize(length.max(log.len()), word.to_owned());
    Ok(())
}

/// Appends the spans to a log whose first entry has the index `base`.
fn write(log: &mut Vec<String>, runs: &[Run<'_>], base: u64, notes: &mut Vec<Note>) -> Result<(), PasteError> {
    for (at, run @ Run { token, .. }) in runs.iter().enumerate() {
        if token.is_mark("…") && runs.get(at + 1).is_some_and(|it| it.index.is_some()) {
            continue;
        }
        let mut word = match token.value() {
            _ if token.means(Meaning::BareEntry) => ASSUMED.to_owned(),
            Some(term) => term.to_string(),
            None if run.is_filler() && !token.is_mark("…") => GAP.to_owned(),
            None => token.text.chars().take(40).collect(),
        };
        // In `2 … 2`, the omitted entries must have the same term.
        let is_bridged = at > 0 && runs[at - 1].token.is_mark("…") && log.last() == Some(&word);
        if is_bridged || token.means(Meaning::BareEntry) {
            notes.push(Note::AssumedTerms);
        }
        match run.index {
            Some(index) if index < base + log.len() as u64 => word += UNKNOWN,
            Some(index) => fill(log, index - base, if is_bridged { &word } else { UNKNOWN })?,
            None => {}
        }
        let is_digits = token.means(Meaning::Digits) && token.is_number();
        for word in if is_digits { split_digits(token.text) } else { vec![word] } {
            let counted = log.len() as u64 + run.count.unwrap_or(1);
            fill(log, run.end.map_or(counted, |end| (end + 1).saturating_sub(base)), &word)?;
        }
    }
    Ok(())
}

/// The length and the last term of a log whose entries are not listed.
fn summary(node: &Node<'_>) -> Option<(u64, u64)> {
    let value = |meaning| node.marked(meaning).first()?.value();
    let (term, indexes) = (value(Meaning::LastTerm), node.marked(Meaning::Index));
    let last_index = indexes.last().and_then(|it| it.value()).map(|it| it.max(indexes.len() as u64));
    let length = value(Meaning::Length).or(last_index).or(term.map(|it| it.min(1)))?;
    node.entries.iter().all(|it| it.token.is_blank()).then_some((length, term.unwrap_or(1)))
}

/// The log cell of each node, and the index in the pasted text that becomes index 1. Assumptions are added to `notes`.
pub fn logs(
    nodes: &[Node<'_>],
    questions: &mut Questions<'_>,
    notes: &mut Vec<Note>,
) -> Result<(Vec<String>, u64), PasteError> {
    let is_lined_up = nodes.iter().any(|it| !it.entries.is_empty() && aligned(it) == Some(packed(it)));
    let mut all: Vec<Vec<Run<'_>>> = nodes.iter().map(|it| runs(it, is_lined_up, questions)).collect();
    // Many implementations keep a dummy entry of term 0 at index 0.
    if all.iter().filter_map(|it| it.first()).all(|it| it.token.value() == Some(0) && it.index.unwrap_or(0) == 0) {
        all.iter_mut().filter(|it| !it.is_empty()).for_each(|it| it.remove(0).token.mark(Meaning::Unused));
    }
    let first = all.iter().filter_map(|it| it.first()).map(|it| it.index.unwrap_or(1)).min().unwrap_or(1);
    let options = [Choice::KeepIndexes(first), Choice::Renumber(first)];
    let must_renumber = first == 0 || first > ENTRIES_MAX as u64;
    notes.extend(must_renumber.then_some(Note::Renumbered(first)));
    let base = if must_renumber || first > 1 && questions.ask(&options, options[0]) == options[1] { first } else { 1 };
    let summaries: Vec<_> = nodes.iter().map(summary).collect();
    let mut cells = Vec::new();
    for ((node, runs), summary) in nodes.iter().zip(&all).zip(&summaries) {
        let mut log = Vec::new();
        if let Some((length, term)) = *summary {
            // Log Matching requires a term to start at the same index in all logs.
            let same_term = summaries.iter().flatten().filter(|&&(length, last_term)| last_term == term && length > 0);
            let start = same_term.map(|&(length, _)| length).min();
            fill(&mut log, start.unwrap_or(0).min(length).saturating_sub(1), ASSUMED)?;
            fill(&mut log, length, &term.to_string())?;
            notes.push(Note::AssumedTerms);
        } else {
            fill(&mut log, first - base, ASSUMED)?;
            write(&mut log, runs, base, notes)?;
        }
        let terms: Vec<u64> = log.iter().filter_map(|it| it.parse().ok()).collect();
        for (meaning, actual) in [(Meaning::Length, log.len() as u64), (Meaning::LastTerm, *terms.last().unwrap_or(&0))]
        {
            node.marked(meaning).iter().filter(|it| it.value() != Some(actual)).for_each(|it| it.mark(Meaning::Unused));
        }
        notes.extend((terms.len() < log.len()).then_some(Note::MissingTerms));
        notes.extend((!terms.is_sorted()).then_some(Note::Decreasing));
        cells.push(log.join(" "));
    }
    // Report each note only once.
    for note in std::mem::take(notes) {
        notes.extend(Some(note).filter(|it| !notes.contains(it)));
    }
    Ok((cells, base))
}
