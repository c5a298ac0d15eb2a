//! Splits [pasted logs](super) into words, numbers and symbols, once their markup has been removed. Every character but
//! a space belongs to exactly one token. It also has the helpers with which later stages inspect tokens.

use super::answers::Meaning;
use super::words::{Word, classify_by_shape, keyword};
use std::cell::Cell;
use std::ops::Range;
use unicode_width::UnicodeWidthStr;

/// Brackets that are nested more deeply are not paired.
const DEPTH_MAX: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Number,
    Word(Word),
    /// Any other character, including a tab or a line break.
    Symbol(char),
}

/// A word, a number or a symbol. All stages of the parser share the tokens, and record their results in the [`Cell`]
/// fields.
#[derive(Debug)]
pub struct Token<'a> {
    pub kind: Kind,
    pub text: &'a str,
    /// Its index among the tokens of the whole text.
    pub id: usize,
    /// Its offset in bytes.
    pub start: usize,
    pub line: usize,
    /// Where it appears in a fixed-width font.
    pub text_columns: Range<usize>,
    /// The number of spaces before it.
    pub spaces_before: usize,
    /// For an opening bracket, the number of tokens through the closing one. Otherwise 1.
    pub bracket_span: usize,
    /// The number of brackets around it.
    pub bracket_depth: usize,
    /// `None` until a stage has [marked](Self::mark) it.
    meaning: Cell<Option<Meaning>>,
    /// Its position among the numbers of a tuple such as `(3, 1)`, from 1; 0 outside a tuple.
    pub tuple_slot: Cell<usize>,
    /// The number of its table heading, from 1. In a line such as `S1 | 2 | 1 1 2`, the number of its section, from 0.
    pub field: Cell<usize>,
    /// Its column in a table.
    pub table_column: Cell<Option<usize>>,
}

pub type Tokens<'a> = &'a [Token<'a>];

impl Token<'_> {
    pub fn is_number(&self) -> bool {
        self.kind == Kind::Number
    }

    /// The number in `3`, `T3` or `e3`.
    pub fn value(&self) -> Option<u64> {
        self.text.trim_start_matches(char::is_alphabetic).parse::<u32>().ok().map(u64::from)
    }

    pub const fn word(&self) -> Option<Word> {
        if let Kind::Word(word) = self.kind { Some(word) } else { None }
    }

    pub fn is(&self, word: Word) -> bool {
        self.word() == Some(word)
    }

    pub const fn is_role(&self) -> bool {
        matches!(self.word(), Some(Word::Role(_)))
    }

    /// Whether it is one of the characters in `symbols`.
    pub fn is_symbol(&self, symbols: &str) -> bool {
        matches!(self.kind, Kind::Symbol(symbol) if symbols.contains(symbol))
    }

    pub fn is_separator(&self) -> bool {
        self.is_symbol("\t|&;,→、\n")
    }

    /// Whether it is punctuation that only arranges other tokens.
    pub fn is_punctuation(&self) -> bool {
        self.is_separator() || self.is_symbol(":=.-_/\\#%•()[]{}<>←@×^+")
    }

    /// Whether it can stand for the absence of a value.
    pub fn is_blank(&self) -> bool {
        self.is_symbol("_-.") || self.is(Word::Empty)
    }

    pub fn is_unmarked(&self) -> bool {
        self.meaning.get().is_none()
    }

    pub fn meaning(&self) -> Meaning {
        self.meaning.get().unwrap_or(Meaning::Unused)
    }

    pub fn means(&self, meaning: Meaning) -> bool {
        self.meaning.get() == Some(meaning)
    }

    pub fn mark(&self, meaning: Meaning) {
        self.meaning.set(Some(meaning));
    }
}

/// Gives a meaning to the words and numbers that have none yet.
pub fn mark_unmarked(tokens: Tokens<'_>, meaning: Meaning) {
    tokens.iter().filter(|token| token.is_unmarked() && !token.is_punctuation()).for_each(|token| token.mark(meaning));
}

/// Whether the token at a position is one of these symbols.
pub fn is_symbol_at(tokens: Tokens<'_>, position: usize, symbols: &str) -> bool {
    tokens.get(position).is_some_and(|token| token.is_symbol(symbols))
}

pub fn word_at(tokens: Tokens<'_>, position: usize) -> Option<Word> {
    tokens.get(position)?.word()
}

pub fn is_number_at(tokens: Tokens<'_>, position: usize) -> bool {
    tokens.get(position).is_some_and(Token::is_number)
}

/// Whether there is a token at a position, without a space before it.
pub fn is_adjacent_at(tokens: Tokens<'_>, position: usize) -> bool {
    tokens.get(position).is_some_and(|token| token.spaces_before == 0 && !token.is_separator())
}

pub fn has_word(tokens: Tokens<'_>, word: Word) -> bool {
    tokens.iter().any(|token| token.is(word))
}

/// The position after a token, or after its closing bracket.
pub fn end_of(tokens: Tokens<'_>, position: usize) -> usize {
    tokens.get(position).map_or(position, |token| position + token.bracket_span).min(tokens.len())
}

/// The positions of the tokens outside brackets, and of the outer opening brackets.
pub fn top_level_positions(tokens: Tokens<'_>) -> impl Iterator<Item = usize> {
    std::iter::successors(Some(0), |&position| Some(end_of(tokens, position)))
        .take_while(|&position| position < tokens.len())
}

/// Splits at a symbol outside brackets.
pub fn split(tokens: Tokens<'_>, symbol: char) -> Vec<Tokens<'_>> {
    let ends = top_level_positions(tokens)
        .filter(|&position| tokens[position].kind == Kind::Symbol(symbol))
        .chain([tokens.len()]);
    let mut start = 0;
    ends.map(|end| &tokens[std::mem::replace(&mut start, end + 1)..end]).collect()
}

/// The text of these tokens, with at most one space between them.
pub fn joined_text(tokens: &[&Token<'_>]) -> String {
    let (mut text, mut previous_end) = (String::new(), None);
    for token in tokens {
        if previous_end.replace(token.start + token.text.len()).is_some_and(|previous_end| previous_end != token.start)
        {
            text.push(' ');
        }
        text.push_str(token.text);
    }
    text
}

fn is_chinese(letter: char) -> bool {
    matches!(letter, '\u{3400}'..='\u{9fff}')
}

fn length_while(text: &str, predicate: impl Fn(char) -> bool) -> usize {
    text.find(|letter| !predicate(letter)).unwrap_or(text.len())
}

/// Chinese has no spaces, so a word is the longest keyword, or else everything up to the next keyword.
fn chinese_word(text: &str) -> (Word, usize) {
    let longest_keyword = |text: &str| {
        // The longest Chinese keyword has five characters, and all of these characters have the same length in UTF-8.
        let char_count = text.chars().take(5).take_while(|&character| is_chinese(character)).count();
        (1..=char_count).rev().map(|count| count * '字'.len_utf8()).find_map(|end| Some((keyword(&text[..end])?, end)))
    };
    longest_keyword(text).unwrap_or_else(|| {
        let end = text
            .char_indices()
            .find(|&(byte_offset, letter)| !is_chinese(letter) || longest_keyword(&text[byte_offset..]).is_some());
        (Word::Other, end.map_or(text.len(), |(byte_offset, _)| byte_offset))
    })
}

/// The word at the start of a text, and its length in bytes. A keyword can have several parts, as in "commit index".
/// Digits after it are a token of their own.
fn word(text: &str) -> (Word, usize) {
    // An accent, or the voicing mark of a kana, can be a character of its own.
    let is_accent = |letter: char| matches!(letter, '\u{300}'..='\u{36f}' | '\u{3099}' | '\u{309a}');
    let is_letter = |letter: char| letter.is_alphabetic() && !is_chinese(letter) || is_accent(letter);
    let is_word_character = |letter: char| is_letter(letter) || letter.is_numeric() || letter == '_';
    let next_part_end = |&end: &usize| {
        let length = length_while(text[end..].strip_prefix([' ', '-', '_'])?, is_letter);
        (length > 1).then_some(end + 1 + length)
    };
    let letters_end = length_while(text, is_letter);
    // A keyword has up to three parts, as in "last log index", and none is a single letter.
    let part_ends: Vec<usize> =
        std::iter::successors(Some(letters_end), next_part_end).take(if letters_end > 1 { 3 } else { 1 }).collect();
    let keyword_match = part_ends.into_iter().rev().find_map(|end| Some((keyword(&text[..end])?, end)));
    keyword_match.unwrap_or_else(|| {
        // "T1I2" is a term and an index.
        let digits_end = letters_end + length_while(&text[letters_end..], |character| character.is_ascii_digit());
        if let word @ (Word::PrefixedTerm | Word::PrefixedIndex) = classify_by_shape(&text[..digits_end]) {
            return (word, digits_end);
        }
        let mut end = length_while(text, is_word_character);
        // "kafka-0" is a name, but "T1-T2" is two entries.
        if end == letters_end && text[end..].strip_prefix('-').is_some_and(|rest| rest.starts_with(is_word_character)) {
            end += 1 + length_while(&text[end + 1..], is_word_character);
        }
        (classify_by_shape(&text[..end]), end)
    })
}

/// The kind and the length in bytes of the token at the start of `text`.
fn next_token(preceding_text: &str, text: &str, first_char: char) -> (Kind, usize) {
    let digit_count = length_while(&text[first_char.len_utf8()..], |character| character.is_ascii_digit());
    let follows_number = preceding_text.trim_end_matches(' ').ends_with(|character: char| character.is_ascii_digit());
    match first_char {
        '0'..='9' => (Kind::Number, 1 + digit_count),
        // A repetition, as in `1x3`.
        'x' | '*' if digit_count > 0 && follows_number && !preceding_text.ends_with(' ') => (Kind::Symbol('×'), 1),
        // A negative number, as opposed to the range `1-3`.
        '-' if digit_count > 0 && preceding_text.ends_with([' ', '\t', ',', ';', '=', ':', '[', '(', '|']) => {
            (Kind::Word(Word::Invalid), 1 + digit_count)
        }
        '?' if !preceding_text.ends_with(char::is_alphanumeric) => (Kind::Word(Word::Invalid), 1),
        _ if text.get(..3).is_some_and(|prefix| prefix.eq_ignore_ascii_case("n/a")) => (Kind::Word(Word::Invalid), 3),
        _ if let Some(empty_brackets) =
            ["[]", "[ ]", "()", "{}", "<>"].iter().find(|prefix| text.starts_with(**prefix)) =>
        {
            (Kind::Word(Word::Empty), empty_brackets.len())
        }
        _ if first_char.is_alphanumeric() => {
            let (word, end) = if is_chinese(first_char) { chinese_word(text) } else { word(text) };
            (Kind::Word(word), end)
        }
        // A run such as `---` is one token.
        '-' | '_' | '…' | '.' => (Kind::Symbol(first_char), length_while(text, |character| character == first_char)),
        _ => (Kind::Symbol(first_char), first_char.len_utf8()),
    }
}

/// The tokens of the whole text. Square brackets and braces can span lines.
pub fn tokenize(text: &str) -> Vec<Token<'_>> {
    let (mut tokens, mut open_brackets): (Vec<Token<'_>>, Vec<usize>) = (Vec::new(), Vec::new());
    let (mut start, mut line, mut column, mut spaces_before) = (0, 1, 0, 0);
    while let Some(first_char) = text[start..].chars().next() {
        if first_char == ' ' {
            (start, column, spaces_before) = (start + 1, column + 1, spaces_before + 1);
            continue;
        }
        let (kind, length) = next_token(&text[..start], &text[start..], first_char);
        let (id, text) = (tokens.len(), &text[start..start + length]);
        tokens.push(Token {
            kind,
            text,
            id,
            start,
            line,
            text_columns: column..column + text.width(),
            spaces_before,
            bracket_span: 1,
            bracket_depth: 0,
            meaning: Cell::default(),
            tuple_slot: Cell::default(),
            field: Cell::default(),
            table_column: Cell::default(),
        });
        (start, column, spaces_before) = (start + length, tokens[id].text_columns.end, 0);
        // A closing bracket pairs with the nearest open one of its kind. Unclosed brackets between them stay unpaired.
        let opener = ")]}>".find(first_char).map(|position| &"([{<"[position..=position]);
        if let Some(depth) = open_brackets.iter().rposition(|&position| Some(tokens[position].text) == opener) {
            tokens[open_brackets[depth]].bracket_span = id + 1 - open_brackets[depth];
            tokens[open_brackets[depth] + 1..id].iter_mut().for_each(|token| token.bracket_depth += 1);
            open_brackets.truncate(depth);
        } else if tokens[id].is_symbol("([{<") && open_brackets.len() < DEPTH_MAX {
            open_brackets.push(id);
        } else if tokens[id].is_symbol("\n") {
            open_brackets.retain(|&position| tokens[position].is_symbol("[{"));
            (line, column) = (line + 1, 0);
        }
    }
    tokens
}

/// The lines, without empty ones and horizontal rules such as `|---|---|`.
pub fn lines(tokens: Tokens<'_>) -> Vec<Tokens<'_>> {
    let mut lines = split(tokens, '\n');
    lines.retain(|line| {
        let dash_count: usize = line.iter().filter(|token| token.is_symbol("-=")).map(|token| token.text.len()).sum();
        !(line.iter().all(Token::is_separator) || dash_count > 1 && line.iter().all(|token| token.is_symbol("-=+|:")))
    });
    lines
}
