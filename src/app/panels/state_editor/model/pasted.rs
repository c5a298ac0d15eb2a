//! The reading of the text in *Paste logs*, and whether the table waits for confirmation.

use super::sheet::Sheet;
use crate::setup::paste::{Answer, Reading, read};
use std::rc::Rc;

/// The text that was read last, so that editing a cell does not read it again.
#[derive(Clone, Debug, Default)]
pub(crate) struct LastRead(Option<(String, Vec<Answer>, Rc<Reading>)>);

impl LastRead {
    pub fn of(&mut self, text: &str, answers: &[Answer]) -> Rc<Reading> {
        self.0.take_if(|last| last.0 != text || last.1 != answers);
        self.0.get_or_insert_with(|| (text.to_owned(), answers.to_vec(), Rc::new(read(text, answers)))).2.clone()
    }
}

/// What the editor has made of the text in *Paste logs*.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pasted {
    /// `None` if the text is blank.
    pub reading: Option<Rc<Reading>>,
    pub last_answer: Option<Answer>,
    /// Whether the table comes from another reading, as in a draft of an earlier version.
    pub is_outdated: bool,
    pub needs_confirmation: bool,
    pub is_confirmed: bool,
}

impl Pasted {
    pub fn of(sheet: &Sheet, last: &mut LastRead) -> Self {
        let reading = (!sheet.pasted.trim().is_empty()).then(|| last.of(&sheet.pasted, &sheet.answers));
        let is_outdated = reading.as_ref().is_some_and(|it| it.rows.as_ref().is_ok_and(|rows| !sheet.comes_from(rows)));
        Self {
            last_answer: sheet.answers.last().copied(),
            is_outdated,
            needs_confirmation: sheet.is_inferred || is_outdated || reading.as_ref().is_some_and(|it| !it.is_plain),
            is_confirmed: sheet.is_confirmed,
            reading,
        }
    }

    /// Whether the table must not be started, checked, searched or shared yet.
    pub const fn is_pending(&self) -> bool {
        self.needs_confirmation && !self.is_confirmed
    }
}
