//! Handles the messages of the [state editor](crate::app::panels::state_editor): editing the table of node states,
//! switching between drafts, starting a run from the table, and searching for a run that reaches it.
//!
//! An edited or received table stays in the editor until a run is started from it or the user opens another one.

use super::cells;
use super::draft::{Editor, EditorMsg};
use super::pasted::Pasted;
use super::sheet::Sheet;
use super::state::{HistorySearch, StateEditor};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::worker::{Job, Task};
use crate::app::panels::documents::model::draft::{Draft, Target};
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::documents::model::typing::Keystroke;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::panes::Pane;
use crate::label;
use crate::scenario::Run;
use crate::session::Session;
use crate::setup::Table;

#[derive(Clone, Debug)]
pub enum StateEditorMsg {
    Edit(EditorMsg),
    Document(DocumentMsg),
    /// Starts or stops the search for a history: a run that leads from empty nodes to the table's state.
    FindHistory,
    /// The link of the history that the worker has found, or why there is none.
    History(Result<String, String>),
}

impl StateEditor {
    /// Prepares the table when the editor opens: the one that this tab has edited, or else the current moment.
    pub fn open(&mut self, session: Option<&Session>, outside: &mut dyn PageEnvironment) {
        self.is_table_resumed = self.sheet.as_ref().is_some_and(|draft| !draft.content().follows_run);
        if let Some(current) = session.filter(|_| !self.is_table_resumed).map(Sheet::at_moment) {
            self.sheet.get_or_insert_with(|| Draft::new(current.clone())).amend(current, outside);
        } else if let Some(draft) = &mut self.sheet {
            draft.save(outside);
        }
    }

    pub fn close(&mut self, outside: &mut dyn PageEnvironment) {
        self.stop_history_search(outside);
        self.sheet.iter_mut().for_each(Draft::end_typing);
    }

    /// Opens a table as a draft of its own.
    pub fn open_sheet(&mut self, sheet: Sheet, outside: &mut dyn PageEnvironment) -> Option<Effect> {
        self.sheet.get_or_insert_with(|| Draft::new(sheet.clone()));
        self.is_table_resumed = false;
        self.switch(Target::Content(sheet), outside).err().map(Effect::rejection)
    }

    /// Parses the pasted text and checks the table, and returns what the form shows. `None` until the editor has
    /// opened.
    pub fn project(&mut self) -> Option<Editor> {
        let sheet = self.sheet.as_ref()?.content();
        self.pasted = Pasted::of(sheet, &mut self.last_read);
        Some(Editor::of(sheet, &self.pasted))
    }

    /// Handles a message, which also stops any search. `editor` is the last result of [`Self::refresh_editor`], and
    /// `pane` is the selected pane of the protocol view.
    pub fn update(
        &mut self,
        msg: StateEditorMsg,
        editor: &Editor,
        session: &Session,
        pane: Pane,
        outside: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
        let was_searching = self.stop_history_search(outside);
        let result = match msg {
            StateEditorMsg::Edit(EditorMsg::Start) => return start(editor, pane),
            StateEditorMsg::Edit(msg) => self.edit(msg, editor, session, outside),
            StateEditorMsg::Document(msg) => self.edit_document(msg, editor, session, outside),
            StateEditorMsg::FindHistory if was_searching || self.pasted.is_pending() => Ok(()),
            StateEditorMsg::FindHistory => {
                outside.hunt(&Task::new(&editor.table.settings(), Job::History(editor.table.clone())).to_json());
                self.history = HistorySearch::Running(0);
                Ok(())
            }
            StateEditorMsg::History(link) => {
                match link.and_then(|link| Run::from_link(&link).ok().flatten().ok_or_else(|| label!("search-failed")))
                {
                    Ok(run) => return vec![Effect::Begin(Box::new(run)), Effect::ShowPane(None)],
                    Err(reason) => self.history = HistorySearch::Failed(reason),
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
        outside: &mut dyn PageEnvironment,
    ) -> Result<(), String> {
        match msg {
            EditorMsg::Set(table) => self.change_sheet(|sheet| sheet.set_table(table), outside),
            EditorMsg::Paste(text) => self.paste_logs(text, outside)?,
            EditorMsg::Settings(form) => self.change_sheet(|sheet| sheet.set_settings(form), outside),
            EditorMsg::LoadMoment => self.switch(Target::Content(Sheet::at_moment(session)), outside)?,
            EditorMsg::LoadStart => self.switch(Target::Content(Sheet::new(Table::at_start(session))), outside)?,
            EditorMsg::Clear => self.replace_sheet(Sheet::new(Table::empty(&editor.table.settings())), outside),
            EditorMsg::Start => {}
        }
        Ok(())
    }

    fn edit_document(
        &mut self,
        msg: DocumentMsg,
        editor: &Editor,
        session: &Session,
        outside: &mut dyn PageEnvironment,
    ) -> Result<(), String> {
        match msg {
            DocumentMsg::Travel(direction) => self.sheet.iter_mut().for_each(|draft| draft.travel(direction, outside)),
            DocumentMsg::Open(id) => self.switch(Target::Stored(id), outside)?,
            DocumentMsg::Restore(index) => self.switch(Target::Deleted(index), outside)?,
            DocumentMsg::New => self.switch(Target::Content(Sheet::at_moment(session)), outside)?,
            DocumentMsg::Delete => self.replace_sheet(Sheet::at_moment(session), outside),
            DocumentMsg::Answer(answer) => self.answer_paste(answer, outside),
            DocumentMsg::ResetAnswers => self.read_paste(editor.pasted.clone(), Vec::new(), outside),
            DocumentMsg::Confirm(is_confirmed) => self.confirm_paste(is_confirmed, outside),
            DocumentMsg::PasteCells(row, columns, text) => {
                let table = cells::fill(&editor.table, row, &columns, &text)?;
                // A paste never counts as a keystroke, so it is always an undo step of its own.
                self.change_sheet(|sheet| sheet.set_table(table).and(None), outside);
            }
        }
        Ok(())
    }

    fn switch(&mut self, target: Target<Sheet>, outside: &mut dyn PageEnvironment) -> Result<(), String> {
        let has_switched = self.sheet.as_mut().is_none_or(|draft| draft.switch(target, outside));
        if has_switched { Ok(()) } else { Err(label!("draft-not-left")) }
    }

    /// Applies a change as one undo step. The change returns the keystroke that caused it, if one did.
    pub(super) fn change_sheet(
        &mut self,
        change: impl FnOnce(&mut Sheet) -> Option<Keystroke>,
        outside: &mut dyn PageEnvironment,
    ) {
        let Some(draft) = &mut self.sheet else { return };
        let mut sheet = draft.content().clone();
        let keystroke = change(&mut sheet);
        sheet.follows_run &= sheet == *draft.content();
        draft.edit(sheet, keystroke, outside);
    }

    fn replace_sheet(&mut self, sheet: Sheet, outside: &mut dyn PageEnvironment) {
        if let Some(draft) = &mut self.sheet {
            draft.edit(sheet, None, outside);
        }
    }

    /// Returns whether a search was running.
    fn stop_history_search(&mut self, outside: &mut dyn PageEnvironment) -> bool {
        let was_running = matches!(std::mem::take(&mut self.history), HistorySearch::Running(_));
        if was_running {
            // An empty task cancels the worker's current one.
            outside.hunt("");
        }
        was_running
    }
}

/// Starts the run of a valid table in the protocol view. Without a leader, *Outcomes* replaces the default pane.
fn start(editor: &Editor, pane: Pane) -> Vec<Effect> {
    let Some(run) = editor.outcome.run.clone().filter(|_| editor.settings.error.is_none()) else { return Vec::new() };
    let shows_outcomes = pane == Pane::Next && Session::from_run(run.clone()).is_ok_and(|it| it.leader().is_none());
    vec![Effect::Begin(Box::new(run)), Effect::ShowPane(Some(if shows_outcomes { Pane::Election } else { pane }))]
}
