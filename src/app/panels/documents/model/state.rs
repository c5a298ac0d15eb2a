//! The messages that the walkthrough editor and the state editor share, and what a browser tab remembers about the open
//! editor so that a reload can return to it.

use super::history::Direction;
use crate::lesson::walkthrough::Walkthrough;
use crate::setup::Column;
use crate::setup::paste::Answer;
use serde::{Deserialize, Serialize};

/// A message for the editor that is open.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum DocumentMsg {
    /// Undoes or redoes one edit.
    Travel(Direction),
    /// Opens a stored draft by its id.
    Open(u64),
    /// Opens a deleted draft by its index.
    Restore(usize),
    New,
    Delete,
    /// Pastes spreadsheet cells into the state table, from this row down and into these columns, which are given with
    /// their headings.
    PasteCells(usize, Vec<(Column, String)>, String),
    /// Corrects the reading of the pasted logs.
    Answer(Answer),
    /// Reads the pasted logs again, without corrections.
    ResetAnswers,
    /// Confirms that the table matches the pasted logs, or withdraws that.
    Confirm(bool),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum EditorKind {
    Walkthrough,
    Table,
}

/// The document that a reload restores.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct OpenDocument {
    /// The fragment and the lesson in the URL. If the page loads with others, it is a new visit, and nothing is
    /// restored.
    pub fragment: String,
    pub lesson: Option<String>,
    pub editor: Option<EditorKind>,
    pub playing: Option<Walkthrough>,
    /// The selected step of the walkthrough that is being edited.
    pub step: Option<usize>,
    /// The selected chapter of the lesson that this step includes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chapter: Option<u16>,
    /// Whether the run on screen exists only in that step.
    pub shows_step: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Documents {
    /// The editor that is open, or that *Share* has replaced.
    pub editor: Option<EditorKind>,
    /// Whether the run was edited after the walkthrough beside it, so that Ctrl+Z applies to the run.
    pub undo_targets_run: bool,
    /// The screen as it was last stored.
    pub(crate) stored: OpenDocument,
    /// The screen to return to once its lesson has loaded.
    pub(crate) awaiting_lesson: Option<OpenDocument>,
}
