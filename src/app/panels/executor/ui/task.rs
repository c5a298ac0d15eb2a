//! The CSS classes of a task's card in the [*Executor* panel](crate::app::panels::executor), and the button that
//! cancels the task or makes it fail. The SVG drawing and the plain list share them.

use crate::app::common::ui::controls::click_handler;
use crate::app::panels::executor::view::lanes::{Card, Lane, TaskState};
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::sim::{Action, Command};
use yew::prelude::*;

pub fn card_classes(card: &Card) -> Classes {
    let state_class = match card.state {
        TaskState::Ran => "ran",
        TaskState::Failed => "failed",
        TaskState::Running => "working",
        TaskState::Due => "due",
        TaskState::Scheduled | TaskState::Rescheduled => "scheduled",
        TaskState::Cancelled => "cancelled",
    };
    classes!("task", state_class, card.is_marked.then_some("marked"))
}

/// What the button on each waiting task does.
#[derive(Clone, Copy)]
pub struct TaskButtons<'a> {
    /// If false, the button cancels the task.
    pub makes_task_fail: bool,
    pub on_effect: &'a Callback<Effect>,
}

impl TaskButtons<'_> {
    pub const fn symbol(self) -> &'static str {
        if self.makes_task_fail { "!" } else { "×" }
    }

    /// `None` if the task has no button.
    pub fn label_and_callback(self, lane: &Lane, card: &Card) -> Option<(String, Callback<MouseEvent>)> {
        // Only a waiting task has a number, and not every lane allows cancelling.
        let (replica, number) = (lane.id, u32::try_from(card.task_number.filter(|_| lane.can_cancel)?).ok()?);
        let (name, action) = if self.makes_task_fail {
            ("executor-fail", Action::FailTask { replica, number })
        } else {
            ("executor-cancel", Command::Cancel { replica, number }.into())
        };
        let name = label!(name, task = card.name.clone(), lane = lane.name.clone());
        Some((name, click_handler(Effect::perform([action]), self.on_effect)))
    }
}
