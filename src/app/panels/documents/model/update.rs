//! Routes the shared messages to the editor that is open.

use super::draft::Draft;
use super::history::Direction;
use super::state::{DocumentMsg, Kind};
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::stage::run::model::branch_message::FuturesMsg;
use crate::app::stage::run::model::look::Panel;
use crate::text::{Failure, Notice};

impl Page {
    pub(crate) fn open_editor(&self) -> Option<Kind> {
        match self.look.panel {
            _ if self.traced.is_some() => None,
            Panel::Situation => Some(Kind::Table),
            Panel::Walkthrough => Some(Kind::Walkthrough),
            _ => None,
        }
    }

    /// Handles a message for the editor that is open.
    pub(crate) fn update_document(&mut self, msg: DocumentMsg, outside: &mut dyn Outside) {
        self.notice = None;
        match self.open_editor() {
            Some(Kind::Walkthrough) => self.edit_walkthrough(&msg, outside),
            Some(Kind::Table) => self.edit_table(msg, outside),
            None => {}
        }
    }

    /// Handles Ctrl+Z and its opposite. The run stays visible beside the walkthrough editor; unless the focus is in the
    /// editor, the keys apply to whichever was edited last.
    pub(crate) fn undo_or_redo(&mut self, direction: Direction, is_in_editor: bool, outside: &mut dyn Outside) {
        let is_for_document = match self.open_editor() {
            Some(Kind::Walkthrough) => is_in_editor || !self.documents.run_has_keys,
            editor => editor.is_some(),
        };
        if is_for_document {
            return self.update_document(DocumentMsg::Travel(direction), outside);
        }
        let msg = if direction == Direction::Undo { FuturesMsg::Undo } else { FuturesMsg::Redo };
        self.update_branches(msg, outside);
    }

    /// Whether closing the tab would lose edits, because the storage rejected them.
    #[doc(hidden)]
    #[must_use]
    pub fn has_unsaved_draft(&self) -> bool {
        self.author.is_unsaved || self.state_editor.sheet.as_ref().is_some_and(Draft::is_unsaved)
    }

    /// Tries again to store what the storage rejected.
    pub(crate) fn retry_drafts(&mut self, outside: &mut dyn Outside) {
        if self.author.is_unsaved {
            self.author.save(outside);
        }
        if let Some(draft) = self.state_editor.sheet.as_mut().filter(|draft| draft.is_unsaved()) {
            draft.save(outside);
        }
    }

    pub(crate) fn reject_edit(&mut self, reason: String) {
        self.notice = Some(Notice::Failed(Failure::Walkthrough(reason)));
    }
}
