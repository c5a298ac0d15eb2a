//! What reading a paste produces. Lines count from 1.

use crate::setup::table::Row;

/// The longest paste in bytes. It holds the largest table if its terms have up to three digits.
pub const BYTES_MAX: usize = 1_001_000;

/// One answer to a question that a paste can leave open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Choice {
    LineIsNode(usize),
    LineIsText(usize),
    LineIsIndexes(usize),
    /// Lines such as `(a) 2` below nodes with other names.
    BulletsAreNodes,
    BulletsAreText,
    /// All names come first, and then all logs.
    NamesBeforeLogs,
    UnnamedAreNodes,
    UnnamedContinue,
    UnnamedAreText,
    /// In `Follower 1 1 2`, the first number identifies the node.
    NumberInName,
    NumberInLog,
    /// In `S1 term 3 3 4`, the first number is the currentTerm.
    TermIsCurrent,
    TermStartsLog,
    IndexFirst,
    TermFirst,
    NoPairs,
    /// `112` is three entries.
    Digits,
    WholeNumbers,
    /// The entries before this index are not shown, and get term 1.
    KeepIndexes(u64),
    /// This index becomes index 1.
    Renumber(u64),
    FormerLeaderLeads,
    FormerLeaderFollows,
    RowsAreNodes,
    ColumnsAreNodes,
    /// A value belongs to the heading above it.
    Aligned,
    /// Values fill the columns from the left.
    Packed,
    ColumnsAreEntries,
    ColumnsAreText,
}

/// A part of the paste that the rows do not hold as it was written.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Note {
    Unused {
        line: usize,
        text: String,
    },
    /// A column, by its heading or else its number.
    UnusedColumn {
        heading: String,
        text: String,
    },
    /// The commands of entries. A table holds only terms.
    Commands(String),
    /// This text is in a log cell, where it keeps the run from starting.
    Unreadable {
        line: usize,
        text: String,
    },
    /// The entries at these indexes are not shown. The log cell has `?` for them.
    Missing {
        line: usize,
        first: u64,
        last: u64,
    },
    /// An ellipsis stood between two entries of this term.
    Filled {
        line: usize,
        first: u64,
        last: u64,
        term: u64,
    },
    RepeatedName {
        line: usize,
        name: String,
    },
}

/// One way to read a paste.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reading {
    pub rows: Vec<Row>,
    pub choices: Vec<Choice>,
    pub notes: Vec<Note>,
}

/// The different readings of a paste, of which there is at least one.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Readings {
    pub all: Vec<Reading>,
    /// The position of the only plausible reading. If there is none, the user has to choose.
    pub chosen: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum PasteError {
    TooLong,
    TooManyNodes,
    TooManyEntries,
    TooManyReadings,
    NoLogs,
}
