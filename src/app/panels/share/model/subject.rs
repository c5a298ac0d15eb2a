//! Decides what *Share* offers first: the document on screen, or else the run.

use crate::app::Page;
use crate::app::panels::documents::model::state::Kind;
use crate::lesson::walkthrough::Walkthrough;
use crate::setup::Table;

impl Page {
    /// The walkthrough on screen: the one being played, or the draft if *Share* was opened from its editor.
    #[doc(hidden)]
    #[must_use]
    pub fn shared_walkthrough(&self) -> Option<&Walkthrough> {
        match self.documents.editor {
            Some(Kind::Walkthrough) => self.offered_walkthrough(),
            Some(Kind::Table) => None,
            None => self.walkthrough(),
        }
    }

    /// The walkthrough that can be selected in *Share*, even if it is not on screen.
    pub(crate) fn offered_walkthrough(&self) -> Option<&Walkthrough> {
        self.walkthrough().or(Some(&self.author.draft).filter(|draft| self.author.is_active && !draft.steps.is_empty()))
    }

    /// The state table, if *Share* was opened from its editor.
    #[doc(hidden)]
    #[must_use]
    pub fn shared_table(&self) -> Option<&Table> {
        Some(&self.state_editor.sheet.as_ref().filter(|_| self.documents.editor == Some(Kind::Table))?.content().table)
    }
}
