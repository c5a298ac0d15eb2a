//! Plays walkthroughs and shared goals with the lesson player.

use super::RunControl;
use crate::app::common::model::environment::Outside;
use crate::app::stage::run::model::course::School;
use crate::app::stage::run::model::goal::goals;
use crate::app::stage::run::model::panes::{PANE_NAMES, Pane};
use crate::label;
use crate::lesson::Course;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::text::{Failure, Notice};

impl RunControl<'_> {
    pub(crate) fn play_walkthrough(&mut self, walkthrough: Walkthrough, step: usize) {
        if let Some(course) = Course::of_walkthrough(walkthrough, step) {
            self.school.start(course);
            self.look.close();
            self.show_chapter(false);
        }
    }

    /// Goes to a step, counted from 1, or to the nearest one. An open panel stays open.
    pub(crate) fn go_to_walkthrough_step(&mut self, number: usize) {
        if let Some(walkthrough) = self.context().walkthrough().cloned() {
            let step = number.clamp(1, walkthrough.steps.len()) - 1;
            let panel = self.look.overlay();
            self.play_walkthrough(walkthrough, step);
            self.look.show(panel);
        }
    }

    /// Shows the run of a step. With `plays`, a run that continues the current moment starts there instead of at the
    /// step. Returns false if the run cannot be opened.
    pub(crate) fn load_step(&mut self, step: &Step, plays: bool) -> bool {
        let target = match step.open() {
            Ok(target) => target,
            Err(error) => {
                *self.notice = Some(Notice::CannotOpen(error));
                return false;
            }
        };
        if let Some(first) = target.difference() {
            *self.notice = Some(Notice::Differs(first, target.actions().len()));
        }
        let continued = self.runs.session().filter(|_| plays).and_then(|here| target.at_moment_of(here));
        self.runs.visit(continued.unwrap_or(target));
        *self.beside = None;
        self.protocol.reset();
        self.show_view(&step.view);
        true
    }

    /// Shows the view with this name, if there is one.
    pub(crate) fn show_view(&mut self, name: &str) {
        match PANE_NAMES
            .iter()
            .find(|(_, tab)| *tab == name)
            .map(|&(pane, _)| pane)
            .or((name == "protocol").then_some(Pane::State))
        {
            Some(pane) => (self.look.is_close, self.protocol.pane) = (true, pane),
            None => self.look.is_close &= name != "simple",
        }
    }

    pub fn show_step(&mut self, step: &Step, outside: &mut dyn Outside) {
        self.keep(outside);
        self.school.go_away();
        if self.load_step(step, false) {
            self.runs.return_to_own_moment();
        }
    }

    pub fn end_walkthrough(&mut self) {
        if self.context().walkthrough().is_some() {
            *self.school = School::default();
            self.runs.return_to_own_moment();
        }
        self.time.stop();
    }

    pub(crate) fn set_goal(&mut self, name: &str) {
        let Some(session) = self.runs.session_mut() else { return };
        let Some(goal) = goals(session).into_iter().find(|goal| goal.name == name) else {
            return *self.notice = Some(Notice::Failed(Failure::IgnoredParameters("goal".into())));
        };
        // The sender's own solution may follow this moment.
        session.forget_ahead();
        if let Some(course) = Course::of_goal(session, goal.condition, label!("goal"), goal.text) {
            self.school.start(course);
        }
    }
}
