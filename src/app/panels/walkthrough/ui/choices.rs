//! The fields for a multiple-choice question in the [walkthrough](crate::app::panels::walkthrough) editor: one row for
//! each choice, with a radio button for the correct one. Without a correct choice, the question is a poll.

use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::clipboard::pasted_text;
use crate::app::common::ui::number_field::input_value;
use crate::app::panels::walkthrough::model::choices::{ChoiceEdit, field_count};
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::lesson::walkthrough::{CHOICES_MAX, Step};
use yew::prelude::*;

fn focus_choice(at: usize) {
    browser::focus_first(&format!("#choice-{at}"));
}

pub fn choices(step_index: usize, step: &Step, send: &Callback<AuthorMsg>, on_effect: &Callback<Effect>) -> Html {
    let edited = step.clone();
    let (send, on_effect) = (send.clone(), on_effect.clone());
    let on_edit = Callback::from(move |edit: ChoiceEdit| match edit.apply(&edited) {
        Some(step) => send.emit(AuthorMsg::Edit(step_index, step)),
        None => on_effect.emit(Effect::rejection(label!("author-choice-count", limit = CHOICES_MAX))),
    });
    // The radio button that marks a choice as correct. Without an index, it makes the question a poll.
    let radio = |correct_index: Option<usize>, label: Option<String>| {
        html! {
            <input
                type="radio"
                name="correct-choice"
                aria-label={label}
                checked={step.right == correct_index}
                onchange={on_edit.reform(move |_| ChoiceEdit::Mark(correct_index))}
            />
        }
    };
    let row = |at: usize| {
        // A row beyond the stored choices is an empty field for a new one.
        let (number, exists) = (at + 1, at < step.choices.len());
        // Without an edit, the button is disabled. A click moves the focus to the row `next_focus`.
        let button = |sign: &str, label: String, edit: Option<ChoiceEdit>, next_focus: usize| {
            let onclick = edit.map(|edit| {
                on_edit.reform(move |_: MouseEvent| {
                    focus_choice(next_focus);
                    edit.clone()
                })
            });
            html! { <Button kind={ButtonKind::Quiet} title={label.clone()} {label} {onclick}>{ sign }</Button> }
        };
        // Several pasted lines become several choices. A single line is left to the browser.
        let onpaste = on_edit.filter_reform(move |event: Event| {
            let text = pasted_text(&event).filter(|text| text.trim().contains(['\n', '\r']))?;
            event.prevent_default();
            Some(ChoiceEdit::Paste(at, text))
        });
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() {
                focus_choice(at + 1);
            }
        };
        let above = at.checked_sub(1).filter(|_| exists);
        let (move_up, remove) = (above.map(|to| ChoiceEdit::Swap(at, to)), exists.then_some(ChoiceEdit::Remove(at)));
        let focus_after_removal = at.min(step.choices.len().saturating_sub(1));
        html! {
            <div key={at} class="choice-row">
                { radio(Some(at), Some(label!("author-choice-correct", number = number))) }
                <input
                    id={format!("choice-{at}")}
                    type="text"
                    dir="auto"
                    autocomplete="off"
                    aria-label={label!("author-choice", number = number)}
                    placeholder={label!("author-choice", number = number)}
                    value={step.choices.get(at).cloned().unwrap_or_default()}
                    {onkeydown}
                    onpaste={move |event| { onpaste.emit(event); }}
                    oninput={on_edit.reform(move |event| ChoiceEdit::Write(at, input_value(&event)))}
                />
                { button("↑", label!("author-choice-up", number = number), move_up, above.unwrap_or(0)) }
                { button("×", label!("author-choice-remove", number = number), remove, focus_after_removal) }
            </div>
        }
    };
    html! {
        <fieldset class="field">
            <legend>{ label!("author-choices") }</legend>
            <div>{ for (0..field_count(step)).map(row) }</div>
            <label class="choice-row">{ radio(None, None) }{ label!("author-poll") }</label>
        </fieldset>
    }
}
