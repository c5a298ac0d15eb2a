//! Keyboard commands whose meaning depends on what the page is showing.

use super::released::Msg;
use crate::app::Page;
use crate::app::common::model::preferences::ChoicesMsg;
use crate::app::places::check_logs::model::state::TraceMsg;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::course::SchoolMsg;
use crate::app::stage::run::model::look::{LookMsg, Panel};
use crate::lesson::Guess;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortcut {
    /// Page Down (true) or Page Up.
    Page(bool),
    /// A digit, counted from 0.
    Digit(usize),
    Escape,
}

impl Page {
    /// The message that a key sends at this moment, if any.
    #[must_use]
    pub fn shortcut(&self, key: Shortcut) -> Option<Msg> {
        Some(match key {
            Shortcut::Page(is_next) if self.chapter().is_some() => Msg::Time(self.turn_chapter(is_next)?),
            Shortcut::Page(true)
                if !self.time.is_going()
                    && self.school.course().is_some_and(|it| it.walkthrough().is_some() && it.is_over()) =>
            {
                return None;
            }
            Shortcut::Page(is_next) if self.school.course().is_some() => {
                Msg::School(if is_next { SchoolMsg::Next } else { SchoolMsg::Back })
            }
            Shortcut::Page(true) => Msg::Time(TimeMsg::Step { is_event: false }),
            Shortcut::Page(false) => Msg::Time(TimeMsg::Back { is_event: false }),
            Shortcut::Digit(index) => Msg::School(self.numbered_answer(index)?),
            Shortcut::Escape if self.import_percent.is_some() => Msg::Trace(TraceMsg::Cancel),
            Shortcut::Escape if self.traced.as_ref().is_some_and(|it| !it.shows_report) => Msg::Trace(TraceMsg::Report),
            Shortcut::Escape if self.traced.is_some() => Msg::Trace(TraceMsg::Close),
            Shortcut::Escape if self.look.chosen.is_some() => Msg::Look(LookMsg::Choose(None)),
            Shortcut::Escape if self.look.panel == Panel::Narration && self.choices.is_projector => {
                Msg::Choices(ChoicesMsg::Projector(false))
            }
            Shortcut::Escape if self.look.panel == Panel::Menu => Msg::Look(LookMsg::Show(Panel::Narration)),
            Shortcut::Escape => Msg::Look(LookMsg::Show(self.look.panel)),
        })
    }

    fn numbered_answer(&self, index: usize) -> Option<SchoolMsg> {
        match self.school.course().filter(|course| course.has_question()) {
            Some(course) if course.is_about_nodes() => {
                Some(SchoolMsg::Guess(Guess::Node(self.scene.as_ref()?.nodes.get(index)?.id)))
            }
            Some(course) => (index < course.words().choices.len()).then_some(SchoolMsg::Guess(Guess::Choice(index))),
            None => (index < self.question()?.choices.len()).then_some(SchoolMsg::Answer(Some(index))),
        }
    }
}
