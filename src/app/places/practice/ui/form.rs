//! The answer form.

use crate::app::places::practice::model::state::AnswerMsg;
use crate::app::places::practice::model::{Attempt, Control, Input, inputs};
use crate::label;
use web_sys::HtmlInputElement;
use yew::prelude::*;

fn input(attempt: &Attempt, index: usize, Input { label, control }: Input, on: &Callback<AnswerMsg>) -> Html {
    let (error, is_log, help_id) = (attempt.error(index), control == Control::Log, format!("help-{index}"));
    let is_invalid = error.is_some();
    let help = error.or_else(|| is_log.then(|| label!("practice-log-hint")));
    let described = help.is_some().then(|| help_id.clone());
    let options = |kind: &'static str, options: Vec<(u64, String)>| {
        let option = |(value, text): (u64, String)| {
            html! {
                <label class="card">
                    <input type={kind} name={format!("input-{index}")} checked={attempt.is_selected(index, value)}
                        aria-describedby={described.clone()} onchange={on.reform(move |_| AnswerMsg::Select(index, value))} />
                    { text }
                </label>
            }
        };
        html! { <fieldset><legend>{ label.clone() }</legend>{ for options.into_iter().map(option) }</fieldset> }
    };
    let oninput = on.reform(move |event: InputEvent| {
        AnswerMsg::Edit(index, event.target_unchecked_into::<HtmlInputElement>().value())
    });
    let control = match control {
        Control::OneOf(all) => options("radio", all),
        Control::SomeOf(all) => options("checkbox", all),
        Control::Number | Control::Log => html! {
            <label class="field">
                { label }
                // The numeric keypads of phones have no space.
                <input type="text" inputmode={if is_log { "text" } else { "numeric" }} autocomplete="off" {oninput}
                    value={attempt.draft(index).to_owned()} aria-invalid={is_invalid.to_string()} aria-describedby={described} />
            </label>
        },
    };
    html! {
        <div class={is_invalid.then_some("invalid")}>
            { control }
            if let Some(help) = help {
                <p id={help_id} class="note">{ help }</p>
            }
        </div>
    }
}

pub fn form(attempt: &Attempt, on: &Callback<AnswerMsg>) -> Html {
    let onsubmit = on.reform(|event: SubmitEvent| {
        event.prevent_default();
        AnswerMsg::Submit
    });
    html! {
        <form {onsubmit}>
            <h2>{ label!("practice-your-answer") }</h2>
            { for inputs(&attempt.problem).into_iter().enumerate().map(|(index, it)| input(attempt, index, it, on)) }
            <p class="do">
                <button type="submit" class="button primary">{ label!("practice-check") }</button>
                <button type="button" class="button" onclick={on.reform(|_| AnswerMsg::Next)}>{ label!("practice-skip") }</button>
            </p>
        </form>
    }
}
