//! Gestures in the editors of walkthroughs and state tables.

use crate::storage::tab::Tab;
use raftwerk::lesson::walkthrough::Step;
use raftwerk::page::Msg;
use raftwerk::page::author::{AuthorMsg, ChoiceEdit};
use raftwerk::page::documents::{Direction, DocumentMsg};
use raftwerk::page::editor::{Editor, EditorMsg};
use raftwerk::page::keys::Shortcut;
use raftwerk::page::look::{Panel, ViewMsg};
use raftwerk::setup::Column;

impl Tab {
    pub fn document(&mut self, msg: DocumentMsg) {
        self.page.edit_document(msg, &mut self.browser);
    }

    pub fn undo(&mut self) {
        self.page.press_history_key(Direction::Undo, false, &mut self.browser);
    }

    pub fn redo(&mut self) {
        self.page.press_history_key(Direction::Redo, false, &mut self.browser);
    }

    pub fn escape(&mut self) {
        self.send(self.page.shortcut(Shortcut::Escape).unwrap());
    }

    pub fn show(&mut self, panel: Panel) {
        self.send(Msg::Look(ViewMsg::Show(panel)));
    }

    pub fn wait(&mut self, ms: f64) {
        self.browser.date_ms = Some(self.browser.date_ms.unwrap_or(0.0) + ms);
    }

    pub fn author(&mut self, msg: AuthorMsg) {
        self.send(Msg::Author(msg));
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
        self.send(Msg::Editor(msg));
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
        let (prefix, origin) = (format!("{kind}.1."), self.browser.origin.borrow());
        origin.iter().filter_map(|(key, text)| Some((key.strip_prefix(&prefix)?.parse().ok()?, text.clone()))).collect()
    }
}
