//! Several numeric fields that are applied together.

use super::button::Button;
use super::form::use_form;
use super::number_field::input_value;
use crate::app::common::model::fields::{format_number, read};
use crate::app::common::view::refusals::refusal_in_unit;
use crate::scenario::InputError;
use std::rc::Rc;
use yew::prelude::*;

/// A numeric field of the form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// The end of the path by which an error refers to it.
    pub name: &'static str,
    pub label: String,
    pub unit: &'static str,
    /// The initial value, in the stored unit.
    pub initial: u32,
    /// The number of stored units in one displayed unit: 1,000 for microseconds that are shown as milliseconds.
    pub scale: u32,
}

#[derive(Clone, PartialEq, Properties)]
pub struct NumberFormProps {
    pub fields: Rc<[Field]>,
    /// The captions of the buttons, each of which submits the form. Enter selects the first.
    pub buttons: Rc<[String]>,
    /// Validates the values, which are in their stored units.
    pub check: Callback<Rc<[u32]>, Result<(), InputError>>,
    /// Receives the index of the selected button and the values, if all of them are valid.
    pub on_set: Callback<(usize, Rc<[u32]>)>,
}

#[component]
pub fn NumberForm(props: &NumberFormProps) -> Html {
    let NumberFormProps { fields, buttons, check, on_set } = props;
    let form = use_form();
    let (field_texts, text_setters): (Vec<_>, Vec<_>) = fields
        .iter()
        .map(|field| form.resetting_field(&field.label, format_number(field.initial, field.scale)))
        .unzip();
    let error = use_state_eq(|| None::<InputError>);
    let submit = {
        let (field_texts, error, fields) = (field_texts.clone(), error.clone(), fields.clone());
        let (check, on_set) = (check.clone(), on_set.clone());
        Callback::from(move |button_index: usize| {
            let numbers: Result<Rc<[u32]>, _> =
                fields.iter().zip(&field_texts).map(|(field, text)| read(field.name, text, field.scale)).collect();
            match numbers.and_then(|numbers| check.emit(numbers.clone()).map(|()| numbers)) {
                Ok(numbers) => {
                    error.set(None);
                    on_set.emit((button_index, numbers));
                }
                Err(problem) => error.set(Some(problem)),
            }
        })
    };
    let onsubmit = submit.reform(|event: SubmitEvent| {
        event.prevent_default();
        0
    });
    let button = |(index, caption): (usize, &String)| {
        let onclick = (index > 0).then(|| submit.reform(move |_| index));
        html! { <Button submit={index == 0} {onclick}>{ caption.clone() }</Button> }
    };
    let wrong_field = error.as_ref().and_then(|error| fields.iter().find(|field| error.path.ends_with(field.name)));
    let error_text = error.as_ref().map(|error| match wrong_field {
        Some(field) => format!("{}: {}", field.label, refusal_in_unit(error, field.unit, field.scale)),
        None => error.to_string(),
    });
    let field = |(index, field): (usize, &Field)| {
        let oninput = text_setters[index].reform(|event: InputEvent| input_value(&event));
        let (label, unit) = (field.label.clone(), field.unit);
        let value = field_texts[index].clone();
        html! {
            <label class="number">
                <span>{ label }</span>
                <input
                    type="text"
                    inputmode="decimal"
                    autocomplete="off"
                    aria-invalid={(wrong_field == Some(field)).to_string()}
                    {value}
                    {oninput}
                />
                <span class="unit">{ unit }</span>
            </label>
        }
    };
    html! {
        <form {onsubmit}>
            { for fields.iter().enumerate().map(field) }
            if let Some(error_text) = error_text {
                <p class="wrong" role="alert">{ error_text }</p>
            }
            <p
                class="buttons"
            >
                { for buttons.iter().enumerate().map(button) }
            </p>
        </form>
    }
}
