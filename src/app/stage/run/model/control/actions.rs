//! Performs the user's actions, such as crashing a node, either at once or at a scheduled virtual time.
//!
//! Acting during a lesson leaves that lesson, unless it has set the student a task.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::cluster::model::actions;
use crate::app::stage::run::model::tools::Toolbar;
use crate::label;
use crate::sim::{Action, Command, Plan};
use crate::text::Notice;

impl RunControl<'_> {
    /// Performs actions as one edit, or schedules them if a time was set. Playback continues.
    pub(crate) fn act(&mut self, all: impl IntoIterator<Item = impl Into<Action>>, outside: &mut dyn PageEnvironment) {
        let all: Vec<Action> = all.into_iter().map(Into::into).collect();
        // If the action runs the inspected event, the inspector stays open to show the result. During a task it
        // closes anyway, because it would suspend the playback that follows.
        let is_inspected = |event| all == [Command::RunNow { event }.into()];
        if self.school.has_task() || !self.look.event().is_some_and(is_inspected) {
            self.look.deselect();
        }
        self.toolbar.cancel();
        if let Some(reason) = self.context().challenge_refusal(&all) {
            *self.later_us = None;
            return self.refuse(reason);
        }
        self.deliver_bid();
        self.skip_to_challenge_start();
        let Some(session) = self.runs.session_mut() else { return };
        let plans: Option<Vec<Action>> = all.iter().map(|&command| actions::schedulable(session, command)).collect();
        let later_us = self.later_us.take_if(|_| plans.is_some());
        let before = session.branch();
        let done = match later_us {
            None => session.perform_all(&all),
            Some(at_us) => {
                plans.into_iter().flatten().try_for_each(|command| session.schedule(Plan { at_us, command }))
            }
        };
        if let Err(error) = done {
            *self.notice = Some(Notice::Cannot(error));
            return;
        }
        self.finish_action(before, later_us, outside);
    }

    /// Updates the notice, the lesson and playback after an action, and saves the run.
    ///
    /// `previous_branch` was current before the action; acting in the past starts a new branch. `schedule_at_us` is set
    /// if the action was only scheduled.
    pub(crate) fn finish_action(&mut self, before: u32, later_us: Option<u64>, outside: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.session() else { return };
        *self.toolbar = Toolbar::default();

        let is_lesson = self.school.course().is_some_and(|course| course.chapter().is_some());
        let has_task = self.school.has_task();
        if !has_task {
            self.school.leave();
        }
        let is_other = before != session.branch();
        *self.notice = later_us.map(Notice::Planned).or(is_other.then_some(Notice::OtherFuture(before)));
        self.beside.take_if(|it| it.is_pair());
        if let Some(beside) = self.beside {
            beside.renew(session);
        }
        if is_lesson {
            // The lesson no longer drives playback, so the effect of the action must play by itself.
            *self.notice = (!has_task).then_some(Notice::LeftLesson);
            if self.context().attempt().is_some() {
                // An open panel would suspend playback, and cover the cluster on a phone.
                self.look.close();
            }
            self.play_turn();
        }
        if let Some(session) = self.runs.session() {
            self.time.follow_action(session);
        }
        if has_task {
            self.runs.mark_attempt();
            self.save_run(outside);
        } else if !self.runs.acted(outside) {
            *self.notice = Some(Notice::NotKept);
        }
    }

    /// Cancels a scheduled action, unless a [challenge](crate::lesson::challenge::Challenge) is open.
    pub fn unschedule(&mut self, plan: Plan<Action>, outside: &mut dyn PageEnvironment) {
        if self.context().attempt().is_some() {
            return self.refuse(label!("challenge-not-allowed"));
        }
        if let Some(session) = self.runs.session_mut() {
            session.unschedule(plan);
        }
        self.save_edit(outside);
    }
}
