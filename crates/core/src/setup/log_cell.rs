//! Splits the text in the log column of a [state table](super::Table) into one word for each entry. For example, `[T1,
//! T1, T2]` and `1 1 2` give the same words. Stored tables depend on these rules.

const SEPARATORS: [char; 6] = ['|', '\t', ',', ';', '，', '、'];
/// Ignored characters: brackets, quotes, Markdown marks, the byte order mark and the zero-width space.
const DECORATION: [char; 12] = ['[', ']', '(', ')', '{', '}', '"', '\'', '*', '`', '\u{feff}', '\u{200b}'];
/// The ways to write a missing entry. The last is Chinese for "empty".
const EMPTY_WORDS: [&str; 10] = ["_", "-", "–", "—", ".", "·", "∅", "empty", "none", "空"];
pub(super) const GAP: &str = "_";

/// The words for the entries of one log. A missing entry becomes [`GAP`], and is dropped if it is at the end.
pub(super) fn entry_words(text: &str) -> Vec<String> {
    let text = text.replace(DECORATION, " ");
    let cells = text.split(SEPARATORS).map(|cell| if cell.trim().is_empty() { GAP } else { cell });
    let normalise_word = |word: &str| match word.strip_prefix(['t', 'T']) {
        _ if EMPTY_WORDS.contains(&word) => GAP.to_owned(),
        Some(term) if is_number(term) => term.to_owned(),
        _ => word.to_owned(),
    };
    let mut words: Vec<String> = cells.flat_map(str::split_whitespace).map(normalise_word).collect();
    while words.pop_if(|last_word| last_word == GAP).is_some() {}
    words
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.chars().all(char::is_numeric)
}
