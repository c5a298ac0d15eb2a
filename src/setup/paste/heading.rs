//! Divides a line into cells, and recognises what a heading stands for.

use super::entries::{Log, phrases};
use super::facts::Facts;
use super::label::{Name, split};
use super::token::{DELIMITERS, Kind, Token, leaves, word_at};
use super::words::Word;

pub type Cell = Vec<Token>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Heading {
    Blank,
    Name,
    Log,
    /// The entry at this index.
    Entry(u64),
    Ellipsis,
    /// The word "index", above indexes or beside them.
    Index,
    Variable(Word),
    State,
    /// The name of a node, in a table with one column per node.
    Node,
    /// A variable that the table does not have, or the commands.
    Unused,
    Unknown,
}

impl Heading {
    /// `None` if the cell holds data.
    pub fn read(cell: &[Token]) -> Option<Self> {
        let content: Vec<&Token> = cell.iter().filter(|it| !it.is_layout()).collect();
        let words: Vec<Word> = content.iter().filter_map(|it| it.word()).filter(|it| *it != Word::Filler).collect();
        let numbers: Vec<u64> = leaves(cell).into_iter().filter_map(Token::number).collect();
        let has = |word| words.contains(&word);
        let is_index_word = |word: &Word| matches!(word, Word::Index | Word::Log | Word::Letter('i'));
        Some(match (&content[..], &numbers[..]) {
            ([], _) if cell.iter().any(|it| it.is_mark("#")) => Self::Unknown,
            ([], _) => Self::Blank,
            ([only], _) if only.is_mark("…") => Self::Ellipsis,
            _ if words.iter().any(|it| matches!(it, Word::Entry(_))) => return None,
            (_, &[index, 0]) if cell.len() == 3 && cell[1].is_mark(".") => Self::Entry(index),
            (_, &[index]) if words.iter().all(is_index_word) => Self::Entry(index),
            _ if is_node(cell) => Self::Node,
            (_, [_, ..]) => return None,
            _ if words == [Word::Letter('i')] => Self::Index,
            _ if has(Word::Other) || has(Word::Former) || has(Word::Caption) => Self::Unknown,
            _ if has(Word::OtherVariable) || has(Word::Command) && !has(Word::Log) => Self::Unused,
            _ if let Some(&word) = words.iter().find(|it| it.is_key() && **it != Word::Term) => Self::Variable(word),
            _ if has(Word::Index) && !has(Word::Term) => Self::Index,
            _ if has(Word::Log) => Self::Log,
            _ if has(Word::Term) => Self::Variable(Word::Term),
            _ if has(Word::State) => Self::State,
            _ if has(Word::Node) || has(Word::Id) => Self::Name,
            _ => Self::Unknown,
        })
    }

    pub const fn is_entry(self) -> bool {
        matches!(self, Self::Entry(_) | Self::Ellipsis)
    }

    pub const fn is_keyword(self) -> bool {
        matches!(self, Self::Name | Self::Log | Self::Index | Self::Variable(_) | Self::State)
    }
}

/// Whether a cell holds the name of a node and no entries.
pub fn is_node(cell: &[Token]) -> bool {
    let parts = split(cell, true);
    let has_word =
        leaves(parts.label).iter().any(|it| it.word().is_some()) && word_at(parts.label, 0) != Some(Word::Letter('i'));
    has_word
        && !parts.body.iter().any(|it| it.number().is_some())
        && Name::read(parts.label, false, &mut Facts::default()).form.is_name()
}

/// Whether a cell holds several entries.
pub fn is_list(cell: &[Token]) -> bool {
    Log::read(cell).entries.iter().filter(|it| it.has_term()).count() > 1
}

pub fn delimiter(line: &[Token]) -> Option<char> {
    DELIMITERS.into_iter().find(|&mark| line.iter().any(|it| it.kind == Kind::Mark(mark)))
}

/// The cells between delimiters, without the outer bars of a Markdown table. `None` if the line has no such delimiter.
pub fn delimited(line: &[Token], delimiter: char) -> Option<Vec<Cell>> {
    let mut cells: Vec<Cell> = line.split(|it| it.kind == Kind::Mark(delimiter)).map(<[Token]>::to_vec).collect();
    if cells.len() < 2 {
        return None;
    }
    if delimiter == '|' && cells[0].is_empty() && line[line.len() - 1].is_mark("|") {
        cells.remove(0);
        cells.pop();
    }
    Some(cells)
}

/// Gives the name in `S1: 1, 1, 2` a cell of its own.
pub fn split_at_colon(cells: &mut Vec<Cell>) {
    if let Some(colon) = cells[0].iter().position(|it| it.is_mark(":")).filter(|&at| at + 1 < cells[0].len()) {
        let rest = cells[0].split_off(colon + 1);
        cells.insert(1, rest);
    }
}

/// The cells between spaces. A remark or a command stays with the cell before it, and so does the number in
/// "Server 1" if `has_names`.
pub fn spaced(line: &[Token], has_names: bool) -> Vec<Cell> {
    let mut cells: Vec<Cell> = Vec::new();
    let is_keyword = |token: &Token| matches!(token.word(), Some(Word::Index | Word::Term)) || token.is_mark(":");
    let parts = phrases(line).into_iter().flat_map(|it| {
        let is_label = it.len() > 1 && it[0].word().is_some();
        it.split_inclusive(move |token| is_label && is_keyword(token))
    });
    for phrase in parts {
        let is_remark = phrase[0].inner().is_some_and(|inner| {
            word_at(inner, 0).is_some_and(|it| !matches!(it, Word::Entry(_) | Word::Empty | Word::Letter(_)))
        });
        let is_command = phrase[0].word().is_some() && phrase.iter().any(|it| it.is_mark("←"));
        let is_suffix = phrase[0].number().is_some() || matches!(phrase[0].word(), Some(Word::Letter(_)));
        match cells.last_mut() {
            Some(cell)
                if is_remark
                    || is_command
                    || phrase[0].is_mark(":")
                    || has_names && is_suffix && matches!(&cell[..], [only] if only.is(Word::Node)) =>
            {
                cell.extend_from_slice(phrase);
            }
            _ => cells.push(phrase.to_vec()),
        }
    }
    cells
}

/// Puts each cell under the heading that spaces have lined it up with. Only the column `wide` takes several cells.
pub fn aligned(cells: &[Cell], headings: &[Cell], wide: Option<usize>) -> Option<Vec<Cell>> {
    let span = |cell: &Cell| Some(cell.first()?.columns.start..cell.last()?.columns.end);
    if !cells.iter().chain(headings).any(|cell| cell.first().is_some_and(|it| it.spaces > 1)) {
        return None;
    }
    let starts: Vec<usize> = headings.iter().map(|it| span(it).map_or(0, |span| span.start)).collect();
    let mut columns = vec![Cell::new(); headings.len()];
    for cell in cells {
        let own = span(cell)?;
        let at = starts.partition_point(|&start| start < own.end).checked_sub(1)?;
        let is_under = span(&headings[at]).is_none_or(|heading| own.start < heading.end);
        if wide != Some(at) && !(is_under && columns[at].is_empty()) {
            return None;
        }
        columns[at].extend_from_slice(cell);
    }
    Some(columns)
}
