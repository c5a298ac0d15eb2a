//! Draws the sequence diagram as SVG, with the controls for its position, spacing, zoom and filter. Selecting an arrow
//! goes to its delivery or loss, or inspects the message if it is still in flight.
//!
//! Time runs from left to right, along one horizontal lifeline per node. `sequence.here` is the step of the current
//! event.

use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::{click_handler, scroll_into_view, use_effect_before_paint};
use crate::app::common::ui::number_field::input_value;
use crate::app::common::view::message_filter::Spacing;
use crate::app::panels::sequence::view::activity::Activity;
use crate::app::panels::sequence::view::content::{End, Lifeline, Message, Phase, Sequence};
use crate::app::panels::sequence::view::geometry::{Diagram, MARKER_RADIUS, Marker, Text};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::svg::{px, role_class};
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::arrows::Route;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::cluster::view::shapes::{cross, translation};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::ProtocolMsg;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::label;
use crate::raft::{ReplicaId, Traffic};
use crate::report::wording;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct SequenceProps {
    pub sequence: Rc<Sequence>,
    pub activity: Rc<Activity>,
    #[prop_or_default]
    pub markers: Vec<Marker>,
    pub spacing: Spacing,
    pub size: Point,
    pub rem: f64,
    pub on_effect: Callback<Effect>,
}

fn svg_text(text: &Text) -> Html {
    html! { <text x={px(text.rect.centre.0)} y={px(text.rect.centre.1)}>{ text.text.clone() }</text> }
}

/// The node of the current event: the receiver of a message, or the node of a timer or a command.
fn active_node(sequence: &Sequence) -> Option<ReplicaId> {
    let delivered_message = sequence.messages.iter().find(|message| message.end == End::Delivered(sequence.here));
    if let Some(&Message { id: (_, receiver, _), .. }) = delivered_message {
        return Some(receiver);
    }
    sequence.events.iter().find(|event| event.step == sequence.here)?.note.as_ref().map(|&(node, _)| node)
}

/// The part of a lifeline from `start` to `end_x`, in the style of a role and the colour of a term.
fn lifeline_segment((role, term): Phase, start: Point, end_x: f64) -> Html {
    html! {
        <path
            class={classes!("phase", role_class(role), term_class(term))}
            d={format!("M{} {}H{}", px(start.0), px(start.1), px(end_x))}
        />
    }
}

/// The line of a message, which ends in a head or, if it was lost, in a cross. The fraction 1.0 means the whole route.
fn arrow_shape(route: &Route, is_lost: bool, rem: f64) -> Html {
    html! {
        <>
            <path class="trail" d={route.path(1.0)} />
            if is_lost {
                <path class="lost" transform={translation(route.to)} d={cross(0.2 * rem)} />
            } else {
                <path class="arrowhead" d={route.arrowhead_path(1.0, 0.55 * rem)} />
            }
        </>
    }
}

fn lifeline(line: &Lifeline, diagram: &Diagram<'_>, is_active: bool) -> Html {
    let y = diagram.y(line.id);
    let phase_end_xs = line.phases.iter().skip(1).map(|&(step, _)| diagram.x(step)).chain([diagram.size.0]);
    let segments = line
        .phases
        .iter()
        .zip(phase_end_xs)
        .map(|(&(step, phase), end_x)| lifeline_segment(phase, (diagram.x(step), y), end_x));
    html! {
        <>
            { for segments }
            <text class={classes!("lifeline", is_active.then_some("active"))} y={px(y)}>{ line.name.clone() }</text>
        </>
    }
}

fn arrow(message: &Message, route: &Route, props: &SequenceProps) -> Html {
    let (description, position, (from, to, number)) = (message.description.as_str(), props.sequence.here, message.id);
    let (end_step, accessible_name) = match message.end {
        End::Delivered(end_step) => {
            (Some(end_step), label!("sequence-delivered", event = end_step, message = description))
        }
        End::Lost(end_step) => (Some(end_step), label!("sequence-lost", event = end_step, message = description)),
        End::InFlight => (None, label!("sequence-in-flight", message = description)),
    };
    let select = Effect::View(ViewMsg::Select(Some(Selected::Message((from, to, number, false)))));
    let effect = end_step.map_or(select, |end_step| Effect::Playback(PlaybackMsg::GoToStep(end_step)));
    let class = classes!(
        "call",
        term_class(message.term),
        message.rpc.outcome.is_some().then_some("answer"),
        end_step.is_none_or(|end_step| end_step > position).then_some("later"),
    );
    html! {
        <g
            {class}
            role="button"
            tabindex={if end_step.is_some() { "0" } else { "-1" }}
            aria-label={accessible_name}
            aria-current={(end_step == Some(position)).then_some("true")}
            onclick={click_handler(effect, &props.on_effect)}
        >
            <path class="message-target" d={route.path(1.0)} />
            { arrow_shape(route, matches!(message.end, End::Lost(_)), props.rem) }
        </g>
    }
}

/// A numbered circle of the *Why?* panel. It is only for the pointer: keyboards and screen readers use the panel's
/// sentence with the same number.
fn marker_circle(number: usize, marker: &Marker, diagram: &Diagram<'_>, on_effect: &Callback<Effect>) -> Html {
    let (x, y) = diagram.markers[number - 1];
    // An event of the whole cluster gets a line across all lifelines, from below its caption to above the axis labels.
    let (line_top, line_bottom) = (y + 2.5 * diagram.font_size, diagram.size.1 - 1.5 * diagram.font_size);
    html! {
        <g
            class={classes!("marker", marker.is_cause.then_some("cause"))}
            onclick={click_handler(Effect::Playback(PlaybackMsg::GoToStep(marker.step)), on_effect)}
        >
            if marker.node.is_none() {
                <path d={format!("M{} {}V{}", px(x), px(line_top), px(line_bottom))} />
            }
            <circle
                cx={px(x)}
                cy={px(y)}
                r={px(MARKER_RADIUS * diagram.font_size)}
            />
            <text x={px(x)} y={px(y)}>{ number.to_string() }</text>
        </g>
    }
}

/// A bar for each piece of work, which is hollow after the current event, and a dotted line for each waiting timer.
fn activity_shapes(activity: &Activity, diagram: &mut Diagram<'_>, position: u64) -> (Html, Vec<Text>) {
    let (now_x, font_size) = (diagram.x(position), diagram.font_size);
    let (mut shapes, mut texts) = (Vec::new(), Vec::new());
    // The work in progress is labelled first.
    let (current_spans, other_spans): (Vec<_>, Vec<_>) = activity.spans.iter().partition(|span| span.covers(position));
    for span in current_spans.into_iter().chain(other_spans) {
        let start_x = span.start_step.map_or(diagram.left, |step| diagram.x(step));
        let end_x = span.end_step.map_or(diagram.size.0 - 1.0, |step| diagram.x(step));
        let (y, half_height) = (diagram.y(span.node), if span.is_blocking { 0.7 * font_size } else { 0.3 * font_size });
        let bar = |class: &'static str, left: f64, right: f64| {
            html! {
                if left < right {
                    <rect
                        {class}
                        x={px(left)}
                        y={px(y - half_height)}
                        width={px(right - left)}
                        height={px(2.0 * half_height)}
                        rx="3"
                    />
                }
            }
        };
        shapes.extend([bar("work", start_x, end_x.min(now_x)), bar("work remaining", start_x.max(now_x), end_x)]);
        // The label goes inside the bar, below it or above it. Only the bar of blocking work is thick enough to hold
        // it. A short bar is labelled only while its work is in progress.
        let label_positions =
            [0.0, 1.4 * font_size, -1.4 * font_size].map(|offset| (start_x.midpoint(end_x), y + offset));
        if span.covers(position) || end_x - start_x > 5.0 * font_size {
            let label_positions = if span.is_blocking { &label_positions[..] } else { &label_positions[1..] };
            texts.extend(diagram.place_text(span.text.clone(), label_positions));
        }
    }
    for timer in &activity.timers {
        // The dotted line runs just above the lifeline, from the timer's deadline to now. Its label goes above it, or
        // else below the lifeline.
        let (x, y) = (diagram.x_at_time(timer.due_us), diagram.y(timer.node) - 1.1 * font_size);
        let end_x = now_x.max(x + font_size);
        shapes.push(html! {
            <g class="waiting">
                <circle cx={px(x)} cy={px(y)} r="3.5" />
                <path d={format!("M{} {}H{}", px(x), px(y), px(end_x))} />
            </g>
        });
        let label_positions =
            [-0.8 * font_size, 2.5 * font_size].map(|offset| (x.midpoint(end_x), (y + offset).max(0.6 * font_size)));
        texts.extend(diagram.place_text(timer.text.clone(), &label_positions));
    }
    (shapes.into_iter().collect(), texts)
}

#[component]
pub fn SequenceDiagram(props: &SequenceProps) -> Html {
    let sequence = &props.sequence;
    let mut diagram = Diagram::new(sequence, &props.markers, props.spacing, props.size, props.rem);
    let (work_shapes, work_texts) = activity_shapes(&props.activity, &mut diagram, sequence.here);
    let (element, active_node_id) = (use_node_ref(), active_node(sequence));
    // Scrolling forces a layout, so it is done only for a diagram that is taller than its panel.
    use_effect_before_paint((active_node_id.filter(|_| diagram.size.1 > props.size.1 + 0.5), props.size), {
        let element = element.clone();
        move || scroll_into_view(&element, ".lifeline.active")
    });
    let arrows = || sequence.messages.iter().zip(&diagram.arrows);
    let labels = |is_in_flight: bool| {
        let matching_arrows = arrows().filter(move |(message, _)| (message.end == End::InFlight) == is_in_flight);
        matching_arrows.filter_map(|(_, (_, label))| label.as_ref()).map(svg_text)
    };
    let circle = |(number, marker)| marker_circle(number, marker, &diagram, &props.on_effect);
    let lifelines = sequence.lifelines.iter().map(|line| lifeline(line, &diagram, active_node_id == Some(line.id)));
    html! {
        <div class="diagram" ref={element} tabindex="0" role="group" aria-label={label!("sequence")}>
            <svg height={px(diagram.size.1.floor())} font-size={px(diagram.font_size)}>
                <g aria-hidden="true">
                    { for lifelines }
                    { work_shapes }
                    <path
                        class="cursor"
                        d={format!("M{} 0V{}", px(diagram.x(sequence.here)), px(diagram.size.1 - props.rem))}
                    />
                </g>
                <g>{ for arrows().map(|(message, (route, _))| arrow(message, route, props)) }</g>
                <g class="ticks" aria-hidden="true">{ for diagram.ticks.iter().map(svg_text).chain(labels(true)) }</g>
                <g aria-hidden="true">
                    { for diagram.notes.iter().chain(&work_texts).map(svg_text).chain(labels(false)) }
                </g>
                <g aria-hidden="true">{ for (1..).zip(&props.markers).map(circle) }</g>
            </svg>
        </div>
    }
}

pub fn diagram_controls(
    run: RunContext<'_>,
    sequence: &Sequence,
    last_position: u64,
    on_effect: &Callback<Effect>,
) -> Html {
    let spacing = |text: String, spacing: Spacing| {
        html! {
            <Button
                kind={ButtonKind::Segment}
                size={ButtonSize::Small}
                pressed={run.protocol_view.spacing == spacing}
                onclick={click_handler(Effect::Protocol(ProtocolMsg::Spacing(spacing)), on_effect)}
            >
                { text }
            </Button>
        }
    };
    let zoom_handler =
        |shows_more_events: bool| click_handler(Effect::Protocol(ProtocolMsg::Zoom(shows_more_events)), on_effect);
    let on_seek =
        on_effect.reform(|event| Effect::Playback(PlaybackMsg::GoToStep(input_value(&event).parse().unwrap_or(0))));
    // Shows or hides one kind of message. A kind that the protocol lacks has an empty name.
    let filter_button = |(traffic, name): (Traffic, &str)| {
        (!name.is_empty()).then(|| {
            html! {
                <Button
                    kind={ButtonKind::Row}
                    size={ButtonSize::Small}
                    pressed={!run.view_state.hidden_traffic.has(traffic)}
                    onclick={click_handler(Effect::View(ViewMsg::ToggleTraffic(traffic)), on_effect)}
                >
                    { name.to_owned() }
                </Button>
            }
        })
    };
    html! {
        <div class="diagram-tools">
            <input
                type="range"
                aria-label={label!("sequence-position")}
                min="0"
                max={last_position.to_string()}
                value={sequence.here.to_string()}
                oninput={on_seek}
            />
            <span class="hint">{ label!("sequence-event", event = sequence.here) }</span>
            <p class="switch small">
                { spacing(label!("sequence-by-event"), Spacing::ByEvent) }
                { spacing(label!("sequence-by-time"), Spacing::ByTime) }
                <Button
                    kind={ButtonKind::Segment}
                    size={ButtonSize::Small}
                    label={label!("sequence-more")}
                    onclick={zoom_handler(true)}
                >
                    { "−" }
                </Button>
                <Button
                    kind={ButtonKind::Segment}
                    size={ButtonSize::Small}
                    label={label!("sequence-fewer")}
                    onclick={zoom_handler(false)}
                >
                    { "+" }
                </Button>
            </p>
            if let Some(session) = run.session {
                <details>
                    <summary>{ label!("sequence-filter") }</summary>
                    <p class="traffic-filter">
                        { for Traffic::ALL.into_iter().zip(wording::words(session).traffic).filter_map(filter_button) }
                    </p>
                </details>
            }
            if sequence.omitted > 0 {
                <span class="hint">{ label!("arrow-hidden", count = sequence.omitted) }</span>
            }
        </div>
    }
}
