//! [`RunControl`] makes every change to the run on screen. Playback, the user's actions and the chapters of a lesson
//! constrain each other, so they share this type, and each submodule adds the methods for one topic.
//!
//! Only the shell creates it. Features request changes by returning an [`Effect`](super::effect::Effect).

mod actions;
mod beats;
mod branches;
mod challenge;
mod chapters;
mod playback;
mod question;
mod steps;
mod story;
mod tools;
mod viewpoint;

use super::comparison::ComparedRun;
use super::context::RunContext;
use super::course::LessonPlayer;
use super::look::ViewState;
use super::panes::{Pane, ProtocolMsg, ProtocolView};
use super::tools::Toolbar;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::playback::model::player::PlaybackState;
use crate::app::stage::saved_runs::model::current::Runs;
use crate::lesson::unit::Unit;
use crate::text::Notice;

/// Mutable access to the run and the state around it. The parts are borrowed, because they are public fields of the
/// released page type and cannot move here.
pub struct RunControl<'a> {
    pub runs: &'a mut Runs,
    pub time: &'a mut PlaybackState,
    pub look: &'a mut ViewState,
    pub protocol: &'a mut ProtocolView,
    pub school: &'a mut LessonPlayer,
    /// The lessons; empty until they have loaded.
    pub units: &'a [Unit],
    pub toolbar: &'a mut Toolbar,
    pub beside: &'a mut Option<ComparedRun>,
    /// The virtual time for which the user's next action is scheduled; `None` to act at once.
    pub later_us: &'a mut Option<u64>,
    /// The status message on display.
    pub notice: &'a mut Option<Notice>,
}

impl RunControl<'_> {
    fn context(&self) -> RunContext<'_> {
        let Self { time, look, protocol, school, toolbar, .. } = self;
        let (session, beside, later_us) = (self.runs.session(), self.beside.as_ref(), *self.later_us);
        RunContext {
            session,
            time,
            look,
            protocol,
            school,
            toolbar,
            beside,
            later_us,
            callout: None,
            is_moving: time.is_going(),
            is_resumed_attempt: self.runs.is_resumed_attempt(),
        }
    }

    /// Shows the protocol view with this pane, or else the simple view.
    pub fn show_pane(&mut self, pane: Option<Pane>) {
        self.look.is_close = pane.is_some();
        if let Some(pane) = pane {
            self.protocol.update(ProtocolMsg::Show(pane));
        }
    }

    /// Forgets everything that belongs to the previous run.
    pub(crate) fn reset_view(&mut self) {
        *self.time = PlaybackState::default();
        self.look.close();
        *self.beside = None;
        *self.later_us = None;
        self.look.viewpoint = None;
        *self.toolbar = Toolbar::default();
        self.protocol.reset();

        self.school.go_away();
    }

    /// Saves an edit that is not a command, such as a new title. A run from a link then becomes one of the user's saved
    /// runs, but a lesson continues.
    pub(crate) fn save_edit(&mut self, outside: &mut dyn PageEnvironment) {
        if self.school.course().is_some() {
            self.save_run(outside);
        } else if !self.runs.acted(outside) {
            *self.notice = Some(Notice::NotKept);
        }
    }

    /// Saves the run for the next visit.
    pub(crate) fn save_run(&mut self, outside: &mut dyn PageEnvironment) {
        if !self.runs.keep(outside) {
            *self.notice = Some(Notice::NotKept);
        }
    }
}
