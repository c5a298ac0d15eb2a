//! A check that could not see part of its input says so, in the notes that the page, the command and the package share.

use crate::trace::files::{fault_lines, import, try_import};
use raftwerk::internal::page::logs::ImportedLogs;
use raftwerk::internal::report::log_report as report;
use raftwerk::trace::{Import, ReadError};

const LOG: &str = "S1 leads term 4\nS2 leads term 4\nS1 follows term 5\n";
const FOLLOWS: &str = "S{node} follows term {term} => follower";

fn with_patterns(log: &str, patterns: &[&str]) -> Result<Import, ReadError> {
    try_import(&[("a.log", log)], &patterns.join("\n"))
}

#[test]
fn a_pattern_may_have_the_no_break_spaces_and_colours_of_the_line_that_it_was_copied_from() {
    let copied = |text: &str| text.replace(" leads ", "\u{a0}\x1b[1mleads\x1b[0m\u{a0}");
    let import = with_patterns(&copied(LOG), &[&copied("S{node} leads term {term} => leader"), FOLLOWS]);
    assert_eq!(fault_lines(&import.expect("a log")), [2]);
}

#[test]
fn a_misspelled_arrow_or_placeholder_is_an_error() {
    for (pattern, advice) in [
        ("S{node} leads term {term} -> leader", "write => leader"),
        ("S{node} leads term {term} → leader", "write => leader"),
        ("S{node} leads term {Term} => leader", "write {term}"),
        ("S{node} leads term { term } => leader", "write {term}"),
    ] {
        let error = with_patterns(LOG, &[FOLLOWS, pattern]).expect_err(pattern).to_string();
        assert!(error.starts_with("pattern 2: ") && error.ends_with(advice), "{error}");
    }
}

#[test]
fn an_arrow_or_a_braced_word_that_is_in_the_log_is_no_mistake() {
    let import = with_patterns("S1 {Term} 4: candidate -> leader\n", &["S{node} {Term} {term}: candidate -> leader"]);
    assert_eq!(import.expect("a log").understood, 1);
}

#[test]
fn a_pattern_that_matched_no_line_gets_only_a_note() {
    let shadowed = "S{node} follows term 5";
    let import = with_patterns(LOG, &[FOLLOWS, "", "S{node} wins {term} => leader", shadowed]).expect("a log");
    assert_eq!(import.rejected, 0);
    assert!(report(&import)[0].notes[0].starts_with("Pattern 3 matched no line."));
}

/// Two nodes in different terms. If their names merged, the term would decrease.
fn two_nodes(first_name: &[u8], second_name: &[u8]) -> Vec<u8> {
    [b"{\"node\":\"", first_name, b"\",\"term\":5}\n{\"node\":\"", second_name, b"\",\"term\":4}\n"].concat()
}

#[test]
fn names_in_another_encoding_stay_apart() {
    // 甲 and 乙 in GBK.
    let import = import(&[("a.log", two_nodes(b"\xbc\xd7", b"\xd2\xd2"))]);
    assert_eq!((import.nodes(), fault_lines(&import)), (vec!["%BC%D7".into(), "%D2%D2".into()], vec![]));
}

#[test]
fn names_that_lost_their_characters_before_the_import_are_rejected() {
    let log = String::from_utf8_lossy(&two_nodes(b"\xbc\xd7", b"\xd2\xd2")).into_owned() + r#"{"node":"c","term":4}"#;
    let import = import(&[("a.log", log)]);
    assert_eq!((import.rejected, fault_lines(&import)), (2, vec![]));
}

#[test]
fn a_json_line_with_curly_quotes_is_rejected() {
    assert_eq!(import(&[("a.log", "{\"node\":1,\"term\":4}\n{“node”:2,“term”:4}\n")]).rejected, 1);
}

#[test]
fn the_page_and_the_report_both_warn_of_lines_without_an_author() {
    let log = "raft: a became follower at term 2\nb became follower at term 2\npeer c became inactive\n\
               a became follower at term 3\nb became follower at term 3\n";
    let notes = report(&import(&[("", log)])).remove(0).notes;
    assert!(notes[0].starts_with("One Raft line was left out"), "{notes:?}");
    assert!(ImportedLogs::new(log).expect("a log").summary().ends_with(&notes.join(" ")));
}
