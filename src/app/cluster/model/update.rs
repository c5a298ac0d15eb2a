//! Applies or schedules the commands of a manual action.

use crate::app::Page;
use crate::app::cluster::model::actions;
use crate::app::common::model::environment::Outside;
use crate::sim::{Action, Plan};
use crate::text::Notice;

impl Page {
    /// Performs actions as one edit, or schedules them if a time was set. Playback continues.
    pub(crate) fn act(&mut self, all: impl IntoIterator<Item = impl Into<Action>>, outside: &mut dyn Outside) {
        let all: Vec<Action> = all.into_iter().map(Into::into).collect();
        self.look.chosen = None;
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
