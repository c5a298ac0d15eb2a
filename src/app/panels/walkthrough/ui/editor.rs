//! The walkthrough editor, and its controls beside the run.

use super::choices::choices;
use super::goal::GoalField;
use super::lesson;
use crate::app::common::ui::number_field::typed;
use crate::app::common::view::wording::language;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::documents::ui::{drafts, history};
use crate::app::panels::share::ui::downloads;
use crate::app::panels::walkthrough::model::editor::{Author, AuthorMsg};
use crate::app::panels::walkthrough::model::lessons::{minutes, range, suggestion, unit_of};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::ui::back;
use crate::label;
use crate::lesson::unit::Unit;
use crate::lesson::walkthrough::{CHOICES_MAX, NOTE_MAX, STEPS_MAX, Step, StepError, Walkthrough};
use crate::scenario::plain;
use yew::prelude::*;

/// A button that is disabled without a message. It stays focusable, so that moving a step to an end keeps the focus.
fn action(text: String, msg: Option<AuthorMsg>, on: &Callback<AuthorMsg>) -> Html {
    let is_disabled = msg.is_none().then_some("true");
    let onclick = msg.map(|msg| on.reform(move |_: MouseEvent| msg.clone()));
    html! { <button type="button" aria-disabled={is_disabled} {onclick}>{ text }</button> }
}

fn error(error: Option<StepError>) -> Html {
    let text = match error {
        Some(StepError::TooLong { length, limit }) => label!("author-too-long", length = length, limit = limit),
        Some(StepError::ChoiceCount) => label!("author-choice-count", limit = CHOICES_MAX),
        Some(StepError::NoSuchChoice) => label!("author-no-such-choice"),
        Some(StepError::GoalWithChoices) => label!("author-goal-with-choices"),
        None => return html! {},
    };
    html! { <p class="wrong" role="alert">{ text }</p> }
}

fn step_form(
    index: usize,
    step: &Step,
    count: usize,
    units: &[Unit],
    on: &Callback<AuthorMsg>,
    send: &Callback<Effect>,
) -> Html {
    let on_edit = on.reform(move |step| AuthorMsg::Edit(index, step));
    let field = |label: String, value: String, set: fn(&mut Step, String)| {
        let step = step.clone();
        let oninput = on.reform(move |event| {
            let mut step = step.clone();
            set(&mut step, typed(&event));
            AuthorMsg::Edit(index, step)
        });
        html! { <label class="field">{ label }<textarea rows="2" dir="auto" {value} {oninput} /></label> }
    };
    html! {
        <div class="step-form" role="group" aria-label={label!("author-step", number = index + 1)}>
            if step.is_lesson() {
                { lesson::fields(step, units, &on_edit) }
            } else {
                { field(label!("author-note", number = index + 1), step.note.clone(), |step, text| step.note = text) }
                <GoalField step={step.clone()} {on_edit} />
                <details>
                    <summary>{ label!("author-answers") }</summary>
                    if step.goal.is_empty() || !step.choices.is_empty() { { choices(index, step, on, send) } }
                    { field(label!("author-explanation"), step.explanation.clone(), |step, text| step.explanation = text) }
                </details>
            }
            <p class="buttons small">
                { action(label!("author-up"), index.checked_sub(1).map(|to| AuthorMsg::Swap(index, to)), on) }
                { action(label!("author-down"), (index + 1 < count).then_some(AuthorMsg::Swap(index, index + 1)), on) }
                { action(label!("author-delete"), Some(AuthorMsg::Delete(index)), on) }
                if !step.is_lesson() { { action(label!("author-recapture"), Some(AuthorMsg::Recapture(index)), on) } }
            </p>
        </div>
    }
}

/// A step's line in the list: its note and its time, or its lesson and its chapters.
fn summary(step: &Step, units: &[Unit]) -> (String, String) {
    if let Some(unit) = unit_of(step, units) {
        let [first, last] = range(step, unit);
        return (
            unit.words.title.clone(),
            label!("author-chapters", first = first, last = last, count = unit.step_count()),
        );
    }
    let time = step.run().map(|run| language().time(run.playhead_us)).unwrap_or_default();
    (plain(if step.is_lesson() { &step.lesson } else { &step.note }, 60), time)
}

/// Names a draft in the list.
fn name(draft: &Walkthrough) -> String {
    let mut texts = [&draft.title].into_iter().chain(draft.steps.iter().map(|step| &step.note));
    let title = texts.find(|text| !text.trim().is_empty()).map_or_else(|| label!("walkthrough"), |it| plain(it, 60));
    label!("author-draft-name", title = title, count = draft.steps.len())
}

pub fn panel(
    author: &Author,
    units: &[Unit],
    send: &Callback<Effect>,
    on: &Callback<AuthorMsg>,
    on_document: &Callback<DocumentMsg>,
) -> Html {
    let (draft, file) = (&author.draft, author.draft.clone());
    let item = |(index, step): (usize, &Step)| {
        let (text, extent) = summary(step, units);
        html! {
            <li>
                <button type="button" aria-current={(index == author.selected).then_some("step")}
                    onclick={on.reform(move |_| AuthorMsg::Select(index))}>
                    <b>{ index + 1 }</b>{ " " }<span>{ text }</span>{ " " }<small>{ extent }</small>
                </button>
                { error(step.error()) }
            </li>
        }
    };
    let is_valid = !draft.steps.is_empty()
        && draft.title_error().is_none()
        && draft.steps.iter().all(|step| step.error().is_none());
    html! {
        <section class="author" aria-label={label!("walkthrough")}>
            { back(send) }
            <h1 class="headline" tabindex="-1">{ label!("walkthrough") }</h1>
            if draft.steps.is_empty() {
                <p class="note">{ label!("author-help") }</p>
            }
            if author.is_unsaved {
                <p class="wrong" role="alert">{ label!("author-unsaved") }</p>
            }
            <ol class="steps">{ for draft.steps.iter().enumerate().map(item) }</ol>
            if let count @ 1.. = minutes(draft, units) {
                <p class="note duration">{ label!("author-minutes", count = count) }</p>
            }
            if let Some(step) = draft.steps.get(author.selected) {
                { step_form(author.selected, step, draft.steps.len(), units, on, send) }
            }
            <p class="buttons main-actions">
                { action(label!("author-add"), Some(AuthorMsg::Add), on) }
                { action(label!("author-include"), suggestion(draft, units).map(AuthorMsg::Include), on) }
                { action(label!("author-preview"), is_valid.then_some(AuthorMsg::Preview), on) }
                <button type="button" disabled={!is_valid} onclick={send.reform(|_| Effect::Toggle(Overlay::Share))}>
                    { label!("author-link") }
                </button>
            </p>
            <p class="buttons">
                <button type="button" disabled={draft.steps.is_empty()} onclick={move |_| downloads::walkthrough(&file)}>
                    { label!("author-download") }
                </button>
                { history(&author.stored, on_document) }
            </p>
            <label class="field">
                { label!("share-title") }
                <input type="text" autocomplete="off" value={draft.title.clone()}
                    oninput={on.reform(|event| AuthorMsg::Title(typed(&event)))} />
            </label>
            { error(draft.title_error()) }
            <p class="note">{ label!("author-limits", steps = STEPS_MAX, characters = NOTE_MAX) }</p>
            <h2>{ label!("draft-list") }</h2>
            { drafts(&author.stored, name, action(label!("author-close"), Some(AuthorMsg::Close), on), on_document) }
        </section>
    }
}

/// `can_add` is false while the draft is previewed.
pub fn author_bar(author: &Author, can_add: bool, on: &Callback<AuthorMsg>) -> Html {
    html! {
        <p class="buttons small author-bar" role="group" aria-label={label!("walkthrough")}>
            if can_add {
                { action(label!("author-add"), Some(AuthorMsg::Add), on) }
            }
            { action(label!("author-edit", count = author.draft.steps.len()), Some(AuthorMsg::Open), on) }
        </p>
    }
}
