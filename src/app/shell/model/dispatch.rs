//! The simulator's update function. [`Page::handle`] passes a message to its feature and applies the effects that the
//! feature returns. [`Page::synchronise`] then brings everything that depends on the state up to date.

use super::message::PageMsg;
use super::page::Page;
use super::worker::jobs;
use super::{embed, lessons};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::fields::Fields;
use crate::app::common::model::route::Screen;
use crate::app::panels::disks::model::actions as disk_actions;
use crate::app::panels::new_cluster::model::form::NewCluster;
use crate::app::panels::new_cluster::model::settings::{with_protocol, with_safeguard};
use crate::app::panels::why::model::WhyMsg;
use crate::app::stage::narration::model::offered_safeguard;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::run::model::look::Overlay;
use crate::text::Notice;

impl Page {
    /// Handles a message. `narration_words` is the number of words in the narration on screen, which paces playback.
    pub(crate) fn handle(&mut self, msg: PageMsg, words: usize, outside: &mut dyn PageEnvironment) -> Redraw {
        if self.traced.is_some() && !msg.applies_to_log() {
            return Redraw::Nothing;
        }
        let session = self.runs.session();
        match msg {
            PageMsg::Tick(elapsed_ms) => return self.tick(elapsed_ms, words, outside),
            PageMsg::Effect(effect) => self.apply(effect, outside),
            PageMsg::Navigate(msg) => self.navigate(msg, outside),
            PageMsg::Field(name, text) => self.panels.fields.set(name, text),
            PageMsg::Disk(node, act) => {
                self.apply_all(session.map(|it| Effect::Perform(disk_actions(it.sim(), node, act))), outside);
            }
            PageMsg::Bulk(bulk) => match session.map(|session| bulk.commands(session)) {
                Some(all) if !all.is_empty() => self.apply(Effect::perform(all), outside),
                _ => return Redraw::Nothing,
            },
            PageMsg::ShowMe(request) => self.apply_all(session.map(|it| request.play(it)), outside),
            PageMsg::Why(WhyMsg::Continue) => {
                session.and_then(|session| self.panels.why.update(WhyMsg::Continue, session));
                return if self.is_testing_causes() { Redraw::Nothing } else { Redraw::All };
            }
            PageMsg::Why(msg) => {
                self.time.stop();
                let effect = session.and_then(|session| self.panels.why.update(msg, session));
                self.apply_all(effect, outside);
            }
            PageMsg::NewCluster(msg) => {
                let effect = self.panels.new_cluster.update(msg);
                self.apply_all(effect, outside);
            }
            PageMsg::SwitchProtocol(family) => {
                let start = self.context().run_at_start();
                if start.protocol.family() != family {
                    self.begin_run(with_protocol(&start, family), outside);
                }
            }
            PageMsg::ReplayWithSafeguard => {
                let offered = offered_safeguard(self.context(), self.source().controls());
                if let Some((session, safeguard)) = session.zip(offered) {
                    self.begin_run(with_safeguard(&session.run(), safeguard), outside);
                    self.apply(Effect::Time(TimeMsg::PlayPause), outside);
                }
            }
            PageMsg::StateEditor(msg) => self.edit_table(msg, outside),
            PageMsg::Walkthrough(msg) => {
                self.edit_walkthrough(|author, run, units, outside| author.update(msg, run, units, outside), outside);
            }
            PageMsg::IncludedChapter(msg) => {
                self.edit_walkthrough(|author, _, units, outside| author.update_chapter(msg, units, outside), outside);
            }
            PageMsg::Document(msg) => self.update_document(msg, outside),
            PageMsg::HistoryKey(direction, is_in_editor) => self.undo_or_redo(direction, is_in_editor, outside),
            PageMsg::BeginLesson(unit, start) => lessons::start(self, *unit, start, outside),
            PageMsg::Goal(name) => lessons::start_goal(self, name, outside),
            PageMsg::ShowSearchTarget(target) => self.show_search_target(target, outside),
            PageMsg::WhatIf(msg) => jobs::update_what_if(self, msg, outside),
            PageMsg::FindViolation(msg) => jobs::update_search(self, msg, outside),
            PageMsg::CheckLogs(msg) => self.update_logs(msg, outside),
            PageMsg::Choices(msg) => self.choices.update(msg, outside),
            PageMsg::Prefer(preference) => self.choices.prefer(preference, outside),
            PageMsg::Record(first, last) => {
                // Skip the rest of a lesson's narrated playback, which would go on beyond the recorded range.
                self.apply_all(self.school.unfinished_passage().map(|_| Effect::SkipBeats), outside);
                let effects = self.runs.session_mut().map(|session| self.share.start(first, last, session));
                self.apply_all(effects.into_iter().flatten(), outside);
            }
            PageMsg::StopRecording => {
                self.stop_recording();
                return Redraw::Nothing;
            }
            PageMsg::Recorded => self.apply_all(self.share.finish(self.notice.as_ref()), outside),
            PageMsg::Exported => {
                self.notice.take_if(|it| matches!(it, Notice::Failed(failure) if failure.is_of_export()));
            }
            PageMsg::Worker(report, now_ms) => {
                if !jobs::receive(self, &report, now_ms, outside) {
                    return Redraw::Nothing;
                }
            }
            PageMsg::Host(request) => {
                embed::serve(self, &request, outside).iter().for_each(|answer| outside.answer_host(answer));
            }
            PageMsg::Hidden(is_hidden) => {
                if std::mem::replace(&mut self.navigation.is_hidden, is_hidden) && !is_hidden && self.time.is_going() {
                    self.notice = Some(Notice::WasHidden);
                }
                self.save_run(outside);
                self.retry_drafts(outside);
            }
            PageMsg::Leave => {
                self.save_run(outside);
                self.retry_drafts(outside);
                return Redraw::Nothing;
            }
        }
        self.settle(outside);
        Redraw::All
    }

    /// Advances the playback of the imported log, or else of the run, by one animation frame.
    fn tick(&mut self, elapsed_ms: f64, words: usize, outside: &mut dyn PageEnvironment) -> Redraw {
        let draws = match (self.is_moving(), &mut self.traced) {
            (_, Some(log)) => {
                if log.tick(elapsed_ms * self.time.pace().log_speed()) {
                    Redraw::All
                } else {
                    Redraw::Nothing
                }
            }
            (false, None) => Redraw::Nothing,
            (true, None) => {
                let scene = self.scene.take();
                let draws = self.control().tick(elapsed_ms, scene.as_ref(), words, outside);
                self.scene = scene;
                draws
            }
        };
        if draws == Redraw::All {
            self.project();
            if !self.is_moving() {
                self.settle(outside);
            }
        }
        draws
    }

    /// Updates the panels, the scene, the worker's job and the storage after a change.
    pub(super) fn settle(&mut self, outside: &mut dyn PageEnvironment) {
        if !self.context().offers_actions() {
            self.toolbar.cancel();
        }
        self.follow_election(outside);
        lessons::follow_student(self, outside);
        self.follow_panel(outside);
        self.sync_editor(outside);
        self.project();
        jobs::schedule(self, outside);
        lessons::save(self, outside);
        self.remember_document(outside);
        self.remember_log(outside);
        self.navigation.fragment = outside.fragment();
    }

    /// Resets the forms of a panel that was closed. A panel that is only covered keeps them.
    fn follow_panel(&mut self, outside: &mut dyn PageEnvironment) {
        let panel = self.look.run_panel();
        if std::mem::replace(&mut self.panels.owner, panel) != panel {
            self.panels.fields = Fields::default();
            self.notice.take_if(|it| panel == Overlay::Share && matches!(it, Notice::OtherFuture(_)));
            // This notice would cover *Start*.
            self.notice.take_if(|notice| panel == Overlay::NewCluster && *notice == Notice::Replaced);
            if !matches!(panel, Overlay::NewCluster | Overlay::STATE_EDITOR | Overlay::Share) {
                self.panels.new_cluster = NewCluster::default();
            }
            if panel == Overlay::NewCluster && self.panels.new_cluster.chosen.is_none() {
                self.panels.new_cluster.propose(self.context().run_at_start(), outside.random_seed());
            }
        }
    }

    /// Saves the run on the page, whether it is the user's own or an attempt at a lesson's task.
    pub(super) fn save_run(&mut self, outside: &mut dyn PageEnvironment) {
        // The user has not seen the run below the first screen, and saving it would make them a returning user.
        if self.screen() != Some(Screen::Welcome) {
            self.control().save_run(outside);
        }
        lessons::save(self, outside);
    }
}
