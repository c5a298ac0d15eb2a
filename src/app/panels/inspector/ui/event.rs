//! Draws the two parts of the inspector that describe a message or a timeout: the table that compares the message with
//! its receiver's state, and the text that says how the node reacts and by which rule.

use crate::app::panels::inspector::view::comparison::Comparison;
use crate::app::panels::inspector::view::event::{EventStatus, EventView};
use crate::app::panels::rules::view::AppliedRule;
use crate::label;
use crate::report::flights::message_of;
use yew::prelude::*;

fn comparison_row(comparison: &Comparison) -> Html {
    let sign_and_label =
        comparison.passed.map(|passed| if passed { ("✓", "rules-passed") } else { ("✗", "rules-failed") });
    html! {
        <tr class={classes!(comparison.is_deciding.then_some("deciding"))}>
            <th scope="row">{ comparison.name.clone() }</th>
            if comparison.receiver_value.is_empty() {
                <td colspan="2">{ comparison.message_value.clone() }</td>
            } else {
                <td>{ comparison.message_value.clone() }</td>
                <td>{ comparison.receiver_value.clone() }</td>
            }
            <td>
                if let Some((sign, label_id)) = sign_and_label {
                    <span role="img" aria-label={label!(label_id)}>{ sign }</span>
                }
                if comparison.is_deciding {
                    <span class="spoken">{ label!("inspector-deciding") }</span>
                }
            </td>
        </tr>
    }
}

pub fn comparison_table(event: &EventView) -> Html {
    let [message_heading, receiver_heading] = event.headings.clone();
    let receiver_heading = if event.event_status == EventStatus::Pending {
        receiver_heading
    } else {
        label!("inspector-before", node = receiver_heading)
    };
    html! {
        if !event.rows.is_empty() {
            <table class="comparison">
                <thead>
                    <tr>
                        <td />
                        <th scope="col">{ message_heading }</th>
                        <th scope="col">{ receiver_heading }</th>
                        <td />
                    </tr>
                </thead>
                <tbody>{ for event.rows.iter().map(comparison_row) }</tbody>
            </table>
        }
    }
}

/// The wording of the rule, the values that it compared, and its source. The term "up to date" gets its definition.
fn deciding_rule_text(applied_rule: &AppliedRule, wording: &str) -> Html {
    let definition = match applied_rule.rule.id {
        "raft-up-to-date" => Some(label!("inspector-raft-up-to-date")),
        "kraft-up-to-date" => Some(label!("inspector-kraft-up-to-date")),
        _ => None,
    };
    html! {
        <>
            { " " }
            { wording }
            { " " }
            if let Some(definition) = definition {
                { definition }
                { " " }
            }
            if !applied_rule.values.is_empty() {
                { label!("inspector-values", values = applied_rule.values.join("; ")) }
                { " " }
            }
            <cite>{ applied_rule.rule.source }</cite>
        </>
    }
}

/// Says whether the event has happened, what the node does in it and by which rule, and what changes at the node.
pub fn reaction_text(event: &EventView, node_names: &[String]) -> Html {
    let status_text = match (event.event_status, message_of(event.name)) {
        (EventStatus::Pending, _) if event.reaction.is_none() => return Html::default(),
        (EventStatus::Pending, Some(_)) => label!("inspector-if-delivered"),
        (EventStatus::Pending, None) => label!("inspector-if-run"),
        (EventStatus::Past(_), Some(_)) => label!("inspector-delivered"),
        (EventStatus::Past(event_number), None) => label!("inspector-event", event = event_number),
        (EventStatus::Dropped(_), _) => label!("inspector-dropped"),
    };
    html! {
        <>
            <span class={classes!("when", (event.event_status != EventStatus::Pending).then_some("past"))}>
                { status_text }
            </span>
            { " " }
            if let Some(reaction) = &event.reaction {
                <b>{ reaction.effect.plain(node_names) }</b>
                { for reaction.deciding_rule.iter().map(|rule| deciding_rule_text(rule, &reaction.deciding_wording)) }
                if let Some(standard_behaviour) = &reaction.standard_behaviour {
                    { " " }
                    <b>{ standard_behaviour.clone() }</b>
                }
                if let Some(evidence) = &reaction.commit_evidence {
                    { " " }
                    { evidence.plain(node_names) }
                }
                if !reaction.changes.is_empty() {
                    { " " }
                    <span class="changes">
                        { label!("inspector-changes", changes = reaction.changes.join(&label!("cause-semicolon"))) }
                    </span>
                }
            }
        </>
    }
}
