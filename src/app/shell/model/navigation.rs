//! Moves between the [`Place`]s in the header, such as *Lessons* and *Sandbox*, so that the user finds each as they
//! left it.
//!
//! The [stage](crate::app::stage) shows one run at a time. When the sandbox or a lesson takes it, the other one's run
//! and open panel are kept in a [`SetAside`]. An [election by hand](crate::app::stage::election) sets both aside. The
//! other places are [`Screen`]s, which only cover the stage.

use super::page::Page;
use super::places::{NavigationMsg, PanelState, Place, SetAside};
use super::worker::jobs;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Screen;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::places::check_logs::model::state::ImportedLogs;
use crate::app::places::lessons::model::search::Target;
use crate::app::places::what_if::model::proposal::Proposal;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::stage::playback::model::player::PlaybackState;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::current::{self, RunsMsg};
use crate::scenario::Run;
use crate::session::Session;

impl Page {
    /// The screen that covers the run, if there is one.
    pub(crate) fn screen(&self) -> Option<Screen> {
        match (&self.imported_logs, self.view_state.overlay()) {
            (Some(log), _) => Some(if log.shows_report { Screen::LogReport } else { Screen::LogReplay }),
            (None, Overlay::Screen(screen)) => Some(screen),
            (None, _) => None,
        }
    }

    /// The place that the header marks as current.
    pub(crate) fn current_place(&self) -> Place {
        match self.screen() {
            _ if self.navigation.is_in_practice => Place::Practice,
            Some(Screen::Lessons | Screen::Welcome | Screen::PathEnd) => Place::Lessons,
            Some(Screen::WhatIf) => Place::WhatIf,
            Some(Screen::CheckLogs | Screen::LogReport | Screen::LogReplay) => Place::Logs,
            Some(Screen::Help) => Place::Help,
            None if self.lesson_player.course().is_some() || self.runs.election().is_some() => Place::Lessons,
            None | Some(Screen::StateEditor) => Place::Sandbox,
        }
    }

    pub(super) fn navigate(&mut self, msg: NavigationMsg, environment: &mut dyn PageEnvironment) {
        let previous_place = self.current_place();
        if previous_place == Place::Lessons {
            self.navigation.shows_lesson_list = self.screen().is_some();
        }
        self.notice = None;
        self.navigation.is_in_practice = msg == NavigationMsg::Go(Place::Practice);
        self.set_log_aside();
        self.view_state.cover();
        let has_open_lesson = self.lesson_player.open_course().is_some_and(|course| !course.is_over());
        match msg {
            NavigationMsg::Show(Some(screen)) => self.show_screen(screen, environment),
            NavigationMsg::Show(None) if self.view_state.run_panel() == Overlay::STATE_EDITOR => {
                self.view_state.close();
            }
            NavigationMsg::Show(None) => self.view_state.uncover(),
            // *Lessons* returns to the lesson that the user left unfinished. Otherwise, or on a second click, it shows
            // the list.
            NavigationMsg::Go(Place::Lessons)
                if previous_place == Place::Lessons || !has_open_lesson || self.navigation.shows_lesson_list =>
            {
                self.show_screen(Screen::Lessons, environment);
            }
            NavigationMsg::Go(Place::Lessons) | NavigationMsg::ResumeLesson => {
                self.resume_lesson(environment);
                self.view_state.uncover();
            }
            NavigationMsg::Go(Place::Sandbox) => {
                if previous_place == Place::Sandbox {
                    self.view_state.close();
                    if self.context().is_for_reader() {
                        self.view_state.update(ViewMsg::OpenTools);
                    }
                }
                self.pause_lesson(environment);
                if self.runs.election().is_some() {
                    self.restore_sandbox(environment);
                }
                self.leave_bad_link(environment);
                self.view_state.uncover();
            }
            NavigationMsg::Go(Place::Practice) => self.save_run(environment),
            NavigationMsg::Go(Place::WhatIf) => self.show_screen(Screen::WhatIf, environment),
            NavigationMsg::Go(Place::Help) => self.show_screen(Screen::Help, environment),
            NavigationMsg::Go(Place::Logs) => {
                let is_replay = self.navigation.log.as_ref().is_some_and(|(log, _)| !log.shows_report);
                self.show_screen(if is_replay { Screen::LogReplay } else { Screen::LogReport }, environment);
            }
        }
    }

    /// Shows a screen. Without an imported log, a log's report or replay falls back to the start of *Check logs*.
    fn show_screen(&mut self, screen: Screen, environment: &mut dyn PageEnvironment) {
        if screen == Screen::WhatIf {
            self.leave_bad_link(environment);
        }
        if !matches!(screen, Screen::LogReport | Screen::LogReplay) {
            return self.view_state.show(Overlay::Screen(screen));
        }
        let Some((mut log, is_protocol_view)) = self.navigation.log.take() else {
            return self.view_state.show(Overlay::Screen(Screen::CheckLogs));
        };
        // This call also pauses the replay. A log that could not be read has only a report.
        log.show_report();
        log.shows_report = screen == Screen::LogReport || log.replay.is_err();
        self.show_log(log, environment);
        self.view_state.is_protocol_view = is_protocol_view;
    }

    pub(super) fn show_log(&mut self, log: Box<ImportedLogs>, environment: &mut dyn PageEnvironment) {
        self.pause_lesson(environment);
        self.view_state.cover();
        (self.imported_logs, self.navigation.log) = (Some(log), None);
    }

    /// Shows a search result. The run stays as it is, even for a rule of the other protocol.
    pub(super) fn show_search_target(&mut self, target: Target, environment: &mut dyn PageEnvironment) {
        if self.session().is_none() && !matches!(target, Target::Term(_)) {
            self.begin_run(Run::newcomer(), environment);
        }
        match target {
            Target::Term(glossary_number) => {
                self.view_state.show(Overlay::Screen(Screen::Help));
                self.view_state.searched_term_index = Some(glossary_number);
            }
            Target::Rule(family, rule) => {
                self.show_search_target(Target::Pane(Pane::AllRules), environment);
                self.protocol_view.found_rule = Some((family, rule));
            }
            Target::Pane(pane) => {
                self.control().show_pane(Some(pane));
                self.protocol_view.is_maximised = false;
                self.view_state.close();
            }
            Target::Panel(overlay) => self.view_state.show(overlay),
            Target::WalkthroughEditor => {
                self.view_state.close();
                self.edit_walkthrough(
                    |author, context, lessons, environment| {
                        author.update(AuthorMsg::Open, context, lessons, environment)
                    },
                    environment,
                );
            }
            Target::WhatIf(tab) => jobs::update_what_if(self, WhatIfMsg::Show(tab), environment),
            Target::RuleChange(change) => {
                let proposal = Proposal { change, ..Proposal::default() };
                jobs::update_what_if(self, WhatIfMsg::Choose(proposal), environment);
            }
        }
    }

    /// Returns to the previous run if the stage shows the error of an invalid link.
    fn leave_bad_link(&mut self, environment: &mut dyn PageEnvironment) {
        if matches!(self.runs.current(), current::CurrentRun::InvalidLink(_)) {
            self.notice = self.runs.update(RunsMsg::Back, environment);
        }
    }

    /// Hides the imported log until the user returns to *Check logs*.
    pub(crate) fn set_log_aside(&mut self) {
        if let Some(log) = self.imported_logs.take() {
            let was_protocol_view =
                std::mem::replace(&mut self.view_state.is_protocol_view, self.preferences.is_protocol_view);
            self.navigation.log = Some((log, was_protocol_view));
        }
    }

    /// Takes the open panel, the comparison and the other state that belongs to the run on the stage.
    fn take_stage_state(&mut self, session: Option<Session>) -> SetAside {
        let panels = PanelState { overlay: self.view_state.run_panel(), ..std::mem::take(&mut self.panels) };
        let fragment = self.navigation.fragment.clone();
        SetAside {
            session,
            fragment,
            panels,
            compared_run: self.compared_run.take(),
            scheduled_us: self.schedule_at_us.take(),
            viewpoint: self.view_state.viewpoint.take(),
            tools: self.view_state.tools,
        }
    }

    fn restore_set_aside(
        &mut self,
        SetAside { fragment, panels, compared_run, scheduled_us, viewpoint, tools, .. }: SetAside,
    ) {
        self.runs.route.set_fragment(&fragment);
        self.view_state.show(panels.overlay);
        self.view_state.tools = tools;
        self.view_state.viewpoint = viewpoint.or(self.view_state.viewpoint);
        (self.panels, self.compared_run, self.schedule_at_us) =
            (panels, compared_run.or(self.compared_run.take()), scheduled_us);
    }

    /// Sets the sandbox aside and forgets a paused lesson's state, before a lesson or a walkthrough takes the stage.
    pub(super) fn prepare_for_lesson(&mut self) {
        (self.navigation.shows_lesson_list, *self.navigation.lesson) = (false, SetAside::default());
        self.protocol_view.reset();
        self.set_sandbox_aside();
    }

    /// Keeps what the sandbox shows for [`restore_sandbox`](Self::restore_sandbox), if it is on the stage.
    pub(super) fn set_sandbox_aside(&mut self) {
        if self.lesson_player.course().is_some() || self.runs.election().is_some() {
            return;
        }
        // The user's own run is saved anyway. A guest, such as the unedited run of a link, must be kept here.
        let guest_session =
            self.runs.session().filter(|_| self.runs.is_guest() && self.lesson_player.latest().is_none());
        let mut sandbox_state = self.take_stage_state(guest_session.cloned());
        match &sandbox_state.session {
            Some(session) if sandbox_state.fragment.is_empty() => sandbox_state.fragment = session.run().to_link(),
            Some(_) => {}
            None => sandbox_state.fragment.clear(),
        }
        *self.navigation.sandbox = sandbox_state;
    }

    /// Pauses the current lesson, if there is one, and returns to the sandbox.
    pub(super) fn pause_lesson(&mut self, environment: &mut dyn PageEnvironment) {
        if self.lesson_player.course().is_none() {
            return;
        }
        self.save_run(environment);
        *self.navigation.lesson = self.take_stage_state(self.runs.task_attempt().cloned());
        self.restore_sandbox(environment);
    }

    fn restore_sandbox(&mut self, environment: &mut dyn PageEnvironment) {
        self.control().reset_view();
        self.view_state.is_protocol_view = self.preferences.is_protocol_view;
        self.runs.route.clear();
        let mut sandbox_state = std::mem::take(&mut *self.navigation.sandbox);
        self.notice = self.runs.return_to_sandbox(sandbox_state.session.take(), environment);
        self.restore_set_aside(sandbox_state);
    }

    /// Puts the paused lesson back on the stage. Does nothing if a lesson is already there, or none is paused.
    pub(super) fn resume_lesson(&mut self, environment: &mut dyn PageEnvironment) {
        if self.lesson_player.course().is_some() || !self.lesson_player.has_left() {
            return;
        }
        self.save_run(environment);
        let mut lesson_state = std::mem::take(&mut *self.navigation.lesson);
        self.prepare_for_lesson();
        self.playback = PlaybackState::default();
        self.control().update_lesson(LessonMsg::Resume);
        // A lesson resumes in the simple view. A walkthrough may stay in the protocol view.
        self.view_state.is_protocol_view &= self.lesson_player.course().is_some_and(|course| !course.is_lesson());
        if let Some(attempt) = lesson_state.session.take() {
            self.control().continue_attempt(attempt);
        }
        self.restore_set_aside(lesson_state);
    }
}
