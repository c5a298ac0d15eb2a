//! The messages of the state editor, and what it shows of a [`Sheet`].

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
    pub(super) fn of(sheet: &Sheet) -> Self {
        Self {
            table: sheet.table.clone(),
            settings: sheet.settings(),
            pasted: sheet.pasted.clone(),
            paste_error: sheet.table.clone().paste(&sheet.pasted).err(),
            outcome: evaluate(&sheet.table),
        }
    }
}
