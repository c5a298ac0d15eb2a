//! Finds students' [results](crate::app::places::assignments::model::submission::Submission) in any text: mail bodies,
//! spreadsheets, web pages and chat logs.
//!
//! The text is reduced to its *symbols*: its ASCII letters and digits, without markup and escape sequences. A result
//! lies between the markers [`START`] and [`END`]. Either marker alone is reported too, so that the lecturer learns of
//! a damaged result.

use super::markup::MarkupReader;
use super::student_id::to_half_width;
use super::submission::{END, START};
use std::borrow::Cow;

/// The most results that a lecturer can collect. A scan stops once it has found more.
pub const ENTRIES_MAX: usize = 3_000;
/// More symbols than the longest result has.
const SYMBOLS_MAX: usize = 45_000;
/// How much is kept of a result that has no end marker: enough for the student's id.
const FRAGMENT_MAX: usize = 520;

/// The line on which a result starts, from 1, and its symbols after the start marker.
pub type FoundResult = (usize, String);

/// Joins the lines of quoted-printable text that was copied without its headers. Also returns the offset of each join.
fn without_soft_breaks(text: &str) -> (String, Vec<usize>) {
    let (mut joined, mut offsets) = (String::new(), Vec::new());
    for piece in text.split("=\n") {
        joined += piece;
        offsets.push(joined.len());
    }
    offsets.pop();
    (joined, offsets)
}

/// The letters and digits of a text in upper case, and for each line of the text, the offset of its first symbol.
fn extract_symbols(text: &str) -> (String, Vec<usize>) {
    let (text, soft_breaks) = without_soft_breaks(text);
    let (mut symbols, mut line_offsets, mut rest) = (String::new(), vec![0], text.as_str());
    let mut soft_breaks = soft_breaks.into_iter().peekable();
    // The markers are counted only to stop early in a text with too many results.
    let (mut start_count, mut end_count, mut reader) = (0, 0, MarkupReader::new(&text));
    while let Some(character) = rest.chars().next().filter(|_| start_count.max(end_count) <= ENTRIES_MAX) {
        while soft_breaks.next_if(|&offset| offset <= text.len() - rest.len()).is_some() {
            line_offsets.push(symbols.len());
        }
        let markup_length = reader.markup_length(rest.as_bytes());
        if to_half_width(character).is_ascii_alphanumeric() {
            // A start marker counts only if the digit of a version follows it.
            start_count += usize::from(to_half_width(character).is_ascii_digit() && symbols.ends_with(START));
            symbols.push(to_half_width(character).to_ascii_uppercase());
            end_count += usize::from(symbols.ends_with(END));
        } else if character == '\n' {
            line_offsets.push(symbols.len());
        }
        line_offsets.extend(rest[..markup_length].matches('\n').map(|_| symbols.len()));
        rest = &rest[markup_length.max(character.len_utf8())..];
    }
    (symbols, line_offsets)
}

fn find_between_markers(text: &str) -> Vec<FoundResult> {
    let (symbols, line_offsets) = extract_symbols(text);
    let line_number_at = |offset| line_offsets.partition_point(|&start| start <= offset);
    let (mut results, mut offset) = (Vec::new(), 0);
    for section in symbols.split(START) {
        // Without a version, the marker is a word such as "rw_results.csv".
        let follows_start_marker = offset > 0 && section.starts_with(|symbol: char| symbol.is_ascii_digit());
        let mut ends = section.match_indices(END).map(|(marker_offset, _)| marker_offset + END.len()).peekable();
        if follows_start_marker {
            let end = ends.next_if(|&end| end <= SYMBOLS_MAX).unwrap_or(section.len().min(FRAGMENT_MAX));
            results.push((line_number_at(offset - START.len()), section[..end].to_owned()));
        }
        // Every further end marker belongs to a result that has lost its start.
        results.extend(ends.map(|end| (line_number_at(offset + end - 1), END.to_owned())));
        offset += section.len() + START.len();
    }
    results
}

/// All results in a text, including damaged ones.
pub fn scan(text: &str) -> Vec<FoundResult> {
    // Skip a ZIP archive. A scan would find the results in its uncompressed files, and silently miss the others.
    if text.starts_with("PK\u{3}\u{4}") {
        return Vec::new();
    }
    let line_ends = [("\r\n", "\n"), ("\r", "\n")];
    // JSON writers escape the characters of markup.
    let json_escapes = [("\\u003c", "<"), ("\\u003C", "<"), ("\\u003e", ">"), ("\\u003E", ">"), ("\\u0026", "&")];
    // So do exports that hold HTML as text.
    let html_entities = [("&amp;", "&"), ("&lt;", "<"), ("&gt;", ">")];
    let mut text = Cow::Borrowed(text);
    for (old, new) in line_ends.into_iter().chain(json_escapes).chain(html_entities) {
        if text.contains(old) {
            text = text.replace(old, new).into();
        }
    }
    find_between_markers(&text)
}
