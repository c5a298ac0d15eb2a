//! The messages that the form of the [state editor](crate::app::panels::state_editor) sends, and the data that it
//! displays.

use super::document::TableDocument;
use super::paste_status::PasteStatus;
use crate::app::panels::new_cluster::model::settings::Draft;
use crate::setup::{Outcome, Problem, Table, evaluate};

#[derive(Clone, Debug)]
pub enum EditorMsg {
    /// Replaces the table with an edited copy.
    Set(Table),
    /// Sets the text in *Paste logs*.
    Paste(String),
    Settings(Draft),
    /// Fills the table with the current state of the open run.
    LoadMoment,
    /// Fills the table with the state in which that run started.
    LoadStart,
    Clear,
    /// Starts a run from the state in the table.
    Start,
}

/// The user's input, and the result of checking it.
#[derive(Clone, Debug, PartialEq)]
pub struct Editor {
    pub table: Table,
    pub settings: Draft,
    pub pasted: String,
    /// The problems in the table, and the run that starts from it, if one can.
    pub outcome: Outcome,
}

impl Editor {
    pub(super) fn of(document: &TableDocument, paste_status: &PasteStatus) -> Self {
        // Until the user confirms how pasted logs were parsed, no run can start.
        let mut outcome = evaluate(&document.table);
        if paste_status.awaits_confirmation() {
            // A state that breaks Raft's rules may only have been misparsed, so only malformed cells are reported.
            use Problem::{NotADelay, NotANumber, NotATime, UnknownNode};
            outcome.run = None;
            outcome.findings.retain(|finding| {
                matches!(finding.problem, NotANumber { .. } | NotATime(_) | NotADelay(_) | UnknownNode(_))
            });
        }
        Self {
            table: document.table.clone(),
            settings: document.settings_form(),
            pasted: document.pasted.clone(),
            outcome,
        }
    }
}
