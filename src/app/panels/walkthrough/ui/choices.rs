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

fn focus_choice(choice_index: usize) {
    browser::focus_first(&format!("#choice-{choice_index}"));
}

pub fn choice_fields(step_index: usize, step: &Step, send: &Callback<AuthorMsg>, on_effect: &Callback<Effect>) -> Html {
    let current_step = step.clone();
    let (send, on_effect) = (send.clone(), on_effect.clone());
    let on_edit = Callback::from(move |edit: ChoiceEdit| match edit.apply(&current_step) {
        Some(step) => send.emit(AuthorMsg::Edit(step_index, step)),
        None => on_effect.emit(Effect::rejection(label!("author-choice-count", limit = CHOICES_MAX))),
    });
    // The radio button that marks a choice as correct. Without an index, it makes the question a poll.
    let radio_button = |correct_index: Option<usize>, label: Option<String>| {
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
    let choice_row = |choice_index: usize| {
        // A row beyond the stored choices is an empty field for a new one.
        let (number, exists) = (choice_index + 1, choice_index < step.choices.len());
        // Without an edit, the button is disabled. A click moves the focus to the row `next_focus`.
        let button = |symbol: &str, label: String, edit: Option<ChoiceEdit>, next_focus: usize| {
            let onclick = edit.map(|edit| {
                on_edit.reform(move |_: MouseEvent| {
                    focus_choice(next_focus);
                    edit.clone()
                })
            });
            html! { <Button kind={ButtonKind::Quiet} title={label.clone()} {label} {onclick}>{ symbol }</Button> }
        };
        // Several pasted lines become several choices. A single line is left to the browser.
        let onpaste = on_edit.filter_reform(move |event: Event| {
            let text = pasted_text(&event).filter(|text| text.trim().contains(['\n', '\r']))?;
            event.prevent_default();
            Some(ChoiceEdit::Paste(choice_index, text))
        });
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() {
                focus_choice(choice_index + 1);
            }
        };
        let index_above = choice_index.checked_sub(1).filter(|_| exists);
        let (move_up, remove) = (
            index_above.map(|to| ChoiceEdit::Swap(choice_index, to)),
            exists.then_some(ChoiceEdit::Remove(choice_index)),
        );
        let focus_after_removal = choice_index.min(step.choices.len().saturating_sub(1));
        html! {
            <div key={choice_index} class="choice-row">
                { radio_button(Some(choice_index), Some(label!("author-choice-correct", number = number))) }
                <input
                    id={format!("choice-{choice_index}")}
                    type="text"
                    dir="auto"
                    autocomplete="off"
                    aria-label={label!("author-choice", number = number)}
                    placeholder={label!("author-choice", number = number)}
                    value={step.choices.get(choice_index).cloned().unwrap_or_default()}
                    {onkeydown}
                    onpaste={move |event| { onpaste.emit(event); }}
                    oninput={on_edit.reform(move |event| ChoiceEdit::Write(choice_index, input_value(&event)))}
                />
                { button("↑", label!("author-choice-up", number = number), move_up, index_above.unwrap_or(0)) }
                { button("×", label!("author-choice-remove", number = number), remove, focus_after_removal) }
            </div>
        }
    };
    html! {
        <fieldset class="field">
            <legend>{ label!("author-choices") }</legend>
            <div>{ for (0..field_count(step)).map(choice_row) }</div>
            <label class="choice-row">{ radio_button(None, None) }{ label!("author-poll") }</label>
        </fieldset>
    }
}
