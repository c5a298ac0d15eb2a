//! The *Next events* list, in which the user selects a pending delivery or timeout and can run it at once. The buttons
//! above it deliver or drop many messages together.

use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::ui::controls::{click_handler, scroll_into_view, use_effect_before_paint};
use crate::app::panels::events::view::rows::NextEvent;
use crate::app::stage::playback::model::bulk::{Bulk, Scope};
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::raft::ReplicaId;
use crate::report::flights::message_of;
use crate::report::wording::language;
use crate::sim::{EventName, FlightName, Sim};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct BulkProps {
    pub nodes: Vec<(ReplicaId, String)>,
    /// The actions that apply to some message.
    pub possible_actions: Vec<Bulk>,
    pub send: Callback<Bulk>,
}

/// The actions on the messages of one node, in the order of `BY_NODE_LABEL_IDS`.
const fn actions_by_node(id: ReplicaId) -> [Bulk; 4] {
    [
        Bulk::Deliver(Scope::From(id)),
        Bulk::Deliver(Scope::To(id)),
        Bulk::Drop(Scope::From(id)),
        Bulk::Drop(Scope::To(id)),
    ]
}

const BY_NODE_LABEL_IDS: [&str; 4] = ["bulk-deliver-from", "bulk-deliver-to", "bulk-drop-from", "bulk-drop-to"];

/// During playback all count as possible, because their buttons would flicker.
pub fn possible_bulk_actions(sim: &Sim, is_playing: bool) -> Vec<Bulk> {
    let on_all_messages = [Bulk::DeliverUntilIdle, Bulk::Deliver(Scope::All), Bulk::Drop(Scope::All)];
    sim.ids()
        .flat_map(actions_by_node)
        .chain(on_all_messages)
        .filter(|action| is_playing || action.can_act(sim))
        .collect()
}

#[component]
pub fn BulkActions(BulkProps { nodes, possible_actions, send }: &BulkProps) -> Html {
    let is_open = use_state_eq(|| false);
    let toggle = Callback::from({
        let is_open = is_open.clone();
        move |_| is_open.set(!*is_open)
    });
    let on_click = |action: Bulk| possible_actions.contains(&action).then(|| click_handler(action, send));
    let node_button_row = |(row, label_id): (usize, &str)| {
        let button = |(id, name): &(ReplicaId, String)| {
            html! {
                <Button
                    size={ButtonSize::Small}
                    label={format!("{} {name}", label!(label_id))}
                    onclick={on_click(actions_by_node(*id)[row])}
                >
                    { name.clone() }
                </Button>
            }
        };
        html! {
            <p class="buttons small">
                <span>{ label!(label_id) }</span>
                { for nodes.iter().map(button) }
            </p>
        }
    };
    html! {
        <>
            <p class="buttons small">
                <Button size={ButtonSize::Small} onclick={on_click(Bulk::DeliverUntilIdle)}>
                    { label!("bulk-deliver") }
                </Button>
                <Button
                    size={ButtonSize::Small}
                    title={label!("bulk-wave-hint")}
                    onclick={on_click(Bulk::Deliver(Scope::All))}
                >
                    { label!("bulk-wave") }
                </Button>
                <Button size={ButtonSize::Small} onclick={on_click(Bulk::Drop(Scope::All))}>
                    { label!("bulk-drop") }
                </Button>
                <Button size={ButtonSize::Small} expanded={*is_open} onclick={toggle}>
                    { label!("bulk-by-node") }
                </Button>
            </p>
            if *is_open {
                <div class="by-node">{ for BY_NODE_LABEL_IDS.into_iter().enumerate().map(node_button_row) }</div>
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
    pub node_names: Vec<String>,
    pub selected_event: Option<EventName>,
    /// The message whose arrow is under the pointer.
    pub hovered_message: Option<FlightName>,
    pub on_hover: Callback<Option<FlightName>>,
    pub on_effect: Callback<Effect>,
}

fn event_row(index: usize, event: &NextEvent, props: &NextEventsProps) -> Html {
    let (message, preview) = (message_of(event.name), props.previews.get(index).cloned().unwrap_or_default());
    // The outcome of a response says more than the name of its RPC: `4→1 RequestVote t2` becomes `4→1 ✓ granted`.
    let summary = match (&event.outcome, message) {
        (Some(outcome), Some((from, to, ..))) => {
            let [sender, receiver] = [from, to].map(|id| language().short_name(id).plain(&props.node_names));
            format!("{sender}→{receiver} {outcome}")
        }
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
    use_effect_before_paint(selected_index, {
        let list_ref = list_ref.clone();
        move || scroll_into_view(&list_ref, "[aria-selected=true]")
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
