//! The form for a [walkthrough](crate::app::panels::walkthrough) step that includes a built-in lesson:
//! which lesson, and its first and last chapter.

use crate::app::common::ui::select::Select;
use crate::app::panels::walkthrough::model::lessons::{chapter_range, includable_lessons, included_lesson};
use crate::label;
use crate::lesson::Lesson;
use crate::lesson::walkthrough::Step;
use crate::scenario::plain;
use std::rc::Rc;
use yew::prelude::*;

/// A short name for each chapter: the first 70 characters of its question (`asks`), or else of its text (`says`). A
/// final challenge counts as a chapter.
pub fn chapter_names(lesson: &Lesson) -> Vec<String> {
    let excerpts = lesson
        .chapters
        .iter()
        .map(|chapter| &chapter.wording)
        .map(|wording| plain(if wording.asks.is_empty() { &wording.says } else { &wording.asks }, 70));
    excerpts.chain(lesson.challenge.as_ref().map(|_| label!("author-challenge"))).collect()
}

fn chapter_fields(step: &Step, lesson: &Lesson, on_edit: &Callback<Step>) -> Html {
    let options: Rc<[String]> =
        (1..).zip(chapter_names(lesson)).map(|(number, text)| format!("{number}. {text}")).collect();
    let [first_chapter, last_chapter] = chapter_range(step, lesson);
    let step = step.clone();
    let on_range = on_edit.reform(move |range: [usize; 2]| Step {
        chapters: Some(range.map(|number| u16::try_from(number).unwrap_or(u16::MAX))),
        ..step.clone()
    });
    // Options count from 0, and chapters from 1. Moving one end of the range past the other moves both.
    let on_first = on_range.reform(move |index: usize| [index + 1, last_chapter.max(index + 1)]);
    let on_last = on_range.reform(move |index: usize| [first_chapter.min(index + 1), index + 1]);
    html! {
        <div class="chapter-range">
            <label class="field">
                { label!("author-first-chapter") }
                <Select options={options.clone()} selected={first_chapter - 1} on_change={on_first} />
            </label>
            <label class="field">
                { label!("author-last-chapter") }
                <Select {options} selected={last_chapter - 1} on_change={on_last} />
            </label>
        </div>
    }
}

/// The drop-down lists. If the step names a lesson that this version lacks, that name stays among the options.
pub fn fields(step: &Step, lessons: &[Lesson], on_edit: &Callback<Step>) -> Html {
    let lesson = included_lesson(step, lessons);
    let missing_lesson = lesson.is_none().then(|| (step.lesson.clone(), plain(&step.lesson, 60)));
    // A lesson that a newer one has replaced is unlisted. It is offered only if the step already includes it.
    let offered_lessons = includable_lessons(lessons)
        .filter(|lesson| lesson.is_listed() || lesson.name == step.lesson)
        .map(|lesson| (lesson.name.clone(), lesson.title.clone()));
    let (lesson_names, titles): (Vec<_>, Vec<_>) = offered_lessons.chain(missing_lesson).unzip();
    let selected_index = lesson_names.iter().position(|name| *name == step.lesson).unwrap_or(0);
    let on_change = on_edit.reform(move |index: usize| Step::of_lesson(&lesson_names[index]));
    html! {
        <>
            <label class="field">
                { label!("author-lesson") }
                <Select options={Rc::from(titles)} selected={selected_index} {on_change} />
            </label>
            if let Some(lesson) = lesson {
                { chapter_fields(step, lesson, on_edit) }
            }
        </>
    }
}
