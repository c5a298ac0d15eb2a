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
use crate::app::places::what_if::model::choice::Choice;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::stage::playback::model::player::PlaybackState;
use crate::app::stage::run::model::course::LessonMsg;
use crate::app::stage::run::model::ending::Ending;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::model::panes::Pane;
use crate::app::stage::saved_runs::model::current::{self, RunsMsg};
use crate::scenario::Run;
use crate::session::Session;

impl Page {
    /// The screen that covers the run, if there is one.
    pub(crate) fn screen(&self) -> Option<Screen> {
        match (&self.traced, self.look.overlay()) {
            (Some(log), _) => Some(if log.shows_report { Screen::LogReport } else { Screen::LogReplay }),
            (None, Overlay::Screen(screen)) => Some(screen),
            (None, _) => None,
        }
    }

    /// The place that the header marks as current.
    pub(crate) fn place(&self) -> Place {
        match self.screen() {
            _ if self.navigation.is_in_practice => Place::Practice,
            Some(Screen::Lessons | Screen::Welcome | Screen::PathEnd) => Place::Lessons,
            Some(Screen::WhatIf) => Place::WhatIf,
            Some(Screen::CheckLogs | Screen::LogReport | Screen::LogReplay) => Place::Logs,
            Some(Screen::Help) => Place::Help,
            None if self.school.course().is_some() || self.runs.election().is_some() => Place::Lessons,
            None | Some(Screen::StateEditor) => Place::Sandbox,
        }
    }

    pub(super) fn navigate(&mut self, msg: NavigationMsg, outside: &mut dyn PageEnvironment) {
        let from = self.place();
        if from == Place::Lessons {
            self.navigation.shows_list = self.screen().is_some();
        }
        self.notice = None;
        self.navigation.is_in_practice = msg == NavigationMsg::Go(Place::Practice);
        self.set_log_aside();
        self.look.cover();
        let is_unfinished = self.school.open_course().is_some_and(|course| !course.is_over());
        match msg {
            NavigationMsg::Show(Some(screen)) => self.show_screen(screen, outside),
            NavigationMsg::Show(None) if self.look.run_panel() == Overlay::STATE_EDITOR => self.look.close(),
            NavigationMsg::Show(None) => self.look.uncover(),
            NavigationMsg::Go(Place::Lessons)
                if from == Place::Lessons || !is_unfinished || self.navigation.shows_list =>
            {
                self.show_screen(Screen::Lessons, outside);
            }
            NavigationMsg::Go(Place::Lessons) | NavigationMsg::ResumeLesson => {
                self.resume_lesson(outside);
                self.look.uncover();
            }
            NavigationMsg::Go(Place::Sandbox) => {
                if from == Place::Sandbox {
                    self.look.close();
                }
                self.pause_lesson(outside);
                if self.runs.election().is_some() {
                    self.restore_sandbox(outside);
                }
                self.leave_bad_link(outside);
                self.look.uncover();
            }
            NavigationMsg::Go(Place::Practice) => self.save_run(outside),
            NavigationMsg::Go(Place::WhatIf) => self.show_screen(Screen::WhatIf, outside),
            NavigationMsg::Go(Place::Help) => self.show_screen(Screen::Help, outside),
            NavigationMsg::Go(Place::Logs) => {
                let is_replay = self.navigation.log.as_ref().is_some_and(|(log, _)| !log.shows_report);
                self.show_screen(if is_replay { Screen::LogReplay } else { Screen::LogReport }, outside);
            }
        }
    }

    /// Shows a screen. Without an imported log, a log's report or replay falls back to the start of *Check logs*.
    fn show_screen(&mut self, screen: Screen, outside: &mut dyn PageEnvironment) {
        if screen == Screen::WhatIf {
            self.leave_bad_link(outside);
        }
        if !matches!(screen, Screen::LogReport | Screen::LogReplay) {
            return self.look.show(Overlay::Screen(screen));
        }
        let Some((mut log, is_protocol_view)) = self.navigation.log.take() else {
            return self.look.show(Overlay::Screen(Screen::CheckLogs));
        };
        log.show_report();
        log.shows_report = screen == Screen::LogReport || log.read.is_err();
        self.show_log(log, outside);
        self.look.is_close = is_protocol_view;
    }

    pub(super) fn show_log(&mut self, log: Box<ImportedLogs>, outside: &mut dyn PageEnvironment) {
        self.pause_lesson(outside);
        self.look.cover();
        (self.traced, self.navigation.log) = (Some(log), None);
    }

    /// Shows a search result. The run stays as it is, even for a rule of the other protocol.
    pub(super) fn show_search_target(&mut self, target: Target, outside: &mut dyn PageEnvironment) {
        if self.session().is_none() && !matches!(target, Target::Term(_)) {
            self.begin_run(Run::newcomer().into_new_run(), outside);
        }
        match target {
            Target::Term(number) => {
                self.look.show(Overlay::Screen(Screen::Help));
                self.look.found_term = Some(number);
            }
            Target::Rule(family, rule) => {
                self.show_search_target(Target::Pane(Pane::AllRules), outside);
                self.protocol.found_rule = Some((family, rule));
            }
            Target::Pane(pane) => {
                self.control().show_pane(Some(pane));
                self.protocol.is_maximised = false;
                self.look.close();
            }
            Target::Panel(overlay) => self.look.show(overlay),
            Target::WalkthroughEditor => {
                self.look.close();
                self.edit_walkthrough(
                    |author, run, units, outside| author.update(AuthorMsg::Open, run, units, outside),
                    outside,
                );
            }
            Target::WhatIf(tab) => jobs::update_what_if(self, WhatIfMsg::Show(tab), outside),
            Target::Variant(name) => {
                jobs::update_what_if(self, WhatIfMsg::Choose(Choice { name, ..Choice::default() }), outside);
            }
        }
    }

    /// Returns to the previous run if the stage shows the error of an invalid link.
    fn leave_bad_link(&mut self, outside: &mut dyn PageEnvironment) {
        if matches!(self.runs.run(), current::Run::Bad(_)) {
            self.notice = self.runs.update(RunsMsg::Back, outside);
        }
    }

    /// Hides the imported log until the user returns to *Check logs*.
    pub(crate) fn set_log_aside(&mut self) {
        if let Some(log) = self.traced.take() {
            self.navigation.log = Some((log, std::mem::replace(&mut self.look.is_close, self.choices.is_close)));
        }
    }

    /// Takes the open panel, the comparison and the other state that belongs to the run on the stage.
    fn set_aside(&mut self, run: Option<Session>) -> SetAside {
        let panels = PanelState { owner: self.look.run_panel(), ..std::mem::take(&mut self.panels) };
        let fragment = self.navigation.fragment.clone();
        SetAside {
            run,
            fragment,
            panels,
            beside: self.beside.take(),
            later_us: self.later_us.take(),
            viewpoint: self.look.viewpoint.take(),
            ending: self.look.ending.take().and_then(Ending::parameter),
        }
    }

    fn restore_set_aside(
        &mut self,
        SetAside { fragment, panels, beside, later_us, viewpoint, ending, .. }: SetAside,
        outside: &mut dyn PageEnvironment,
    ) {
        outside.set_fragment(&fragment);
        self.look.show(panels.owner);
        self.look.requested_ending = ending;
        self.look.viewpoint = viewpoint.or(self.look.viewpoint);
        (self.panels, self.beside, self.later_us) = (panels, beside.or(self.beside.take()), later_us);
    }

    /// Sets the sandbox aside and forgets a paused lesson's state, before a lesson or a walkthrough takes the stage.
    pub(super) fn set_sandbox_aside(&mut self) {
        (self.navigation.shows_list, *self.navigation.lesson) = (false, SetAside::default());
        self.protocol.reset();
        self.keep_sandbox();
    }

    /// Keeps what the sandbox shows for [`restore_sandbox`](Self::restore_sandbox), if it is on the stage.
    pub(super) fn keep_sandbox(&mut self) {
        if self.school.course().is_some() || self.runs.election().is_some() {
            return;
        }
        let shared = self.runs.session().filter(|_| self.runs.is_guest() && self.school.latest().is_none());
        let mut sandbox = self.set_aside(shared.cloned());
        match &sandbox.run {
            Some(session) if sandbox.fragment.is_empty() => sandbox.fragment = session.run().to_link(),
            Some(_) => {}
            None => sandbox.fragment.clear(),
        }
        *self.navigation.sandbox = sandbox;
    }

    /// Pauses the current lesson, if there is one, and returns to the sandbox.
    pub(super) fn pause_lesson(&mut self, outside: &mut dyn PageEnvironment) {
        if self.school.course().is_none() {
            return;
        }
        self.save_run(outside);
        *self.navigation.lesson = self.set_aside(self.runs.attempt().cloned());
        self.restore_sandbox(outside);
    }

    fn restore_sandbox(&mut self, outside: &mut dyn PageEnvironment) {
        self.control().reset_view();
        self.look.is_close = self.choices.is_close;
        outside.clear_address();
        let mut sandbox = std::mem::take(&mut *self.navigation.sandbox);
        self.notice = self.runs.return_to_sandbox(sandbox.run.take(), outside);
        self.restore_set_aside(sandbox, outside);
    }

    pub(super) fn resume_lesson(&mut self, outside: &mut dyn PageEnvironment) {
        if self.school.course().is_some() || !self.school.has_left() {
            return;
        }
        self.save_run(outside);
        let mut lesson = std::mem::take(&mut *self.navigation.lesson);
        self.set_sandbox_aside();
        self.time = PlaybackState::default();
        self.control().update_lesson(LessonMsg::Resume);
        self.look.is_close &= self.school.course().is_some_and(|course| !course.is_lesson());
        if let Some(attempt) = lesson.run.take() {
            self.control().continue_attempt(attempt);
        }
        self.restore_set_aside(lesson, outside);
    }
}
