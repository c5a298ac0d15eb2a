//! Renders the page's content: either a [`Screen`], such as *Lessons* or *Help*, or the run with its regions.

use super::Root;
use crate::app::common::model::route::{Screen, Subject};
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::{address, manual};
use crate::app::panels::why;
use crate::app::places::help::ui::legend::help_page;
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::places::lessons::model::record::StudentRecord;
use crate::app::places::lessons::ui::list::Lessons;
use crate::app::places::lessons::ui::path::path_summary;
use crate::app::places::welcome::ui::screen::Welcome;
use crate::app::places::{check_logs, what_if};
use crate::app::shell::model::app::{AppMsg, LessonDownload, PracticePage};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{NavigationMsg, Place};
use crate::app::shell::ui::embed::{OpenInFull, frame_warning};
use crate::app::shell::ui::header::{Header, ShareTarget};
use crate::app::shell::ui::history::is_framed;
use crate::app::shell::ui::message::RootMsg;
use crate::app::shell::ui::retained::Retained;
use crate::app::shell::ui::sidebar::{Omissions, can_hide_prose, has_drawer, sidebar};
use crate::app::stage::chapter::model::outline::outline;
use crate::app::stage::chapter::ui::show_outline;
use crate::app::stage::node_table::view::width::TableWidth;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::story::ui::{story_classes, story_regions};
use crate::report::wording::language;
use std::rc::Rc;
use yew::prelude::*;

/// The pages of the manual that are linked at the bottom of a screen.
const fn manual_topics(screen: Screen) -> &'static [manual::Topic] {
    match screen {
        Screen::Lessons => &[manual::TEACHING],
        Screen::WhatIf => &[manual::WHAT_IF],
        Screen::CheckLogs => &[manual::LOGS, manual::JSON_LINES, manual::OWN_RAFT],
        _ => &[],
    }
}

impl Root {
    pub(super) fn content(&self) -> Html {
        if self.app.awaits_lesson() && self.app.place_states().download == LessonDownload::Failed {
            return self.failed_lesson_screen();
        }
        if self.app.awaits_lesson() {
            return html! {
                <main key={language().code()} class="page">
                    { self.header() }
                    <p class="words" role="heading" aria-level="1" tabindex="-1">
                        { crate::label!("lessons-loading") }
                    </p>
                </main>
            };
        }
        if let Some(screen) = self.covering_screen() {
            return screen;
        }
        let (page, callbacks) = (self.app.page(), &self.callbacks);
        let is_protocol_view = page.view_state.is_protocol_view;
        let inspection = self.panels.content.contents.inspection.as_deref();
        let is_lesson_without_task = page.lesson_player.course().is_some() && !page.lesson_player.has_task();
        let outline = outline(page.context()).filter(|_| !is_protocol_view);
        let has_two_runs = page.compared_run.is_some() && page.explanation().is_none();
        let is_by_hand = page.source().controls().is_by_hand;
        let has_own_grid = has_two_runs || outline.is_some();
        let shows_all_settings =
            page.view_state.overlay() == Overlay::NewCluster && page.panels.new_cluster.settings_draft.is_some();
        let is_prose_hidden =
            page.view_state.hides_prose && can_hide_prose(page) && page.lesson_player.course().is_some();
        let class = classes!(
            "page",
            has_own_grid.then_some("own-grid"),
            outline.as_ref().map(|_| "with-outline"),
            inspection.is_some_and(|inspection| inspection.is_selected).then_some("inspecting"),
            self.layout_classes(),
            story_classes(page.context()),
            is_by_hand.then_some("by-hand"),
            (is_by_hand || page.context().is_for_reader() || page.context().withholds_controls()).then_some("reading"),
            has_drawer(page).then_some("with-drawer"),
            (page.view_state.overlay() == Overlay::Walkthrough && page.compared_run.is_none()).then_some("authoring"),
            (page.view_state.overlay() == Overlay::STATE_EDITOR).then_some("setting-up"),
            is_prose_hidden.then_some("without-prose"),
            self.viewpoint_in_toolbar().map(|_| "with-viewpoint"),
            shows_all_settings.then_some("all-settings"),
            page.lesson_player.has_task().then_some("with-task"),
            is_lesson_without_task.then_some("with-lesson"),
            page.view_state.question_ending.map(|_| "with-question"),
            page.context().withholds_controls().then_some("question-only"),
            page.context().shown_question().map(|_| "open-question"),
            page.lesson_player.course().map(|_| "with-chapter"),
            page.context().hides_transport().then_some("narrating"),
            // Two runs side by side are "two", and also a "pair" if a lesson has set up the comparison.
            page.compared_run.as_ref().filter(|compared_run| compared_run.is_from_lesson()).map(|_| "pair"),
            has_two_runs.then_some("two"),
            page.explanation().map(|_| "explaining"),
            (page.view_state.overlay() == Overlay::NextLeader).then_some("next-leader"),
        );
        let (card, chapter_buttons) = if self.is_cluster_only { (None, None) } else { self.chapter() };
        let omissions = Omissions { callout: self.bubble.is_some(), panel_body: self.opening_panel.is_some() };
        let table_width = match page.table_plan.width {
            TableWidth::Narrow => "narrow",
            TableWidth::Medium => "medium",
            TableWidth::Full => "full",
        };
        html! {
            // Components cache their text, so a new language remounts them.
            <main
                key={language().code()}
                {class}
                data-rows={self.row_count().to_string()}
                data-table-width={table_width}
            >
                { self.retained_region(|| self.header()) }
                { self.retained_region(|| {
                    sidebar(page, &self.panels.content.narration, card, inspection, omissions, self.step_list(), callbacks)
                }) }
                { self.retained_region(|| self.toolbar()) }
                { self.cluster_view() }
                if let Some((explanation, context)) = page.explanation().filter(|_| !omissions.panel_body).zip(callbacks.panel_context(page)) {
                    { why::ui::diagram_view(
                        explanation,
                        &context,
                        self.sizes.diagram_size,
                        self.sizes.rem,
                        &callbacks.page.reform(PageMsg::Why),
                    ) }
                }
                if page.session().is_some() && !page.view_state.is_setting_up() {
                    { self.retained_region(|| self.footer(chapter_buttons)) }
                    { self.retained_region(|| self.panels()) }
                    { story_regions(page.context()) }
                    { outline.as_deref().map(show_outline) }
                }
                if let Some(session) = page.session().filter(|_| self.is_printing) {
                    { self.print_sheet(session) }
                }
            </main>
        }
    }

    /// Takes the place of a lesson, or of a walkthrough that includes lessons, if their download has failed.
    fn failed_lesson_screen(&self) -> Html {
        let is_walkthrough = !matches!(self.app.route().subject, Subject::Lesson(_));
        let heading = crate::label!(if is_walkthrough { "download-failed-lessons" } else { "download-failed-lesson" });
        html! {
            <main key={language().code()} class="screen">
                { self.header() }
                <div class="failed-download">
                    <h1 class="headline" tabindex="-1" data-announce="true">{ heading }</h1>
                    <p class="says" data-announce="true">{ crate::label!("download-advice") }</p>
                    <p class="buttons">
                        <Button
                            kind={ButtonKind::Primary}
                            onclick={self.callbacks.app.reform(|_| AppMsg::RetryLessons)}
                        >
                            { crate::label!("download-retry") }
                        </Button>
                        if is_walkthrough {
                            <Button onclick={self.callbacks.app.reform(|_| AppMsg::SkipLessons)}>
                                { crate::label!("download-skip-lessons") }
                            </Button>
                        }
                    </p>
                </div>
            </main>
        }
    }

    pub(super) fn slide(&self) -> Html {
        let page = self.app.page();
        let class = || {
            classes!(
                story_classes(page.context()),
                page.lesson_player.course().map(|_| "with-chapter"),
                page.view_state.is_protocol_view.then_some("protocol"),
            )
        };
        self.slide.as_ref().and_then(|slide| slide.view(class())).unwrap_or_default()
    }

    /// A region that stays as it is while only the cluster view is refreshed.
    fn retained_region(&self, render: impl FnOnce() -> Html) -> Html {
        html! { <Retained content={(!self.is_cluster_only).then(render)} /> }
    }

    /// The screen that covers the run, if there is one.
    fn covering_screen(&self) -> Option<Html> {
        let (page, place_states, callbacks) = (self.app.page(), self.app.place_states(), &self.callbacks);
        if let Some(practice_page) = &place_states.practice_page {
            return Some(html! {
                <div key={language().code()} class="screen">
                    if !browser::is_embedded() {
                        { self.header() }
                    }
                    <div
                        class="screen-body practice"
                    >
                        if matches!(practice_page, PracticePage::Assignment(_)) && is_framed() {
                            { frame_warning() }
                        }
                        { super::practice::content(practice_page, place_states, &callbacks.app) }
                        if !browser::is_embedded() {
                            { manual::links(&[manual::PRACTICE, manual::ASSIGNMENTS]) }
                        }
                    </div>
                </div>
            });
        }
        let (class, content) = match page.screen()? {
            Screen::LogReport | Screen::LogReplay => {
                return page.imported_logs.as_deref().map(|imported_logs| self.imported_log_view(imported_logs));
            }
            Screen::StateEditor => return None,
            Screen::Welcome => {
                let on_sandbox = callbacks
                    .app
                    .reform(|link: Option<String>| link.map_or(AppMsg::Go(Place::Sandbox), AppMsg::FollowLink));
                let on_election = callbacks.app.reform(|()| AppMsg::FollowLink(address::of(Subject::Election)));
                let on_kraft = callbacks.app.reform(|()| AppMsg::Lessons(ListMsg::ShowKraft));
                let has_reduced_motion = self.prefers_reduced_motion();
                ("welcome", html! { <Welcome {has_reduced_motion} {on_sandbox} {on_election} {on_kraft} /> })
            }
            Screen::Help => ("sectioned", help_page(page.view_state.searched_term_index)),
            Screen::CheckLogs => {
                let send = callbacks.page.reform(PageMsg::CheckLogs);
                ("log-start", check_logs::ui::start::screen(&page.log_input.pasted_lines, &send, &callbacks.effect))
            }
            Screen::WhatIf => {
                let (context, send) = (callbacks.panel_context(page)?, callbacks.page.reform(PageMsg::WhatIf));
                let on_search = callbacks.page.reform(PageMsg::FindViolation);
                (
                    "what-if",
                    what_if::ui::screen::screen(
                        &page.what_if,
                        &page.violation_search,
                        &context,
                        &page.cluster_for_new_run(),
                        &send,
                        on_search,
                    ),
                )
            }
            Screen::PathEnd => {
                ("sectioned lessons", path_summary(&place_states.lessons, &StudentRecord::load(&Browser)))
            }
            Screen::Lessons => {
                let unfinished_course = page.lesson_player.open_course().filter(|course| !course.is_over());
                let open_lesson = unfinished_course.map(|course| (course.title().to_owned(), course.section()));
                let lesson_list = html! {
                    <Lessons
                        lessons={place_states.lessons.clone()}
                        search={place_states.search_text.clone()}
                        is_protocol_view={page.view_state.is_protocol_view}
                        student_record={StudentRecord::load(&Browser)}
                        earlier_runs={Rc::from(page.runs.saved(&Browser))}
                        {open_lesson}
                        send={callbacks.app.reform(AppMsg::Lessons)}
                    />
                };
                ("sectioned lessons", lesson_list)
            }
        };
        Some(html! {
            <main key={language().code()} class={classes!("screen", class)}>
                { self.header() }
                <div class="screen-body" key={class}>
                    { content }
                    { manual::links(manual_topics(page.screen()?)) }
                    { callbacks.notice(page) }
                </div>
            </main>
        })
    }

    pub(super) fn header(&self) -> Html {
        if browser::is_embedded() {
            return self.embed_header();
        }
        let share_target = match self.app.shared_route() {
            Some(route) => ShareTarget::Link(address::shared(&route)),
            None => ShareTarget::Run { is_open: self.app.page().view_state.overlay() == Overlay::Share },
        };
        let current_place = if self.app.awaits_lesson() { Place::Lessons } else { self.app.page().current_place() };
        Header { current_place, popup: self.popup, preferences: self.app.page().preferences, share_target }
            .view(&self.callbacks.root.reform(RootMsg::Header))
    }

    /// The header of a simulator that is embedded in another page. Instead of tabs, it has a button back to the run and
    /// a link to the full page.
    fn embed_header(&self) -> Html {
        let close_screen = self.callbacks.page.reform(|_| PageMsg::Navigate(NavigationMsg::Show(None)));
        html! {
            <header class="embed-header">
                if self.app.page().screen().is_some() {
                    <Button kind={ButtonKind::Text} onclick={close_screen}>
                        { crate::label!("page-back-to-the-run") }
                    </Button>
                }
                <nav>
                    <OpenInFull href={address::url(&self.app.full_page_route())} />
                </nav>
            </header>
        }
    }
}
