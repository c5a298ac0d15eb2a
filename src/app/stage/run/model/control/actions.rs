//! Performs the user's actions, such as crashing a node, either at once or at a scheduled virtual time.
//!
//! Acting during a lesson leaves that lesson, unless it has set the student a task.

use super::RunControl;
use super::tasks::active_node;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::cluster::model::actions::{self, Selected};
use crate::app::stage::run::model::toolbar::Toolbar;
use crate::label;
use crate::sim::{Command, Plan};
use crate::text::Notice;

impl RunControl<'_> {
    /// Performs the user's actions, with their [side effects](crate::app::stage::run::model::side_effects).
    pub(crate) fn perform_actions(
        &mut self,
        actions: impl IntoIterator<Item = Command>,
        environment: &mut dyn PageEnvironment,
    ) {
        let actions = self.context().with_side_effects(actions.into_iter().collect());
        let client_count = |control: &Self| control.runs.session().map_or(0, |session| session.sim().clients().len());
        let previous_client_count = client_count(self);
        self.perform_exactly(&actions, environment);
        // A new client does nothing until it is told to, so its card opens.
        if matches!(actions.last(), Some(Command::AddClient { .. })) && client_count(self) > previous_client_count {
            self.view_state.close();
            self.view_state.select(u8::try_from(client_count(self) - 1).ok().map(Selected::Client));
        }
    }

    /// Performs actions as one edit, or schedules them if a time was set. Playback continues.
    pub(crate) fn perform_exactly(&mut self, actions: &[Command], environment: &mut dyn PageEnvironment) {
        // If the action runs the inspected event, the inspector stays open to show the result. During a task it
        // closes anyway, because it would suspend the playback that follows.
        let is_inspected = |event| actions == [Command::RunNow { event }];
        if self.lesson_player.has_task() || !self.view_state.inspected_event().is_some_and(is_inspected) {
            self.view_state.deselect();
        }
        self.toolbar.cancel();
        if let Some(reason) = self.context().challenge_refusal(actions) {
            *self.schedule_at_us = None;
            return self.refuse(reason);
        }
        // In the auction lesson, a write that is still on its way must arrive first, or this action would discard it.
        self.deliver_pending_bid();
        self.skip_to_challenge_start();
        let Some(session) = self.runs.session_mut() else { return };
        // If any of the actions cannot be scheduled, all run at once, and the chosen time stays set for the next one.
        let schedulable_actions: Option<Vec<Command>> =
            actions.iter().map(|&action| actions::schedulable(session, action)).collect();
        let schedule_at_us = self.schedule_at_us.take_if(|_| schedulable_actions.is_some());
        let previous_branch = session.branch();
        let result = match schedule_at_us {
            None => session.act_all(actions),
            Some(at_us) => session.schedule_all(at_us, &schedulable_actions.unwrap_or_default()),
        };
        if let Err(error) = result {
            *self.notice = Some(Notice::Cannot(error));
            return;
        }
        // After an action such as a forced timeout, the tasks of interest are those of its node.
        if let ([_], None, Some(node)) = (actions, schedule_at_us, active_node(session)) {
            self.protocol_view.task_node = Some(node);
        }
        self.finish_action(previous_branch, schedule_at_us, environment);
    }

    /// Updates the notice, the lesson and playback after an action, and saves the run.
    ///
    /// `previous_branch` was current before the action; acting in the past starts a new branch. `schedule_at_us` is set
    /// if the action was only scheduled.
    pub(crate) fn finish_action(
        &mut self,
        previous_branch: u32,
        schedule_at_us: Option<u64>,
        environment: &mut dyn PageEnvironment,
    ) {
        let Some(session) = self.runs.session() else { return };
        // A comparison of options ends here, but the user goes on by hand in a run without a rule.
        let option_change = self.toolbar.option_change.take().filter(|change| change.results().is_none());
        *self.toolbar = Toolbar { option_change, ..Toolbar::default() };

        let is_lesson = self.lesson_player.course().is_some_and(|course| course.chapter().is_some());
        let has_task = self.lesson_player.has_task();
        if !has_task {
            self.lesson_player.leave();
        }
        // An election by hand shows no branches.
        let has_new_branch = previous_branch != session.branch() && self.runs.election().is_none();
        *self.notice =
            schedule_at_us.map(Notice::Planned).or(has_new_branch.then_some(Notice::OtherFuture(previous_branch)));
        self.compared_run.take_if(|compared_run| compared_run.is_from_lesson());
        if let Some(compared_run) = self.compared_run {
            compared_run.renew(session);
        }
        if is_lesson {
            // The lesson no longer drives playback, so the effect of the action must play by itself.
            *self.notice = (!has_task).then_some(Notice::LeftLesson);
            if self.context().challenge_attempt().is_some() {
                // An open panel would suspend playback, and cover the cluster on a phone.
                self.view_state.close();
            }
            self.play_turn();
        }
        if let Some(session) = self.runs.session() {
            self.playback.pause_after_action(session);
        }
        // An attempt is stored with its task. Otherwise `save_edit` saves the run as the user's own, which may fail.
        if has_task {
            self.runs.mark_attempt();
            self.save_run(environment);
        } else if !self.runs.save_edit(environment) {
            *self.notice = Some(Notice::NotKept);
        }
    }

    /// Cancels a scheduled action, unless a [challenge](crate::lesson::challenge::Challenge) is open.
    pub fn unschedule(&mut self, plan: Plan, environment: &mut dyn PageEnvironment) {
        if self.context().challenge_attempt().is_some() {
            return self.refuse(label!("challenge-not-allowed"));
        }
        if let Some(session) = self.runs.session_mut() {
            session.unschedule(plan);
        }
        self.save_edit(environment);
    }
}
