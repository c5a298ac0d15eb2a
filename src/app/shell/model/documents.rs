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
use crate::app::panels::documents::model::state::{DocumentMsg, EditorKind, OpenDocument};
use crate::app::panels::state_editor::model::document::TableDocument;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::panels::walkthrough::model::editor::Author;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::saved_runs::model::current::Source;
use crate::document::input::{self, Document};
use crate::lesson::Lesson;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::scenario::Run;
use crate::scenario::link::LinkError;
use crate::session::Session;
use crate::setup::Table;

/// The key in the tab's storage for an [`OpenDocument`]. `www/early.js` also looks for it.
const OPEN_DOCUMENT_KEY: &str = "screen.1";

/// Whether this tab has ever shown a document. Then a reload is not a first visit, although no run may be saved.
pub fn has_shown_document(environment: &dyn PageEnvironment) -> bool {
    environment.tab_item(OPEN_DOCUMENT_KEY).is_some()
}

impl Page {
    /// Opens the document in a link or a file's text. A table, or a walkthrough with invalid text, opens in its editor;
    /// any other walkthrough plays. Returns false if there is no document. After an error, nothing has changed.
    pub(super) fn open_document(
        &mut self,
        text: &str,
        source: Source,
        environment: &mut dyn PageEnvironment,
    ) -> Result<bool, LinkError> {
        let Some(document) = input::document(text)? else { return Ok(false) };
        let first_session = match &document {
            Document::Walkthrough(walkthrough) => {
                walkthrough.first_moment().map_or_else(|| Ok(Session::from_run(Run::newcomer())?), Step::open)?
            }
            Document::Table(table) => Session::from_run(table.settings().at_start(0))?,
        };
        self.notice = None;
        self.save_run(environment);
        self.prepare_for_lesson();
        self.clear_stage(environment);
        self.runs.visit(first_session);
        if source != Source::Address {
            self.runs.route.clear();
        }
        match document {
            Document::Walkthrough(draft) if draft.check_text().is_err() => self.edit_walkthrough(
                |author, context, _, environment| author.switch_draft(Target::Content(draft), context, environment),
                environment,
            ),
            Document::Walkthrough(walkthrough) => self.control().play_walkthrough(walkthrough),
            Document::Table(table) => {
                let rejection_effect = self.state_editor.open_document(TableDocument::new(table), environment);
                self.apply_all(rejection_effect, environment);
                self.editor = self.state_editor.refresh_editor();
                self.view_state.show(Overlay::STATE_EDITOR);
            }
        }
        Ok(true)
    }

    fn active_editor(&self) -> Option<EditorKind> {
        match self.view_state.overlay() {
            Overlay::STATE_EDITOR => Some(EditorKind::Table),
            Overlay::Walkthrough => Some(EditorKind::Walkthrough),
            _ => None,
        }
    }

    pub(super) fn update_document(&mut self, msg: DocumentMsg, environment: &mut dyn PageEnvironment) {
        match self.active_editor() {
            Some(EditorKind::Walkthrough) => {
                self.edit_walkthrough(
                    |author, context, lessons, environment| author.edit_document(&msg, context, lessons, environment),
                    environment,
                );
            }
            Some(EditorKind::Table) => self.edit_table(StateEditorMsg::Document(msg), environment),
            None => {}
        }
    }

    /// Handles the undo and redo keys. The run stays visible beside the walkthrough editor; unless the focus is in the
    /// editor, the keys apply to whichever was edited last.
    pub(super) fn undo_or_redo(
        &mut self,
        direction: Direction,
        is_in_editor: bool,
        environment: &mut dyn PageEnvironment,
    ) {
        let targets_editor = |kind| kind == EditorKind::Table || is_in_editor || !self.documents.undo_targets_run;
        if self.active_editor().is_some_and(targets_editor) {
            return self.update_document(DocumentMsg::UndoOrRedo(direction), environment);
        }
        let msg = if direction == Direction::Undo { BranchMsg::Undo } else { BranchMsg::Redo };
        self.apply(Effect::Branches(msg), environment);
    }

    /// Calls `edit` on the walkthrough editor, and applies the effects that it returns.
    pub(super) fn edit_walkthrough(
        &mut self,
        edit: impl FnOnce(&mut Author, RunContext<'_>, &[Lesson], &mut dyn PageEnvironment) -> Vec<Effect>,
        environment: &mut dyn PageEnvironment,
    ) {
        let mut author = std::mem::take(&mut self.author);
        let effects = edit(&mut author, self.context(), &self.lesson_tracker.lessons, environment);
        (self.author, self.notice, self.documents.undo_targets_run) = (author, None, false);
        self.apply_all(effects, environment);
        self.clear_link_if_edited(EditorKind::Walkthrough);
    }

    pub(super) fn edit_table(&mut self, msg: StateEditorMsg, environment: &mut dyn PageEnvironment) {
        let (Some(session), Some(editor)) = (self.runs.session(), &self.editor) else { return };
        let effects = self.state_editor.update(msg, editor, session, self.protocol_view.pane, environment);
        self.notice = None;
        self.apply_all(effects, environment);
        if self.active_editor().is_some() {
            self.editor = self.state_editor.refresh_editor();
            self.clear_link_if_edited(EditorKind::Table);
        } else if let Some(started_session) = self.runs.session().filter(|_| self.runs.warning().is_none()) {
            // The editor has closed, and a run has started from its table. That table stays among the drafts, and the
            // editor will next open with the state of the new run.
            let rejection_effect =
                self.state_editor.open_document(TableDocument::at_moment(started_session), environment);
            self.apply_all(rejection_effect, environment);
        }
    }

    /// Prepares the state editor when it opens, and ends its work when it closes.
    pub(super) fn sync_state_editor(&mut self, environment: &mut dyn PageEnvironment) {
        if self.active_editor() != Some(EditorKind::Table) {
            self.editor = None;
            self.state_editor.close(environment);
        } else if self.editor.is_none() {
            self.state_editor.open(self.runs.session(), environment);
            self.editor = self.state_editor.refresh_editor();
        }
    }

    /// Tries again to store what the storage rejected.
    pub(super) fn retry_drafts(&mut self, environment: &mut dyn PageEnvironment) {
        if self.author.is_unsaved {
            self.author.save(environment);
        }
        if let Some(draft) = self.state_editor.draft.as_mut().filter(|draft| draft.is_unsaved()) {
            draft.save(environment);
        }
    }

    /// Whether closing the tab would lose edits, because the storage rejected them.
    #[must_use]
    pub fn has_unsaved_draft(&self) -> bool {
        self.author.is_unsaved || self.state_editor.draft.as_ref().is_some_and(Draft::is_unsaved)
    }

    /// The walkthrough on screen: the one being played, or the draft if *Share* was opened from its editor.
    #[must_use]
    pub fn shared_walkthrough(&self) -> Option<&Walkthrough> {
        match self.documents.editor {
            Some(EditorKind::Walkthrough) => self.offered_walkthrough(),
            Some(EditorKind::Table) => None,
            None => self.walkthrough(),
        }
    }

    /// The walkthrough that can be selected in *Share*, even if it is not on screen.
    pub(crate) fn offered_walkthrough(&self) -> Option<&Walkthrough> {
        self.walkthrough().or(Some(&self.author.draft).filter(|draft| self.author.is_active && !draft.steps.is_empty()))
    }

    /// The state table, if *Share* was opened from its editor.
    #[must_use]
    pub fn shared_table(&self) -> Option<&Table> {
        let draft = self.state_editor.draft.as_ref()?;
        (self.documents.editor == Some(EditorKind::Table)).then(|| &draft.content().table)
    }

    /// Stores which document is on screen, if that has changed.
    pub(crate) fn save_open_document(&mut self, environment: &mut dyn PageEnvironment) {
        // While *Share* is open, remember the editor from which it was opened.
        if self.view_state.run_panel() != Overlay::Share {
            self.documents.editor = self.active_editor();
        }
        if self.active_editor() != Some(EditorKind::Walkthrough) {
            self.author.stored_draft.end_typing();
        }
        let mut open_document = OpenDocument {
            editor: self.documents.editor,
            playing: self.walkthrough().cloned(),
            step: self.author.is_active.then_some(self.author.selected),
            chapter: self.author.selected_chapter,
            ..OpenDocument::default()
        };
        if open_document.editor.is_some() || open_document.playing.is_some() {
            open_document.fragment = self.runs.route.hash();
            let linked_lesson = self.lesson_player.latest().filter(|_| self.runs.route.has_parameter("lesson"));
            open_document.lesson = linked_lesson.map(|course| course.name().to_owned());
            // A run that is neither saved nor named in the URL can be restored only from the editor's selected step.
            open_document.shows_step = open_document.editor == Some(EditorKind::Walkthrough)
                && self.runs.is_guest()
                && open_document.fragment.is_empty()
                && open_document.lesson.is_none();
        }
        if open_document != self.documents.stored_document {
            environment.try_tab_item(OPEN_DOCUMENT_KEY, &serde_json::to_string(&open_document).unwrap_or_default());
            self.documents.stored_document = open_document;
        }
    }

    /// Reads which document this tab showed before a reload. [`Self::return_to_document`] shows it later.
    pub(crate) fn load_open_document(&mut self, environment: &dyn PageEnvironment) {
        let Some(json) = environment.tab_item(OPEN_DOCUMENT_KEY) else { return };
        let Ok(open_document) = serde_json::from_str::<OpenDocument>(&json) else { return };
        self.author.is_active = open_document.step.is_some();
        self.author.select(open_document.step.unwrap_or(0));
        self.author.selected_chapter = open_document.chapter;
        // If the tab now has another link, that link is shown instead of the document.
        self.documents.document_to_restore =
            Some(open_document.clone()).filter(|open_document| open_document.fragment == self.runs.route.hash());
        self.documents.stored_document = open_document;
    }

    /// Adopts what other tabs have changed in the restored drafts. If the route links to an older version of the open
    /// table, that link is removed.
    pub(super) fn adopt_newer_drafts(&mut self, environment: &mut dyn PageEnvironment) {
        self.author.stored_draft.save_history(environment);
        if let Some(draft) = &mut self.state_editor.draft {
            draft.save_history(environment);
        }
        let previous_editor = self.documents.document_to_restore.as_ref().and_then(|document| document.editor);
        if previous_editor == Some(EditorKind::Table) {
            self.clear_link_if_edited(EditorKind::Table);
        }
    }

    /// Shows the document from before a reload again, once the link or the lesson in the URL is open.
    pub(crate) fn return_to_document(&mut self, environment: &mut dyn PageEnvironment) {
        let lesson_name = self.lesson_player.lesson().map(|course| course.name().to_owned());
        if lesson_name.is_none() && self.runs.route.has_parameter("lesson") {
            return;
        }
        let pending_document = self.documents.document_to_restore.take();
        let Some(open_document) = pending_document.filter(|document| document.lesson == lesson_name) else { return };
        if let Some(walkthrough) =
            open_document.playing.filter(|played_walkthrough| Some(played_walkthrough) != self.walkthrough())
        {
            self.control().play_walkthrough(walkthrough);
        }
        if open_document.shows_step {
            self.apply_all(self.author.effect_showing_selection(), environment);
        }
        match open_document.editor {
            Some(EditorKind::Walkthrough) => self.view_state.show(Overlay::Walkthrough),
            Some(EditorKind::Table) => self.view_state.show(Overlay::STATE_EDITOR),
            None => {}
        }
    }

    /// Takes a document's link out of the URL once the tab has its own version, which a reload must not replace.
    pub(crate) fn clear_link_if_edited(&mut self, kind: EditorKind) {
        if self.has_edited(kind, &self.runs.route.hash()) {
            self.runs.route.clear();
        }
    }

    /// Whether a fragment holds a document of which this tab has its own version.
    pub(super) fn has_edited(&self, kind: EditorKind, fragment: &str) -> bool {
        match (kind, input::document(fragment)) {
            (EditorKind::Walkthrough, Ok(Some(Document::Walkthrough(_)))) => {
                self.author.stored_draft.survives_reload() && self.walkthrough().is_none()
            }
            (EditorKind::Table, Ok(Some(Document::Table(linked_table)))) => {
                let is_changed =
                    |draft: &Draft<TableDocument>| draft.can(Direction::Undo) || draft.content().table != linked_table;
                self.state_editor.draft.as_ref().is_some_and(|draft| draft.survives_reload() && is_changed(draft))
            }
            _ => false,
        }
    }
}
