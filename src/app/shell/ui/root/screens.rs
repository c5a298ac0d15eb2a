//! Gives each screen that covers the run a history entry, so that the browser's Back button closes it.

use super::Root;
use crate::app::Draws;
use crate::app::common::ui::address;
use crate::app::documents::model::state::Kind;
use crate::app::import_logs::model::state::TraceMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::view_state::Panel;

const LESSONS: &str = "lessons";

impl Root {
    /// Whether the current history entry is the list of lessons, which stays when a lesson is opened from it.
    pub(super) fn is_opened_from_lessons() -> bool {
        address::overlay().is_some_and(|name| name == LESSONS)
    }

    /// The name of the screen that covers the run, if there is one.
    pub(super) fn screen(&self) -> Option<&'static str> {
        match self.page.look.panel {
            _ if self.page.traced.is_some() => Some("logs"),
            Panel::Lessons => Some(LESSONS),
            Panel::Marks => Some("help"),
            Panel::Hunt => Some("what_if"),
            Panel::Situation => Some("state_editor"),
            _ => None,
        }
    }

    /// Handles the browser's Back button.
    pub(super) fn go_back(&mut self) -> Draws {
        match &self.page.traced {
            Some(traced) if traced.shows_report => self.dispatch(PageMsg::Trace(TraceMsg::Close)),
            Some(_) => {
                // The replay has used up the entry, and the report needs one too.
                address::set_overlay(self.screen());
                self.dispatch(PageMsg::Trace(TraceMsg::Report))
            }
            None if self.page.open_editor() == Some(Kind::Table) => {
                // The entry below the editor's still has the link with which the table arrived.
                self.dispatch(PageMsg::LeaveEditor(Kind::Table))
            }
            None if self.screen().is_some() => self.close_panel(),
            None => Draws::Nothing,
        }
    }
}
