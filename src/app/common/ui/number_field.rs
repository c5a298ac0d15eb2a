//! A numeric field with a button that applies it.

use crate::app::common::model::fields::{read, shown};
use crate::app::common::view::wording::language;
use crate::label;
use yew::prelude::*;

/// What somebody typed into a field.
pub fn typed(event: &InputEvent) -> String {
    event.target_unchecked_into::<web_sys::HtmlInputElement>().value()
}

#[derive(Clone, PartialEq, Properties)]
pub struct NumberProps {
    pub label: String,
    pub unit: &'static str,
    /// What stands there at first, in the smallest unit.
    pub first: u32,
    /// How many of the smallest unit are one of those that people type.
    pub scale: u32,
    pub on_set: Callback<u32>,
}

/// The field keeps what was typed until it is used; what is no number is said beside it, and nothing happens.
#[component]
pub fn Number(props: &NumberProps) -> Html {
    let NumberProps { label, unit, first, scale, on_set } = props;
    let text = use_state_eq(|| shown(*first, *scale));
    let error = use_state_eq(|| None::<String>);
    let submit = {
        let (text, error, on_set, label, scale) = (text.clone(), error.clone(), on_set.clone(), label.clone(), *scale);
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match read(&label, &text, scale) {
                Ok(number) => {
                    error.set(None);
                    on_set.emit(number);
                }
                Err(wrong) => error.set(Some(language().wrong_input(&wrong))),
            }
        })
    };
    let input = {
        let text = text.clone();
        Callback::from(move |event: InputEvent| text.set(typed(&event)))
    };
    html! {
        <form class="number" onsubmit={submit}>
            <label>
                <span>{ label.clone() }</span>
                <input type="text" inputmode="decimal" autocomplete="off" value={(*text).clone()} oninput={input} aria-invalid={error.is_some().to_string()} />
                <span class="unit">{ *unit }</span>
            </label>
            <button class="button" type="submit" aria-label={format!("{}: {label}", label!("details-set"))}>{ label!("details-set") }</button>
            if let Some(error) = &*error {
                <p class="wrong" role="alert">{ error.clone() }</p>
            }
        </form>
    }
}
