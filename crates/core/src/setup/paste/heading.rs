//! Classifies the headings of a table in [pasted logs](super), such as `Server | Term | 1 | 2 | 3`. A heading
//! determines how the cells below it are interpreted.

use super::answers::Meaning;
use super::token::{Tokens, top_level_positions};
use super::words::Word;

/// What a column holds, according to its heading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Heading {
    Blank,
    Name,
    Log,
    /// One entry of each log. The heading is its index, or an ellipsis between indexes.
    Entry,
    /// The word "index", above indexes or beside them.
    Index,
    /// The term of a node or of an entry.
    Term,
    /// Another value, such as the commit index or the role.
    Value(Meaning),
    /// The name of a node, in a table with one column per node.
    Node,
    Unknown,
    /// The cell is no heading, but holds data.
    Data,
}

impl Heading {
    /// Classifies a cell by its words outside brackets, and by how many numbers it has. `1.0` counts as one number.
    pub fn classify(cell: Tokens<'_>) -> Self {
        let words: Vec<Word> = top_level_positions(cell)
            .filter_map(|token_index| cell[token_index].word())
            .filter(|word| *word != Word::Filler)
            .collect();
        let is_decimal = matches!(cell, [_, dot, zero] if dot.is_symbol(".") && zero.text == "0");
        let number_count = cell.iter().filter(|token| token.is_number()).count() - usize::from(is_decimal);
        let has_word = |word| words.contains(&word);
        match (&words[..], number_count) {
            ([], 0) if cell.iter().any(|token| token.is_symbol("…")) => Self::Entry,
            ([], 0) if cell.iter().all(|token| token.is_punctuation() && !token.is_symbol("#")) => Self::Blank,
            // `3`, "Index 3" or `I3`.
            ([] | [Word::Index | Word::Log | Word::Letter('i')], 1) | ([Word::PrefixedIndex], 0) => Self::Entry,
            ([Word::Letter('i')], 0) => Self::Index,
            // An empty log with a remark, such as "∅ (candidate)".
            ([], _) if cell[0].is_blank() => Self::Data,
            // `T2`, "none" or `x=3`.
            _ if cell
                .iter()
                .any(|token| token.is(Word::PrefixedTerm) || token.is(Word::Empty) || token.is_symbol("=←")) =>
            {
                Self::Data
            }
            // `S1`, `a` or "Leader (term 2)".
            ([Word::Identifier(_) | Word::Letter(_) | Word::Role(_), ..], _)
                if top_level_positions(cell).all(|token_index| !cell[token_index].is_number()) =>
            {
                Self::Node
            }
            // "Server 1", "Follower 2" or "Node A".
            ([Word::Node | Word::Role(_), ..], 1) | ([Word::Node, Word::Letter(_) | Word::Identifier(_), ..], 0) => {
                Self::Node
            }
            (_, 1..) => Self::Data,
            _ if has_word(Word::Other) || has_word(Word::Negation) || has_word(Word::Caption) => Self::Unknown,
            _ if let Some(Word::Key(meaning)) = words.iter().find(|word| matches!(word, Word::Key(_))) => {
                Self::Value(*meaning)
            }
            _ if has_word(Word::Index) && !has_word(Word::Term) => Self::Index,
            _ if has_word(Word::Log) => Self::Log,
            _ if has_word(Word::Term) => Self::Term,
            _ if has_word(Word::Command) => Self::Value(Meaning::Command),
            _ if has_word(Word::State) => Self::Value(Meaning::Role),
            _ if has_word(Word::Node) || has_word(Word::Id) => Self::Name,
            _ => Self::Unknown,
        }
    }

    /// Whether the heading names what its column holds, as "Server", "Log" and "Term" do.
    pub const fn is_keyword(self) -> bool {
        matches!(self, Self::Name | Self::Log | Self::Index | Self::Term | Self::Value(_))
    }

    pub const fn holds_entries(self) -> bool {
        matches!(self, Self::Log | Self::Entry)
    }
}
