//! Moves the keyboard focus to what a message has opened, or back from what it has closed. The target often does not
//! exist yet, so [`Root::send`] only notes it, and it is focused after the next render.
//!
//! If the focused element disappears and no rule here applies, `www/bridge/focus.js` finds its successor.

use super::{HEADING, Root};
use crate::app::common::model::route::Screen;
use crate::app::common::ui::browser;
use crate::app::panels::walkthrough::model::chapters::ChapterMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::places::assignments::ui::screen::focus_after;
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::places::practice::model::AnswerMsg;
use crate::app::places::practice::model::state::PracticeMsg;
use crate::app::places::practice::ui::screen::FEEDBACK_SELECTOR;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::history::is_framed;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::run::model::view_state::Overlay;
use gloo_utils::{document, window};

/// The selector of the glossary term or the rule to which a search result has led.
const SEARCH_TARGET: &str = ".search-target";
/// The lessons on KRaft, or the heading of the list while they are being downloaded.
const KRAFT_LESSONS: &str = "#kraft-lessons; h1";

impl Root {
    /// A value that changes with the screen. The stage counts as one screen, whatever it shows.
    fn screen_identity(&self) -> impl PartialEq + use<> {
        let practice_page = self.app.place_states().practice_page.clone();
        (self.app.page().screen(), practice_page, self.app.awaits_lesson())
    }

    /// Gives the model a message of the user's, and moves the focus accordingly.
    pub(super) fn send(&mut self, msg: impl Into<AppMsg>) -> Redraw {
        let (msg, page) = (msg.into(), self.app.page());
        let (overlay_before, screen_before) = (page.view_state.overlay(), self.screen_identity());
        let target_selector = self.focus_after(&msg);
        let is_closing = msg.is_closing();
        let is_navigation =
            matches!(msg, AppMsg::FollowLink(_) | AppMsg::LinkPasted(_) | AppMsg::Go(_) | AppMsg::HistoryMoved(_));
        let selection_before @ (subject, _) = (page.view_state.subject(), page.view_state.inspected_event());
        // When the inspector closes, only a keyboard user gets the focus back on its node. For a mouse user nothing is
        // focused, so that Space starts playback.
        let had_keyboard_focus = subject.is_some()
            && browser::has_element(".inspector:focus-visible, :is(.inspector, .action-menu) :focus-visible");
        let was_in_tabs = matches!(msg, AppMsg::Page(PageMsg::Effect(Effect::Protocol(_))))
            && browser::has_element(".panel-tabs :focus");
        let is_action = matches!(msg, AppMsg::Page(PageMsg::Effect(Effect::Perform(_))));
        let redraw = self.dispatch(msg);
        // No render follows, so a target would wait for an unrelated one, and take the focus then. This is the case when
        // the browser reports the step back with which the page itself has closed a screen.
        if redraw != Redraw::All {
            return redraw;
        }

        let page = self.app.page();
        // The rules go from general to specific, and each overrides those before it. A new screen starts at its top.
        if self.screen_identity() != screen_before || is_navigation || target_selector == Some("h1") {
            // A screen that closes returns the focus to its button, and a frame leaves the focus with its host.
            let returns_to_run = is_closing && page.screen().is_none();
            let is_focus_in_host = is_framed() && document().has_focus() != Ok(true);
            (self.popup, self.focus.selector) = (None, (!returns_to_run && !is_focus_in_host).then_some(HEADING));
            window().scroll_to_with_x_and_y(0.0, 0.0);
        }
        if page.view_state.has_selection() {
            // A list keeps the focus while the user goes through it.
            let is_new_selection = selection_before != (page.view_state.subject(), page.view_state.inspected_event())
                || is_action && browser::has_element(".inspector .actions :focus");
            if is_new_selection && !browser::has_element(".next-events :focus, .pager :focus") {
                self.focus.selector = Some(".inspector, .action-menu > *");
            }
        } else if ![overlay_before, Overlay::None].contains(&page.view_state.overlay()) {
            // Another panel has opened, so focus its heading.
            self.focus.selector = Some(".words [tabindex='-1'], .screen h1");
        }
        if was_in_tabs {
            self.focus.selector = Some(".panel-tabs [aria-pressed=true]");
        }
        // Only a glossary term or a rule is marked as `SEARCH_TARGET`. Other search results open a whole panel.
        let has_search_mark = page.view_state.searched_term_index.is_some()
            || page.protocol_view.found_rule.is_some() && page.screen().is_none();
        self.focus.selector = target_selector
            .filter(|&target_selector| target_selector != SEARCH_TARGET || has_search_mark)
            .or(self.focus.selector);
        if is_closing && overlay_before != page.view_state.overlay() {
            self.focus.closed_panel = Some(overlay_before);
        }
        if had_keyboard_focus && !page.view_state.has_selection() {
            self.focus.closed_selection = subject;
        }
        redraw
    }

    /// The selector of the element that should get the focus after a message, if that message has a specific one.
    fn focus_after(&self, msg: &AppMsg) -> Option<&'static str> {
        match msg {
            AppMsg::Page(PageMsg::Effect(Effect::AskLive | Effect::CloseLiveQuestion)) => Some(".narration h1"),
            AppMsg::Page(PageMsg::Effect(Effect::RunToFirstElection(_))) => Some(".run-task"),
            AppMsg::Lessons(ListMsg::Show(_)) => Some(SEARCH_TARGET),
            AppMsg::Lessons(ListMsg::ShowKraft) => Some(KRAFT_LESSONS),
            AppMsg::LessonsLoaded(_) if self.app.place_states().awaits_kraft_lessons => Some(KRAFT_LESSONS),
            // On a narrow screen, the chosen rule change is shown below all the cards, so go there. The focus stays if
            // the user has only adjusted a parameter of the same change.
            AppMsg::Page(PageMsg::WhatIf(WhatIfMsg::Choose(proposal)))
                if proposal.change != self.app.page().what_if.proposal.change
                    || *proposal == self.app.page().what_if.proposal =>
            {
                Some("#change")
            }
            AppMsg::Page(PageMsg::WhatIf(WhatIfMsg::FindCounterexample)) => Some("#change"),
            AppMsg::Page(PageMsg::Walkthrough(AuthorMsg::Add)) => Some(".step-form textarea"),
            AppMsg::Page(PageMsg::Walkthrough(AuthorMsg::Include(_))) => Some(".step-form select"),
            // Moving a step up or down moves its form too, so focus the same button in its new place.
            AppMsg::Page(PageMsg::Walkthrough(AuthorMsg::Swap(from, to))) => Some(if to < from {
                ".step-form .buttons > :first-child"
            } else {
                ".step-form .buttons > :nth-child(2)"
            }),
            AppMsg::Page(
                PageMsg::Walkthrough(AuthorMsg::Open | AuthorMsg::Delete(_))
                | PageMsg::IncludedChapter(ChapterMsg::Delete),
            ) => Some(".walkthrough-editor .steps [aria-current]; .walkthrough-editor h1"),
            AppMsg::Practice(PracticeMsg::Answer(AnswerMsg::Submit | AnswerMsg::Back)) => Some(FEEDBACK_SELECTOR),
            AppMsg::Assignment(msg) => focus_after(msg),
            AppMsg::Page(PageMsg::Effect(Effect::SetViewpoint(Some(_))))
                if self.app.page().view_state.has_selection() =>
            {
                Some(".viewpoint [aria-pressed=true]")
            }
            AppMsg::Practice(PracticeMsg::Answer(AnswerMsg::Continue)) => Some("h1"),
            AppMsg::Language(_) => Some(".languages [aria-pressed=true]"),
            _ => None,
        }
    }

    /// Returns the focus to the node of an inspector that has closed, unless it went elsewhere.
    pub(super) fn focus_deselected(&self, selected: Selected) {
        if browser::has_focus() && !browser::has_element(".inspector:focus") {
            return;
        }
        if let Selected::Client(client_number) = selected {
            browser::focus_first(&format!(".named-client[data-client='{client_number}']"));
        }
        if let (Selected::Node(id) | Selected::Message((_, id, ..)) | Selected::EntryOn(id, _), Some(scene)) =
            (selected, &self.app.page().scene)
            && let Some(index) = scene.nodes.iter().position(|node| node.id == id)
            && let Some(node) = self.main_viewport.motion.node_refs(index).node.cast::<web_sys::Element>()
        {
            browser::focus(&node);
        }
    }

    /// Moves the focus to the header after a panel was closed, unless it went elsewhere.
    pub(super) fn focus_opener(overlay: Overlay) {
        if !browser::has_focus() {
            browser::focus_first(match overlay {
                Overlay::Share => ".header .share",
                Overlay::Screen(Screen::Lessons) => ".places > :first-child, .places-toggle",
                Overlay::Screen(Screen::Help) => ".places > .help, .places-toggle",
                _ => ".header [aria-current], .header .places-toggle",
            });
        }
    }
}
