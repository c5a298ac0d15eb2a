//! Handles the messages of the [state editor](crate::app::panels::state_editor): editing the table of node states,
//! switching between drafts, starting a run from the table, and searching for a run that reaches it.
//!
//! An edited or received table stays in the editor until a run is started from it or the user opens another one.

use super::cells;
use super::document::TableDocument;
use super::form::{Editor, EditorMsg};
use super::paste_status::PasteStatus;
use super::state::{HistorySearch, StateEditor};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::worker::{Job, Task};
use crate::app::panels::documents::model::draft::{Draft, Target};
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::documents::model::typing::Keystroke;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::label;
use crate::scenario::Run;
use crate::session::Session;
use crate::setup::Table;

#[derive(Clone, Debug)]
pub enum StateEditorMsg {
    /// Input in the form, such as typing in a cell or selecting *Start*.
    Edit(EditorMsg),
    /// Undo and redo, switching between drafts, pasting cells, and correcting or confirming pasted logs.
    Document(DocumentMsg),
    /// Starts or stops the search for a history: a run that leads from empty nodes to the table's state.
    FindHistory,
    /// The link of the history that the worker has found, or why there is none.
    History(Result<String, String>),
}

impl StateEditor {
    /// Prepares the table when the editor opens: the one that this tab has edited, or else the current moment.
    pub fn open(&mut self, session: Option<&Session>, environment: &mut dyn PageEnvironment) {
        self.is_table_resumed = self.draft.as_ref().is_some_and(|draft| !draft.content().follows_run);
        if let Some(current_table) = session.filter(|_| !self.is_table_resumed).map(TableDocument::at_moment) {
            self.draft.get_or_insert_with(|| Draft::new(current_table.clone())).amend(current_table, environment);
        } else if let Some(draft) = &mut self.draft {
            draft.save(environment);
        }
    }

    pub fn close(&mut self, environment: &mut dyn PageEnvironment) {
        self.stop_history_search(environment);
        self.draft.iter_mut().for_each(Draft::end_typing);
    }

    /// Opens a table as a draft of its own.
    pub fn open_document(&mut self, document: TableDocument, environment: &mut dyn PageEnvironment) -> Option<Effect> {
        self.draft.get_or_insert_with(|| Draft::new(document.clone()));
        self.is_table_resumed = false;
        self.switch_draft(Target::Content(document), environment).err().map(Effect::rejection)
    }

    /// Parses the pasted text and checks the table, and returns what the form shows. `None` until the editor has
    /// opened.
    pub fn refresh_editor(&mut self) -> Option<Editor> {
        let document = self.draft.as_ref()?.content();
        self.paste_status = PasteStatus::of(document, &mut self.reading_cache);
        Some(Editor::of(document, &self.paste_status))
    }

    /// Handles a message, which also stops any search. `editor` is the last result of [`Self::refresh_editor`], and
    /// `pane` is the selected pane of the protocol view.
    pub fn update(
        &mut self,
        msg: StateEditorMsg,
        editor: &Editor,
        session: &Session,
        pane: Pane,
        environment: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
        let was_searching = self.stop_history_search(environment);
        let result = match msg {
            StateEditorMsg::Edit(EditorMsg::Start) => return start_run(editor, pane),
            StateEditorMsg::Edit(msg) => self.edit(msg, editor, session, environment),
            StateEditorMsg::Document(msg) => self.edit_document(msg, editor, session, environment),
            StateEditorMsg::FindHistory if was_searching || self.paste_status.awaits_confirmation() => Ok(()),
            StateEditorMsg::FindHistory => {
                // `hunt` posts a task to the web worker, which answers with `StateEditorMsg::History`.
                environment.send_worker_task(
                    &Task::new(&editor.table.settings(), Job::History(editor.table.clone())).to_json(),
                );
                self.history_search = HistorySearch::Running(0);
                Ok(())
            }
            StateEditorMsg::History(link) => {
                match link.and_then(|link| Run::from_link(&link).ok().flatten().ok_or_else(|| label!("search-failed")))
                {
                    // The history opens in the simple view, which has no pane.
                    Ok(run) => return vec![Effect::Begin(Box::new(run)), Effect::ShowPane(None)],
                    Err(reason) => self.history_search = HistorySearch::Failed(reason),
                }
                Ok(())
            }
        };
        result.err().map(Effect::rejection).into_iter().collect()
    }

    fn edit(
        &mut self,
        msg: EditorMsg,
        editor: &Editor,
        session: &Session,
        environment: &mut dyn PageEnvironment,
    ) -> Result<(), String> {
        match msg {
            EditorMsg::Set(table) => self.change_document(|document| document.set_table(table), environment),
            EditorMsg::Paste(text) => self.paste_logs(text, environment)?,
            EditorMsg::Settings(draft) => self.change_document(|document| document.set_settings(draft), environment),
            EditorMsg::LoadMoment => {
                self.switch_draft(Target::Content(TableDocument::at_moment(session)), environment)?;
            }
            EditorMsg::LoadStart => {
                self.switch_draft(Target::Content(TableDocument::new(Table::at_start(session))), environment)?;
            }
            EditorMsg::Clear => {
                self.replace_document(TableDocument::new(Table::empty(&editor.table.settings())), environment);
            }
            // `update` handles it.
            EditorMsg::Start => {}
        }
        Ok(())
    }

    fn edit_document(
        &mut self,
        msg: DocumentMsg,
        editor: &Editor,
        session: &Session,
        environment: &mut dyn PageEnvironment,
    ) -> Result<(), String> {
        match msg {
            DocumentMsg::UndoOrRedo(direction) => {
                self.draft.iter_mut().for_each(|draft| draft.undo_or_redo(direction, environment));
            }
            DocumentMsg::Open(id) => self.switch_draft(Target::Stored(id), environment)?,
            DocumentMsg::Restore(index) => self.switch_draft(Target::Deleted(index), environment)?,
            DocumentMsg::New => self.switch_draft(Target::Content(TableDocument::at_moment(session)), environment)?,
            DocumentMsg::Delete => self.replace_document(TableDocument::at_moment(session), environment),
            DocumentMsg::Answer(answer) => self.correct_paste(answer, environment),
            DocumentMsg::ResetAnswers => self.parse_into_table(editor.pasted.clone(), Vec::new(), environment),
            DocumentMsg::Confirm(is_confirmed) => self.confirm_paste(is_confirmed, environment),
            DocumentMsg::PasteCells(row, columns, text) => {
                let table = cells::fill_cells(&editor.table, row, &columns, &text)?;
                // A paste never counts as a keystroke, so it is always an undo step of its own.
                self.change_document(|document| document.set_table(table).and(None), environment);
            }
        }
        Ok(())
    }

    fn switch_draft(
        &mut self,
        target: Target<TableDocument>,
        environment: &mut dyn PageEnvironment,
    ) -> Result<(), String> {
        let has_switched = self.draft.as_mut().is_none_or(|draft| draft.switch(target, environment));
        if has_switched { Ok(()) } else { Err(label!("draft-not-left")) }
    }

    /// Applies a change as one undo step. The change returns the keystroke that caused it, if one did.
    pub(super) fn change_document(
        &mut self,
        change: impl FnOnce(&mut TableDocument) -> Option<Keystroke>,
        environment: &mut dyn PageEnvironment,
    ) {
        let Some(draft) = &mut self.draft else { return };
        let mut document = draft.content().clone();
        let keystroke = change(&mut document);
        // An unedited table is refilled from the run whenever the editor opens. The first real change ends that.
        document.follows_run &= document == *draft.content();
        draft.edit(document, keystroke, environment);
    }

    fn replace_document(&mut self, document: TableDocument, environment: &mut dyn PageEnvironment) {
        if let Some(draft) = &mut self.draft {
            draft.edit(document, None, environment);
        }
    }

    /// Returns whether a search was running.
    fn stop_history_search(&mut self, environment: &mut dyn PageEnvironment) -> bool {
        let was_running = matches!(std::mem::take(&mut self.history_search), HistorySearch::Running(_));
        if was_running {
            // An empty task cancels the worker's current one.
            environment.send_worker_task("");
        }
        was_running
    }
}

/// Starts the run of a valid table in the protocol view. If it has no leader, *Outcomes* (`Pane::Election`) replaces
/// the default pane, which lists the next events.
fn start_run(editor: &Editor, pane: Pane) -> Vec<Effect> {
    let Some(run) = editor.outcome.run.clone().filter(|_| editor.settings.error.is_none()) else { return Vec::new() };
    let shows_outcomes =
        pane == Pane::Next && Session::from_run(run.clone()).is_ok_and(|session| session.leader().is_none());
    vec![Effect::Begin(Box::new(run)), Effect::SuggestPane(if shows_outcomes { Pane::Election } else { pane })]
}
