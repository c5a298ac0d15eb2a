//! The next events and the actions on them.

use crate::app::common::ui::browser;
use crate::app::common::ui::controls::send;
use crate::app::panels::events::model::{Bulk, Scope};
use crate::app::panels::events::view::rows::NextEvent;
use crate::app::stage::cluster::model::actions::Chosen;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::{LookMsg, Panel};
use crate::label;
use crate::raft::ReplicaId;
use crate::sim::{Command, EventName};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct BulkProps {
    pub nodes: Vec<(ReplicaId, String)>,
    pub on: Callback<Bulk>,
}

#[component]
pub fn BulkActions(BulkProps { nodes, on }: &BulkProps) -> Html {
    let is_open = use_state_eq(|| false);
    let toggle = Callback::from({
        let is_open = is_open.clone();
        move |_| is_open.set(!*is_open)
    });
    let row = |text: String, bulk: fn(ReplicaId) -> Bulk| {
        let button = |(id, name): &(ReplicaId, String)| {
            html! { <button type="button" aria-label={format!("{text} {name}")} onclick={send(bulk(*id), on)}>{ name.clone() }</button> }
        };
        html! { <p class="buttons small"><span>{ text.clone() }</span>{ for nodes.iter().map(button) }</p> }
    };
    html! {
        <>
            <p class="buttons small">
                <button type="button" onclick={send(Bulk::Deliver(Scope::All), on)}>{ label!("bulk-deliver") }</button>
                <button type="button" title={label!("bulk-idle-hint")} onclick={send(Bulk::DeliverUntilIdle, on)}>
                    { label!("bulk-idle") }
                </button>
                <button type="button" onclick={send(Bulk::Drop(Scope::All), on)}>{ label!("bulk-drop") }</button>
                <button type="button" aria-expanded={is_open.to_string()} onclick={toggle}>{ label!("bulk-by-node") }</button>
            </p>
            if *is_open {
                <div class="by-node">
                    { row(label!("bulk-deliver-from"), |id| Bulk::Deliver(Scope::From(id))) }
                    { row(label!("bulk-deliver-to"), |id| Bulk::Deliver(Scope::To(id))) }
                    { row(label!("bulk-drop-from"), |id| Bulk::Drop(Scope::From(id))) }
                    { row(label!("bulk-drop-to"), |id| Bulk::Drop(Scope::To(id))) }
                </div>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
pub struct NextProps {
    pub events: Rc<(Vec<NextEvent>, usize)>,
    pub previews: Rc<[String]>,
    pub selected: Option<Chosen>,
    pub expanded: Option<EventName>,
    pub on: Callback<Effect>,
}

const fn subject(event: EventName) -> Chosen {
    match event {
        EventName::Delivery { from, to, number, is_copy } => Chosen::Message((from, to, number, is_copy)),
        EventName::Task { replica, .. } | EventName::Timer { replica, .. } => Chosen::Node(replica),
        EventName::Client { client, .. } => Chosen::Client(client),
    }
}

#[derive(PartialEq, Properties)]
struct RowProps {
    event: NextEvent,
    preview: String,
    is_selected: bool,
    is_expanded: bool,
    on: Callback<Effect>,
}

/// The event, its main action and its effect. Expanding it shows the arguments and the other actions.
#[component]
fn Row(RowProps { event, preview, is_selected, is_expanded, on }: &RowProps) -> Html {
    let emit = |action: Effect| on.reform(move |_: MouseEvent| action.clone());
    let action = |&(id, command): &(&str, Option<Command>)| {
        let text = label!(id);
        html! {
            <button class="button small" type="button" aria-label={format!("{text}: {}", event.description)} disabled={command.is_none()}
                onclick={command.map(|command| emit(Effect::perform([command])))}>{ text.clone() }</button>
        }
    };
    let details = Effect::Look(LookMsg::Show(Panel::Details(subject(event.name))));
    let is_message = matches!(event.name, EventName::Delivery { .. });
    // The outcome of a response says more than the name of its RPC, which the expanded row adds.
    let summary = match (&event.outcome, event.title.split_once(' ')) {
        (Some(outcome), Some((link, _))) => format!("{link} {outcome}"),
        _ => event.title.clone(),
    };
    html! {
        <li class={classes!((*is_selected || *is_expanded).then_some("chosen"))}>
            { for event.actions.iter().take(1).map(action) }
            <button class="what" type="button" aria-expanded={is_expanded.to_string()}
                onclick={emit(Effect::Expand(Some(event.name).filter(|_| !is_expanded)))}>
                <span>{ summary }if !preview.is_empty() { { " " }<small class="preview">{ preview.clone() }</small> }</span>{ " " }
                if is_message { <small>{ event.status.clone() }</small> } else { <time>{ event.status.clone() }</time> }
            </button>
            if *is_expanded {
                if is_message {
                    <p class="arguments"><b>{ event.description.clone() }</b><br />{ event.arguments.clone() }</p>
                }
                <p class="buttons small">
                    { for event.actions.iter().skip(1).map(action) }
                    <button type="button" onclick={emit(details)}>{ label!("action-all-details") }</button>
                </p>
            }
        </li>
    }
}

#[component]
pub fn NextEvents(NextProps { events, previews, selected, expanded, on }: &NextProps) -> Html {
    // A delivered event takes its buttons with it. Keyboard users continue at the first one that is left.
    let had_focus = browser::has(".next-events :focus-visible");
    use_effect(move || {
        if had_focus && !browser::has_focus() {
            browser::focus_first(".next-events li > :first-child:enabled");
        }
    });
    let (events, more) = &**events;
    let row = |(index, event): (usize, &NextEvent)| {
        html! {
            <Row key={event.name.to_string()} event={event.clone()} preview={previews.get(index).cloned().unwrap_or_default()} is_selected={*selected == Some(subject(event.name))}
                is_expanded={*expanded == Some(event.name)} on={on.clone()} />
        }
    };
    html! {
        <div class="next-events scrolls">
            <ol>{ for events.iter().enumerate().map(row) }</ol>
            if events.is_empty() {
                <p class="hint">{ label!("next-empty") }</p>
            } else if *more > 0 {
                <p class="hint">{ label!("next-more", count = *more) }</p>
            }
        </div>
    }
}
