//! The messages that the walkthrough editor and the state editor share, and what a browser tab remembers about the open
//! editor so that a reload can return to it.

use super::history::Direction;
use crate::lesson::walkthrough::Walkthrough;
use crate::setup::Column;
use crate::setup::paste::Answer;
use serde::{Deserialize, Serialize};

/// A user action in the walkthrough editor or the state editor, whichever is open.
#[derive(Clone, Debug)]
pub enum DocumentMsg {
    /// Undoes or redoes one edit.
    UndoOrRedo(Direction),
    /// Opens a stored draft by its id.
    Open(u64),
    /// Opens a deleted draft by its index.
    Restore(usize),
    New,
    Delete,
    /// Pastes spreadsheet cells into the state table. The fields are the first row to fill, the columns to fill with
    /// their headings, and the pasted text.
    PasteCells(usize, Vec<(Column, String)>, String),
    /// The state editor has to guess how to read pasted logs. This is the user's correction of one such guess.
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
    /// The state editor, with its table of the nodes' logs and terms.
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
    /// The walkthrough that is being played.
    pub playing: Option<Walkthrough>,
    /// The selected step of the walkthrough that is being edited.
    pub step: Option<usize>,
    /// The selected chapter of the lesson that this step includes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chapter: Option<u16>,
    /// Whether the run on screen is that of the selected step, so that a reload must restore it from the walkthrough.
    pub shows_step: bool,
}

/// The page's state that concerns both editors.
#[derive(Clone, Debug, Default)]
pub(crate) struct Documents {
    /// The editor that is open. It stays set while the *Share* panel is shown in its place.
    pub editor: Option<EditorKind>,
    /// Whether the user's last edit was to the run rather than to the walkthrough beside it. Ctrl+Z then applies to the
    /// run.
    pub undo_targets_run: bool,
    /// What was last written to the tab's storage.
    pub(crate) stored_document: OpenDocument,
    /// A document that is to be restored after a reload, but whose lesson has not loaded yet.
    pub(crate) document_to_restore: Option<OpenDocument>,
}
