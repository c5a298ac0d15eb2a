//! The [*Executor* panel](crate::app::panels::executor) as plain lists, for narrow screens and screen readers. Each
//! [`Lane`] lists one node's past tasks, the clock, the messages on their way to it, and its waiting tasks.

use super::task::{TaskButtons, card_classes};
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::panels::executor::view::lanes::{Card, Lane, Message};
use crate::label;
use yew::prelude::*;

fn task_item(lane: &Lane, card: &Card, buttons: Option<TaskButtons<'_>>) -> Html {
    let received_messages = card.received.iter().map(|message| ("received", message));
    let messages = received_messages.chain(card.sent.iter().map(|message| ("sent", message)));
    html! {
        <li class={card_classes(card)}>
            <b>{ card.name.clone() }</b>
            { " " }
            <span>{ card.detail.clone() }</span>
            if let Some(buttons) = buttons
                && let Some((button_label, onclick)) = buttons.label_and_callback(lane, card) {
                <Button
                    kind={ButtonKind::Cell}
                    label={button_label}
                    attribute={("data-symbol", buttons.symbol().to_owned())}
                    {onclick}
                />
            }
            { for messages.map(|(class, message)| html! { <p {class}>{ message.caption.clone() }</p> }) }
        </li>
    }
}

/// `flights` are the messages in flight, each with its arrival time.
pub fn lane_list(
    lane: &Lane,
    clock_caption: &str,
    flights: &[(u64, Message)],
    buttons: Option<TaskButtons<'_>>,
) -> Html {
    let incoming_flights = flights.iter().filter(|(_, message)| message.receiver() == lane.id);
    let flight_item = |(_, message): &(u64, Message)| {
        html! { <li class="in-flight">{ label!("executor-in-flight", message = message.caption.clone()) }</li> }
    };
    html! {
        <div class="lane">
            <p class="lane-name">
                <b>{ lane.name.clone() }</b>
                { " · " }
                { lane.subtitle.clone() }
            </p>
            <ol>
                { for lane.past_cards.iter().map(|card| task_item(lane, card, buttons)) }
                <li class="mock-clock">{ clock_caption.to_owned() }</li>
                { for incoming_flights.map(flight_item) }
                { for lane.future_cards.iter().map(|card| task_item(lane, card, buttons)) }
            </ol>
            <p>{ lane.notes.join(" · ") }</p>
        </div>
    }
}
