//! The form for the selected step of a [walkthrough](crate::app::panels::walkthrough): its note, goal and answers, or
//! the lesson that it includes, and the buttons that move or delete it.

use super::choices::choices;
use super::goal::GoalField;
use super::lesson;
use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::number_field::input_value;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::lesson::unit::Unit;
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
    (index, number): (usize, usize),
    step: &Step,
    step_count: usize,
    lessons: &[Unit],
    send: &Callback<AuthorMsg>,
    on_effect: &Callback<Effect>,
) -> Html {
    let on_edit = send.reform(move |step| AuthorMsg::Edit(index, step));
    let field = |label: String, value: &str, set: fn(&mut Step, String)| {
        let step = step.clone();
        let oninput = send.reform(move |event| {
            let mut step = step.clone();
            set(&mut step, input_value(&event));
            AuthorMsg::Edit(index, step)
        });
        html! {
            <label class="field">
                { label }
                <textarea rows="2" dir="auto" value={value.to_owned()} {oninput} />
            </label>
        }
    };
    let delete_label = if step.is_lesson() { label!("author-delete-lesson") } else { label!("author-delete") };
    html! {
        <div class="step-form" role="group" aria-label={label!("author-step", number = number)}>
            if step.is_lesson() {
                { lesson::fields(step, lessons, &on_edit) }
            } else {
                { field(label!("author-note", number = number), &step.note, |step, text| step.note = text) }
                <GoalField step={step.clone()} {on_edit} />
                <details>
                    <summary>{ label!("author-answers") }</summary>
                    if step.goal.is_empty() || !step.choices.is_empty() {
                        { choices(index, step, send, on_effect) }
                    }
                    { field(label!("author-explanation"), &step.explanation, |step, text| step.explanation = text) }
                </details>
            }
            <p class="buttons small">
                <Button
                    size={ButtonSize::Small}
                    onclick={index.checked_sub(1).map(|to| click_handler(AuthorMsg::Swap(index, to), send))}
                >
                    { label!("author-up") }
                </Button>
                <Button
                    size={ButtonSize::Small}
                    onclick={(index + 1 < step_count).then(|| click_handler(AuthorMsg::Swap(index, index + 1), send))}
                >
                    { label!("author-down") }
                </Button>
                <Button size={ButtonSize::Small} onclick={send.reform(move |_| AuthorMsg::Delete(index))}>
                    { delete_label }
                </Button>
                if !step.is_lesson() {
                    <Button size={ButtonSize::Small} onclick={send.reform(move |_| AuthorMsg::Recapture(index))}>
                        { label!("author-recapture") }
                    </Button>
                }
            </p>
        </div>
    }
}
