//! The pastes in `examples.txt`, their variants, and the limits.

use raftwerk::setup::paste::{BYTES_MAX, Note, PasteError, Reading, read};
use raftwerk::setup::{Column, Role, Row};

pub struct Example {
    pub title: &'static str,
    pub paste: String,
    expected: Vec<&'static str>,
}

pub fn examples() -> Vec<Example> {
    let example = |text: &'static str| {
        let (title, text) = text.split_once('\n').unwrap();
        let is_result = |line: &&str| ["=> ", "?? ", "!! "].iter().any(|it| line.starts_with(it));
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

fn describe_note(note: &Note) -> String {
    match note {
        Note::Unused { line, text } => format!("!! line {line}: {text}"),
        Note::UnusedColumn { heading, .. } => format!("!! column: {heading}"),
        Note::Commands(text) => format!("!! commands: {text}"),
        Note::Unreadable { line, text } => format!("!! unreadable {line}: {text}"),
        Note::Missing { line, first, last } => format!("!! missing {line}: {first}-{last}"),
        Note::Filled { line, first, last, .. } => format!("!! filled {line}: {first}-{last}"),
        Note::RepeatedName { line, name } => format!("!! repeated {line}: {name}"),
        other => format!("{other:?}"),
    }
}

fn describe(paste: &str) -> Vec<String> {
    let readings = match read(paste) {
        Ok(readings) => readings,
        Err(error) => return vec![format!("{error:?}")],
    };
    match readings.chosen.map(|at| &readings.all[at]) {
        Some(Reading { rows, notes, .. }) => {
            [format!("=> {}", describe_rows(rows))].into_iter().chain(notes.iter().map(describe_note)).collect()
        }
        None => readings.all.iter().map(|it| format!("?? {}", describe_rows(&it.rows))).collect(),
    }
}

fn check(change: fn(&str) -> String) {
    let all = examples();
    assert!(all.len() > 80);
    let wrong = all.iter().filter_map(|Example { title, paste, expected }| {
        let actual = describe(&change(paste));
        (actual != *expected).then(|| format!("{title}\n  expected {expected:?}\n  actual   {actual:?}\n"))
    });
    let wrong: String = wrong.collect();
    assert!(wrong.is_empty(), "\n{wrong}");
}

#[test]
fn f01_each_example_is_read_as_it_was_meant() {
    check(str::to_owned);
}

#[test]
fn invisible_differences_change_nothing() {
    check(|text| format!("\u{feff}{}\r\n\r\n", text.replace('\n', "\r\n")));
    check(|text| text.replace('\n', "\r"));
    check(|text| text.replace(' ', "\u{a0}").replace('\n', "\u{200e}\u{b}"));
    check(|text| text.replace(' ', "\u{3000}").replace(':', "：").replace(',', "，").replace('1', "１"));
}

/// Wherever a word is inserted, it shows up in a cell or in a note of every reading.
#[test]
fn no_word_disappears() {
    let mut lost = Vec::new();
    for Example { paste, .. } in examples().iter().filter(|it| !it.paste.contains('\\')) {
        for (at, _) in paste.match_indices([' ', '\t', '\n', ',']).chain([(0, ""), (paste.len(), "")]) {
            // In a header, a number is used as the index of a column that may be empty.
            let line = paste.lines().nth(paste[..at].matches('\n').count()).unwrap_or_default();
            let is_header = line.contains("index") || line.contains("node");
            for word in ["zebra", "98765"].into_iter().take(if is_header { 1 } else { 2 }) {
                let text = format!("{} {word} {}", &paste[..at], &paste[at..]);
                let has_word = |it: &Reading| {
                    let all = format!("{it:?}");
                    all.contains(word) || word == "98765" && all.contains("9 8 7 6 5")
                };
                if read(&text).is_ok_and(|readings| !readings.all.iter().all(has_word)) {
                    lost.push(text);
                }
            }
        }
    }
    assert!(lost.is_empty(), "{lost:#?}");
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
        ("([{".repeat(20_000), PasteError::NoLogs),
    ] {
        assert_eq!(read(&text).err(), Some(error), "{}", &text[..20]);
    }
    assert!(log(10_000).repeat(25).len() <= BYTES_MAX, "the largest table fits");
}
