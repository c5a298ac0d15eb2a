//! The simulator's update function. [`Page::handle`] passes a message to its feature and applies the effects that the
//! feature returns. [`Page::synchronise`] then brings everything that depends on the state up to date.

use super::message::PageMsg;
use super::page::Page;
use super::worker::jobs;
use super::{embed, lessons};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::fields::Fields;
use crate::app::common::model::route::Screen;
use crate::app::common::view::options::switched_sandbox;
use crate::app::panels::disks::model::actions as disk_actions;
use crate::app::panels::new_cluster::model::form::NewCluster;
use crate::app::panels::why::model::WhyMsg;
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::run::model::view_state::Overlay;
use crate::text::Notice;

impl Page {
    /// Handles a message. `narration_word_count` is the number of words in the narration on screen, which paces
    /// playback.
    pub(crate) fn handle(
        &mut self,
        msg: PageMsg,
        narration_word_count: usize,
        environment: &mut dyn PageEnvironment,
    ) -> Redraw {
        let shows_imported_log = self.imported_logs.is_some();
        if shows_imported_log && !msg.applies_to_imported_log() {
            return Redraw::Nothing;
        }
        let session = self.runs.session();
        match msg {
            PageMsg::Tick(elapsed_ms) => return self.tick(elapsed_ms, narration_word_count, environment),
            PageMsg::Effect(effect) => self.apply(effect, environment),
            PageMsg::Navigate(msg) => self.navigate(msg, environment),
            PageMsg::SetField(name, text) => self.panels.fields.set(name, text),
            PageMsg::Disk(node, action) => {
                let actions = session.map(|session| disk_actions(session.sim(), node, action));
                self.apply_all(actions.map(Effect::Perform), environment);
            }
            PageMsg::BulkAction(bulk_action) => match session.map(|session| bulk_action.commands(session)) {
                Some(commands) if !commands.is_empty() => self.apply(Effect::perform(commands), environment),
                _ => return Redraw::Nothing,
            },
            PageMsg::PlayOutcome(request) => self.apply_all(session.map(|session| request.play(session)), environment),
            // *Why?* tests its causes by replaying the run in slices. The page is redrawn only after the last slice.
            PageMsg::Why(WhyMsg::Continue) => {
                self.runs.session_mut().and_then(|session| self.panels.why.update(WhyMsg::Continue, session));
                return if self.is_testing_causes() { Redraw::Nothing } else { Redraw::All };
            }
            PageMsg::Why(msg) => {
                self.playback.stop();
                let effect = self.runs.session_mut().and_then(|session| self.panels.why.update(msg, session));
                self.apply_all(effect, environment);
            }
            PageMsg::NewCluster(msg) => {
                let effect = self.panels.new_cluster.update(msg);
                self.apply_all(effect, environment);
            }
            PageMsg::SwitchProtocol(family) => {
                let initial_run = self.cluster_for_new_run();
                if initial_run.protocol.family() != family {
                    self.begin_run(switched_sandbox(&initial_run), environment);
                }
            }
            PageMsg::StateEditor(msg) => self.edit_table(msg, environment),
            PageMsg::Walkthrough(msg) => {
                self.edit_walkthrough(
                    |author, context, lessons, environment| author.update(msg, context, lessons, environment),
                    environment,
                );
            }
            PageMsg::IncludedChapter(msg) => {
                self.edit_walkthrough(
                    |author, _, lessons, environment| author.update_chapter(msg, lessons, environment),
                    environment,
                );
            }
            PageMsg::Document(msg) => self.update_document(msg, environment),
            PageMsg::UndoOrRedo(direction, is_in_editor) => self.undo_or_redo(direction, is_in_editor, environment),
            PageMsg::BeginLesson(lesson, start) => lessons::start(self, &lesson, start, environment),
            PageMsg::ContinueAsStudent(is_accepted) => {
                if let Some(claim) = &self.lesson_tracker.offered_claim {
                    claim.answer(is_accepted, environment);
                }
            }
            PageMsg::StartGoal(name) => lessons::start_goal(self, name, environment),
            PageMsg::ShowSearchTarget(target) => self.show_search_target(target, environment),
            PageMsg::WhatIf(msg) => jobs::update_what_if(self, msg, environment),
            PageMsg::FindViolation(msg) => jobs::update_violation_search(self, msg, environment),
            PageMsg::CheckLogs(msg) => self.update_logs(msg, environment),
            PageMsg::SetPreference(preference) => self.preferences.set(preference, environment),
            PageMsg::StartRecording(first_event, last_event) => {
                // Skip the rest of a lesson's narrated playback, which would go on beyond the recorded range.
                self.apply_all(self.lesson_player.unfinished_passage().map(|_| Effect::SkipBeats), environment);
                let effects =
                    self.runs.session_mut().map(|session| self.recording.start(first_event, last_event, session));
                self.apply_all(effects.into_iter().flatten(), environment);
            }
            PageMsg::StopRecording => {
                self.recording.is_active = false;
                return Redraw::Nothing;
            }
            PageMsg::RecordingFinished => self.apply_all(self.recording.finish(self.notice.as_ref()), environment),
            PageMsg::Exported => {
                self.notice
                    .take_if(|notice| matches!(notice, Notice::Failed(failure) if failure.is_about_export_range()));
            }
            PageMsg::WorkerReport(report, now_ms) => {
                if !jobs::receive_report(self, &report, now_ms, environment) {
                    return Redraw::Nothing;
                }
            }
            PageMsg::HostRequest(request) => {
                embed::serve(self, &request, environment).iter().for_each(|answer| environment.answer_host(answer));
            }
            PageMsg::TabHidden(is_hidden) => {
                let was_hidden = std::mem::replace(&mut self.navigation.is_tab_hidden, is_hidden);
                // Playback stood still while the tab was hidden, which the returning user is told.
                if was_hidden && !is_hidden && self.playback.is_active() {
                    self.notice = Some(Notice::WasHidden);
                }
                self.save_run(environment);
                self.retry_drafts(environment);
            }
            PageMsg::Unload => {
                self.save_run(environment);
                self.retry_drafts(environment);
                return Redraw::Nothing;
            }
        }
        self.synchronise(environment);
        Redraw::All
    }

    /// Advances the playback of the imported log, or else of the run, by one animation frame.
    fn tick(&mut self, elapsed_ms: f64, narration_word_count: usize, environment: &mut dyn PageEnvironment) -> Redraw {
        let redraw = match (self.is_moving(), &mut self.imported_logs) {
            (_, Some(log)) => {
                let has_changed = log.tick(elapsed_ms * self.playback.pace().log_replay_speed());
                if has_changed { Redraw::All } else { Redraw::Nothing }
            }
            (false, None) => Redraw::Nothing,
            (true, None) => {
                // The scene is moved out for the call, because `control` borrows the whole page.
                let scene = self.scene.take();
                let redraw = self.control().tick(elapsed_ms, scene.as_ref(), narration_word_count, environment);
                self.scene = scene;
                redraw
            }
        };
        if redraw == Redraw::All {
            self.project();
            if !self.is_moving() {
                self.synchronise(environment);
            }
        }
        redraw
    }

    /// Updates the panels, the scene, the worker's job and the storage after a change.
    pub(super) fn synchronise(&mut self, environment: &mut dyn PageEnvironment) {
        if !self.context().offers_actions() {
            self.toolbar.cancel();
        }
        self.sync_election(environment);
        lessons::sync_assigned_student(self, environment);
        self.sync_panel_forms(environment);
        self.sync_state_editor(environment);
        self.project();
        jobs::schedule_jobs(self, environment);
        lessons::save(self, environment);
        self.save_open_document(environment);
        self.save_log_flag(environment);
        self.navigation.fragment = self.runs.route.hash();
    }

    /// Resets the forms of a panel that was closed. A panel that is only covered keeps them.
    fn sync_panel_forms(&mut self, environment: &mut dyn PageEnvironment) {
        let overlay = self.view_state.run_panel();
        if std::mem::replace(&mut self.panels.overlay, overlay) != overlay {
            self.panels.fields = Fields::default();
            // Opening *Share* dismisses the notice that an action has created a new branch.
            self.notice.take_if(|notice| overlay == Overlay::Share && matches!(notice, Notice::OtherFuture(_)));
            // "Your previous run is saved" would cover the form's *Start* button.
            self.notice.take_if(|notice| overlay == Overlay::NewCluster && *notice == Notice::Replaced);
            if !matches!(overlay, Overlay::NewCluster | Overlay::STATE_EDITOR | Overlay::Share) {
                self.panels.new_cluster = NewCluster::default();
            }
            if overlay == Overlay::NewCluster && self.panels.new_cluster.chosen_run.is_none() {
                self.panels.new_cluster.propose(self.cluster_for_new_run(), environment.random_seed());
            }
        }
    }

    /// Saves the run on the page, whether it is the user's own or an attempt at a lesson's task.
    pub(super) fn save_run(&mut self, environment: &mut dyn PageEnvironment) {
        // The user has not seen the run below the first screen, and saving it would make them a returning user.
        if self.screen() != Some(Screen::Welcome) {
            self.control().save_run(environment);
        }
        lessons::save(self, environment);
    }
}
