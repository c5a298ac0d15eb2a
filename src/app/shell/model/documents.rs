//! Connects the two editors to the page. Each edits a [`Document`]: a
//! [walkthrough](crate::lesson::walkthrough::Walkthrough), which is a teacher's own lesson, or a [`Table`] of node
//! states from which a run can start.
//!
//! This file opens documents, passes on the editors' messages, and returns a reloaded tab to the document that it
//! showed.

use super::page::Page;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::panels::documents::model::draft::{Draft, Target};
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::{DocumentMsg, Kind, OpenDocument};
use crate::app::panels::documents::model::storage::set_tab_item;
use crate::app::panels::state_editor::model::sheet::Sheet;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::panels::walkthrough::model::editor::Author;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::saved_runs::model::current::Source;
use crate::app::stage::saved_runs::model::input::{self, Document};
use crate::lesson::unit::Unit;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::scenario::link::LinkError;
use crate::session::Session;
use crate::setup::Table;

/// The key in the tab's storage for an [`OpenDocument`]. `www/early.js` also looks for it.
const TAB_SCREEN: &str = "screen.1";

/// Whether this tab has ever shown a document. Then a reload is not a first visit, although no run may be saved.
pub fn has_shown_document(outside: &dyn PageEnvironment) -> bool {
    outside.tab_item(TAB_SCREEN).is_some()
}

impl Page {
    /// Opens the document in a link or a file's text. A table, or a walkthrough with invalid text, opens in its editor;
    /// any other walkthrough plays. Returns false if there is no document. After an error, nothing has changed.
    pub(super) fn open_document(
        &mut self,
        text: &str,
        source: Source,
        outside: &mut dyn PageEnvironment,
    ) -> Result<bool, LinkError> {
        let Some(document) = input::document(text)? else { return Ok(false) };
        let first = match &document {
            Document::Walkthrough(walkthrough) => {
                walkthrough.first_moment().map_or_else(|| Ok(Session::newcomer()), Step::open)?
            }
            Document::Table(table) => Session::from_run(table.settings().at_start(0))?,
        };
        self.notice = None;
        self.save_run(outside);
        self.set_sandbox_aside();
        self.clear_stage(outside);
        self.runs.visit(first);
        if source != Source::Address {
            outside.clear_address();
        }
        match document {
            Document::Walkthrough(draft) if draft.check_text().is_err() => self.edit_walkthrough(
                |author, run, _, outside| author.switch(Target::Content(draft), run, outside),
                outside,
            ),
            Document::Walkthrough(walkthrough) => self.control().play_walkthrough(walkthrough),
            Document::Table(table) => {
                let rejection = self.state_editor.open_sheet(Sheet::new(table), outside);
                self.apply_all(rejection, outside);
                self.editor = self.state_editor.project();
                self.look.show(Overlay::STATE_EDITOR);
            }
        }
        Ok(true)
    }

    fn open_editor(&self) -> Option<Kind> {
        match self.look.overlay() {
            Overlay::STATE_EDITOR => Some(Kind::Table),
            Overlay::Walkthrough => Some(Kind::Walkthrough),
            _ => None,
        }
    }

    pub(super) fn update_document(&mut self, msg: DocumentMsg, outside: &mut dyn PageEnvironment) {
        match self.open_editor() {
            Some(Kind::Walkthrough) => {
                self.edit_walkthrough(
                    |author, run, units, outside| author.edit_document(&msg, run, units, outside),
                    outside,
                );
            }
            Some(Kind::Table) => self.edit_table(StateEditorMsg::Document(msg), outside),
            None => {}
        }
    }

    /// Handles the undo and redo keys. The run stays visible beside the walkthrough editor; unless the focus is in the
    /// editor, the keys apply to whichever was edited last.
    pub(super) fn undo_or_redo(&mut self, direction: Direction, is_in_editor: bool, outside: &mut dyn PageEnvironment) {
        if self.open_editor().is_some_and(|kind| kind == Kind::Table || is_in_editor || !self.documents.run_has_keys) {
            return self.update_document(DocumentMsg::Travel(direction), outside);
        }
        self.apply(
            Effect::Branches(if direction == Direction::Undo { BranchMsg::Undo } else { BranchMsg::Redo }),
            outside,
        );
    }

    /// Calls `edit` on the walkthrough editor, and applies the effects that it returns.
    pub(super) fn edit_walkthrough(
        &mut self,
        edit: impl FnOnce(&mut Author, RunContext<'_>, &[Unit], &mut dyn PageEnvironment) -> Vec<Effect>,
        outside: &mut dyn PageEnvironment,
    ) {
        let mut author = std::mem::take(&mut self.author);
        let effects = edit(&mut author, self.context(), &self.lessons.units, outside);
        (self.author, self.notice, self.documents.run_has_keys) = (author, None, false);
        self.apply_all(effects, outside);
        self.leave_link(Kind::Walkthrough, outside);
    }

    pub(super) fn edit_table(&mut self, msg: StateEditorMsg, outside: &mut dyn PageEnvironment) {
        let (Some(session), Some(editor)) = (self.runs.session(), &self.editor) else { return };
        let effects = self.state_editor.update(msg, editor, session, self.protocol.pane, outside);
        self.notice = None;
        self.apply_all(effects, outside);
        if self.open_editor().is_some() {
            self.editor = self.state_editor.project();
            self.leave_link(Kind::Table, outside);
        } else if let Some(started) = self.runs.session().filter(|_| self.runs.warning().is_none()) {
            // The table stays among the drafts, and the editor follows the new run.
            let rejection = self.state_editor.open_sheet(Sheet::at_moment(started), outside);
            self.apply_all(rejection, outside);
        }
    }

    /// Prepares the state editor when it opens, and ends its work when it closes.
    pub(super) fn sync_editor(&mut self, outside: &mut dyn PageEnvironment) {
        if self.open_editor() != Some(Kind::Table) {
            self.editor = None;
            self.state_editor.close(outside);
        } else if self.editor.is_none() {
            self.state_editor.open(self.runs.session(), outside);
            self.editor = self.state_editor.project();
        }
    }

    /// Tries again to store what the storage rejected.
    pub(super) fn retry_drafts(&mut self, outside: &mut dyn PageEnvironment) {
        if self.author.is_unsaved {
            self.author.save(outside);
        }
        if let Some(draft) = self.state_editor.sheet.as_mut().filter(|draft| draft.is_unsaved()) {
            draft.save(outside);
        }
    }

    /// Whether closing the tab would lose edits, because the storage rejected them.
    #[doc(hidden)]
    #[must_use]
    pub fn has_unsaved_draft(&self) -> bool {
        self.author.is_unsaved || self.state_editor.sheet.as_ref().is_some_and(Draft::is_unsaved)
    }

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

    /// Stores which document is on screen, if that has changed.
    pub(crate) fn remember_document(&mut self, outside: &mut dyn PageEnvironment) {
        if self.look.run_panel() != Overlay::Share {
            self.documents.editor = self.open_editor();
        }
        if self.open_editor() != Some(Kind::Walkthrough) {
            self.author.stored.end_typing();
        }
        let mut screen = OpenDocument {
            editor: self.documents.editor,
            playing: self.walkthrough().cloned(),
            step: self.author.is_active.then_some(self.author.selected),
            chapter: self.author.chapter,
            ..OpenDocument::default()
        };
        if screen.editor.is_some() || screen.playing.is_some() {
            screen.fragment = outside.fragment();
            screen.lesson =
                self.school.latest().filter(|_| outside.has_parameter("lesson")).map(|course| course.name().to_owned());
            screen.shows_step = screen.editor == Some(Kind::Walkthrough)
                && self.runs.is_guest()
                && screen.fragment.is_empty()
                && screen.lesson.is_none();
        }
        if screen != self.documents.stored {
            set_tab_item(TAB_SCREEN, &serde_json::to_string(&screen).unwrap_or_default(), outside);
            self.documents.stored = screen;
        }
    }

    /// Reads which document this tab showed before a reload. [`Self::return_to_document`] shows it later.
    pub(crate) fn recall_document(&mut self, outside: &dyn PageEnvironment) {
        let Some(screen) =
            outside.tab_item(TAB_SCREEN).and_then(|text| serde_json::from_str::<OpenDocument>(&text).ok())
        else {
            return;
        };
        self.author.is_active = screen.step.is_some();
        self.author.select(screen.step.unwrap_or(0));
        self.author.chapter = screen.chapter;
        self.documents.awaited = Some(screen.clone()).filter(|screen| screen.fragment == outside.fragment());
        self.documents.stored = screen;
    }

    /// Adopts what other tabs have changed in the restored drafts. Returns the fragment to open, which is empty if it
    /// was the link to an older version of the open table.
    pub(super) fn adopt_newer_drafts<'a>(
        &mut self,
        fragment: &'a str,
        environment: &mut dyn PageEnvironment,
    ) -> &'a str {
        self.author.stored.keep_history(environment);
        if let Some(sheet) = &mut self.state_editor.sheet {
            sheet.keep_history(environment);
        }
        let was_open = self.documents.awaited.as_ref().is_some_and(|screen| screen.editor == Some(Kind::Table));
        if was_open && self.has_edited(Kind::Table, fragment) {
            environment.clear_address();
            return "";
        }
        fragment
    }

    /// Shows the document from before a reload again, once the link or the lesson in the URL is open.
    pub(crate) fn return_to_document(&mut self, outside: &mut dyn PageEnvironment) {
        let lesson = self.school.lesson().map(|course| course.name().to_owned());
        if lesson.is_none() && outside.has_parameter("lesson") {
            return;
        }
        let Some(screen) = self.documents.awaited.take().filter(|screen| screen.lesson == lesson) else { return };
        if let Some(walkthrough) = screen.playing.filter(|playing| Some(playing) != self.walkthrough()) {
            self.control().play_walkthrough(walkthrough);
        }
        if screen.shows_step {
            self.apply_all(self.author.show_selected(), outside);
        }
        match screen.editor {
            Some(Kind::Walkthrough) => self.look.show(Overlay::Walkthrough),
            Some(Kind::Table) => self.look.show(Overlay::STATE_EDITOR),
            None => {}
        }
    }

    /// Takes a document's link out of the URL once the tab has its own version, which a reload must not replace.
    pub(crate) fn leave_link(&self, kind: Kind, outside: &mut dyn PageEnvironment) {
        if self.has_edited(kind, &outside.fragment()) {
            outside.clear_address();
        }
    }

    /// Whether a fragment holds a document of which this tab has its own version.
    pub(super) fn has_edited(&self, kind: Kind, fragment: &str) -> bool {
        match (kind, input::document(fragment)) {
            (Kind::Walkthrough, Ok(Some(Document::Walkthrough(_)))) => {
                self.author.stored.survives_reload() && self.walkthrough().is_none()
            }
            (Kind::Table, Ok(Some(Document::Table(linked)))) => {
                let is_changed = |it: &Draft<Sheet>| it.can(Direction::Undo) || it.content().table != linked;
                self.state_editor.sheet.as_ref().is_some_and(|it| it.survives_reload() && is_changed(it))
            }
            _ => false,
        }
    }
}
