//! Sums up one section of an imported log: its verdict in a few words, and advice on its test and on its
//! [recording](crate::trace#terms).

use super::citation::place;
use crate::label;
use crate::trace::{Ending, Import, PrintMistake, Section, Verdict};

/// The result in a few words, such as "2 violations".
pub fn headline(section: &Section, verdict: &Verdict) -> String {
    match (verdict.total, section.test.has_passed) {
        (0, Some(false)) => label!("trace-verdict-failed"),
        (0, _) => label!("trace-verdict-none"),
        (count, Some(true)) => label!("trace-verdict-passed", count = count),
        (count, Some(false)) => label!("trace-verdict-failed-with", count = count),
        (count, None) => label!("trace-violation-count", count = count),
    }
}

/// A sentence for each mistake that the checked program has, or may have, in its print statements.
pub fn describe_print_mistakes<'a>(print_mistakes: impl IntoIterator<Item = &'a PrintMistake>) -> Vec<String> {
    let describe = |mistake: &PrintMistake| match mistake {
        PrintMistake::Placeholder => label!("trace-misprint-placeholder"),
        PrintMistake::RoleBeforeTerm => label!("trace-misprint-role"),
        PrintMistake::MaybeRoleBeforeTerm => label!("trace-misprint-maybe-role"),
        PrintMistake::KilledInstance => label!("trace-misprint-killed"),
    };
    print_mistakes.into_iter().map(describe).collect()
}

/// The message with which the test failed.
pub fn test_message(section: &Section) -> Option<String> {
    section.test.failure.as_ref().map(|failure| failure.message.clone())
}

/// Advice on a failed test, in addition to the violations and hints that the report lists.
pub fn test_advice(section: &Section, verdict: &Verdict) -> Option<String> {
    let is_unexplained = section.test.has_passed == Some(false)
        && verdict.total == 0
        && verdict.hints.iter().all(|hint| hint.stall.is_harmless());
    match section.test.failure.as_ref().map(|failure| failure.ending) {
        Some(Ending::ApplyError) if section.calls.has_only_messages() => Some(label!("trace-test-apply-error")),
        Some(Ending::Panic) if is_unexplained => Some(label!("trace-test-panic")),
        _ if is_unexplained && section.calls.missing_from().is_some() => Some(label!("trace-test-incomplete")),
        _ => is_unexplained.then(|| label!("trace-test-unexplained")),
    }
}

/// Warnings that a section's recording stopped early or has gaps, followed by the recorder's own notes.
pub(super) fn recorder_notes(import: &Import, section: &Section) -> Vec<String> {
    let halt_note = section.test.halt.as_ref().map(|reason| label!("trace-recorder-halt", reason = reason.as_str()));
    // If the recorder stopped early, that already explains the missing lines. Line 0 means that lines may be missing
    // anywhere.
    let missing_lines_note =
        section.calls.missing_from().filter(|_| halt_note.is_none()).map(|line| match import.locate(line) {
            _ if line == 0 => label!("trace-missing-lines"),
            location => label!("trace-missing-lines-from", place = place(location.file, location.line)),
        });
    let notes = import.recorder_notes.iter().map(|note| label!("trace-recorder-note", note = note.as_str()));
    halt_note.into_iter().chain(missing_lines_note).chain(notes).collect()
}
