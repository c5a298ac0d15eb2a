//! Messages as arrows with labels. The frame loop moves the arrowheads.

use super::animation::FlightRefs;
use crate::app::stage::cluster::model::actions::Chosen;
use crate::app::stage::cluster::ui::svg::{Press, hue, px};
use crate::app::stage::cluster::view::arrows::Arrow;
use crate::app::stage::cluster::view::arrows::labels::MARK_WIDTH;
use crate::app::stage::cluster::view::messages::Manner;
use crate::app::stage::cluster::view::shapes::{cross, moved};
use std::rc::Rc;
use yew::prelude::*;

/// The smallest size of the area that selects a message, in pixels. A larger one would cover the opposite arrow.
const TARGET: f64 = 24.0;

#[derive(Clone, PartialEq, Properties)]
pub struct MessageProps {
    pub arrow: Rc<Arrow>,
    #[prop_or_default]
    pub refs: FlightRefs,
    #[prop_or_default]
    pub is_chosen: bool,
    /// Whether the message has been delivered, and only finishes its animation.
    #[prop_or_default]
    pub is_arriving: bool,
    pub on_press: Callback<Press>,
}

impl MessageProps {
    fn classes(&self, own: &'static str) -> Classes {
        let flight = &self.arrow.flight;
        let manner = match flight.manner {
            Manner::Ask => "ask",
            Manner::Answer => "answer",
            Manner::Beat => "beat",
            Manner::Heard => "heard",
        };
        classes!(
            own,
            manner,
            hue(flight.term),
            self.is_chosen.then_some("chosen"),
            (flight.is_touched || flight.held.is_some()).then_some("yours")
        )
    }

    fn onclick(&self) -> Option<Callback<MouseEvent>> {
        let name = self.arrow.flight.name.filter(|_| !self.is_arriving)?;
        Some(self.on_press.reform(move |event: MouseEvent| {
            event.stop_propagation();
            Press::Choose(Chosen::Message(name))
        }))
    }
}

#[component]
pub fn MessageArrow(props: &MessageProps) -> Html {
    let (Arrow { flight, route, end, .. }, refs) = (&*props.arrow, &props.refs);
    let onclick = props.onclick();
    let role = match &onclick {
        Some(_) => Some("button"),
        None => (!flight.label.is_empty() && !props.is_arriving).then_some("img"),
    };
    // Heartbeats would be too many tab stops. The list of next events reaches them.
    let tabindex = onclick.as_ref().map(|_| if flight.is_quiet { "-1" } else { "0" });
    html! {
        <g class={props.classes(if props.is_arriving { "arriving" } else { "message" })} {role} {tabindex}
            aria-label={role.map(|_| flight.label.clone())} {onclick}>
            <path class="reach" d={route.path(1.0)} />
            <path class="route" d={route.path(1.0)} />
            <path class="trail" ref={refs.trail.clone()} />
            if props.is_arriving {
                <path class="arrowhead" ref={refs.head.clone()} />
            }
            if flight.lost.is_some() {
                <path class="lost" transform={moved(route.at(*end))} d={cross(6.0)} />
            }
        </g>
    }
}

/// The arrowhead. It is drawn above the nodes, because in a large cluster arrows pass behind those.
#[component]
pub fn MessageHead(props: &MessageProps) -> Html {
    html! { <path class={props.classes("arrowhead")} ref={props.refs.head.clone()} /> }
}

/// A label around the origin, rotated by `angle` degrees. The mark before it stays upright.
fn label_text(text: &str, mark: &str, font_size: f64, half_width: f64, angle: f64) -> Html {
    let mark_width = if mark.is_empty() { 0.0 } else { MARK_WIDTH * font_size };
    html! {
        <>
            if !mark.is_empty() {
                <text transform={format!("{} rotate({})", moved((mark_width / 2.0 - half_width, 0.0)), px(-angle))}
                    y={px(0.35 * font_size)}>{ mark.to_owned() }</text>
            }
            if !text.is_empty() {
                // The width of the text is an estimate, so it starts at the mark instead of being centred.
                <text class={classes!((!mark.is_empty()).then_some("after-mark"))} x={px(if mark.is_empty() { 0.0 } else { mark_width - half_width })} y={px(0.33 * font_size)}>{ text.to_owned() }</text>
            }
        </>
    }
}

#[component]
pub fn MessageLabel(props: &MessageProps) -> Html {
    let Some(label) = &props.arrow.label else { return html! {} };
    let (flight, angle, half) = (&props.arrow.flight, props.arrow.label_angle(), label.rect.half.0);
    let reach = half.max(TARGET / 2.0);
    html! {
        <g class={props.classes("message-label")} transform={format!("{} rotate({})", moved(label.rect.centre), px(angle))}
            font-size={px(label.font_size)} data-link={format!("{}→{}", flight.from, flight.to)} onclick={props.onclick()}>
            <rect class="target" x={px(-reach)} y={px(-TARGET / 2.0)} width={px(2.0 * reach)} height={px(TARGET)} />
            { label_text(&label.title, &label.detail, label.font_size, half, angle) }
        </g>
    }
}
