//! The messages of the state editor, and what it shows of a [`Sheet`].

use super::pasted::Pasted;
use super::sheet::Sheet;
use crate::app::panels::new_cluster::model::settings::Draft;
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
    pub(super) fn of(sheet: &Sheet, pasted: &Pasted) -> Self {
        let mut outcome = evaluate(&sheet.table);
        if pasted.is_pending() {
            // A violation may come from misread input, so only malformed cells are reported.
            use Problem::{NotADelay, NotANumber, NotATime, UnknownNode};
            outcome.run = None;
            outcome
                .findings
                .retain(|it| matches!(it.problem, NotANumber { .. } | NotATime(_) | NotADelay(_) | UnknownNode(_)));
        }
        Self {
            table: sheet.table.clone(),
            settings: sheet.settings(),
            pasted: sheet.pasted.clone(),
            paste_error: pasted.reading.as_ref().and_then(|it| Some(it.rows.as_ref().err()?.problem())),
            outcome,
        }
    }
}
