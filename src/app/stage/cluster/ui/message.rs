//! Draws a message in flight as three components, which lie in different layers: its line, its label and its head. The
//! [animation](super::animation) gives them their shapes and positions in each frame.

use super::animation::FlightRefs;
use super::marks::draw_symbol;
use crate::app::common::ui::controls::nothing;
use crate::app::stage::cluster::ui::svg::{ClusterInput, rounded_rect, text_line};
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::arrows::arrow::{Label, Mark};
use crate::app::stage::cluster::view::arrows::labels::LINE_HEIGHT;
use crate::app::stage::cluster::view::arrows::{Arrow, MarkKind};
use crate::app::stage::cluster::view::key::Symbol;
use crate::app::stage::cluster::view::messages::MessageStyle;
use crate::app::stage::cluster::view::narrated::Emphasis;
use crate::app::stage::cluster::view::placement::float;
use crate::app::stage::cluster::view::shapes::{point, translation};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct MessageProps {
    pub arrow: Rc<Arrow>,
    pub refs: FlightRefs,
    pub is_selected: bool,
    pub is_pointed: bool,
    /// Whether the message has been delivered, and only finishes its animation.
    pub is_arriving: bool,
    pub on_press: Callback<ClusterInput>,
}

impl MessageProps {
    fn link(&self) -> String {
        format!("{}→{}", self.arrow.flight.from, self.arrow.flight.to)
    }

    fn classes(&self, base_class: &'static str) -> Classes {
        let flight = &self.arrow.flight;
        let style_class = match flight.style {
            MessageStyle::Request => "ask",
            MessageStyle::Response => "answer",
            MessageStyle::Heartbeat => "heartbeat",
            MessageStyle::HeartbeatResponse => "heard",
        };
        classes!(
            base_class,
            style_class,
            term_class(flight.term),
            match self.arrow.emphasis {
                Emphasis::Normal => flight.is_routine.then_some("routine"),
                Emphasis::Faded => Some("faded"),
                Emphasis::Named => Some("narrated"),
            },
            self.arrow.recedes.then_some("receding"),
            self.is_selected.then_some("chosen"),
            self.is_pointed.then_some("pointed"),
            // The user has delayed, reordered, duplicated or held this message.
            (flight.is_altered || flight.held.is_some()).then_some("yours")
        )
    }
}

/// The line of an arrow: a wide target for the pointer, the whole route, and the part travelled so far (`trail`).
#[component]
pub fn MessageArrow(props: &MessageProps) -> Html {
    let (Arrow { flight, route, .. }, refs) = (&*props.arrow, &props.refs);
    // `drag` handles the press.
    let is_button = flight.name.is_some() && !props.is_arriving;
    let is_image = !flight.label.is_empty() && !props.is_arriving;
    let role = if is_button { Some("button") } else { is_image.then_some("img") };
    // Heartbeats would be too many tab stops. The list of next events reaches them.
    let tabindex = is_button.then_some(if flight.is_routine { "-1" } else { "0" });
    let hover = |message| props.on_press.reform(move |_| ClusterInput::Hover(message));
    html! {
        <g
            class={props.classes(if props.is_arriving { "arriving" } else { "message" })}
            {role}
            {tabindex}
            aria-label={role.map(|_| flight.label.clone())}
            data-link={props.link()}
            onfocus={hover(flight.name)}
            onblur={hover(None)}
        >
            <path class="message-target" d={route.path(1.0)} />
            <path class="route" d={route.path(1.0)} />
            <path class="trail" ref={refs.trail.clone()} />
            if props.is_arriving || props.arrow.emphasis == Emphasis::Faded {
                <MessageHead ..props.clone() />
            }
        </g>
    }
}

/// The arrowhead and the mark. They lie above the nodes, because in a large cluster arrows pass behind those. Those of
/// a faded arrow lie with its line, below the labels. Entries have their [own animation](super::entry_animation),
/// which continues into the table.
#[component]
pub fn MessageHead(props: &MessageProps) -> Html {
    let Mark { kind, half_size: (_, radius), .. } = props.arrow.mark;
    html! {
        <g data-link={props.link()}>
            if kind != Some(MarkKind::Lost) {
                <path class={props.classes("arrowhead")} ref={props.refs.head.clone()} />
            }
            if let Some(symbol) = Symbol::of(&props.arrow).filter(|&symbol| symbol != Symbol::Mark(MarkKind::Entries)) {
                <g class={props.classes("message-mark")} ref={props.refs.mark.clone()}>
                    { draw_symbol(symbol, radius) }
                </g>
            }
        </g>
    }
}

#[component]
pub fn MessageLabel(props: &MessageProps) -> Html {
    let Some(Label { lines, font_size, rect }) = &props.arrow.label else { return nothing() };
    let stem_end = rect.nearest_point((0.0, 0.0), 0.4 * font_size);
    let line_y = |index: usize| (float(index) - (float(lines.len()) - 1.0) / 2.0) * LINE_HEIGHT * font_size;
    html! {
        <g class={props.classes("message-label")} ref={props.refs.label.clone()} data-link={props.link()}>
            <path d={format!("M0 0L{}", point(stem_end))} />
            <g transform={translation(rect.centre)}>
                { rounded_rect(rect.half_size, 0.45 * font_size) }
                { for lines.iter().enumerate().map(|(index, line)| text_line(line, line_y(index), *font_size)) }
            </g>
        </g>
    }
}
