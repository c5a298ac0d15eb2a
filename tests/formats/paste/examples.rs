//! The pastes in `examples.txt`, their variants, and the limits.

use raftwerk::internal::setup::paste::{Answer, BYTES_MAX, Meaning, PasteError, read};
use raftwerk::internal::setup::{Column, Role, Row};

pub struct Example {
    pub title: &'static str,
    pub paste: String,
    expected: Vec<&'static str>,
}

pub fn examples() -> Vec<Example> {
    let example = |text: &'static str| {
        let (title, text) = text.split_once('\n').unwrap();
        let is_result = |line: &&str| ["=> ", "?? "].iter().any(|it| line.starts_with(it));
        let (expected, paste): (Vec<_>, Vec<_>) = text.trim_end().lines().partition(is_result);
        Example { title, paste: paste.join("\n").replace('⇥', "\t"), expected }
    };
    include_str!("examples.txt").split("\n== ").skip(1).map(example).collect()
}

pub fn describe_rows(rows: &[Row]) -> String {
    let row = |row: &Row| {
        let role = (row.role != Role::Follower).then(|| format!("{:?}", row.role));
        let columns = [Column::Term, Column::Vote, Column::Commit, Column::Next, Column::Match, Column::Timeout];
        let cells =
            columns.into_iter().filter(|&it| !row.get(it).is_empty()).map(|it| format!("{it:?}={}", row.get(it)));
        let label: Vec<String> = [row.get(Column::Name).to_owned()].into_iter().chain(role).chain(cells).collect();
        format!("{}: {}", label.join(" ").trim(), row.get(Column::Log)).trim().to_owned()
    };
    rows.iter().map(row).collect::<Vec<_>>().join(" / ")
}

fn check(change: fn(&str) -> String) {
    let (all, mut wrong) = (examples(), Vec::new());
    assert!(all.len() > 130);
    for Example { title, paste, expected } in all {
        let mut answers: Vec<Answer> = Vec::new();
        for line in expected {
            let reading = read(&change(&paste), &answers);
            if let Some(answer) = line.strip_prefix("?? ") {
                answers.push(serde_json::from_str(answer).unwrap());
                assert!(!reading.is_plain, "{title} has a second meaning");
            } else if reading.rows.as_deref().map(describe_rows).as_deref() != Ok(&line[3..]) {
                wrong.push(format!("{title} {line}, not {:?}", reading.rows.as_deref().map(describe_rows)));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn each_example_is_read_as_it_was_meant() {
    check(str::to_owned);
}

#[test]
fn invisible_differences_change_nothing() {
    check(|text| format!("\u{feff}{}\r\n\r\n", text.replace('\n', "\r\n")));
    check(|text| text.replace('\n', "\r"));
    check(|text| text.replace(' ', "\u{a0}").replace('\n', "\u{200e}\u{b}"));
    check(|text| text.replace(' ', "\u{3000}").replace(':', "：").replace(',', "，").replace('1', "１"));
}

#[test]
fn each_paste_needs_confirmation() {
    let all: Vec<Example> = examples().into_iter().filter(|it| it.title.starts_with("F1")).collect();
    assert_eq!(all.len(), 19);
    for Example { title, paste, .. } in all {
        assert!(!read(&paste, &[]).is_plain, "{title}");
    }
}

/// The marks are true: no word or number is without one, and the rows do not depend on an ignored number.
#[test]
fn the_marks_show_which_parts_of_the_text_were_used() {
    for Example { title, paste, .. } in examples() {
        let reading = read(&paste, &[]);
        for (at, _) in reading.text.match_indices(|it: char| it.is_alphanumeric() && it != 'x') {
            assert!(reading.parts.iter().any(|it| it.bytes.contains(&at)), "{title}");
        }
        for part in reading.parts.iter().filter(|it| reading.text[it.bytes.clone()].parse().is_ok_and(|it: u8| it > 0))
        {
            let mut text = reading.text.clone();
            text.replace_range(part.bytes.clone(), "77");
            let changed = read(&text, &[]);
            let is_in_rows = changed.rows.is_ok_and(|rows| describe_rows(&rows).contains("77"));
            match changed.parts.iter().find(|it| it.line_and_position == part.line_and_position).unwrap().meaning {
                Meaning::Unused | Meaning::Command | Meaning::Label => assert!(!is_in_rows, "{text}"),
                Meaning::Entry => assert!(is_in_rows, "{text}"),
                _ => {}
            }
        }
    }
}

#[test]
fn a_paste_beyond_a_limit_is_rejected_by_name() {
    let log = |entries: usize| format!("S1:{}\n", " 123".repeat(entries));
    for (text, error) in [
        ("1 ".repeat(BYTES_MAX), PasteError::TooLong),
        ("S: 1\n".repeat(26), PasteError::TooManyNodes),
        ("1\n".repeat(50_000), PasteError::TooManyNodes),
        ("S1:".to_owned() + &" 1".repeat(10_001), PasteError::TooManyEntries),
        ("S1: (1,1) (4000000000,1)".to_owned(), PasteError::TooManyEntries),
        ("Nothing but words.\nAnd more of them.".to_owned(), PasteError::NoLogs),
        ("T1".repeat(50_000), PasteError::TooManyEntries),
        ("([{".repeat(20_000), PasteError::NoLogs),
    ] {
        assert_eq!(read(&text, &[]).rows.err(), Some(error), "{}", &text[..20]);
    }
    assert!(log(10_000).repeat(25).len() <= BYTES_MAX, "the largest table fits");
}

#[test]
fn a_decomposed_accent_is_part_of_its_name() {
    for name in ["Zoë", "Zoe\u{308}", "Zu\u{308}rich", "E\u{301}mile", "か\u{3099}く"] {
        let reading = read(&format!("name,role,term,log\n{name},follower,3,1 1 3\nBravo,follower,3,1 1"), &[]);
        assert_eq!(describe_rows(&reading.rows.unwrap()), format!("{name} Term=3: 1 1 3 / Bravo Term=3: 1 1"));
    }
}
