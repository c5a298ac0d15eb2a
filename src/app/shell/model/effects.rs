//! Applies [`Effect`]s, with which features ask for changes to the state that they share, such as the run, the playback
//! and the open panel. Most are passed on to [`Page::control`].

use super::lessons;
use super::page::Page;
use super::worker::jobs;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::fields::Fields;
use crate::app::common::model::preferences::ChoicesMsg;
use crate::app::stage::cluster::model::actions::commands;
use crate::app::stage::election::model::{Move, restart};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::course::LessonMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::current::RunsMsg;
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
    pub(super) fn apply_all(&mut self, effects: impl IntoIterator<Item = Effect>, outside: &mut dyn PageEnvironment) {
        effects.into_iter().for_each(|effect| self.apply(effect, outside));
    }

    /// Applies one effect. In an [election by hand](crate::app::stage::election), some effects are moves of that
    /// election instead.
    pub(super) fn apply(&mut self, effect: Effect, outside: &mut dyn PageEnvironment) {
        if let Some(chosen) = self.session().and(self.runs.election()).and_then(|session| Move::of(&effect, session)) {
            return self.apply_move(chosen, outside);
        }
        self.documents.run_has_keys |= matches!(effect, Effect::Perform(_) | Effect::Toolbar(_));
        match effect {
            Effect::Time(msg) => match (step_size(msg, self.look.is_close), &mut self.traced) {
                (msg, None) => self.control().update_playback(msg, outside),
                (TimeMsg::Pace(pace), Some(_)) => self.time.set_pace(pace),
                (msg, Some(log)) => log.move_time(msg),
            },
            Effect::AdvanceClock => self.control().advance_clock(outside),
            Effect::Runs(msg) => self.open(msg, outside),
            Effect::Begin(run) => self.begin_run(*run, outside),
            Effect::ShowStep(step) => self.control().show_step(&step, outside),
            Effect::PlayWalkthrough(walkthrough) => {
                self.save_run(outside);
                self.set_sandbox_aside();
                self.control().play_walkthrough(*walkthrough);
            }
            Effect::GoToStep(number) => {
                (self.notice, self.look.explained) = (None, None);
                self.look.close();
                self.control().go_to_walkthrough_step(number);
            }
            Effect::GoToChapter(index) => self.control().go_to_chapter(index),
            Effect::StartFollowUp => self.control().start_follow_up(),
            Effect::Bid(bidder, node) => self.control().place_bid(bidder, node, outside),
            Effect::RestartElection => self.edit_election(restart, outside),
            Effect::SkipBeats => self.control().seek_to_chapter(),
            Effect::BackToQuestion => self.control().return_to_question(),
            Effect::ToggleProse => self.look.hides_prose ^= true,
            Effect::EndWalkthrough => self.control().end_walkthrough(),
            Effect::PlayBranch { from, run, name } => self.control().play_branch(from, *run, name, outside),
            Effect::Act(act) => self.apply_all(self.session().map(|it| Effect::perform(commands(it, act))), outside),
            Effect::Toolbar(msg) => self.control().update_toolbar(msg, outside),
            Effect::Perform(actions) => self.control().act(actions, outside),
            Effect::Schedule(at_us) => self.later_us = at_us,
            Effect::Unschedule(plan) => self.control().unschedule(plan, outside),
            // With no edit left, *Undo* returns to the previous run.
            Effect::Branches(BranchMsg::Undo)
                if self.session().is_some_and(|it| it.to_undo().is_none())
                    && self.school.course().is_none()
                    && self.runs.has_back(outside) =>
            {
                self.open(RunsMsg::Back, outside);
            }
            Effect::Branches(msg) => self.control().update_branches(msg, outside),
            Effect::Rename(title) => self.control().rename(title, outside),
            Effect::Lesson(LessonMsg::Begin(files, start)) => lessons::start(self, (*files).into(), start, outside),
            Effect::Lesson(LessonMsg::Resume) => self.resume_lesson(outside),
            Effect::Lesson(msg) => {
                self.look.explained = None;
                self.control().update_lesson(msg);
                // An attempt at a goal has no lesson to return to, so it continues as the user's own run.
                if self.runs.attempt().is_some() && self.school.latest().is_some_and(|it| it.goal().is_some()) {
                    self.control().save_edit(outside);
                }
            }
            Effect::Challenge(msg) => self.control().update_challenge(msg),
            Effect::Look(ViewMsg::Choose(Some(chosen))) if self.control().answer_by_selecting(chosen) => {}
            Effect::Look(msg) => {
                // Saving the preferences also stops a message filter that the preview release stored from loading.
                let is_choice = matches!(msg, ViewMsg::Closer | ViewMsg::Kind(_)) && self.traced.is_none();
                self.look.update(msg);
                if is_choice {
                    self.choices.update(ChoicesMsg::Close(self.look.is_close), outside);
                }
            }
            Effect::Show(overlay) => self.look.show(overlay),
            Effect::Toggle(overlay) => self.look.toggle(overlay),
            Effect::ShowDisk(node) => {
                self.look.show(Overlay::Disks);
                (self.look.disk, self.panels.fields) = (node, Fields::default());
            }
            Effect::ShowPane(pane) => self.control().show_pane(pane),
            Effect::Protocol(msg) => self.protocol.update(msg),
            Effect::Maximise(is_maximised) => self.protocol.maximise(is_maximised),
            Effect::Inspect(event) => self.look.select_event(event),
            Effect::InspectAt(position, event) => {
                self.control().update_playback(TimeMsg::GoToStep(position), outside);
                self.look.select_event(event);
            }
            Effect::SeeAs(viewpoint) => self.control().see_as(viewpoint),
            Effect::Notify(notice) => {
                if matches!(notice, Notice::Failed(Failure::WorkerBlocked(_))) {
                    jobs::abandon(self);
                }
                self.notice = Some(notice);
            }
        }
    }
}
