//! Applies or schedules the commands of a manual action.

use crate::app::Page;
use crate::app::cluster::model::actions;
use crate::app::common::model::environment::Outside;
use crate::sim::{Command, Plan};
use crate::text::Notice;

impl Page {
    /// Does something in the run, as one act, now or at the time that was set. Time goes on if it went on before.
    pub(crate) fn act(&mut self, all: &[Command], outside: &mut dyn Outside) {
        self.look.chosen = None;
        let Some(session) = self.runs.session_mut() else { return };
        let plans: Option<Vec<Command>> = all.iter().map(|&command| actions::schedulable(session, command)).collect();
        let later_us = self.later_us.take_if(|_| plans.is_some());
        let before = session.branch();
        let done = match later_us {
            None => session.act_all(all),
            Some(at_us) => plans.into_iter().flatten().try_for_each(|command| session.plan(Plan { at_us, command })),
        };
        if let Err(error) = done {
            self.notice = Some(Notice::Cannot(error));
            return;
        }
        self.documents.run_has_keys = true;
        let (is_lesson, has_task) = (self.school.lesson().is_some(), self.school.has_task());
        if !has_task {
            self.school.leave();
        }
        let is_other = before != session.branch();
        self.notice = later_us.map(Notice::Planned).or(is_other.then_some(Notice::OtherFuture(before)));
        if is_lesson {
            // Whoever does something else wants to see what comes of it.
            self.notice = (!has_task).then_some(Notice::LeftLesson);
            self.time.play();
        }
        if let Some(beside) = &mut self.beside {
            beside.renew(session);
        }
        self.time.look_first();
        if !self.runs.acted(outside) {
            self.notice = Some(Notice::NotKept);
        }
    }
}
