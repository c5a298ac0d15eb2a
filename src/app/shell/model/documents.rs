//! Returns a reloaded tab to the document that it showed.

use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::panels::documents::model::draft::Draft;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::{Kind, Screen};
use crate::app::panels::documents::model::storage::set_tab_item;
use crate::app::panels::state_editor::model::sheet::Sheet;
use crate::app::stage::run::model::look::Panel;
use crate::app::stage::saved_runs::model::input::{self, Document};

/// The per-tab item that holds a [`Screen`]. `www/early.js` also looks for it.
const TAB_SCREEN: &str = "screen.1";

/// Whether this tab has ever shown a document. Then a reload is not a first visit, although no run may be saved.
pub fn has_shown_document(outside: &dyn Outside) -> bool {
    outside.tab_item(TAB_SCREEN).is_some()
}

impl Page {
    /// Stores which document is on screen, if that has changed.
    pub(crate) fn remember_screen(&mut self, outside: &mut dyn Outside) {
        if self.look.panel != Panel::Share {
            self.documents.editor = self.open_editor();
        }
        if self.open_editor() != Some(Kind::Walkthrough) {
            self.author.stored.end_typing();
        }
        let mut screen = Screen {
            editor: self.documents.editor,
            playing: self.walkthrough().cloned(),
            step: self.author.is_active.then_some(self.author.selected),
            ..Screen::default()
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

    /// Reads the screen that this tab showed before it was reloaded.
    pub(crate) fn recall_screen(&mut self, outside: &dyn Outside) {
        let Some(screen) = outside.tab_item(TAB_SCREEN).and_then(|text| serde_json::from_str::<Screen>(&text).ok())
        else {
            return;
        };
        self.author.is_active = screen.step.is_some();
        self.author.select(screen.step.unwrap_or(0));
        self.documents.awaited = Some(screen.clone()).filter(|screen| screen.fragment == outside.fragment());
        self.documents.stored = screen;
    }

    /// Returns to the recalled screen, once the link or the lesson in the URL is open.
    pub(crate) fn return_to_screen(&mut self, outside: &mut dyn Outside) {
        let lesson = self.school.lesson().map(|course| course.name().to_owned());
        if lesson.is_none() && outside.has_parameter("lesson") {
            return;
        }
        let Some(screen) = self.documents.awaited.take().filter(|screen| screen.lesson == lesson) else { return };
        if let Some(walkthrough) = screen.playing.filter(|playing| Some(playing) != self.walkthrough()) {
            self.play_walkthrough(walkthrough, 0);
        }
        if screen.shows_step {
            self.select_step(self.author.selected, outside);
        }
        match screen.editor {
            Some(Kind::Walkthrough) => self.look.show("walkthrough"),
            Some(Kind::Table) => self.reopen_table(),
            None => {}
        }
    }

    /// Takes a document's link out of the URL once the tab has its own version, which a reload must not replace.
    pub(crate) fn leave_link(&self, kind: Kind, outside: &mut dyn Outside) {
        let is_outdated = match (kind, input::document(&outside.fragment())) {
            (Kind::Walkthrough, Ok(Some(Document::Walkthrough(_)))) => {
                self.author.stored.survives_reload() && self.walkthrough().is_none()
            }
            (Kind::Table, Ok(Some(Document::Table(linked)))) => {
                let is_changed = |it: &Draft<Sheet>| it.can(Direction::Undo) || it.content().table != linked;
                self.state_editor.sheet.as_ref().is_some_and(|it| it.survives_reload() && is_changed(it))
            }
            _ => false,
        };
        if is_outdated {
            outside.clear_address();
        }
    }
}
