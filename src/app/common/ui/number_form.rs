//! Several numeric fields that are applied together.

use super::button::Button;
use super::form::use_form;
use super::number_field::{input_value, parse_field};
use crate::app::common::model::fields::format_number;
use std::rc::Rc;
use yew::prelude::*;

/// A numeric field of the form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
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
    /// The captions of the buttons, each of which submits the form.
    pub buttons: Rc<[String]>,
    /// The maximum of every field, in its stored unit.
    #[prop_or_default]
    pub max: Option<u32>,
    /// Receives the index of the selected button and the values, if all of them are valid.
    pub on_set: Callback<(usize, Rc<[u32]>)>,
}

#[component]
pub fn NumberForm(props: &NumberFormProps) -> Html {
    let NumberFormProps { fields, buttons, max, on_set } = props;
    let form = use_form();
    let (field_texts, text_setters): (Vec<_>, Vec<_>) = fields
        .iter()
        .map(|field| form.resetting_field(&field.label, format_number(field.initial, field.scale)))
        .unzip();
    let error = use_state_eq(|| None::<String>);
    let button = |(index, caption): (usize, &String)| {
        let (field_texts, error, fields, on_set) = (field_texts.clone(), error.clone(), fields.clone(), on_set.clone());
        let max = *max;
        let submit = Callback::from(move |_: MouseEvent| {
            let numbers = fields.iter().zip(field_texts.iter()).map(|(field, text)| {
                parse_field(&field.label, text, field.scale, field.unit, max)
                    .map_err(|problem| format!("{}: {problem}", field.label))
            });
            match numbers.collect::<Result<Rc<[u32]>, _>>() {
                Ok(numbers) => {
                    error.set(None);
                    on_set.emit((index, numbers));
                }
                Err(problem) => error.set(Some(problem)),
            }
        });
        html! { <Button onclick={submit}>{ caption.clone() }</Button> }
    };
    let field = |(index, field): (usize, &Field)| {
        let oninput = text_setters[index].reform(|event: InputEvent| input_value(&event));
        let (label, unit) = (field.label.clone(), field.unit);
        let value = field_texts[index].clone();
        html! {
            <label class="number">
                <span>{ label }</span>
                <input type="text" inputmode="decimal" autocomplete="off" {value} {oninput} />
                <span class="unit">{ unit }</span>
            </label>
        }
    };
    html! {
        <div>
            { for fields.iter().enumerate().map(field) }
            if let Some(error) = &*error {
                <p class="wrong" role="alert">{ error.clone() }</p>
            }
            <p
                class="buttons"
            >
                { for buttons.iter().enumerate().map(button) }
            </p>
        </div>
    }
}
