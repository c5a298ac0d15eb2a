//! The readings of the text in *Paste logs*, and which of them the table holds.

use super::sheet::Sheet;
use crate::setup::paste::{PasteError, Readings, read};
use std::rc::Rc;

/// The text that was read last, so that editing a cell does not read it again.
#[derive(Clone, Debug, Default)]
pub(crate) struct LastRead(Option<(String, Rc<Result<Readings, PasteError>>)>);

impl LastRead {
    pub fn of(&mut self, text: &str) -> Rc<Result<Readings, PasteError>> {
        self.0.take_if(|(last, _)| last != text);
        self.0.get_or_insert_with(|| (text.to_owned(), Rc::new(read(text)))).1.clone()
    }
}

/// What the editor has made of the text in *Paste logs*.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Pasted {
    pub result: Rc<Result<Readings, PasteError>>,
    /// The position of the reading that the table holds.
    pub used: Option<usize>,
}

impl Pasted {
    /// `None` if the text is blank.
    pub fn of(sheet: &Sheet, last: &mut LastRead) -> Option<Self> {
        let result = last.of(Some(&sheet.pasted).filter(|text| !text.trim().is_empty())?);
        let used = (*result).as_ref().ok().and_then(|it| sheet.reading.filter(|&at| at < it.all.len()).or(it.chosen));
        Some(Self { result, used })
    }

    pub fn readings(&self) -> Option<&Readings> {
        (*self.result).as_ref().ok()
    }

    pub fn is_undecided(&self) -> bool {
        self.result.is_ok() && self.used.is_none()
    }
}
