//! Turns pasted text that describes logs, such as `S1: 1 1 2`, into the rows of a [state table](Table), by running the
//! [stages of the parser](super) in order.

use super::answers::{Answer, Questions};
use super::reading::{BYTES_MAX, PasteError, Reading};
use super::{markup, nodes, parts, plain, proposal, rows, table, token};
use crate::raft::REPLICAS_MAX;
use crate::scenario::{Code, InputError};
use crate::setup::finding::Problem;
use crate::setup::parse::ENTRIES_MAX;
use crate::setup::table::{Row, Table};

/// Parses pasted text. The user's `answers` override the parser's guesses, and later answers override earlier ones.
#[must_use]
pub fn read(pasted_text: &str, answers: &[Answer]) -> Reading {
    let is_too_long = pasted_text.len() > BYTES_MAX;
    let text = if is_too_long { String::new() } else { markup::strip(pasted_text) };
    let (mut questions, mut notes) = (Questions { answers, asked: Vec::new() }, Vec::new());
    let tokens = token::tokenize(&text);
    let records = table::records(&token::lines(&tokens), &mut questions);
    proposal::mark_meanings(&tokens, &records, &mut questions);
    // The parts are the words, numbers and symbols that the user can select to correct their meaning.
    let mut parts = parts::collect(&tokens, &records);
    parts::apply_corrections(&parts, &tokens, answers);
    let rows = if is_too_long {
        Err(PasteError::TooLong)
    } else {
        nodes::collect(&records, &mut questions).and_then(|nodes| rows::build(&nodes, &mut questions, &mut notes))
    };
    // The corrections and the building of rows have changed some meanings, and the user must see the final ones.
    parts.iter_mut().for_each(|part| part.meaning = tokens[part.token_index].meaning());
    // Only a plain text, which has a single sensible interpretation, is used without the user's confirmation.
    let is_plain = answers.is_empty()
        && notes.is_empty()
        && !markup::has_formatting(pasted_text)
        && rows.as_ref().is_ok_and(|rows| plain::is_plain(&tokens, &records, rows, &questions.asked));
    Reading { text, parts, questions: questions.asked, notes, rows, is_plain }
}

impl PasteError {
    pub fn problem(self) -> Problem {
        let invalid_logs = |cause: &str| Problem::Invalid(InputError::new(Code::Shape, "logs", cause));
        match self {
            Self::TooLong => invalid_logs("the text is too long"),
            Self::TooManyNodes => Problem::TooManyNodes(REPLICAS_MAX),
            Self::TooManyEntries => Problem::TooManyEntries(ENTRIES_MAX),
            Self::NoLogs => invalid_logs("the text contains no logs"),
        }
    }
}

impl Table {
    /// Replaces the rows with those of a reading.
    pub fn use_rows(&mut self, rows: Vec<Row>) {
        (self.rows, self.voters_changed) = (rows, false);
    }

    /// Replaces the rows with the parser's best guess. For a user's text, call [`read`], which also says whether the
    /// rows need confirmation.
    ///
    /// # Errors
    /// If the paste has no logs or exceeds a limit; then the table is unchanged.
    pub fn paste(&mut self, text: &str) -> Result<(), Problem> {
        if !text.trim().is_empty() {
            self.use_rows(read(text, &[]).rows.map_err(PasteError::problem)?);
        }
        Ok(())
    }
}
