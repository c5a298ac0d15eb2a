//! Applies edits to the state table. An edited or received table stays in the editor until a run is started from it or
//! the user opens another one.

use super::cells;
use super::draft::{Editor, EditorMsg};
use super::pasted::Pasted;
use super::sheet::Sheet;
use super::state::HistorySearch;
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::worker::{Job, Task};
use crate::app::panels::documents::model::draft::{Draft, Target};
use crate::app::panels::documents::model::state::{DocumentMsg, Kind};
use crate::app::panels::documents::model::typing::Keystroke;
use crate::app::stage::run::model::look::Panel;
use crate::app::stage::run::model::panes::Pane;
use crate::label;
use crate::scenario::Run;
use crate::setup::Table;

impl Page {
    /// Creates the editor when its panel opens, and drops it when the panel closes.
    pub(crate) fn sync_editor(&mut self, outside: &mut dyn Outside) {
        if self.look.panel != Panel::Situation {
            self.editor = None;
            self.stop_history_search(outside);
            self.state_editor.sheet.iter_mut().for_each(Draft::end_typing);
        } else if self.editor.is_none() {
            let follows_run = self.state_editor.sheet.as_ref().is_none_or(|draft| draft.content().follows_run);
            if let Some(current) = self.session().filter(|_| follows_run).map(Sheet::at_moment) {
                self.state_editor.sheet.get_or_insert_with(|| Draft::new(current.clone())).amend(current, outside);
            } else if let Some(draft) = &mut self.state_editor.sheet {
                draft.save(outside);
            }
            self.reopen_table();
        }
    }

    /// Opens the editor with the table that this tab has.
    pub(crate) fn reopen_table(&mut self) {
        let Some(draft) = &self.state_editor.sheet else { return };
        self.state_editor.is_table_resumed = !draft.content().follows_run;
        self.project_sheet();
        self.look.show("state_editor");
    }

    /// Opens a received table as a draft of its own.
    pub(crate) fn open_table(&mut self, table: Table, outside: &mut dyn Outside) {
        let sheet = Sheet::new(table);
        self.state_editor.sheet.get_or_insert_with(|| Draft::new(sheet.clone()));
        self.switch_table(Target::Content(sheet), outside);
        self.reopen_table();
        self.state_editor.is_table_resumed = false;
    }

    fn switch_table(&mut self, target: Target<Sheet>, outside: &mut dyn Outside) {
        if self.state_editor.sheet.as_mut().is_some_and(|draft| !draft.switch(target, outside)) {
            self.reject_edit(label!("draft-not-left"));
        }
    }

    /// Applies a change as one undo step. The change returns the keystroke that caused it, if one did.
    pub(super) fn change_sheet(
        &mut self,
        change: impl FnOnce(&mut Sheet) -> Option<Keystroke>,
        outside: &mut dyn Outside,
    ) {
        let Some(draft) = &mut self.state_editor.sheet else { return };
        let mut sheet = draft.content().clone();
        let keystroke = change(&mut sheet);
        sheet.follows_run &= sheet == *draft.content();
        draft.edit(sheet, keystroke, outside);
    }

    fn replace_sheet(&mut self, sheet: Sheet, outside: &mut dyn Outside) {
        if let Some(draft) = &mut self.state_editor.sheet {
            draft.edit(sheet, None, outside);
        }
    }

    fn project_sheet(&mut self) {
        let sheet = self.state_editor.sheet.as_ref().map(Draft::content);
        self.state_editor.pasted =
            sheet.map(|sheet| Pasted::of(sheet, &mut self.state_editor.last_read)).unwrap_or_default();
        self.editor = sheet.map(|sheet| Editor::of(sheet, &self.state_editor.pasted));
    }

    fn show_sheet(&mut self, outside: &mut dyn Outside) {
        self.project_sheet();
        self.stop_history_search(outside);
        self.leave_link(Kind::Table, outside);
    }

    pub(crate) fn update_editor(&mut self, msg: EditorMsg, outside: &mut dyn Outside) {
        let (Some(session), Some(editor)) = (self.session(), &self.editor) else { return };
        match msg {
            EditorMsg::Set(table) => self.change_sheet(|sheet| sheet.set_table(table), outside),
            EditorMsg::Paste(text) => self.paste_logs(text, outside),
            EditorMsg::Settings(form) => self.change_sheet(|sheet| sheet.set_settings(form), outside),
            EditorMsg::LoadMoment => self.switch_table(Target::Content(Sheet::at_moment(session)), outside),
            EditorMsg::LoadStart => self.switch_table(Target::Content(Sheet::new(Table::at_start(session))), outside),
            EditorMsg::Clear => self.replace_sheet(Sheet::new(Table::empty(&editor.table.settings())), outside),
            EditorMsg::Start => return self.start_from_table(outside),
        }
        self.show_sheet(outside);
    }

    /// Returns whether a search was running.
    fn stop_history_search(&mut self, outside: &mut dyn Outside) -> bool {
        let was_running = matches!(std::mem::take(&mut self.state_editor.history), HistorySearch::Running(_));
        if was_running {
            outside.hunt("");
        }
        was_running
    }

    pub(crate) fn toggle_history_search(&mut self, outside: &mut dyn Outside) {
        if !self.stop_history_search(outside)
            && !self.state_editor.pasted.is_pending()
            && let Some(Editor { table, .. }) = &self.editor
        {
            outside.hunt(&Task::new(&table.settings(), Job::History(table.clone())).to_json());
            self.state_editor.history = HistorySearch::Running(0);
        }
    }

    pub(crate) fn receive_history(&mut self, result: Result<String, String>, outside: &mut dyn Outside) {
        match result.and_then(|link| Run::from_link(&link).ok().flatten().ok_or_else(|| label!("search-failed"))) {
            Ok(run) => {
                self.state_editor.history = HistorySearch::Idle;
                self.leave_table_for(run, outside);
                self.look.is_close = false;
            }
            Err(reason) => self.state_editor.history = HistorySearch::Failed(reason),
        }
    }

    /// The table stays among the drafts, and the editor follows the new run.
    fn leave_table_for(&mut self, run: Run, outside: &mut dyn Outside) {
        self.begin_run(run, outside);
        if let Some(current) = self.session().filter(|_| self.runs.warning().is_none()).map(Sheet::at_moment) {
            self.switch_table(Target::Content(current), outside);
        }
    }

    fn start_from_table(&mut self, outside: &mut dyn Outside) {
        let editor = self.editor.as_ref().filter(|editor| editor.settings.error.is_none());
        let Some(run) = editor.and_then(|editor| editor.outcome.run.clone()) else { return };
        self.leave_table_for(run, outside);
        self.look.is_close = true;
        if self.protocol.pane == Pane::Next && self.session().is_some_and(|run| run.leader().is_none()) {
            self.protocol.pane = Pane::Election;
        }
    }

    pub(crate) fn edit_table(&mut self, msg: DocumentMsg, outside: &mut dyn Outside) {
        let (Some(session), Some(editor)) = (self.session(), &self.editor) else { return };
        match msg {
            DocumentMsg::Travel(direction) => {
                self.state_editor.sheet.iter_mut().for_each(|draft| draft.travel(direction, outside));
            }
            DocumentMsg::Open(id) => self.switch_table(Target::Stored(id), outside),
            DocumentMsg::Restore(index) => self.switch_table(Target::Deleted(index), outside),
            DocumentMsg::New => self.switch_table(Target::Content(Sheet::at_moment(session)), outside),
            DocumentMsg::Delete => self.replace_sheet(Sheet::at_moment(session), outside),
            DocumentMsg::Answer(answer) => self.answer_paste(answer, outside),
            DocumentMsg::ResetAnswers => self.read_paste(editor.pasted.clone(), Vec::new(), outside),
            DocumentMsg::Confirm(is_confirmed) => self.confirm_paste(is_confirmed, outside),
            DocumentMsg::PasteCells(row, columns, text) => match cells::fill(&editor.table, row, &columns, &text) {
                Ok(table) => self.change_sheet(|sheet| sheet.set_table(table).and(None), outside),
                Err(reason) => self.reject_edit(reason),
            },
        }
        self.show_sheet(outside);
    }
}
