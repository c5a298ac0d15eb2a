//! Applies playback commands and animation frames to the current run.

use crate::app::common::model::environment::Outside;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::comparison::Beside;
use crate::app::{Draws, Page};

impl Page {
    pub(crate) fn move_time(&mut self, msg: TimeMsg, outside: &mut dyn Outside) {
        // Whoever lets time go on in a lesson wants to go on with the lesson, be it to the answer of an open question. Only a task
        // needs time that passes freely.
        let waits = self.school.course().is_some_and(|course| !course.has_task());
        if matches!(msg, TimeMsg::PlayPause) && !self.time.is_going() && waits {
            self.play_lesson();
            return;
        }
        self.notice = None;
        // While playback is suspended, the button says *Play* and resumes it.
        let is_held = self.holds_time();
        self.toolbar.cancel();
        // An explanation stays open while the user visits its events.
        if self.explanation().is_none() || matches!(msg, TimeMsg::PlayPause) {
            self.look.move_on();
        }
        if is_held && self.time.is_going() && matches!(msg, TimeMsg::PlayPause) {
            return;
        }
        if let Some(session) = self.runs.session_mut() {
            self.notice = self.time.update(msg, session);
            if matches!(msg, TimeMsg::Step { .. }) {
                self.school.arrive(session);
            }
        }
        if !self.time.is_going() {
            self.keep(outside);
        }
    }

    pub(crate) fn tick(&mut self, elapsed_ms: f64, words: usize, outside: &mut dyn Outside) -> Draws {
        if self.runs.is_replaying() {
            let notice = self.runs.tick(elapsed_ms, outside);
            self.notice = notice.or_else(|| self.notice.take());
            self.project();
            self.request_shares(outside);
            return Draws::All;
        }
        let is_moving = self.is_moving();
        if self.beside.as_ref().is_some_and(Beside::is_behind) {
            self.project();
            return Draws::All;
        }
        let (Some(session), Some(scene)) = (self.runs.session_mut(), &self.scene) else { return Draws::Nothing };
        if !is_moving {
            return Draws::Nothing;
        }
        let ticked = self.time.tick(elapsed_ms, session, scene, words);
        let has_news = ticked.notice.is_some();
        self.notice = ticked.notice.or_else(|| self.notice.take());
        if !self.time.is_going() {
            self.school.arrive(session);
            self.keep(outside);
            self.request_shares(outside);
        }
        if ticked.has_stepped || has_news || !self.time.is_going() || self.beside.is_some() {
            self.project();
            if !self.time.is_going() {
                self.update_record(outside);
            }
            return Draws::All;
        }
        Draws::Motion
    }
}
