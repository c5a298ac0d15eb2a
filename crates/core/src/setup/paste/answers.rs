//! How the user corrects the interpretation of [pasted logs](super).
//!
//! The parser guesses a [`Meaning`] for each word and number, and raises a [`Question`] where the whole layout is
//! ambiguous. An [`Answer`] overrides either guess. Drafts store the answers, so their serialised names must not
//! change.

use crate::setup::table::Column;
use serde::{Deserialize, Serialize};

/// How a word or a number is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Meaning {
    Unused,
    /// A heading or a key, which only describes other parts.
    Label,
    /// The command of an entry, which a table does not hold.
    Command,
    Name,
    Role,
    /// The term of an entry, or a placeholder for an entry.
    Entry,
    /// An entry whose term is not given.
    BareEntry,
    /// Terms that have lost the spaces between them, as in `1123`.
    Digits,
    Index,
    /// The number of entries with the adjacent term: the 3 in `1×3`.
    Repeat,
    /// The index of the last entry with the adjacent term.
    RangeEnd,
    /// The number of entries in the log, which is also its last index.
    Length,
    LastTerm,
    /// Kafka's high watermark. Unlike a commit index, it counts entries even where offsets start at 0.
    HighWatermark,
    /// The node's value in this column of the state table, such as its current term.
    Variable(Column),
}

impl Meaning {
    pub(super) const fn is_entry(self) -> bool {
        matches!(self, Self::Entry | Self::BareEntry | Self::Digits)
    }

    /// Whether it is a value of which a node has only one.
    pub(super) const fn is_variable(self) -> bool {
        matches!(self, Self::Length | Self::LastTerm | Self::HighWatermark | Self::Variable(_))
    }

    /// Whether it contributes to the rows.
    pub(super) const fn is_used(self) -> bool {
        !matches!(self, Self::Unused | Self::Label | Self::Command)
    }

    /// Whether a word, as opposed to a number, can have this meaning.
    pub(super) const fn can_apply_to_word(self) -> bool {
        !self.is_used() || matches!(self, Self::Name | Self::BareEntry | Self::Variable(Column::Vote))
    }
}

/// When the user corrects one word or number (a [part](super::Part)), the other parts that change with it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// Those in the same column, after the same key, or at the same place in a tuple.
    Similar,
    /// One similar part of each node, at the same distance from the start: for example, the first number of each log.
    FromStart,
    /// Likewise from the end: for example, the last number of each log.
    FromEnd,
    /// Every second one of the similar parts of each node.
    Alternate,
    Line,
    /// No other part.
    Single,
    /// All numbers outside names and headings.
    Numbers,
}

impl Scope {
    pub const ALL: [Self; 7] =
        [Self::Similar, Self::FromStart, Self::FromEnd, Self::Alternate, Self::Line, Self::Single, Self::Numbers];
}

/// An option in a question about the whole text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Choice {
    /// The text is not a table.
    NoHeadings,
    RowsAreNodes,
    ColumnsAreNodes,
    /// A value belongs to the heading above it.
    Aligned,
    /// Values fill the columns from the left.
    Packed,
    /// A pair such as `(3, 1)` is an index and then a term.
    IndexFirst,
    TermFirst,
    /// A line without a name continues the node above it.
    UnnamedContinue,
    UnnamedAreNodes,
    /// Names repeat because the text shows the cluster at several times. `State(1)` uses the first of those states.
    State(usize),
    /// A line that repeats a name continues that node.
    RepeatsContinue,
    RepeatsAreNodes,
    /// The entries before this index are not shown, and get term 1.
    KeepIndexes(u64),
    /// This index becomes index 1.
    Renumber(u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    Choose(Choice),
    /// Gives a meaning to the part at this line and position, and to the others in the scope.
    Mark((usize, usize), Scope, Meaning),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub options: Vec<Choice>,
    pub chosen: Choice,
}

/// Collects the questions that arise while a text is parsed, and answers them from the user's earlier choices.
pub(super) struct Questions<'a> {
    pub answers: &'a [Answer],
    pub asked: Vec<Question>,
}

impl Questions<'_> {
    /// Records a question. Returns the option that the user chose last, or else the proposed one.
    pub fn ask(&mut self, options: &[Choice], default_choice: Choice) -> Choice {
        let chosen_option = |answer: &Answer| options.iter().copied().find(|&choice| *answer == Answer::Choose(choice));
        let chosen = self.answers.iter().rev().find_map(chosen_option).unwrap_or(default_choice);
        if !self.asked.iter().any(|question| question.options == options) {
            self.asked.push(Question { options: options.to_vec(), chosen });
        }
        chosen
    }

    /// Asks whether values belong to the headings above them, rather than filling the columns from the left.
    pub fn ask_if_aligned(&mut self) -> bool {
        self.ask(&[Choice::Aligned, Choice::Packed], Choice::Aligned) == Choice::Aligned
    }
}
