//! Splits the text of a log cell into entries. Stored tables depend on these rules.

const SEPARATORS: [char; 6] = ['|', '\t', ',', ';', '，', '、'];
const DECORATION: [char; 12] = ['[', ']', '(', ')', '{', '}', '"', '\'', '*', '`', '\u{feff}', '\u{200b}'];
const EMPTY_WORDS: [&str; 10] = ["_", "-", "–", "—", ".", "·", "∅", "empty", "none", "空"];
pub(super) const GAP: &str = "_";

/// The entries of one log. A missing entry is [`GAP`], unless it is at the end.
pub(super) fn entries(text: &str) -> Vec<String> {
    let text = text.replace(DECORATION, " ");
    let cells = text.split(SEPARATORS).map(|cell| if cell.trim().is_empty() { GAP } else { cell });
    let entry = |word: &str| match word.strip_prefix(['t', 'T']) {
        _ if EMPTY_WORDS.contains(&word) => GAP.to_owned(),
        Some(term) if is_number(term) => term.to_owned(),
        _ => word.to_owned(),
    };
    let mut all: Vec<String> = cells.flat_map(str::split_whitespace).map(entry).collect();
    while all.pop_if(|last| last == GAP).is_some() {}
    all
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.chars().all(char::is_numeric)
}
