//! The form fields for a cluster's settings.

use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::common::view::wording::language;
use crate::app::panels::new_cluster::model::settings::{Draft, Field, Kind, fields};
use yew::prelude::*;

/// One input for each setting, with its validation error.
pub fn settings_fields(draft: &Draft, shows_node_counts: bool, on_change: &Callback<Draft>) -> Html {
    let field_row = |(index, field): (usize, &'static Field)| {
        let (label, unit_or_hint) = language().setting(field.path);
        // The draft keeps every value as text: "true" or "false" for a checkbox, and the index of a selected option.
        let text = &draft.texts[index];
        let on_text = {
            let draft = draft.clone();
            on_change.reform(move |text: String| {
                let mut edited_draft = draft.clone();
                edited_draft.texts[index] = text;
                edited_draft
            })
        };
        let error = draft.error.as_ref().filter(|error| error.path == field.path);
        let is_number = matches!(field.kind, Kind::Number(..));
        let input = match field.kind {
            Kind::Number(..) | Kind::Seed => html! {
                <input
                    type="text"
                    inputmode="decimal"
                    autocomplete="off"
                    value={text.clone()}
                    oninput={on_text.reform(|event| input_value(&event))}
                    aria-invalid={error.is_some().to_string()}
                />
            },
            Kind::Tick(..) => {
                let is_checked = text == "true";
                html! {
                    <input
                        type="checkbox"
                        checked={is_checked}
                        onchange={on_text.reform(move |_| (!is_checked).to_string())}
                    />
                }
            }
            Kind::Choice(..) => {
                let options: std::rc::Rc<[String]> =
                    language().setting_choices(field.path).iter().map(|&option| option.to_owned()).collect();
                html! {
                    <Select
                        {options}
                        selected={text.parse::<usize>().unwrap_or(0)}
                        on_change={on_text.reform(|index: usize| index.to_string())}
                    />
                }
            }
        };
        html! {
            <label class="number">
                <span>
                    { label }
                    if !is_number && !unit_or_hint.is_empty() {
                        <small>{ unit_or_hint }</small>
                    }
                </span>
                { input }
                if is_number {
                    <span class="unit">{ unit_or_hint }</span>
                }
                if let Some(error) = error {
                    <span class="wrong" role="alert">{ language().wrong_input(error) }</span>
                }
            </label>
        }
    };
    let has_no_field = |path: &str| !fields(draft.family).any(|field| field.path == path);
    let general_error = draft.error.as_ref().filter(|error| has_no_field(&error.path));
    let is_shown = |path: &str| {
        shows_node_counts || !["replicas", "observers", "newcomers"].iter().any(|suffix| path.ends_with(suffix))
    };
    html! {
        <>
            { for fields(draft.family).enumerate().filter(|(_, field)| is_shown(field.path)).map(field_row) }
            if let Some(error) = general_error {
                <p class="wrong" role="alert">{ error.to_string() }</p>
            }
        </>
    }
}
