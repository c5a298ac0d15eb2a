//! The *Next events* list, in which the user selects a pending delivery or timeout and can run it at once. The buttons
//! above it deliver or drop many messages together.

use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::ui::controls::{click_handler, scroll_into_view};
use crate::app::common::view::flights::message_of;
use crate::app::panels::events::view::rows::NextEvent;
use crate::app::stage::playback::model::bulk::{Bulk, Scope};
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::raft::ReplicaId;
use crate::sim::{EventName, FlightName};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct BulkProps {
    pub nodes: Vec<(ReplicaId, String)>,
    pub send: Callback<Bulk>,
}

#[component]
pub fn BulkActions(BulkProps { nodes, send }: &BulkProps) -> Html {
    let is_open = use_state_eq(|| false);
    let toggle = Callback::from({
        let is_open = is_open.clone();
        move |_| is_open.set(!*is_open)
    });
    let node_button_row = |action_label: String, action_for_node: fn(ReplicaId) -> Bulk| {
        let button = |(id, name): &(ReplicaId, String)| {
            html! {
                <Button
                    size={ButtonSize::Small}
                    label={format!("{action_label} {name}")}
                    onclick={click_handler(action_for_node(*id), send)}
                >
                    { name.clone() }
                </Button>
            }
        };
        html! {
            <p class="buttons small">
                <span>{ action_label.clone() }</span>
                { for nodes.iter().map(button) }
            </p>
        }
    };
    html! {
        <>
            <p class="buttons small">
                <Button size={ButtonSize::Small} onclick={click_handler(Bulk::Deliver(Scope::All), send)}>
                    { label!("bulk-deliver") }
                </Button>
                <Button
                    size={ButtonSize::Small}
                    title={label!("bulk-idle-hint")}
                    onclick={click_handler(Bulk::DeliverUntilIdle, send)}
                >
                    { label!("bulk-idle") }
                </Button>
                <Button size={ButtonSize::Small} onclick={click_handler(Bulk::Drop(Scope::All), send)}>
                    { label!("bulk-drop") }
                </Button>
                <Button size={ButtonSize::Small} expanded={*is_open} onclick={toggle}>
                    { label!("bulk-by-node") }
                </Button>
            </p>
            if *is_open {
                <div class="by-node">
                    { node_button_row(label!("bulk-deliver-from"), |id| Bulk::Deliver(Scope::From(id))) }
                    { node_button_row(label!("bulk-deliver-to"), |id| Bulk::Deliver(Scope::To(id))) }
                    { node_button_row(label!("bulk-drop-from"), |id| Bulk::Drop(Scope::From(id))) }
                    { node_button_row(label!("bulk-drop-to"), |id| Bulk::Drop(Scope::To(id))) }
                </div>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
pub struct NextEventsProps {
    /// The listed events, and how many more are pending.
    pub events: Rc<(Vec<NextEvent>, usize)>,
    /// What each event would do if it ran now.
    pub previews: Rc<[String]>,
    pub selected_event: Option<EventName>,
    /// The message whose arrow is under the pointer.
    pub hovered_message: Option<FlightName>,
    pub on_hover: Callback<Option<FlightName>>,
    pub on_effect: Callback<Effect>,
}

fn event_row(index: usize, event: &NextEvent, props: &NextEventsProps) -> Html {
    let (message, preview) = (message_of(event.name), props.previews.get(index).cloned().unwrap_or_default());
    // The outcome of a response says more than the name of its RPC: `4→1 RequestVote t2` becomes `4→1 ✓ granted`.
    let summary = match (&event.outcome, event.title.split_once(' ')) {
        (Some(outcome), Some((link, _))) => format!("{link} {outcome}"),
        _ => event.title.clone(),
    };
    // A mouse shortcut for the event's main action, such as *Deliver*. Users of a keyboard or a screen reader have the
    // same action in the inspector.
    let shortcut_button = event.actions.first().and_then(|&(label_id, command)| {
        let effect = Effect::perform([command?]);
        let onclick = props.on_effect.reform(move |click: MouseEvent| {
            click.stop_propagation();
            effect.clone()
        });
        Some(html! { <span class="button small run" aria-hidden="true" {onclick}>{ label!(label_id) }</span> })
    });
    html! {
        <li
            id={format!("next-event-{index}")}
            role="option"
            aria-selected={(props.selected_event == Some(event.name)).to_string()}
            class={classes!((message.is_some() && message == props.hovered_message).then_some("pointed"))}
            onclick={click_handler(Effect::Inspect(event.name), &props.on_effect)}
            onpointerover={props.on_hover.reform(move |_| message)}
        >
            <span class="event-summary" aria-hidden="true">{ summary }</span>
            <span class="spoken">{ event.description.clone() }</span>
            { " " }
            <small class="preview">{ preview }</small>
            { " " }
            <small>{ event.status.clone() }</small>
            { for shortcut_button }
        </li>
    }
}

/// The inspector describes the selected row. The up and down arrows move the selection.
#[component]
pub fn NextEvents(props: &NextEventsProps) -> Html {
    let ((events, omitted_count), list_ref) = (&*props.events, use_node_ref());
    let selected_index = events.iter().position(|event| Some(event.name) == props.selected_event);
    use_effect_with(selected_index, {
        let list_ref = list_ref.clone();
        move |_| scroll_into_view(&list_ref, "[aria-selected=true]")
    });
    let onkeydown = {
        let (events, on_effect) = (props.events.clone(), props.on_effect.clone());
        move |key_event: KeyboardEvent| {
            let index = match key_event.key().as_str() {
                "ArrowDown" => selected_index.map_or(0, |index| index + 1),
                "ArrowUp" => selected_index.map_or(0, |index| index.saturating_sub(1)),
                _ => return,
            };
            key_event.prevent_default();
            let (events, _omitted_count) = &*events;
            if let Some(event) = events.get(index) {
                on_effect.emit(Effect::Inspect(event.name));
            }
        }
    };
    html! {
        <div class="next-events scrolls" ref={list_ref}>
            <ol
                role="listbox"
                tabindex="0"
                aria-label={label!("next-events")}
                {onkeydown}
                onpointerleave={props.on_hover.reform(|_| None)}
                aria-activedescendant={selected_index.map(|index| format!("next-event-{index}"))}
            >
                { for events.iter().enumerate().map(|(index, event)| event_row(index, event, props)) }
            </ol>
            if events.is_empty() {
                <p class="hint">{ label!("next-empty") }</p>
            } else if *omitted_count > 0 {
                <p class="hint">{ label!("next-more", count = *omitted_count) }</p>
            }
        </div>
    }
}
