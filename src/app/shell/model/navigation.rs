//! Moves between the places of the header. Whatever a place showed is set aside, and returns with it.
//!
//! The page has one current run. A lesson replaces it, so the sandbox's run and the learner's attempt at a task are
//! both remembered by their ids, and swapped. The other places only cover the run.

use super::places::{NavigationMsg, Place, Screen, TAB_SANDBOX};
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::stage::playback::model::player::Time;
use crate::app::stage::run::model::course::SchoolMsg;
use crate::app::stage::run::model::look::Panel;
use crate::app::stage::saved_runs::model::current::{Run, RunsMsg};

impl Page {
    pub(crate) fn screen(&self) -> Option<Screen> {
        if let Some(traced) = &self.traced {
            return Some(if traced.shows_report { Screen::LogReport } else { Screen::LogReplay });
        }
        match self.look.panel {
            Panel::Lessons => Some(Screen::Lessons),
            Panel::Hunt => Some(Screen::WhatIf),
            Panel::Trace => Some(Screen::ImportLogs),
            Panel::Marks => Some(Screen::Help),
            Panel::Situation => Some(Screen::StateEditor),
            _ => None,
        }
    }

    pub(crate) fn place(&self) -> Place {
        match self.screen() {
            Some(Screen::Lessons) => Place::Lessons,
            Some(Screen::WhatIf) => Place::WhatIf,
            Some(Screen::ImportLogs | Screen::LogReport | Screen::LogReplay) => Place::Logs,
            Some(Screen::Help) => Place::Help,
            None if self.school.course().is_some() => Place::Lessons,
            None | Some(Screen::StateEditor) => Place::Sandbox,
        }
    }

    pub(crate) fn navigate(&mut self, msg: NavigationMsg, outside: &mut dyn Outside) {
        let from = self.place();
        if from == Place::Lessons {
            self.navigation.shows_list = self.screen().is_some();
        }
        self.notice = None;
        match msg {
            NavigationMsg::Show(screen) => self.show_screen(screen, outside),
            NavigationMsg::ResumeLesson => self.resume_lesson(outside),
            NavigationMsg::Go(Place::Lessons) => {
                let is_unfinished = self.school.open_course().is_some_and(|course| !course.is_over());
                if from != Place::Lessons && is_unfinished && !self.navigation.shows_list {
                    self.resume_lesson(outside);
                } else {
                    self.show_screen(Some(Screen::Lessons), outside);
                }
            }
            NavigationMsg::Go(Place::Sandbox) => {
                self.show_screen(None, outside);
                self.pause_lesson(outside);
                self.leave_bad_link(outside);
            }
            // The practice page replaces this one, which waits as it is.
            NavigationMsg::Go(Place::Practice) => self.show_screen(None, outside),
            NavigationMsg::Go(Place::WhatIf) => self.show_screen(Some(Screen::WhatIf), outside),
            NavigationMsg::Go(Place::Help) => self.show_screen(Some(Screen::Help), outside),
            NavigationMsg::Go(Place::Logs) => {
                let is_replay = self.navigation.log.as_ref().is_some_and(|(log, _)| !log.shows_report);
                self.show_screen(Some(if is_replay { Screen::LogReplay } else { Screen::LogReport }), outside);
            }
        }
    }

    fn show_screen(&mut self, screen: Option<Screen>, outside: &mut dyn Outside) {
        self.set_log_aside();
        self.look.close();
        match screen {
            None => {}
            Some(Screen::Lessons) => self.look.show("lessons"),
            Some(Screen::Help) => self.look.show("help"),
            Some(Screen::StateEditor) => self.look.show("state_editor"),
            Some(Screen::ImportLogs) => self.look.show("import_logs"),
            Some(Screen::WhatIf) => {
                self.leave_bad_link(outside);
                self.look.show("what_if");
            }
            Some(Screen::LogReport | Screen::LogReplay) => match self.navigation.log.take() {
                None => self.look.show("import_logs"),
                Some((mut log, is_protocol)) => {
                    self.pause_lesson(outside);
                    log.show_report();
                    log.shows_report = screen == Some(Screen::LogReport) || log.read.is_err();
                    (self.traced, self.look.is_close) = (Some(log), is_protocol);
                }
            },
        }
    }

    fn leave_bad_link(&mut self, outside: &mut dyn Outside) {
        if matches!(self.runs.run(), Run::Bad(_)) {
            self.notice = self.runs.update(RunsMsg::Back, outside);
        }
    }

    /// Hides the imported log until the user returns to *Check logs*.
    pub(crate) fn set_log_aside(&mut self) {
        if let Some(log) = self.traced.take() {
            self.navigation.log = Some((log, std::mem::replace(&mut self.look.is_close, self.choices.is_close)));
        }
    }

    /// Prepares for newly imported logs, which supersede any earlier ones.
    pub(crate) fn make_room_for_log(&mut self, outside: &mut dyn Outside) {
        self.navigation.log = None;
        self.pause_lesson(outside);
    }

    /// Notes which run the sandbox shows, before a lesson replaces it.
    pub(crate) fn remember_sandbox(&mut self, outside: &mut dyn Outside) {
        self.navigation.shows_list = false;
        if std::mem::take(&mut self.navigation.is_restored) || self.school.course().is_some() {
            return;
        }
        let is_link = self.runs.is_guest() && self.school.latest().is_none();
        self.navigation.guest = self.runs.session().filter(|_| is_link).cloned().map(Box::new);
        self.navigation.sandbox = self.runs.own_id().map(str::to_owned);
        outside.set_tab_item(TAB_SANDBOX, self.navigation.sandbox.as_deref().unwrap_or_default());
    }

    /// Pauses the current lesson, if there is one, and returns to the sandbox's run.
    fn pause_lesson(&mut self, outside: &mut dyn Outside) {
        if self.school.course().is_none() {
            return;
        }
        self.navigation.attempt = self.runs.id().map(str::to_owned);
        self.reset_view();
        self.look.is_close = self.choices.is_close;
        outside.clear_address();
        self.runs.switch_to(self.navigation.sandbox.as_deref(), outside);
        if let Some(guest) = self.navigation.guest.take() {
            outside.set_fragment(&guest.run().to_link());
            self.runs.visit(*guest);
        }
    }

    fn resume_lesson(&mut self, outside: &mut dyn Outside) {
        self.show_screen(None, outside);
        if self.school.course().is_some() || !self.school.has_left() {
            return;
        }
        self.keep(outside);
        self.remember_sandbox(outside);
        self.time = Time::default();
        self.protocol.reset();
        self.learn(SchoolMsg::Resume);
        if let Some(id) = self.navigation.attempt.take() {
            self.runs.switch_to(Some(&id), outside);
            self.school.adopt_run();
        }
    }

    /// Drops the attempt at the task of a lesson that another one replaces.
    pub(crate) fn forget_attempt(&mut self) {
        self.navigation.attempt = None;
    }
}
