//! Routes each message to the run or to the imported log. Both matches are exhaustive, so a new message cannot change
//! the run by accident while a log hides it.

use super::view_state::{LookMsg, Panel};
use crate::app::cluster::model::actions::commands;
use crate::app::common::model::environment::Outside;
use crate::app::find_violation::model::search::HuntMsg;
use crate::app::lessons::model::state::SchoolMsg;
use crate::app::menu::model::ChoicesMsg;
use crate::app::playback::model::player::TimeMsg;
use crate::app::saved_runs::model::current::RunsMsg;
use crate::app::what_if::model::state::{Activity, Tab, WhatIfMsg};
use crate::app::{Draws, Msg, Page};
use crate::session::Session;
use crate::text::{Failure, Notice};

/// In the protocol view, every step is a single event.
const fn step_size(msg: TimeMsg, is_protocol_view: bool) -> TimeMsg {
    match msg {
        TimeMsg::Step { .. } if is_protocol_view => TimeMsg::Step { is_event: true },
        TimeMsg::Back { .. } if is_protocol_view => TimeMsg::Back { is_event: true },
        other => other,
    }
}

impl Page {
    /// Handles a message. `words` is the length of the current narration.
    pub fn update(&mut self, msg: Msg, words: usize, outside: &mut dyn Outside) -> Draws {
        let draws =
            if self.traced.is_some() { self.update_trace(msg, outside) } else { self.update_run(msg, words, outside) };
        if draws == Draws::All {
            self.update_bookmark(outside);
            // A lesson may have changed the URL.
            self.remember_screen(outside);
        }
        draws
    }

    /// Opens a registered panel.
    pub(crate) fn show_panel(&mut self, id: &'static str, outside: &mut dyn Outside) {
        self.look.show(id);
        self.finish_update(outside);
    }

    /// Handles a message of *What if?*.
    pub(crate) fn what_if(&mut self, msg: WhatIfMsg, outside: &mut dyn Outside) {
        self.update_what_if(msg, outside);
        self.finish_update(outside);
    }

    fn update_run(&mut self, msg: Msg, words: usize, outside: &mut dyn Outside) -> Draws {
        match msg {
            Msg::Tick(elapsed_ms) => return self.tick(elapsed_ms, words, outside),
            Msg::Time(msg) => self.move_time(step_size(msg, self.look.is_close), outside),
            Msg::Protocol(msg) => self.protocol.update(msg),
            Msg::Editor(msg) => self.update_editor(msg, outside),
            Msg::Author(msg) => self.update_author(msg, outside),
            Msg::Demonstrate(demonstration) => self.demonstrate(demonstration, outside),
            Msg::Bulk(bulk) => match self.session().map(|session| bulk.commands(session)) {
                Some(all) if !all.is_empty() => self.act(&all, outside),
                _ => return Draws::Nothing,
            },
            Msg::SwitchProtocol(family) => {
                let start = self.at_start();
                if start.protocol.family() != family {
                    self.open(RunsMsg::Begin(Box::new(start.under(family).into_new_run())), outside);
                }
            }
            Msg::Runs(msg) => self.open(msg, outside),
            Msg::Look(msg) => {
                // Saving the choices also supersedes the message filter of the preview release.
                let is_choice = matches!(msg, LookMsg::Closer | LookMsg::Kind(_));
                self.look.update(msg);
                if is_choice {
                    self.choices.update(ChoicesMsg::Close(self.look.is_close), outside);
                }
            }
            Msg::Act(act) => {
                let all = self.session().map(|session| commands(session, act)).unwrap_or_default();
                self.act(&all, outside);
            }
            Msg::Do(all) => self.act(&all, outside),
            Msg::Unplan(plan) => {
                if let Some(session) = self.runs.session_mut() {
                    session.unplan(plan);
                }
                self.keep_edit(outside);
            }
            Msg::Later(at_us) => self.later_us = at_us,
            Msg::Futures(msg) => self.update_branches(msg, outside),
            Msg::Title(title) => {
                if let Some(session) = self.runs.session_mut() {
                    session.set_title(title);
                }
                self.keep_edit(outside);
            }
            Msg::School(SchoolMsg::Begin(files, start)) => {
                self.start_lesson(files, start, outside);
                self.return_to_screen(outside);
            }
            Msg::School(msg) => {
                self.look.explained = None;
                self.learn(msg);
            }
            // Both searches share one worker.
            Msg::Hunt(HuntMsg::News(news, _)) if self.what_if.activity != Activity::Idle => {
                self.hear_what_if(&news, outside);
            }
            Msg::Hunt(msg) => {
                if matches!(msg, HuntMsg::Go(..) | HuntMsg::Small) {
                    self.what_if.stop();
                    self.what_if.tab = Tab::Search;
                }
                self.hunt(msg, outside);
            }
            Msg::Trace(msg) => self.trace(msg, outside),
            Msg::Record(first, last) => self.start_recording(first, last, outside),
            Msg::Recorded => self.return_from_recording(outside),
            Msg::Choices(msg) => self.choices.update(msg, outside),
            Msg::Preview(record) => {
                self.preview = record.and_then(|record| Session::open(*record).ok()).map(Box::new);
            }
            Msg::Hidden(is_hidden) => self.set_hidden(is_hidden, outside),
            Msg::Leave => return self.leave(outside),
            Msg::Tell(notice @ Notice::Failed(Failure::WorkerBlocked(_))) => {
                self.hunting.stop();
                self.what_if.stop();
                self.notice = Some(notice);
            }
            Msg::Tell(notice) => self.notice = Some(notice),
        }
        self.finish_update(outside)
    }

    fn update_trace(&mut self, msg: Msg, outside: &mut dyn Outside) -> Draws {
        let Some(traced) = &mut self.traced else { return Draws::Nothing };
        match msg {
            Msg::Tick(elapsed_ms) => {
                if !traced.tick(elapsed_ms * self.time.pace().log_speed()) {
                    return Draws::Nothing;
                }
            }
            Msg::Time(TimeMsg::Pace(pace)) => self.time.set_pace(pace),
            Msg::Time(msg) => traced.move_time(step_size(msg, self.look.is_close)),
            Msg::Protocol(msg) => self.protocol.update(msg),
            Msg::Trace(msg) => self.trace(msg, outside),
            Msg::Runs(msg) => self.open(msg, outside),
            Msg::Choices(msg) => self.choices.update(msg, outside),
            Msg::Hidden(is_hidden) => self.set_hidden(is_hidden, outside),
            Msg::Leave => return self.leave(outside),
            Msg::Tell(notice) => self.notice = Some(notice),
            Msg::Look(LookMsg::Closer) => self.look.update(LookMsg::Closer),
            Msg::Look(_)
            | Msg::Act(_)
            | Msg::Do(_)
            | Msg::Bulk(_)
            | Msg::Editor(_)
            | Msg::Author(_)
            | Msg::Demonstrate(_)
            | Msg::SwitchProtocol(_)
            | Msg::Unplan(_)
            | Msg::Later(_)
            | Msg::Futures(_)
            | Msg::Title(_)
            | Msg::Preview(_)
            | Msg::School(_)
            | Msg::Record(..)
            | Msg::Recorded
            | Msg::Hunt(_) => return Draws::Nothing,
        }
        self.finish_update(outside)
    }

    fn set_hidden(&mut self, is_hidden: bool, outside: &mut dyn Outside) {
        let was_paused = std::mem::replace(&mut self.is_hidden, is_hidden) && self.time.is_going();
        if was_paused && !is_hidden {
            self.notice = Some(Notice::WasHidden);
        }
        self.keep(outside);
        self.retry_drafts(outside);
    }

    fn leave(&mut self, outside: &mut dyn Outside) -> Draws {
        self.keep(outside);
        self.retry_drafts(outside);
        Draws::Nothing
    }

    pub(crate) fn finish_update(&mut self, outside: &mut dyn Outside) -> Draws {
        // A search runs only while its panel is visible.
        let is_closed = self.look.panel != Panel::Hunt;
        if (self.is_hidden || is_closed) && self.hunting.stop() || is_closed && self.what_if.stop() {
            outside.hunt("");
        }
        self.sync_editor(outside);
        self.remember_screen(outside);
        self.project();
        self.note_finished(outside);
        Draws::All
    }
}
