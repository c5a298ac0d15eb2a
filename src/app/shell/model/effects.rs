//! Applies [`Effect`]s, with which features ask for changes to the state that they share, such as the run, the playback
//! and the open panel. Most are passed on to [`Page::control`].

use super::option_change;
use super::page::Page;
use super::worker::jobs;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::fields::Fields;
use crate::app::common::model::preferences::Preference;
use crate::app::stage::election::model::meaning;
use crate::app::stage::playback::model::next_task::TaskGoal;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::playback::model::round::Round;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::text::{Failure, Notice};

/// Makes *Step* and *Back* move by a single event in the protocol view, which shows a run in full detail.
const fn with_step_size(msg: PlaybackMsg, is_protocol_view: bool) -> PlaybackMsg {
    match msg {
        PlaybackMsg::Step { .. } if is_protocol_view => PlaybackMsg::Step { is_event: true },
        PlaybackMsg::Back { .. } if is_protocol_view => PlaybackMsg::Back { is_event: true },
        other => other,
    }
}

impl Page {
    pub(super) fn apply_all(
        &mut self,
        effects: impl IntoIterator<Item = Effect>,
        environment: &mut dyn PageEnvironment,
    ) {
        effects.into_iter().for_each(|effect| self.apply(effect, environment));
    }

    /// Applies one effect. In an [election by hand](crate::app::stage::election), some effects mean another.
    pub(super) fn apply(&mut self, effect: Effect, environment: &mut dyn PageEnvironment) {
        let effect = match self.session().and(self.runs.election()) {
            Some(session) => meaning(effect, session, self.toolbar.tool()),
            None => Some(effect),
        };
        let Some(effect) = effect else { return };
        // After an action on the run, Ctrl+Z undoes that action, even if the walkthrough editor is open.
        self.documents.undo_targets_run |= matches!(effect, Effect::Perform(_) | Effect::Toolbar(_));
        self.view_state.explained.take_if(|_| !matches!(effect, Effect::View(ViewMsg::Explain(_))));
        let is_protocol_view = self.view_state.is_protocol_view;
        match effect {
            // While an imported log is open, the playback buttons move through it instead of the run.
            Effect::Playback(msg) => match (with_step_size(msg, is_protocol_view), &mut self.imported_logs) {
                (msg, None) => self.control().update_playback(msg, environment),
                (PlaybackMsg::Pace(pace), Some(_)) => self.playback.set_pace(pace),
                (msg, Some(imported_logs)) => imported_logs.move_time(msg),
            },
            Effect::RunNextTask(node) => self.control().run_tasks(node, TaskGoal::Next, environment),
            Effect::RunToFirstElection(node) => {
                self.protocol_view.task_node = Some(node);
                self.control().run_tasks(node, TaskGoal::FirstElection, environment);
            }
            Effect::ShowTasks(node) => self.protocol_view.task_node = Some(node),
            Effect::Runs(msg) => self.open(msg, environment),
            Effect::OpenExample(link) => self.open_example(link, environment),
            Effect::ToggleOption(option) => option_change::toggle_option(self, option, environment),
            Effect::TryWithoutRule(refusal) => option_change::try_without_rule(self, refusal, environment),
            Effect::ShowCounterexample(rule) => option_change::show_counterexample(self, rule, environment),
            Effect::ReturnToOriginal => option_change::return_to_original(self, environment),
            Effect::Begin(run) => self.begin_run(*run, environment),
            Effect::ShowWalkthroughStep(step) => self.control().show_step(&step, environment),
            Effect::PlayWalkthrough(walkthrough) => {
                self.save_run(environment);
                self.prepare_for_lesson();
                self.control().play_walkthrough(*walkthrough);
            }
            Effect::GoToWalkthroughStep(number) => {
                self.notice = None;
                self.view_state.close();
                self.control().go_to_walkthrough_step(number);
            }
            Effect::GoToChapter(index) => self.control().go_to_chapter(index),
            Effect::StartFollowUp => self.control().start_follow_up(),
            Effect::Bid(bidder, node) => self.control().place_bid(bidder, node, environment),
            Effect::Election(msg) => self.update_election(msg, environment),
            Effect::PlayBeats => self.control().play_beats(),
            Effect::SkipBeats => self.control().seek_to_chapter(),
            Effect::AskLive => {
                let Some(sharing) = self.sharing().filter(|sharing| sharing.can_ask_live) else { return };
                // The link opens in the sandbox.
                self.move_election_to_sandbox(environment);
                self.control().ask_live(sharing.route);
            }
            Effect::ShowLiveCode(is_shown) => {
                if let Some(live) = &mut self.view_state.live_question {
                    live.shows_code = is_shown;
                }
            }
            Effect::CloseLiveQuestion => self.control().close_live_question(),
            Effect::BackToQuestion => self.control().return_to_question(),
            Effect::WatchFromStart => self.control().watch_from_start(),
            Effect::ToggleProse => self.view_state.hides_prose ^= true,
            Effect::EndWalkthrough => self.control().end_walkthrough(),
            Effect::PlayBranch { from, session, name } => self.control().play_branch(from, *session, name, environment),
            Effect::Act(action) => self.apply(Effect::perform(self.context().commands(action, 0)), environment),
            Effect::Toolbar(msg) => self.control().update_toolbar(msg, environment),
            Effect::Perform(actions) => self.control().perform_actions(actions, environment),
            Effect::Schedule(at_us) => self.schedule_at_us = at_us,
            Effect::Unschedule(plan) => self.control().unschedule(plan, environment),
            // A round has changed nothing until its first wave arrives.
            Effect::Branches(BranchMsg::Undo) if self.playback.round().is_some_and(Round::is_at_first_wave) => {
                self.playback.stop();
            }
            Effect::Branches(msg) => self.control().update_branches(msg, environment),
            Effect::Rename(title) => self.control().rename_run(title, environment),
            Effect::EditNote(edit) => {
                let Some(shareable) = self.shareable() else { return };
                let (note, anchor) = shareable.note_form(&self.panels.fields).edited_note(edit);
                self.control().set_note(note, anchor, environment);
            }
            Effect::MoveNote => {
                let Some(shareable) = self.shareable() else { return };
                let Some(note) = shareable.session.author_note().cloned() else { return };
                let anchor = shareable.opening(&self.panels.fields).anchor(shareable.session);
                self.control().set_note(note, anchor, environment);
            }
            Effect::GoToNote => self.control().go_to_note(),
            Effect::Lesson(LessonMsg::Resume) => self.resume_lesson(environment),
            Effect::Lesson(msg) => {
                self.control().update_lesson(msg);
                // A goal is a task that came with a shared run. It has no lesson that could keep the attempt, so the
                // attempt is saved as the user's own run.
                if self.runs.task_attempt().is_some()
                    && self.lesson_player.latest().is_some_and(|course| course.goal().is_some())
                {
                    self.control().save_edit(environment);
                }
            }
            Effect::Challenge(msg) => self.control().update_challenge(msg),
            // If a lesson asks the student to select something, the guard takes the selection as the answer.
            Effect::View(ViewMsg::Select(Some(selected))) if self.control().answer_by_selecting(selected) => {}
            Effect::View(msg) => {
                // The choice between the simple and the protocol view is stored. The message filter is not,
                // but saving replaces preferences in the old format, whose filter would otherwise return.
                let changes_preference = matches!(msg, ViewMsg::ToggleProtocolView | ViewMsg::ToggleTraffic(_))
                    && self.imported_logs.is_none();
                self.protocol_view.has_opened_by_itself &= !matches!(msg, ViewMsg::ToggleProtocolView);
                self.view_state.update(msg);
                if changes_preference {
                    self.preferences.set(Preference::ProtocolView(self.view_state.is_protocol_view), environment);
                }
            }
            Effect::Show(overlay) => self.view_state.show(overlay),
            Effect::Toggle(overlay) => self.view_state.toggle(overlay),
            Effect::ShowDisk(node) => {
                self.view_state.show(Overlay::Disks);
                (self.view_state.disk_node, self.panels.fields) = (node, Fields::default());
            }
            Effect::ShowPane(pane) => self.control().show_pane(pane),
            Effect::SuggestPane(pane) => {
                if pane != self.protocol_view.pane {
                    self.control().show_pane(Some(pane));
                    self.protocol_view.suggested_pane = Some(pane);
                }
                self.view_state.is_protocol_view = true;
                self.protocol_view.has_opened_by_itself = !self.preferences.is_protocol_view;
            }
            Effect::Protocol(msg) => self.protocol_view.update(msg),
            Effect::Maximise(is_maximised) => self.protocol_view.is_maximised = is_maximised,
            Effect::Inspect(event) => self.view_state.select_event(event),
            Effect::InspectAt(position, event) => {
                self.control().update_playback(PlaybackMsg::GoToStep(position), environment);
                self.view_state.select_event(event);
            }
            Effect::SetViewpoint(viewpoint) => self.control().set_viewpoint(viewpoint),
            Effect::Notify(notice) => {
                if matches!(notice, Notice::Failed(Failure::WorkerBlocked(_))) {
                    jobs::abandon_all(self);
                }
                self.notice = Some(notice);
            }
        }
    }
}
