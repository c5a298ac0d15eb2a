//! The result of parsing [pasted logs](super): the rows for the state table, and what the user needs to check and
//! correct the interpretation.

use super::answers::Question;
use super::parts::Part;
use crate::setup::table::Row;

/// The longest paste in bytes. It holds the largest table if its terms have up to three digits.
pub const BYTES_MAX: usize = 1_001_000;

/// A warning for the user about an assumption or an oddity in the resulting logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The text gives no terms for some entries, so they were filled in.
    AssumedTerms,
    /// A log cell has `?` or other text in place of a term.
    MissingTerms,
    /// The numbers of a log decrease, so they may not be terms.
    Decreasing,
    /// The pasted logs start at this index, and were renumbered to start at 1.
    Renumbered(u64),
}

/// One interpretation of a pasted text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// The paste without its formatting.
    pub text: String,
    /// Its words, numbers and symbols. The user can correct the meaning of each, even if `rows` is an error.
    pub parts: Vec<Part>,
    /// The ambiguities of the layout, such as whether rows or columns are nodes, each with the option that was used.
    pub questions: Vec<Question>,
    pub notes: Vec<Note>,
    pub rows: Result<Vec<Row>, PasteError>,
    /// Whether the rows can be used without confirmation.
    pub is_plain: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PasteError {
    TooLong,
    TooManyNodes,
    TooManyEntries,
    NoLogs,
}
