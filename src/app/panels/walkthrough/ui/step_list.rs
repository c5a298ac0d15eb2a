//! The list of steps in the [walkthrough](crate::app::panels::walkthrough) editor. The selected step has its form below
//! it.
//!
//! Steps are numbered as they will be when played, so an included lesson takes one number for each chapter.

use super::lesson::chapter_names;
use super::step_form::{error, step_form};
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::send;
use crate::app::common::view::wording::language;
use crate::app::panels::walkthrough::model::chapters::{ChapterMsg, length, numbers};
use crate::app::panels::walkthrough::model::editor::{Author, AuthorMsg};
use crate::app::panels::walkthrough::model::lessons::unit_of;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::lesson::unit::Unit;
use crate::lesson::walkthrough::Step;
use crate::scenario::plain;
use yew::prelude::*;

pub struct StepList<'a> {
    pub author: &'a Author,
    pub units: &'a [Unit],
    pub on_effect: &'a Callback<Effect>,
    pub on: &'a Callback<AuthorMsg>,
    pub on_chapter: &'a Callback<ChapterMsg>,
}

impl StepList<'_> {
    pub fn view(&self) -> Html {
        let parts = self.author.draft.steps.iter().enumerate().scan(1, |next, (index, step)| {
            let first = *next;
            *next += length(step, self.units);
            Some(self.part(index, step, first))
        });
        html! { <ol class="steps">{ for parts }</ol> }
    }

    /// The list item for a moment of a run, or for an included lesson with its chapters.
    fn part(&self, index: usize, step: &Step, first: usize) -> Html {
        let Self { author, units, on, .. } = *self;
        let is_selected = index == author.selected && author.selected_chapter(units).is_none();
        let unit = unit_of(step, units);
        let text = if step.is_lesson() { &step.lesson } else { &step.note };
        let time = step.run().map(|run| language().time(run.playhead_us)).unwrap_or_default();
        html! {
            <li>
                <Button kind={ButtonKind::Row} current={is_selected.then_some("step")} onclick={send(AuthorMsg::Select(index), on)}>
                    if let Some(unit) = unit {
                        <span class="lesson-title">{ unit.words.title.clone() }</span>{ " " }<small>{ label!("author-lesson") }</small>
                    } else {
                        <b>{ first }</b>{ " " }<span>{ plain(text, 60) }</span>{ " " }<small>{ time }</small>
                    }
                </Button>
                { error(step.error()) }
                if is_selected {
                    { step_form((index, first), step, author.draft.steps.len(), units, on, self.on_effect) }
                }
                if let Some(unit) = unit {
                    <ol class="included">{ self.chapters(index, step, unit, first) }</ol>
                }
            </li>
        }
    }

    fn chapters(&self, index: usize, step: &Step, unit: &Unit, first: usize) -> Html {
        let names = chapter_names(unit);
        let selected = self.author.selected_chapter(self.units).filter(|_| index == self.author.selected);
        let row = |(number, chapter): (usize, u16)| {
            let name = usize::from(chapter).checked_sub(1).and_then(|index| names.get(index)).cloned();
            let name = name.unwrap_or_else(|| label!("author-no-chapter", number = chapter));
            let is_selected = selected == Some(chapter);
            html! {
                <li>
                    <Button kind={ButtonKind::Row} current={is_selected.then_some("step")} onclick={send(ChapterMsg::Select(index, chapter), self.on_chapter)}>
                        <b>{ number }</b>{ " " }<span>{ name }</span>
                    </Button>
                    if is_selected {
                        <div class="step-form" role="group" aria-label={label!("author-step", number = number)}>
                            <p class="buttons small">
                                <Button size={ButtonSize::Small} onclick={send(ChapterMsg::Delete, self.on_chapter)}>{ label!("author-delete") }</Button>
                            </p>
                        </div>
                    }
                </li>
            }
        };
        (first..).zip(numbers(step, self.units)).map(row).collect()
    }
}
