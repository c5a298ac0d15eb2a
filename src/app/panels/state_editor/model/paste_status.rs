//! Parses the text in the *Paste logs* field of the [state editor](crate::app::panels::state_editor), and decides
//! whether the user must confirm the result.
//!
//! Logs are pasted in many formats, so the parser often has to guess. Its result is a [`Reading`], which the user can
//! correct with [`Answer`]s. A table that rests on a guess cannot be used until the user has confirmed it.

use super::document::TableDocument;
use crate::setup::paste::{Answer, Reading, read};
use std::rc::Rc;

/// The last text and corrections with their reading, so that editing a cell does not parse the text again.
#[derive(Clone, Debug, Default)]
pub(crate) struct ReadingCache(Option<(String, Vec<Answer>, Rc<Reading>)>);

impl ReadingCache {
    pub fn get_or_parse(&mut self, text: &str, answers: &[Answer]) -> Rc<Reading> {
        self.0.take_if(|(cached_text, cached_answers, _)| cached_text != text || cached_answers != answers);
        let parse = || (text.to_owned(), answers.to_vec(), Rc::new(read(text, answers)));
        let (.., reading) = self.0.get_or_insert_with(parse);
        reading.clone()
    }
}

/// How the pasted text was parsed, and whether the user has accepted that.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PasteStatus {
    /// `None` if the text is blank.
    pub reading: Option<Rc<Reading>>,
    /// The user's latest correction.
    pub last_answer: Option<Answer>,
    /// Whether the text now parses to other rows than those that filled the table, as it can in a draft that an earlier
    /// version of Raftwerk has stored.
    pub is_outdated: bool,
    /// Whether the rows are outdated, or rest on a guess about this text or an earlier one.
    pub needs_confirmation: bool,
    pub is_confirmed: bool,
}

impl PasteStatus {
    pub fn of(document: &TableDocument, cache: &mut ReadingCache) -> Self {
        let reading =
            (!document.pasted.trim().is_empty()).then(|| cache.get_or_parse(&document.pasted, &document.answers));
        let parsed_rows = reading.as_ref().and_then(|reading| reading.rows.as_ref().ok());
        let is_outdated = parsed_rows.is_some_and(|rows| !document.was_filled_from(rows));
        let is_guess = reading.as_ref().is_some_and(|reading| !reading.is_plain);
        Self {
            last_answer: document.answers.last().copied(),
            is_outdated,
            needs_confirmation: document.is_inferred || is_outdated || is_guess,
            is_confirmed: document.is_confirmed,
            reading,
        }
    }

    /// Whether the table must not be started, checked, searched or shared yet.
    pub const fn awaits_confirmation(&self) -> bool {
        self.needs_confirmation && !self.is_confirmed
    }
}
