//! Splits text without markup into lines of tokens. Every character but a space belongs to exactly one token.

use super::markup::SOFT_COMMA;
use super::words::{Word, by_shape, keyword};
use std::ops::Range;
use std::rc::Rc;
use unicode_width::UnicodeWidthStr;

/// The marks that can separate the cells of a table, strongest first.
pub const DELIMITERS: [char; 6] = ['\t', '|', '&', ';', ',', '→'];
const DEPTH_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    Number(u64),
    Word(Word),
    Mark(char),
    /// The opening bracket, and the tokens up to the closing one.
    Group(char, Rc<[Token]>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Token {
    pub kind: Kind,
    pub bytes: Range<usize>,
    pub line: usize,
    /// Where it appears in a fixed-width font.
    pub columns: Range<usize>,
    /// The number of spaces before it.
    pub spaces: usize,
}

impl Token {
    pub const fn number(&self) -> Option<u64> {
        if let Kind::Number(number) = self.kind { Some(number) } else { None }
    }

    pub const fn word(&self) -> Option<Word> {
        if let Kind::Word(word) = self.kind { Some(word) } else { None }
    }

    pub fn inner(&self) -> Option<&[Self]> {
        if let Kind::Group(_, inner) = &self.kind { Some(inner) } else { None }
    }

    pub fn is(&self, word: Word) -> bool {
        self.word() == Some(word)
    }

    pub fn is_mark(&self, marks: &str) -> bool {
        matches!(self.kind, Kind::Mark(mark) if marks.contains(mark))
    }

    pub fn is_separator(&self) -> bool {
        matches!(self.kind, Kind::Mark(mark) if DELIMITERS.contains(&mark) || mark == SOFT_COMMA || mark == '\n')
    }

    /// Whether it is punctuation that only arranges other tokens.
    pub fn is_layout(&self) -> bool {
        self.is_separator() || self.is_mark(":=.-_/\\#%•()[]{}<>←@")
    }

    pub fn overlaps(&self, columns: &Range<usize>) -> bool {
        self.columns.start < columns.end && columns.start < self.columns.end
    }
}

/// Whether the token at a position is one of these marks.
pub fn mark_at(tokens: &[Token], at: usize, marks: &str) -> bool {
    tokens.get(at).is_some_and(|token| token.is_mark(marks))
}

pub fn word_at(tokens: &[Token], at: usize) -> Option<Word> {
    tokens.get(at)?.word()
}

pub fn number_at(tokens: &[Token], at: usize) -> Option<u64> {
    tokens.get(at)?.number()
}

/// The tokens, with each group replaced by its content.
pub fn leaves(tokens: &[Token]) -> Vec<&Token> {
    tokens.iter().flat_map(|token| token.inner().map_or_else(|| vec![token], leaves)).collect()
}

pub struct Line {
    pub tokens: Vec<Token>,
    /// Whether a rule such as `|---|---|` follows.
    pub is_underlined: bool,
}

fn is_chinese(letter: char) -> bool {
    matches!(letter, '\u{3400}'..='\u{9fff}')
}

fn length_while(text: &str, test: impl Fn(char) -> bool) -> usize {
    text.find(|letter| !test(letter)).unwrap_or(text.len())
}

/// Chinese has no spaces, so a word is the longest keyword, or else everything up to the next keyword.
fn chinese_word(text: &str) -> (Word, usize) {
    let longest = |text: &str| {
        let letters = text.chars().take(5).take_while(|&it| is_chinese(it)).count();
        (1..=letters).rev().map(|count| count * '字'.len_utf8()).find_map(|end| Some((keyword(&text[..end])?, end)))
    };
    longest(text).unwrap_or_else(|| {
        let end = text.char_indices().find(|&(at, letter)| !is_chinese(letter) || longest(&text[at..]).is_some());
        (Word::Other, end.map_or(text.len(), |(at, _)| at))
    })
}

/// A keyword can have several parts, as in "commit index". Digits after it are a token of their own.
fn word(text: &str) -> (Word, usize) {
    let is_letter = |letter: char| letter.is_alphabetic() && !is_chinese(letter);
    let is_part = |letter: char| letter.is_alphanumeric() && !is_chinese(letter) || letter == '_';
    let next_part = |&end: &usize| {
        let length = length_while(text[end..].strip_prefix([' ', '-', '_'])?, is_letter);
        (length > 1).then_some(end + 1 + length)
    };
    let first = length_while(text, is_letter);
    let ends: Vec<usize> = std::iter::successors(Some(first), next_part).take(if first > 1 { 3 } else { 1 }).collect();
    let known = ends.into_iter().rev().find_map(|end| Some((keyword(&text[..end])?, end)));
    known.unwrap_or_else(|| {
        let mut end = length_while(text, is_part);
        // "kafka-0" is a name, but "T1-T2" is two entries.
        if end == first && text[end..].strip_prefix('-').is_some_and(|rest| rest.starts_with(is_part)) {
            end += 1 + length_while(&text[end + 1..], is_part);
        }
        (by_shape(&text[..end]), end)
    })
}

fn next(text: &str, first: char) -> (Kind, usize) {
    if first.is_ascii_digit() {
        let end = length_while(text, |it| it.is_ascii_digit());
        (Kind::Number(text[..end].parse::<u32>().unwrap_or(u32::MAX).into()), end)
    } else if first.is_alphanumeric() {
        let (word, end) = if is_chinese(first) { chinese_word(text) } else { word(text) };
        (Kind::Word(word), end)
    } else if "-_….".contains(first) {
        (Kind::Mark(first), length_while(text, |it| it == first))
    } else {
        (Kind::Mark(if first == '\r' { '\n' } else { first }), first.len_utf8())
    }
}

/// The tokens of the whole text. Square brackets and braces can span lines.
fn tokens(text: &str) -> Vec<Token> {
    let (mut all, mut open): (Vec<Token>, Vec<(char, usize)>) = (Vec::new(), Vec::new());
    let (mut at, mut line, mut column, mut spaces) = (0, 1, 0, 0);
    while let Some(first) = text[at..].chars().next() {
        if first == ' ' {
            (at, column, spaces) = (at + 1, column + 1, spaces + 1);
            continue;
        }
        let (kind, length) = next(&text[at..], first);
        let columns = column..column + text[at..at + length].width();
        let mut token = Token { kind, bytes: at..at + length, line, columns, spaces };
        (at, column, spaces) = (token.bytes.end, token.columns.end, 0);
        let opener = ")]}>".find(first).and_then(|position| "([{<".chars().nth(position));
        if let Some(depth) = open.iter().rposition(|&(bracket, _)| Some(bracket) == opener) {
            let (bracket, start) = open[depth];
            open.truncate(depth);
            let inner = all.split_off(start + 1);
            let opening = all.remove(start);
            let (bytes, columns) = (opening.bytes.start..at, opening.columns.start..column);
            token = Token { kind: Kind::Group(bracket, inner.into()), bytes, columns, ..opening };
        } else if "([{<".contains(first) && open.len() < DEPTH_MAX {
            open.push((first, all.len()));
        } else if token.is_mark("\n") {
            open.retain(|(bracket, _)| "[{".contains(*bracket));
            (line, column, spaces) = (line + usize::from(first == '\n'), 0, 0);
        }
        all.push(token);
    }
    all
}

pub fn lines(text: &str) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    for tokens in tokens(text).split(|token| token.is_mark("\n")) {
        let dashes: usize = tokens.iter().filter(|it| it.is_mark("-=")).map(|it| it.bytes.len()).sum();
        if dashes > 1 && tokens.iter().all(|it| it.is_mark("-=+|:")) {
            lines.last_mut().into_iter().for_each(|line| line.is_underlined = true);
        } else if !tokens.iter().all(Token::is_separator) {
            lines.push(Line { tokens: tokens.to_vec(), is_underlined: false });
        }
    }
    lines
}
