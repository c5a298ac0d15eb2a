//! The form fields for a cluster's settings.

use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::common::view::wording::language;
use crate::app::panels::new_cluster::model::settings::{Draft, Kind, fields};
use yew::prelude::*;

/// One input for each setting, with its validation error. `with_nodes` includes the numbers of nodes and non-voters.
pub fn settings(draft: &Draft, with_nodes: bool, on_change: &Callback<Draft>) -> Html {
    let field = |(place, field): (usize, &'static crate::app::panels::new_cluster::model::settings::Field)| {
        let (label, unit) = language().setting(field.path);
        let text = &draft.texts[place];
        let put = {
            let draft = draft.clone();
            on_change.reform(move |text: String| {
                let mut next = draft.clone();
                next.texts[place] = text;
                next
            })
        };
        let error = draft.error.as_ref().filter(|error| error.path == field.path);
        let is_number = matches!(field.kind, Kind::Number(..));
        let input = match field.kind {
            Kind::Number(..) | Kind::Seed => html! {
                <input type="text" inputmode="decimal" autocomplete="off" value={text.clone()} oninput={put.reform(|event| input_value(&event))}
                    aria-invalid={error.is_some().to_string()} />
            },
            Kind::Tick(..) => {
                let is_on = text == "true";
                html! { <input type="checkbox" checked={is_on} onchange={put.reform(move |_| (!is_on).to_string())} /> }
            }
            Kind::Choice(..) => {
                let options: std::rc::Rc<[String]> =
                    language().setting_choices(field.path).iter().map(|&it| it.to_owned()).collect();
                html! { <Select {options} selected={text.parse::<usize>().unwrap_or(0)} on_change={put.reform(|it: usize| it.to_string())} /> }
            }
        };
        html! {
            <label class="number">
                <span>{ label }if !is_number && !unit.is_empty() { <small>{ unit }</small> }</span>
                { input }
                if is_number { <span class="unit">{ unit }</span> }
                if let Some(error) = error {
                    <span class="wrong" role="alert">{ language().wrong_input(error) }</span>
                }
            </label>
        }
    };
    let is_elsewhere = |path: &str| !fields(draft.family).any(|field| field.path == path);
    let other = draft.error.as_ref().filter(|error| is_elsewhere(&error.path));
    let is_shown =
        |path: &str| with_nodes || !["replicas", "observers", "newcomers"].iter().any(|name| path.ends_with(name));
    html! {
        <>
            { for fields(draft.family).enumerate().filter(|(_, it)| is_shown(it.path)).map(field) }
            if let Some(error) = other {
                <p class="wrong" role="alert">{ error.to_string() }</p>
            }
        </>
    }
}
