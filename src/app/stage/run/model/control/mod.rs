//! [`RunControl`] makes every change to the run on screen. Playback, the user's actions and the chapters of a lesson
//! constrain each other, so they share this type, and each submodule adds the methods for one topic.
//!
//! Only the shell creates it. Features request changes by returning an [`Effect`](super::effect::Effect).

mod actions;
mod beats;
mod branches;
mod challenge;
mod chapters;
mod linked_panels;
mod playback;
mod question;
mod round;
mod story;
mod tasks;
mod toolbar;
mod viewpoint;
mod walkthrough;

use super::comparison::ComparedRun;
use super::context::RunContext;
use super::lesson_player::LessonPlayer;
use super::protocol_view::{Pane, ProtocolMsg, ProtocolView};
use super::toolbar::Toolbar;
use super::view_state::Tools;
use super::view_state::ViewState;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::playback::model::player::PlaybackState;
use crate::app::stage::saved_runs::model::current::Runs;
use crate::lesson::Lesson;
use crate::text::Notice;

/// Mutable access to the run and the state around it. The parts are borrowed from the page, whose other features read
/// them too.
pub struct RunControl<'a> {
    pub runs: &'a mut Runs,
    pub playback: &'a mut PlaybackState,
    pub view_state: &'a mut ViewState,
    pub protocol_view: &'a mut ProtocolView,
    pub lesson_player: &'a mut LessonPlayer,
    /// The lessons; empty until they have loaded.
    pub lessons: &'a [Lesson],
    pub toolbar: &'a mut Toolbar,
    pub compared_run: &'a mut Option<ComparedRun>,
    /// The virtual time for which the user's next action is scheduled; `None` to act at once.
    pub schedule_at_us: &'a mut Option<u64>,
    /// The status message on display.
    pub notice: &'a mut Option<Notice>,
}

impl RunControl<'_> {
    fn context(&self) -> RunContext<'_> {
        let Self { playback, view_state, protocol_view, lesson_player, toolbar, .. } = self;
        RunContext {
            session: self.runs.session(),
            playback,
            view_state,
            protocol_view,
            lesson_player,
            toolbar,
            compared_run: self.compared_run.as_ref(),
            schedule_at_us: *self.schedule_at_us,
            callout: None,
            is_moving: playback.is_active(),
            is_resumed_attempt: self.runs.is_resumed_attempt(),
            is_guest: self.runs.is_guest(),
        }
    }

    /// Opens the detailed protocol view at a pane, or the simple view for `None`.
    pub fn show_pane(&mut self, pane: Option<Pane>) {
        self.view_state.is_protocol_view = pane.is_some();
        if let Some(pane) = pane {
            self.protocol_view.update(ProtocolMsg::Show(pane));
        }
    }

    /// Forgets everything that belongs to the previous run, and pauses an open lesson.
    pub(crate) fn reset_view(&mut self) {
        *self.playback = PlaybackState::default();
        self.view_state.close();
        *self.compared_run = None;
        *self.schedule_at_us = None;
        (self.view_state.viewpoint, self.view_state.tools) = (None, Tools::Shown);
        *self.toolbar = Toolbar::default();
        self.protocol_view.reset();
        self.lesson_player.pause_for_other_run();
    }

    /// Saves an edit that is not a command, such as a new title. Outside a lesson, [`Runs::save_edit`] also turns a run
    /// from a link into one of the user's saved runs. A failure to save is reported as `NotKept`.
    pub(crate) fn save_edit(&mut self, environment: &mut dyn PageEnvironment) {
        if self.lesson_player.course().is_some() {
            self.save_run(environment);
        } else if !self.runs.save_edit(environment) {
            *self.notice = Some(Notice::NotKept);
        }
    }

    /// Saves the run for the next visit.
    pub(crate) fn save_run(&mut self, environment: &mut dyn PageEnvironment) {
        if !self.runs.save(environment) {
            *self.notice = Some(Notice::NotKept);
        }
    }
}
