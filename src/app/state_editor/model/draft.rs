//! The messages of the state editor, and what it shows of a [`Sheet`].

use super::pasted::Pasted;
use super::sheet::Sheet;
use crate::app::new_cluster::model::Draft;
use crate::setup::{Outcome, Problem, Table, evaluate};

#[derive(Clone, Debug)]
pub enum EditorMsg {
    Set(Table),
    Paste(String),
    Settings(Draft),
    LoadMoment,
    LoadStart,
    Clear,
    Start,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Editor {
    pub table: Table,
    pub settings: Draft,
    pub pasted: String,
    pub paste_error: Option<Problem>,
    pub outcome: Outcome,
}

impl Editor {
    pub(super) fn of(sheet: &Sheet, pasted: Option<&Pasted>) -> Self {
        let mut outcome = evaluate(&sheet.table);
        // Until the user chooses a reading, the table is not the one that was pasted.
        outcome.run.take_if(|_| pasted.is_some_and(Pasted::is_undecided));
        Self {
            table: sheet.table.clone(),
            settings: sheet.settings(),
            pasted: sheet.pasted.clone(),
            paste_error: pasted.and_then(|it| Some(it.result.as_ref().as_ref().err()?.problem())),
            outcome,
        }
    }
}
