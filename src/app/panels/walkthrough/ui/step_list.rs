//! The list of steps in the [walkthrough](crate::app::panels::walkthrough) editor. The selected step has its form below
//! it.
//!
//! Steps are numbered as they will be when played, so an included lesson takes one number for each chapter. [`Author`]
//! is the state of the editor.

use super::lesson::chapter_names;
use super::step_form::{error_message, step_form};
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::panels::walkthrough::model::chapters::{ChapterMsg, chapter_numbers, played_step_count};
use crate::app::panels::walkthrough::model::editor::{Author, AuthorMsg};
use crate::app::panels::walkthrough::model::lessons::included_lesson;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::lesson::Lesson;
use crate::lesson::walkthrough::Step;
use crate::report::wording::language;
use crate::scenario::plain;
use yew::prelude::*;

pub struct StepList<'a> {
    pub author: &'a Author,
    pub lessons: &'a [Lesson],
    pub on_effect: &'a Callback<Effect>,
    pub send: &'a Callback<AuthorMsg>,
    pub on_chapter: &'a Callback<ChapterMsg>,
}

impl StepList<'_> {
    pub fn view(&self) -> Html {
        let items = self.author.draft.steps.iter().enumerate().scan(1, |next_number, (index, step)| {
            let first_number = *next_number;
            *next_number += played_step_count(step, self.lessons);
            Some(self.step_item(index, step, first_number))
        });
        html! { <ol class="steps">{ for items }</ol> }
    }

    /// The list item for a moment of a run, or for an included lesson with its chapters.
    fn step_item(&self, step_index: usize, step: &Step, first_number: usize) -> Html {
        let Self { author, lessons, send, .. } = *self;
        let is_selected = step_index == author.selected && author.selected_chapter(lessons).is_none();
        let lesson = included_lesson(step, lessons);
        let text = if step.is_lesson() { &step.lesson } else { &step.note };
        let time_text = step.run().map(|run| language().time(run.playhead_us)).unwrap_or_default();
        let step_count = author.draft.steps.len();
        html! {
            <li>
                <Button
                    kind={ButtonKind::Row}
                    current={is_selected.then_some("step")}
                    onclick={click_handler(AuthorMsg::Select(step_index), send)}
                >
                    if let Some(lesson) = lesson {
                        <span class="lesson-title">{ lesson.title.clone() }</span>
                        { " " }
                        <small>{ label!("author-lesson") }</small>
                    } else {
                        <b>{ first_number }</b>
                        { " " }
                        <span>{ plain(text, 60) }</span>
                        { " " }
                        <small>{ time_text }</small>
                    }
                </Button>
                { error_message(step.error()) }
                if is_selected {
                    { step_form((step_index, first_number), step, step_count, lessons, send, self.on_effect) }
                }
                if let Some(lesson) = lesson {
                    <ol class="included">{ self.chapter_items(step_index, step, lesson, first_number) }</ol>
                }
            </li>
        }
    }

    fn chapter_items(&self, index: usize, step: &Step, lesson: &Lesson, first_number: usize) -> Html {
        let names_of_chapters = chapter_names(lesson);
        let selected_chapter = self.author.selected_chapter(self.lessons).filter(|_| index == self.author.selected);
        let chapter_item = |(step_number, chapter_number): (usize, u16)| {
            let name =
                usize::from(chapter_number).checked_sub(1).and_then(|index| names_of_chapters.get(index)).cloned();
            let name = name.unwrap_or_else(|| label!("author-no-chapter", number = chapter_number));
            let is_selected = selected_chapter == Some(chapter_number);
            html! {
                <li>
                    <Button
                        kind={ButtonKind::Row}
                        current={is_selected.then_some("step")}
                        onclick={click_handler(ChapterMsg::Select(index, chapter_number), self.on_chapter)}
                    >
                        <b>{ step_number }</b>
                        { " " }
                        <span>{ name }</span>
                    </Button>
                    if is_selected {
                        <div class="step-form" role="group" aria-label={label!("author-step", number = step_number)}>
                            <p class="buttons small">
                                <Button
                                    size={ButtonSize::Small}
                                    onclick={click_handler(ChapterMsg::Delete, self.on_chapter)}
                                >
                                    { label!("author-delete") }
                                </Button>
                            </p>
                        </div>
                    }
                </li>
            }
        };
        (first_number..).zip(chapter_numbers(step, self.lessons)).map(chapter_item).collect()
    }
}
