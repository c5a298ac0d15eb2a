//! Draws a message in flight as three components, which lie in different layers: its line, its arrowhead and its label.
//! Paths without a `d` attribute get it from the [animation](super::animation) in each frame.

use super::animation::FlightRefs;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::svg::{ClusterInput, px};
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::arrows::Arrow;
use crate::app::stage::cluster::view::messages::MessageStyle;
use crate::app::stage::cluster::view::shapes::{cross, translation};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct MessageProps {
    pub arrow: Rc<Arrow>,
    #[prop_or_default]
    pub refs: FlightRefs,
    #[prop_or_default]
    pub is_selected: bool,
    #[prop_or_default]
    pub is_pointed: bool,
    /// Whether the message has been delivered, and only finishes its animation.
    #[prop_or_default]
    pub is_arriving: bool,
    pub on_press: Callback<ClusterInput>,
}

impl MessageProps {
    fn classes(&self, base_class: &'static str) -> Classes {
        let flight = &self.arrow.flight;
        let style_class = match flight.manner {
            MessageStyle::REQUEST => "ask",
            MessageStyle::RESPONSE => "answer",
            MessageStyle::HEARTBEAT => "heartbeat",
            MessageStyle::HEARTBEAT_RESPONSE => "heard",
        };
        classes!(
            base_class,
            style_class,
            term_class(flight.term),
            flight.is_quiet.then_some("routine"),
            self.is_selected.then_some("chosen"),
            self.is_pointed.then_some("pointed"),
            // The user has delayed, reordered, duplicated or held this message.
            (flight.is_touched || flight.held.is_some()).then_some("yours")
        )
    }

    /// Selects the message on a click from the keyboard or assistive technology, whose `detail` is 0.
    /// [`drag`](super::drag) handles the pointer.
    fn onclick(&self) -> Option<Callback<MouseEvent>> {
        let (flight_name, on_press) = (self.arrow.flight.name.filter(|_| !self.is_arriving)?, self.on_press.clone());
        Some(Callback::from(move |event: MouseEvent| {
            if event.detail() == 0 {
                on_press.emit(ClusterInput::Select(Selected::Message(flight_name)));
            }
        }))
    }
}

/// The line of an arrow: a wide target for the pointer, the whole route, and the part travelled so far (`trail`).
#[component]
pub fn MessageArrow(props: &MessageProps) -> Html {
    let (Arrow { flight, route, max_progress: end_fraction, .. }, refs) = (&*props.arrow, &props.refs);
    let onclick = props.onclick();
    let role = match &onclick {
        Some(_) => Some("button"),
        None => (!flight.label.is_empty() && !props.is_arriving).then_some("img"),
    };
    // Heartbeats would be too many tab stops. The list of next events reaches them.
    let tabindex = onclick.as_ref().map(|_| if flight.is_quiet { "-1" } else { "0" });
    html! {
        <g
            class={props.classes(if props.is_arriving { "arriving" } else { "message" })}
            {role}
            {tabindex}
            aria-label={role.map(|_| flight.label.clone())}
            {onclick}
        >
            <path class="message-target" d={route.path(1.0)} />
            <path class="route" d={route.path(1.0)} />
            <path class="trail" ref={refs.trail.clone()} />
            if props.is_arriving {
                <path class="arrowhead" ref={refs.head.clone()} />
            }
            if flight.lost.is_some() {
                <path class="lost" transform={translation(route.point_at(*end_fraction))} d={cross(6.0)} />
            }
        </g>
    }
}

/// The arrowhead. It is drawn above the nodes, because in a large cluster arrows pass behind those.
#[component]
pub fn MessageHead(props: &MessageProps) -> Html {
    html! { <path class={props.classes("arrowhead")} ref={props.refs.head.clone()} /> }
}

#[component]
pub fn MessageLabel(props: &MessageProps) -> Html {
    let Some(label) = &props.arrow.label else { return html! {} };
    let (flight, (half_width, half_height)) = (&props.arrow.flight, label.rect.half_size);
    html! {
        <g
            class={props.classes("message-label")}
            transform={translation(label.rect.centre)}
            font-size={px(label.font_size)}
            data-link={format!("{}→{}", flight.from, flight.to)}
        >
            <rect
                x={px(-half_width)}
                y={px(-half_height)}
                width={px(2.0 * half_width)}
                height={px(2.0 * half_height)}
                rx={px(half_height)}
            />
            <text y={px(0.33 * label.font_size)}>{ format!("{} {}", label.mark, label.title).trim().to_owned() }</text>
        </g>
    }
}
