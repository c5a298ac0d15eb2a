//! Translates the user's input into messages for the model: clicks in the cluster view, keys, the header's buttons, and
//! the button in a notice. Input that changes only the root's own state, such as hovering, is handled here.

use super::Root;
use crate::app::common::model::route::Screen;
use crate::app::common::ui::browser;
use crate::app::panels::share::ui::downloads;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::NavigationMsg;
use crate::app::shell::model::shortcuts::{Key, Shortcut, key_message};
use crate::app::shell::ui::header::{HeaderMsg, focus_target};
use crate::app::shell::ui::settings;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::svg::ClusterInput;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::text::{Failure, Notice};
use gloo_utils::document;
use wasm_bindgen::JsCast;

impl Root {
    /// Whether a lesson asks for a node, so that selecting one answers the question.
    pub(super) fn asks_for_node(&self) -> bool {
        self.app.page().lesson_player.course().is_some_and(|course| {
            // One kind of chapter has the student pick the nodes of two majorities, to see that they overlap.
            let is_picking_majorities = course.is_open() && course.majorities().is_some();
            is_picking_majorities || course.has_question() && course.is_about_nodes()
        })
    }

    /// Handles the pointer in the cluster view. Hovering highlights a message. A click selects its target, except that
    /// a node is given to the toolbar if an action there is waiting for one.
    pub(super) fn handle_cluster_input(&mut self, input: ClusterInput) -> Redraw {
        let effect = match input {
            ClusterInput::Hover(message) if message == self.pointed_message => return Redraw::Nothing,
            ClusterInput::Hover(message) => {
                self.pointed_message = message;
                return self.redraw();
            }
            // Playback pauses, so that the message does not arrive while it is being dragged.
            ClusterInput::Grab if self.app.page().is_moving() => Effect::Playback(PlaybackMsg::PlayPause),
            ClusterInput::Grab => return Redraw::Nothing,
            ClusterInput::Select(Selected::Node(id)) if self.app.page().toolbar.tool().is_some() => {
                Effect::Toolbar(ToolbarMsg::Pick(id))
            }
            ClusterInput::Select(selection) => Effect::View(ViewMsg::Select(Some(selection))),
            ClusterInput::Act(action) => Effect::Act(action),
            ClusterInput::Background => Effect::View(ViewMsg::Select(None)),
        };
        self.send(effect)
    }

    /// Handles a key. Escape closes the header's pop-up first. If the model has no use for the key, Enter clicks the
    /// primary button, and a digit focuses that node.
    pub(super) fn handle_key(&mut self, key: Key) -> Redraw {
        match key {
            Key::Shortcut(Shortcut::Escape) if self.popup.take().is_some() => return Redraw::All,
            _ if key_message(self.app.page(), key).is_some() => return self.send(AppMsg::Key(key)),
            Key::Enter => {
                let selector = if self.app.page().view_state.has_selection() {
                    ".inspector .primary"
                } else {
                    // Enter is pressed repeatedly, and the buttons beside a chapter leave or undo.
                    ".primary:not(.with-chapter .lesson *), .transport .next"
                };
                if let Ok(Some(button)) = document().query_selector(selector) {
                    button.unchecked_into::<web_sys::HtmlElement>().click();
                }
            }
            Key::Shortcut(Shortcut::Digit(index)) => {
                if let Some(node_element) = self.main_viewport.motion.node_refs(index).node.cast::<web_sys::Element>() {
                    browser::focus(&node_element);
                }
            }
            _ => {}
        }
        Redraw::Nothing
    }

    pub(super) fn handle_header(&mut self, msg: HeaderMsg) -> Redraw {
        match msg {
            HeaderMsg::Go(place) => {
                self.popup = None;
                self.send(AppMsg::Go(place));
            }
            HeaderMsg::Open(popup) => {
                self.focus.selector = focus_target(std::mem::replace(&mut self.popup, popup), popup);
            }
            HeaderMsg::ShareRun => {
                self.popup = None;
                self.send(Effect::Toggle(Overlay::Share));
            }
            HeaderMsg::Prefer(preference) => {
                self.send(PageMsg::SetPreference(preference));
                // In presentation mode, *Settings* closes after a change.
                self.popup.take_if(|_| self.app.page().preferences.is_presenting);
            }
            HeaderMsg::Language(language_code) => {
                settings::set_language(language_code);
                self.send(AppMsg::Language(language_code));
            }
        }
        Redraw::All
    }

    /// Does what the button in the current notice offers: for example, switching to another branch, or downloading work
    /// that could not be saved. By default, it returns to the previous run.
    pub(super) fn handle_notice_button(&mut self) -> Redraw {
        let effect = match &self.app.page().notice {
            Some(Notice::OtherFuture(branch_id)) => Effect::Branches(BranchMsg::Switch(*branch_id)),
            Some(Notice::Failed(Failure::EarlierState(id))) => Effect::Runs(RunsMsg::OpenSaved(id.clone())),
            Some(Notice::NotKept) => {
                downloads::download_unsaved_runs(&self.app.page().runs);
                return Redraw::Nothing;
            }
            Some(Notice::Failed(Failure::AnswersNotSaved)) => {
                downloads::download_answers(self.app.page().context());
                return Redraw::Nothing;
            }
            // Skipping ahead has not reached its condition in time, so skip further.
            Some(Notice::NotYet(_)) => Effect::Playback(PlaybackMsg::KeepWaiting),
            Some(Notice::NoLesson | Notice::LessonOver) => Effect::Toggle(Overlay::Screen(Screen::Lessons)),
            Some(Notice::LeftLesson) => return self.send(PageMsg::Navigate(NavigationMsg::ResumeLesson)),
            _ => Effect::Runs(RunsMsg::Back),
        };
        self.send(effect)
    }
}
