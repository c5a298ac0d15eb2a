//! The messages that the form of the [state editor](crate::app::panels::state_editor) sends, and the data that it
//! displays.

use super::pasted::Pasted;
use super::sheet::Sheet;
use crate::app::panels::new_cluster::model::settings::Draft;
use crate::setup::{Outcome, Problem, Table, evaluate};

#[derive(Clone, Debug)]
pub enum EditorMsg {
    Set(Table),
    /// Sets the text in *Paste logs*.
    Paste(String),
    Settings(Draft),
    /// Fills the table with the current state of the open run.
    LoadMoment,
    /// Fills the table with the state in which that run started.
    LoadStart,
    Clear,
    Start,
}

/// The user's input, and the result of checking it.
#[derive(Clone, Debug, PartialEq)]
pub struct Editor {
    pub table: Table,
    pub settings: Draft,
    pub pasted: String,
    pub paste_error: Option<Problem>,
    /// The problems in the table, and the run that starts from it, if one can.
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
