//! Gestures in the editors of walkthroughs and state tables.

use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::state_editor::model::form::{Editor, EditorMsg};
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::panels::walkthrough::model::choices::ChoiceEdit;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::shortcuts::{Shortcut, shortcut};
use crate::app::shell::model::tests::Visit;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::walkthrough::Step;
use crate::setup::Column;

impl Visit {
    pub fn document(&mut self, msg: DocumentMsg) {
        self.send(PageMsg::Document(msg));
    }

    pub fn undo(&mut self) {
        self.send(PageMsg::UndoOrRedo(Direction::Undo, false));
    }

    pub fn redo(&mut self) {
        self.send(PageMsg::UndoOrRedo(Direction::Redo, false));
    }

    pub fn escape(&mut self) {
        self.send(shortcut(&self.page, Shortcut::Escape).unwrap());
    }

    pub fn show(&mut self, overlay: Overlay) {
        self.send(Effect::Toggle(overlay));
    }

    pub fn wait(&mut self, ms: f64) {
        self.browser.date_ms = Some(self.browser.date_ms.unwrap_or(0.0) + ms);
    }

    pub fn author(&mut self, msg: AuthorMsg) {
        self.send(PageMsg::Walkthrough(msg));
    }

    pub fn add_step(&mut self, note: &str) {
        self.author(AuthorMsg::Add);
        self.write_note(note);
    }

    pub fn selected_step(&self) -> &Step {
        &self.page.author.draft.steps[self.page.author.selected]
    }

    pub fn write_note(&mut self, note: &str) {
        let step = Step { note: note.into(), ..self.selected_step().clone() };
        self.author(AuthorMsg::Edit(self.page.author.selected, step));
    }

    pub fn edit_choice(&mut self, edit: ChoiceEdit) {
        let step = edit.apply(self.selected_step()).unwrap();
        self.author(AuthorMsg::Edit(self.page.author.selected, step));
    }

    pub fn notes(&self) -> Vec<&str> {
        self.page.author.draft.steps.iter().map(|step| step.note.as_str()).collect()
    }

    pub fn editor(&self) -> &Editor {
        self.page.editor.as_ref().expect("the state editor")
    }

    pub fn edit_table(&mut self, msg: EditorMsg) {
        self.send(PageMsg::StateEditor(StateEditorMsg::Edit(msg)));
    }

    pub fn write_logs(&mut self, text: &str) {
        self.edit_table(EditorMsg::Paste(text.into()));
    }

    pub fn write_cell(&mut self, row: usize, column: Column, text: &str) {
        let mut table = self.editor().table.clone();
        table.rows[row].set(column, text);
        self.edit_table(EditorMsg::Set(table));
    }

    pub fn column(&self, column: Column) -> Vec<&str> {
        self.editor().table.rows.iter().map(|row| row.get(column)).collect()
    }

    /// The ids of the stored drafts of a `walkthrough` or a `table`, with their content.
    pub fn drafts(&self, kind: &str) -> Vec<(u64, String)> {
        let (prefix, origin) = (format!("{kind}.1."), self.browser.local.borrow());
        origin.iter().filter_map(|(key, text)| Some((key.strip_prefix(&prefix)?.parse().ok()?, text.clone()))).collect()
    }
}
