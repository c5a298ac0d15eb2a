//! Draws the [`Details`] that the inspector's *More* button unfolds: further actions on the selected node, message,
//! link or client, followed by its fields and tables.

use super::link_conditions::link_conditions_form;
use crate::app::common::model::fields::check_command;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::number_field::Number;
use crate::app::panels::inspector::model::details::{self, ButtonAction, Details, Purpose, Table};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::label;
use yew::prelude::*;

/// A [`Purpose`] says which parameter a numeric field sets.
fn label_and_unit(purpose: Purpose) -> (String, &'static str) {
    match purpose {
        Purpose::Delay(_) => (label!("details-delay"), "ms"),
        Purpose::Duplicate(..) => (label!("details-duplicate-after"), "ms"),
        Purpose::Clock(_) => (label!("details-clock-rate"), "%"),
        Purpose::WriteInterval(_) => (label!("details-write-interval"), "ms"),
        Purpose::StaggerTimeouts => (label!("details-stagger-timeouts"), "ms"),
        Purpose::Postpone(_) => (label!("details-delay-timer"), "ms"),
    }
}

/// A numeric field that applies its value as a command.
pub fn command_field(purpose: Purpose, on_effect: &Callback<Effect>) -> Html {
    // `scale` converts the displayed unit to the command's, such as 1,000 for milliseconds to microseconds.
    let ((label, unit), (initial_value, scale)) = (label_and_unit(purpose), purpose.first());
    let on_set = on_effect.reform(move |number: u32| Effect::perform([purpose.command(number)]));
    let check = move |number| check_command(&purpose.command(number));
    html! { <Number {label} {unit} initial={initial_value} {scale} {check} {on_set} /> }
}

fn action_button(button: &details::Button, kind: ButtonKind, on_effect: &Callback<Effect>) -> Html {
    let effect = match button.action.clone() {
        ButtonAction::Perform(commands) => Effect::perform(commands),
        ButtonAction::Playback(msg) => Effect::Playback(msg),
        ButtonAction::Inspect(subject) => Effect::Toggle(Overlay::Details(subject)),
    };
    html! { <Button {kind} onclick={on_effect.reform(move |_| effect.clone())}>{ button.text.clone() }</Button> }
}

fn table(table: &Table) -> Html {
    let cell = |(column_index, text): (usize, &String)| {
        if column_index == 0 {
            html! { <th scope="row">{ text.clone() }</th> }
        } else {
            html! { <td>{ text.clone() }</td> }
        }
    };
    html! {
        <table class="data-table">
            <caption>{ table.caption.clone() }</caption>
            <thead>
                <tr>{ for table.headings.iter().map(|heading| html! { <th scope="col">{ heading.clone() }</th> }) }</tr>
            </thead>
            <tbody>
                { for table.rows.iter().map(|row| html! { <tr>{ for row.iter().enumerate().map(cell) }</tr> }) }
            </tbody>
        </table>
    }
}

pub fn details(details: &Details, on_effect: &Callback<Effect>) -> Html {
    let rows = details.rows.iter().map(|row| {
        html! {
            <>
                <dt>{ row.name }</dt>
                <dd class={row.is_changed.then_some("changed")}>{ row.value.clone() }</dd>
            </>
        }
    });
    let button_row = |actions: &[details::Button]| {
        html! {
            <p class="buttons">
                { for actions.iter().map(|button| action_button(button, ButtonKind::Secondary, on_effect)) }
            </p>
        }
    };
    let list_item = |button| html! { <li>{ action_button(button, ButtonKind::Text, on_effect) }</li> };
    html! {
        <div class="details">
            { button_row(&details.actions) }
            { for details.numbers.iter().map(|&purpose| command_field(purpose, on_effect)) }
            if !details.rows.is_empty() {
                <dl class="detail-rows">{ for rows }</dl>
            }
            if let Some(list) = &details.list {
                <h3>{ list.heading }</h3>
                <ol class="queue">{ for list.buttons.iter().map(list_item) }</ol>
                if !list.note.is_empty() {
                    <p class="note">{ list.note.clone() }</p>
                }
            }
            { for details.tables.iter().map(table) }
            if let Some((from, to, conditions)) = details.conditions {
                { link_conditions_form(Some((from, to)), &conditions, &on_effect.reform(Effect::perform)) }
            }
            if !details.links.is_empty() {
                <h3>{ label!("details-links") }</h3>
                { button_row(&details.links) }
            }
        </div>
    }
}
