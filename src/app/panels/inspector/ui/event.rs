//! Draws the two parts of the inspector that describe a message or a timeout: the table that compares the message with
//! its receiver's state, and the text that says how the node reacts and by which rule.

use crate::app::common::view::flights::message_of;
use crate::app::panels::inspector::view::comparison::Comparison;
use crate::app::panels::inspector::view::event::{EventView, When};
use crate::app::panels::rules::view::{AppliedRule, wording};
use crate::label;
use yew::prelude::*;

fn row(row: &Comparison) -> Html {
    let verdict = row.passed.map(|passed| if passed { ("✓", "rules-passed") } else { ("✗", "rules-failed") });
    html! {
        <tr class={classes!(row.is_deciding.then_some("deciding"))}>
            <th scope="row">{ row.name.clone() }</th>
            if row.own.is_empty() {
                <td colspan="2">{ row.sent.clone() }</td>
            } else {
                <td>{ row.sent.clone() }</td>
                <td>{ row.own.clone() }</td>
            }
            <td>
                if let Some((sign, name)) = verdict {
                    <span role="img" aria-label={label!(name)}>{ sign }</span>
                }
                if row.is_deciding {
                    <span class="spoken">{ label!("inspector-deciding") }</span>
                }
            </td>
        </tr>
    }
}

pub fn comparison(event: &EventView) -> Html {
    let [sent, own] = event.headings.clone();
    let own = if event.when == When::Pending { own } else { label!("inspector-before", node = own) };
    html! {
        if !event.rows.is_empty() {
            <table class="comparison">
                <thead><tr><td /><th scope="col">{ sent }</th><th scope="col">{ own }</th><td /></tr></thead>
                <tbody>{ for event.rows.iter().map(row) }</tbody>
            </table>
        }
    }
}

fn reason(reason: &AppliedRule) -> Html {
    let definition = match reason.rule.id {
        "raft-up-to-date" => Some(label!("inspector-raft-up-to-date")),
        "kraft-up-to-date" => Some(label!("inspector-kraft-up-to-date")),
        _ => None,
    };
    html! {
        <>
            { " " }{ wording(reason.rule) }{ " " }
            if let Some(definition) = definition {
                { definition }{ " " }
            }
            if !reason.values.is_empty() {
                { label!("inspector-values", values = reason.values.join("; ")) }{ " " }
            }
            <cite>{ reason.rule.source }</cite>
        </>
    }
}

pub fn effect(event: &EventView, names: &[String]) -> Html {
    let when = match (event.when, message_of(event.name)) {
        (When::Pending, _) if event.reaction.is_none() => return Html::default(),
        (When::Pending, Some(_)) => label!("inspector-if-delivered"),
        (When::Pending, None) => label!("inspector-if-run"),
        (When::Past(_), Some(_)) => label!("inspector-delivered"),
        (When::Past(number), None) => label!("inspector-event", event = number),
        (When::Dropped(_), _) => label!("inspector-dropped"),
    };
    html! {
        <>
            <span class={classes!("when", (event.when != When::Pending).then_some("past"))}>{ when }</span>{ " " }
            if let Some(reaction) = &event.reaction {
                <b>{ reaction.effect.plain(names) }</b>
                { for reaction.reason.iter().map(reason) }
                if let Some(departure) = &reaction.departure {
                    { " " }<b>{ departure.clone() }</b>
                }
                if let Some(evidence) = &reaction.evidence {
                    { " " }{ evidence.plain(names) }
                }
                if !reaction.changes.is_empty() {
                    { " " }<span class="changes">{ label!("inspector-changes", changes = reaction.changes.join(&label!("cause-semicolon"))) }</span>
                }
            }
        </>
    }
}
