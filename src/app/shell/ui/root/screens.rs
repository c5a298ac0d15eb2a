//! Keeps the screen and the browser's history in step, and handles the header.

use super::{Arrival, Root};
use crate::app::Draws;
use crate::app::common::ui::{address, browser};
use crate::app::panels::documents::model::state::Kind;
use crate::app::places::practice::ui::app::is_requested;
use crate::app::places::what_if;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{NavigationMsg, Place, Screen};
use crate::app::shell::ui::embed::OpenInFull;
use crate::app::shell::ui::header::{Header, HeaderMsg, Shared, focus_target};
use crate::app::shell::ui::history;
use crate::app::shell::ui::message::{Cause, RootMsg};
use crate::app::shell::ui::settings::set_language;
use crate::app::stage::run::model::look::{LookMsg, Panel};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use std::rc::Rc;
use yew::prelude::*;

/// What the page showed before a message.
pub(super) struct Departure {
    screen: Option<Screen>,
    place: Place,
    href: String,
}

impl Root {
    /// Shows what the user came for. With `is_new`, the model already has the run of the URL.
    pub(super) fn arrive(&mut self, ctx: &Context<Self>, is_new: bool) {
        match ctx.props().arrival {
            Arrival::Header(place) => {
                self.navigate(NavigationMsg::Go(place));
                history::set_screen(self.page.screen());
            }
            _ if is_new => {
                self.begin_lesson(ctx);
                self.experiment = browser::query(what_if::model::state::PARAMETER);
                let linked = address::take_parameter(Screen::PARAMETER).and_then(|name| Screen::named(&name));
                // The state editor returns by itself, with its draft.
                self.awaited_screen = linked
                    .or_else(history::screen)
                    .filter(|it| *it != Screen::StateEditor && self.experiment.is_none());
                // After a reload, the entry below is still the run's.
                self.covers_run = linked.is_none() && history::screen() == Some(Screen::StateEditor);
            }
            Arrival::Load | Arrival::Link | Arrival::History => drop(self.follow_history(ctx)),
        }
        if ctx.props().arrival != Arrival::Load {
            self.wants_focus = Some(".screen h1");
            if self.page.screen() == Some(Screen::Lessons) || self.page.school.open_course().is_some() {
                Self::load_lessons(ctx);
            }
        }
    }

    /// Returns to a screen after a reload, and keeps the notice that the page started with.
    pub(super) fn restore(&mut self, screen: Screen) -> Draws {
        let notice = self.page.notice.clone();
        self.navigate(NavigationMsg::Show(Some(screen)));
        notice.map_or(Draws::All, |notice| self.dispatch(PageMsg::Tell(notice)))
    }

    pub(super) fn departure(&self) -> Departure {
        // The lesson of a first visit is not in the URL.
        let lesson = self.page.school.lesson().map(|course| (course.name(), course.start()));
        let href = lesson.map_or_else(address::current, address::with_lesson);
        Departure { screen: self.page.screen(), place: self.page.place(), href }
    }

    /// Adds a history entry for a new screen or place, or removes the entry of a screen that was closed.
    pub(super) fn record(&mut self, from: &Departure, cause: Cause) {
        let screen = self.page.screen();
        if screen == from.screen && (cause != Cause::Navigation || self.page.place() == from.place) {
            return;
        }
        gloo_utils::window().scroll_to_with_x_and_y(0.0, 0.0);
        if cause == Cause::Leaving || history::is_framed() || address::is_going_back() {
            return;
        }
        // These screens lead to a run, and have then served their purpose.
        let is_done =
            cause == Cause::Other && matches!(from.screen, Some(Screen::Lessons | Screen::Help | Screen::StateEditor));
        let covers_run = std::mem::take(&mut self.covers_run);
        if cause == Cause::History {
            history::set_screen(screen);
        } else if screen.is_none() && covers_run && (is_done || cause == Cause::Closing) {
            address::go_back_keeping_url();
        } else {
            let href = address::current();
            address::replace(&from.href);
            history::push(&href, screen);
            self.covers_run = from.screen.is_none() && screen.is_some();
        }
    }

    /// Gives a screen that opened while the page was going back its entry.
    pub(super) fn went_back(&mut self) -> Draws {
        if let Some(screen) = self.page.screen() {
            history::push(&address::current(), Some(screen));
            self.covers_run = true;
        }
        Draws::Nothing
    }

    pub(super) fn navigate(&mut self, msg: NavigationMsg) -> Draws {
        self.dispatch(PageMsg::Navigate(msg))
    }

    /// Chromium reports a new fragment only if the rest of the URL has stayed the same.
    fn has_other_query_and_fragment(&self) -> bool {
        let current = address::current();
        let [old, new] = [self.href.as_str(), &current].map(|href| href.split_once('#').unwrap_or((href, "")));
        old.0 != new.0 && old.1 != new.1
    }

    /// Shows what the current history entry names. A new fragment is opened separately.
    pub(super) fn follow_history(&mut self, ctx: &Context<Self>) -> Draws {
        if is_requested() {
            return Draws::Nothing;
        }
        (self.popup, self.covers_run) = (None, false);
        let (screen, lesson) = (history::screen(), browser::query("lesson"));
        if self.page.open_editor() == Some(Kind::Table) && screen != Some(Screen::StateEditor) {
            // The entry below the editor's still has the link with which the table arrived.
            self.dispatch(PageMsg::LeaveEditor(Kind::Table));
        }
        if screen.is_none()
            && lesson.is_none()
            && self.page.school.lesson().is_none()
            && self.has_other_query_and_fragment()
        {
            return self.open_fragment();
        }
        let open = self.page.school.open_course().map(|course| course.name().to_owned());
        if screen.is_some() {
            address::set_lesson(self.page.school.lesson().map(|course| (course.name(), course.start())));
            self.navigate(NavigationMsg::Show(screen))
        } else if !browser::fragment().is_empty() || lesson.is_none() && self.page.school.lesson().is_none() {
            self.navigate(NavigationMsg::Show(None))
        } else if lesson.is_none() {
            self.navigate(NavigationMsg::Go(Place::Sandbox))
        } else if lesson == open {
            self.navigate(NavigationMsg::ResumeLesson)
        } else {
            self.begin_lesson(ctx);
            self.navigate(NavigationMsg::Show(None))
        }
    }

    /// Opens the run in the fragment, below the screen of the history entry.
    pub(super) fn open_fragment(&mut self) -> Draws {
        let (fragment, screen) = (browser::fragment(), history::screen());
        if is_requested() || fragment.is_empty() && browser::query("lesson").is_some() {
            return Draws::Nothing;
        }
        let draws = self.dispatch(PageMsg::Runs(RunsMsg::Address(fragment)));
        if screen.is_some() { self.navigate(NavigationMsg::Show(screen)) } else { draws }
    }

    pub(super) fn press_header(&mut self, ctx: &Context<Self>, msg: HeaderMsg) -> Draws {
        match msg {
            HeaderMsg::Go(Place::Practice) => {
                address::replace(&self.departure().href);
                self.navigate(NavigationMsg::Go(Place::Practice));
                ctx.props().on_go.emit(Place::Practice);
                return Draws::Nothing;
            }
            HeaderMsg::Go(place) => {
                (self.popup, self.awaits_lesson, self.awaited_screen) = (None, false, None);
                if let Some(Kind::Table) = self.page.open_editor() {
                    self.dispatch(PageMsg::LeaveEditor(Kind::Table));
                }
                self.navigate(NavigationMsg::Go(place));
            }
            HeaderMsg::Open(popup) => {
                self.wants_focus = focus_target(self.popup, popup);
                self.popup = popup;
            }
            HeaderMsg::ShareRun => {
                self.popup = None;
                self.dispatch(PageMsg::Look(LookMsg::Show(Panel::Share)));
            }
            HeaderMsg::Prefer(preference) => {
                self.dispatch(PageMsg::Prefer(preference));
                self.popup.take_if(|_| self.page.choices.is_projector);
            }
            HeaderMsg::Language(code) => {
                set_language(code);
                self.lessons = Rc::default();
                if self.page.school.open_course().is_some() || self.page.screen() == Some(Screen::Lessons) {
                    Self::load_lessons(ctx);
                }
                self.wants_focus = Some(".languages [aria-pressed=true]");
                self.dispatch(PageMsg::LanguageChanged);
            }
        }
        Draws::All
    }

    pub(super) fn header(&self) -> Html {
        if browser::is_embedded() {
            return self.embed_header();
        }
        let link =
            |screen: Screen| Shared::Link(format!("{}?{}={}", browser::address(), Screen::PARAMETER, screen.name()));
        let shared = match self.page.screen() {
            Some(Screen::LogReport | Screen::LogReplay) => link(Screen::ImportLogs),
            Some(screen) if screen != Screen::StateEditor => link(screen),
            _ if self.page.session().is_none() => Shared::Link(browser::address()),
            _ => Shared::Run { is_open: self.page.look.panel == Panel::Share },
        };
        let place = if self.awaits_lesson { Place::Lessons } else { self.page.place() };
        Header { place, popup: self.popup, choices: self.page.choices, shared }
            .view(&self.on_action.reform(RootMsg::Header))
    }

    /// An embed has no places. Its header leads back from a screen, and to the full page.
    fn embed_header(&self) -> Html {
        let fragment = match self.page.walkthrough() {
            Some(_) if !browser::fragment().is_empty() => Some(browser::fragment()),
            Some(walkthrough) => walkthrough.link().ok(),
            None => self.page.session().map(|session| session.run().to_link()),
        };
        let lesson = self.page.school.lesson().map(|course| (course.name(), course.start()));
        let close = self.on_page.reform(|_| PageMsg::Navigate(NavigationMsg::Show(None)));
        html! {
            <header class="embed-header">
                if self.page.screen().is_some() {
                    <button class="text-button" type="button" onclick={close}>{ crate::label!("page-back-to-the-run") }</button>
                }
                <nav><OpenInFull href={address::of_full_page(lesson, &fragment.unwrap_or_default())} /></nav>
            </header>
        }
    }
}
