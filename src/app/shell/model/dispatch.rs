//! Routes each message to the run or to the imported log. Both matches are exhaustive, so a new message cannot change
//! the run by accident while a log hides it.

use super::message::PageMsg;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::preferences::ChoicesMsg;
use crate::app::panels::disks::model::actions as disk_actions;
use crate::app::panels::new_cluster::model::switched;
use crate::app::panels::state_editor::model::state::HistorySearch;
use crate::app::places::what_if::model::find_violation::HuntMsg;
use crate::app::places::what_if::model::state::Tab;
use crate::app::stage::cluster::model::actions::commands;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::course::SchoolMsg;
use crate::app::stage::run::model::look::{LookMsg, Panel};
use crate::app::{Draws, Page};
use crate::lesson::unit::Unit;
use crate::lesson::{Lesson, LessonStart, Words};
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
    /// Opens a lesson, as on a first visit.
    #[must_use]
    pub fn with_lesson(files: (Lesson, Words), outside: &mut dyn Outside) -> Self {
        Self::with_unit(files.into(), outside)
    }

    pub(crate) fn with_unit(unit: Unit, outside: &mut dyn Outside) -> Self {
        let mut page = Self::empty(outside);
        page.handle(PageMsg::BeginLesson(Box::new(unit), LessonStart::default()), 0, outside);
        page.report_closed_log(outside);
        page
    }

    /// Handles a message. `words` is the length of the current narration.
    pub(crate) fn handle(&mut self, msg: PageMsg, words: usize, outside: &mut dyn Outside) -> Draws {
        let draws =
            if self.traced.is_some() { self.update_trace(msg, outside) } else { self.update_run(msg, words, outside) };
        if draws == Draws::All {
            self.update_bookmark(outside);
            // A lesson may have changed the URL.
            self.remember_screen(outside);
        }
        draws
    }

    fn update_run(&mut self, msg: PageMsg, words: usize, outside: &mut dyn Outside) -> Draws {
        match msg {
            PageMsg::Tick(elapsed_ms) => return self.tick(elapsed_ms, words, outside),
            PageMsg::Time(msg) => self.move_time(step_size(msg, self.look.is_close), outside),
            PageMsg::Protocol(msg) => self.protocol.update(msg),
            PageMsg::Editor(msg) => self.update_editor(msg, outside),
            PageMsg::Author(msg) => self.update_author(msg, outside),
            PageMsg::Demonstrate(demonstration) => self.demonstrate(demonstration, outside),
            PageMsg::ShowOutcome(outcome) => self.show_outcome(outcome, outside),
            PageMsg::Why(msg) => self.update_why(msg, outside),
            PageMsg::FindHistory => self.toggle_history_search(outside),
            PageMsg::Bulk(bulk) => match self.session().map(|session| bulk.commands(session)) {
                Some(all) if !all.is_empty() => self.act(all, outside),
                _ => return Draws::Nothing,
            },
            PageMsg::SwitchProtocol(family) => {
                let start = self.run_at_start();
                if start.protocol.family() != family {
                    self.begin_run(switched(&start, family), outside);
                }
            }
            PageMsg::ReplayWithSafeguard => self.replay_with_safeguard(outside),
            PageMsg::Runs(msg) => self.open(msg, outside),
            PageMsg::Begin(run) => self.begin_run(*run, outside),
            PageMsg::Look(LookMsg::Choose(Some(chosen))) if self.answer_by_selecting(chosen) => {}
            PageMsg::Look(msg) => {
                // Saving the choices also supersedes the message filter of the preview release.
                let is_choice = matches!(msg, LookMsg::Closer | LookMsg::Kind(_));
                self.look.update(msg);
                if is_choice {
                    self.choices.update(ChoicesMsg::Close(self.look.is_close), outside);
                }
            }
            PageMsg::Act(act) => {
                let all = self.session().map(|session| commands(session, act)).unwrap_or_default();
                self.act(all, outside);
            }
            PageMsg::Toolbar(msg) => self.update_toolbar(msg, outside),
            PageMsg::Do(all) => self.act(all, outside),
            PageMsg::ShowDisk(node) => {
                self.look.show("disks");
                self.look.disk = node;
            }
            PageMsg::Disk(node, act) => {
                let all = self.session().map(|session| disk_actions(session.sim(), node, act));
                self.act(all.unwrap_or_default(), outside);
            }
            PageMsg::Unplan(_) if self.attempt().is_some() => self.refuse(crate::label!("challenge-not-allowed")),
            PageMsg::Unplan(plan) => {
                if let Some(session) = self.runs.session_mut() {
                    session.unschedule(plan);
                }
                self.keep_edit(outside);
            }
            PageMsg::Later(at_us) => self.later_us = at_us,
            PageMsg::Futures(msg) => self.update_branches(msg, outside),
            PageMsg::Title(title) => {
                if let Some(session) = self.runs.session_mut() {
                    session.set_title(title);
                }
                self.keep_edit(outside);
            }
            PageMsg::School(SchoolMsg::Begin(files, start)) => self.start_lesson((*files).into(), start, outside),
            PageMsg::BeginLesson(unit, start) => self.start_lesson(*unit, start, outside),
            PageMsg::Goal(name) => self.set_goal(&name),
            PageMsg::Challenge(msg) => self.update_challenge(msg),
            PageMsg::School(msg) => {
                self.look.explained = None;
                self.learn(msg);
            }
            PageMsg::Worker(report, now_ms) => self.receive_report(&report, now_ms, outside),
            PageMsg::WhatIf(msg) => self.update_what_if(msg, outside),
            PageMsg::ShowPanel(id) => self.look.show(id),
            PageMsg::ShowSearchTarget(target) => self.show_search_target(target, outside),
            PageMsg::Document(msg) => self.update_document(msg, outside),
            PageMsg::HistoryKey(direction, is_in_editor) => self.undo_or_redo(direction, is_in_editor, outside),
            PageMsg::LeaveEditor(kind) => {
                self.leave_link(kind, outside);
                self.look.update(LookMsg::Show(Panel::Narration));
            }
            PageMsg::Frames(msg) => self.protocol.frames.update(msg),
            PageMsg::Expand(event) => self.protocol.expanded = event,
            PageMsg::Host(request) => self.answer_host(&request, outside),
            PageMsg::LessonsLoaded(all) => self.school.translate_units(&all),
            // The scene is projected again below.
            PageMsg::LanguageChanged => {}
            PageMsg::Exported => {
                self.notice.take_if(|it| matches!(it, Notice::Failed(failure) if failure.is_of_export()));
            }
            PageMsg::StopRecording => return self.end_recording(),
            PageMsg::Hunt(msg) => {
                if matches!(msg, HuntMsg::Go(..) | HuntMsg::Small) {
                    self.what_if.stop();
                    self.what_if.tab = Tab::Search;
                }
                self.hunt(msg, outside);
            }
            PageMsg::Trace(msg) => self.trace(msg, outside),
            PageMsg::Record(first, last) => self.start_recording(first, last, outside),
            PageMsg::Recorded => self.return_from_recording(outside),
            PageMsg::Choices(msg) => self.choices.update(msg, outside),
            PageMsg::Prefer(preference) => self.choices.prefer(preference, outside),
            PageMsg::Navigate(msg) => self.navigate(msg, outside),
            PageMsg::Preview(record) => {
                self.new_cluster.preview = record.and_then(|record| Session::from_run(*record).ok()).map(Box::new);
            }
            PageMsg::Hidden(is_hidden) => self.set_hidden(is_hidden, outside),
            PageMsg::Leave => return self.leave(outside),
            PageMsg::Tell(notice @ Notice::Failed(Failure::WorkerBlocked(_))) => {
                self.hunting.stop();
                self.what_if.stop();
                self.state_editor.history = HistorySearch::Idle;
                self.forecast.is_blocked = true;
                self.notice = Some(notice);
            }
            PageMsg::Tell(notice) => self.notice = Some(notice),
        }
        self.finish_update(outside)
    }

    fn update_trace(&mut self, msg: PageMsg, outside: &mut dyn Outside) -> Draws {
        let Some(traced) = &mut self.traced else { return Draws::Nothing };
        match msg {
            PageMsg::Tick(elapsed_ms) => {
                if !traced.tick(elapsed_ms * self.time.pace().log_speed()) {
                    return Draws::Nothing;
                }
            }
            PageMsg::Time(TimeMsg::Pace(pace)) => self.time.set_pace(pace),
            PageMsg::Time(msg) => traced.move_time(step_size(msg, self.look.is_close)),
            PageMsg::Protocol(msg) => self.protocol.update(msg),
            PageMsg::Trace(msg) => self.trace(msg, outside),
            PageMsg::Runs(msg) => self.open(msg, outside),
            PageMsg::Begin(run) => self.begin_run(*run, outside),
            PageMsg::Choices(msg) => self.choices.update(msg, outside),
            PageMsg::Prefer(preference) => self.choices.prefer(preference, outside),
            PageMsg::Navigate(msg) => self.navigate(msg, outside),
            PageMsg::Hidden(is_hidden) => self.set_hidden(is_hidden, outside),
            PageMsg::Leave => return self.leave(outside),
            PageMsg::Tell(notice) => self.notice = Some(notice),
            PageMsg::Look(LookMsg::Closer) => self.look.update(LookMsg::Closer),
            PageMsg::Frames(msg) => self.protocol.frames.update(msg),
            PageMsg::Host(request) => self.answer_host(&request, outside),
            PageMsg::LessonsLoaded(all) => self.school.translate_units(&all),
            PageMsg::LanguageChanged => {}
            PageMsg::StopRecording => return self.end_recording(),
            PageMsg::Look(_)
            | PageMsg::Worker(..)
            | PageMsg::WhatIf(_)
            | PageMsg::ShowPanel(_)
            | PageMsg::ShowSearchTarget(_)
            | PageMsg::Document(_)
            | PageMsg::HistoryKey(..)
            | PageMsg::LeaveEditor(_)
            | PageMsg::Expand(_)
            | PageMsg::Exported
            | PageMsg::Act(_)
            | PageMsg::Toolbar(_)
            | PageMsg::Do(_)
            | PageMsg::ShowDisk(_)
            | PageMsg::Disk(..)
            | PageMsg::Bulk(_)
            | PageMsg::Editor(_)
            | PageMsg::Author(_)
            | PageMsg::Demonstrate(_)
            | PageMsg::ShowOutcome(_)
            | PageMsg::Why(_)
            | PageMsg::FindHistory
            | PageMsg::SwitchProtocol(_)
            | PageMsg::ReplayWithSafeguard
            | PageMsg::Unplan(_)
            | PageMsg::Later(_)
            | PageMsg::Futures(_)
            | PageMsg::Title(_)
            | PageMsg::Preview(_)
            | PageMsg::School(_)
            | PageMsg::BeginLesson(..)
            | PageMsg::Challenge(_)
            | PageMsg::Goal(_)
            | PageMsg::Record(..)
            | PageMsg::Recorded
            | PageMsg::Hunt(_) => return Draws::Nothing,
        }
        self.finish_update(outside)
    }

    fn set_hidden(&mut self, is_hidden: bool, outside: &mut dyn Outside) {
        let was_paused = std::mem::replace(&mut self.shell.is_hidden, is_hidden) && self.time.is_going();
        if was_paused && !is_hidden {
            self.notice = Some(Notice::WasHidden);
        }
        self.keep(outside);
        self.retry_drafts(outside);
    }

    fn end_recording(&mut self) -> Draws {
        self.stop_recording();
        Draws::Nothing
    }

    fn leave(&mut self, outside: &mut dyn Outside) -> Draws {
        self.keep(outside);
        self.retry_drafts(outside);
        Draws::Nothing
    }

    fn finish_update(&mut self, outside: &mut dyn Outside) -> Draws {
        // A search runs only while its panel is visible.
        let is_closed = self.look.panel != Panel::Hunt;
        if (self.shell.is_hidden || is_closed) && self.hunting.stop() || is_closed && self.what_if.stop() {
            outside.hunt("");
        }
        self.resume_experiment(outside);
        if !self.offers_actions() {
            self.toolbar.cancel();
        }
        self.sync_editor(outside);
        self.remember_screen(outside);
        self.project();
        self.request_shares(outside);
        self.update_record(outside);
        Draws::All
    }
}
