//! The result of reading a paste.

use super::answers::Question;
use super::parts::Part;
use crate::setup::table::Row;

/// The longest paste in bytes. It holds the largest table if its terms have up to three digits.
pub const BYTES_MAX: usize = 1_001_000;

/// Something about the logs that the marked text does not show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The text gives no terms for some entries, so they were filled in.
    AssumedTerms,
    /// A log cell has `?` or other text in place of a term.
    MissingTerms,
    /// The numbers of a log decrease, so they may not be terms.
    Decreasing,
    /// This index became index 1.
    Renumbered(u64),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// The paste without its formatting.
    pub text: String,
    /// Its words, numbers and symbols. They can be corrected even if they give no rows.
    pub parts: Vec<Part>,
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
