//! The form for the selected step of a [walkthrough](crate::app::panels::walkthrough): its note, goal and answers, or
//! the lesson that it includes, and the buttons that move or delete it.

use super::choices::choice_fields;
use super::goal::GoalField;
use super::lesson;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::text_area::text_area;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::lesson::Lesson;
use crate::lesson::walkthrough::{CHOICES_MAX, Step, StepError};
use yew::prelude::*;

pub(super) fn error_message(error: Option<StepError>) -> Html {
    let text = match error {
        Some(StepError::TooLong { length, limit }) => label!("author-too-long", length = length, limit = limit),
        Some(StepError::ChoiceCount) => label!("author-choice-count", limit = CHOICES_MAX),
        Some(StepError::NoSuchChoice) => label!("author-no-such-choice"),
        Some(StepError::GoalWithChoices) => label!("author-goal-with-choices"),
        None => return html! {},
    };
    html! { <p class="wrong" role="alert">{ text }</p> }
}

/// `displayed_number` counts each chapter of an included lesson as a step, whereas `step_index` counts the lesson once.
pub(super) fn step_form(
    (step_index, displayed_number): (usize, usize),
    step: &Step,
    step_count: usize,
    lessons: &[Lesson],
    send: &Callback<AuthorMsg>,
    on_effect: &Callback<Effect>,
) -> Html {
    let on_edit = send.reform(move |step| AuthorMsg::Edit(step_index, step));
    let text_field = |label: String, value: &str, set_text: fn(&mut Step, String)| {
        let step = step.clone();
        let on_text = on_edit.reform(move |text| {
            let mut step = step.clone();
            set_text(&mut step, text);
            step
        });
        text_area(label, value, /* placeholder */ None, &on_text)
    };
    let delete_label = if step.is_lesson() { label!("author-delete-lesson") } else { label!("author-delete") };
    let note_label = label!("author-note", number = displayed_number);
    let swap_with = |other_index| click_handler(AuthorMsg::Swap(step_index, other_index), send);
    html! {
        <div class="step-form" role="group" aria-label={label!("author-step", number = displayed_number)}>
            if step.is_lesson() {
                { lesson::fields(step, lessons, &on_edit) }
            } else {
                { text_field(note_label, &step.note, |step, text| step.note = text) }
                <GoalField step={step.clone()} on_edit={on_edit.clone()} />
                <details>
                    <summary>{ label!("author-answers") }</summary>
                    if step.goal.is_empty() || !step.choices.is_empty() {
                        { choice_fields(step_index, step, send, on_effect) }
                    }
                    { text_field(label!("author-explanation"), &step.explanation, |step, text| step.explanation = text) }
                </details>
            }
            <p class="buttons small step-actions">
                if step_count > 1 {
                    <Button
                        kind={ButtonKind::Text}
                        size={ButtonSize::Small}
                        onclick={step_index.checked_sub(1).map(swap_with)}
                    >
                        { label!("author-up") }
                    </Button>
                    <Button
                        kind={ButtonKind::Text}
                        size={ButtonSize::Small}
                        onclick={(step_index + 1 < step_count).then(|| swap_with(step_index + 1))}
                    >
                        { label!("author-down") }
                    </Button>
                }
                <Button
                    kind={ButtonKind::Text}
                    size={ButtonSize::Small}
                    onclick={send.reform(move |_| AuthorMsg::Delete(step_index))}
                >
                    { delete_label }
                </Button>
                if !step.is_lesson() {
                    <Button
                        kind={ButtonKind::Text}
                        size={ButtonSize::Small}
                        onclick={send.reform(move |_| AuthorMsg::Recapture(step_index))}
                    >
                        { label!("author-recapture") }
                    </Button>
                }
            </p>
        </div>
    }
}
