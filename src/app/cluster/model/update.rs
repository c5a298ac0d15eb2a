//! Applies or schedules the commands of a manual action.

use crate::app::Page;
use crate::app::cluster::model::actions::{self, Chosen, Menu};
use crate::app::common::model::environment::Outside;
use crate::app::shell::model::message::PageMsg;
use crate::app::toolbar::model::state::Toolbar;
use crate::label;
use crate::lesson::challenge::Tool;
use crate::raft::SHUTDOWN_TIMEOUT_US;
use crate::sim::{Action, Command, Plan};
use crate::text::Notice;

impl Page {
    /// The menu of a subject, without the actions that an open challenge does not allow.
    pub(crate) fn menu(&self, chosen: Chosen) -> Option<Menu> {
        let session = self.session()?;
        let mut menu = actions::menu(session, chosen)?;
        if let Some(attempt) = self.attempt() {
            let is_allowed =
                |act| actions::commands(session, act).into_iter().all(|it| attempt.challenge.allows(it.into()));
            menu.rows.retain(|row| row.act.is_none_or(is_allowed));
        }
        Some(menu)
    }

    /// Further rows of a node's menu: *Disks*, and the actions of *All details* that an open challenge allows.
    pub(crate) fn extra_rows(&self, chosen: Chosen) -> Vec<(String, char, PageMsg)> {
        let (Chosen::Node(replica), Some(session)) = (chosen, self.session()) else { return Vec::new() };
        let mut rows = Vec::new();
        if let Some(attempt) = self.attempt().filter(|_| session.sim().replica(replica).is_some()) {
            let timeout_ms = u32::try_from(SHUTDOWN_TIMEOUT_US / 1_000).unwrap_or(u32::MAX);
            let clock = |percent: u32, key| {
                (
                    label!("challenge-clock", percent = percent),
                    key,
                    Command::SetClock { replica, rate_ppm: percent * 10_000 },
                )
            };
            let all = [
                (label!("details-shut-down"), 'D', Command::Shutdown { replica, timeout_ms }),
                (label!("details-take-a-snapshot"), 'P', Command::TakeSnapshot { replica }),
                clock(25, 'L'),
                clock(400, 'F'),
            ];
            let allowed = all.into_iter().filter(|&(.., command)| attempt.challenge.allows(command.into()));
            rows.extend(allowed.map(|(text, key, command)| (text, key, PageMsg::Do(vec![command.into()]))));
        }
        if self.offers_actions() && self.allows_any(&[Tool::Durations, Tool::SyncInterval, Tool::Backup]) {
            rows.push((label!("disks-menu"), 'K', PageMsg::ShowDisk(Some(replica))));
        }
        rows
    }

    /// Performs actions as one edit, or schedules them if a time was set. Playback continues.
    pub(crate) fn act(&mut self, all: impl IntoIterator<Item = impl Into<Action>>, outside: &mut dyn Outside) {
        let all: Vec<Action> = all.into_iter().map(Into::into).collect();
        self.look.chosen = None;
        self.toolbar.cancel();
        if let Some(reason) = self.challenge_refusal(&all) {
            self.later_us = None;
            return self.refuse(reason);
        }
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
            self.notice = Some(Notice::Cannot(error));
            return;
        }
        self.finish_action(before, later_us, outside);
    }

    /// Reports and saves an action that was taken in the branch `before`, or scheduled for `later_us`.
    pub(crate) fn finish_action(&mut self, before: u32, later_us: Option<u64>, outside: &mut dyn Outside) {
        let Some(session) = self.runs.session() else { return };
        self.toolbar = Toolbar::default();
        self.documents.run_has_keys = true;
        let (is_lesson, has_task) = (self.school.lesson().is_some(), self.school.has_task());
        if !has_task {
            self.school.leave();
        }
        let is_other = before != session.branch();
        self.notice = later_us.map(Notice::Planned).or(is_other.then_some(Notice::OtherFuture(before)));
        if let Some(beside) = &mut self.beside {
            beside.renew(session);
        }
        if is_lesson {
            // The lesson no longer drives playback, so the effect of the action must play by itself.
            self.notice = (!has_task).then_some(Notice::LeftLesson);
            if self.attempt().is_some() {
                // An open panel would suspend the turn, and cover the cluster on a phone.
                self.look.close();
            }
            self.play_turn();
        }
        self.time.look_first();
        if !self.runs.acted(outside) {
            self.notice = Some(Notice::NotKept);
        }
    }
}
