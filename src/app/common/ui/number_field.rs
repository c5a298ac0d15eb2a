//! A numeric field with a button that applies it.

use super::button::Button;
use super::form::use_form;
use crate::app::common::model::fields::{format_number, read};
use crate::app::common::view::refusals::refusal_in_unit;
use crate::label;
use crate::scenario::InputError;
use yew::prelude::*;

/// The current text of the input element that fired an event.
pub fn input_value(event: &InputEvent) -> String {
    event.target_unchecked_into::<web_sys::HtmlInputElement>().value()
}

#[derive(Clone, PartialEq, Properties)]
pub struct NumberProps {
    pub label: String,
    pub unit: &'static str,
    /// The initial value, in the stored unit.
    pub initial: u32,
    /// The number of stored units in one displayed unit.
    pub scale: u32,
    /// Validates a value in the stored unit.
    pub check: Callback<u32, Result<(), InputError>>,
    pub on_set: Callback<u32>,
}

/// The field keeps its text until it is submitted. Invalid input shows an error beside it, and is not applied.
#[component]
pub fn Number(props: &NumberProps) -> Html {
    let NumberProps { label, unit, initial, scale, check, on_set } = props;
    let (text, on_text) = use_form().resetting_field(label, format_number(*initial, *scale));
    let error = use_state_eq(|| None::<String>);
    let on_submit = {
        let (text, error, on_set, label, scale) = (text.clone(), error.clone(), on_set.clone(), label.clone(), *scale);
        let (unit, check) = (*unit, check.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match read(&label, &text, scale).and_then(|number| check.emit(number).map(|()| number)) {
                Ok(number) => {
                    error.set(None);
                    on_set.emit(number);
                }
                Err(problem) => error.set(Some(refusal_in_unit(&problem, unit, scale))),
            }
        })
    };
    let on_input = on_text.reform(|event: InputEvent| input_value(&event));
    html! {
        <form class="number" onsubmit={on_submit}>
            <label>
                <span>{ label.clone() }</span>
                <input
                    type="text"
                    inputmode="decimal"
                    autocomplete="off"
                    value={text}
                    oninput={on_input}
                    aria-invalid={error.is_some().to_string()}
                />
                <span class="unit">{ *unit }</span>
            </label>
            <Button submit=true label={format!("{}: {label}", label!("details-set"))}>{ label!("details-set") }</Button>
            if let Some(error) = &*error {
                <p class="wrong" role="alert">{ error.clone() }</p>
            }
        </form>
    }
}
