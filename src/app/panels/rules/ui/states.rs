//! Draws the protocol's state diagram as SVG: a box for each role with the nodes that have it, and an arrow for each
//! transition. The transitions of the last event are highlighted.

use crate::app::panels::rules::view::states::{ANY_STATE, Edge, SIZE, State, StateDiagram};
use crate::app::stage::cluster::view::placement::{Point, distance};
use crate::app::stage::cluster::view::shapes::{point, translation};
use crate::label;
use yew::prelude::*;

/// Half the size of a state's box, and of the label that stands for any state.
const HALF_BOX: Point = (54.0, 25.0);
const HALF_LABEL: Point = (36.0, 7.0);
/// The distance of an arrow from the line between two states, so that opposite arrows stay apart.
const ARROW_OFFSET: f64 = 7.0;
const ARROWHEAD_LENGTH: f64 = 10.0;
const ARROWHEAD_HALF_WIDTH: f64 = 5.0;

/// The distance from the centre of a box to 4 SVG units beyond its edge, along the unit vector `(x, y)`.
fn distance_to_edge((half_width, half_height): Point, (x, y): Point) -> f64 {
    (half_width / x.abs()).min(half_height / y.abs()) + 4.0
}

/// The SVG paths of an arrow's line and head, between the centres of two states. An arrow to the same state is a loop.
fn arrow(from: Point, source_half_size: Point, to: Point) -> [String; 2] {
    if from == to {
        // An arc 32 units wide just above the box, whose right end has a head that points down.
        let (x, y) = (to.0, to.1 - HALF_BOX.1 - 2.0);
        return [
            format!("M{}c0 -24 32 -24 32 -8", point((x - 16.0, y))),
            format!("M{}l-5 -10h10z", point((x + 16.0, y))),
        ];
    }
    let length = distance(from, to);
    let direction @ (x, y) = ((to.0 - from.0) / length, (to.1 - from.1) / length);
    let point_at =
        |along: f64, sideways: f64| point((from.0 + x * along - y * sideways, from.1 + y * along + x * sideways));
    let start = distance_to_edge(source_half_size, direction);
    let tip = length - distance_to_edge(HALF_BOX, direction);
    let head_base = tip - ARROWHEAD_LENGTH;
    let [left, right] =
        [-ARROWHEAD_HALF_WIDTH, ARROWHEAD_HALF_WIDTH].map(|side| point_at(head_base, ARROW_OFFSET + side));
    let line = format!("M{}L{}", point_at(start, ARROW_OFFSET), point_at(head_base, ARROW_OFFSET));
    [line, format!("M{}L{left}L{right}z", point_at(tip, ARROW_OFFSET))]
}

fn state_box(State { name, centre, nodes, .. }: &State) -> Html {
    let (half_width, half_height) = HALF_BOX;
    let class = classes!("state", (!nodes.is_empty()).then_some("occupied"));
    // More than four names fit into the box only without spaces.
    let separator = if nodes.len() > 4 { "" } else { " " };
    html! {
        <g {class} transform={translation(*centre)} role="img" aria-label={format!("{name}: {}", nodes.join(", "))}>
            <rect
                x={(-half_width).to_string()}
                y={(-half_height).to_string()}
                width={(2.0 * half_width).to_string()}
                height={(2.0 * half_height).to_string()}
                rx="10"
            />
            <text y="-5">{ *name }</text>
            <text class="members" y="18">{ nodes.join(separator) }</text>
        </g>
    }
}

/// Lists the condition of every transition, for users who cannot hover over an arrow to see its tooltip.
fn conditions(StateDiagram { states, edges, .. }: &StateDiagram) -> Html {
    let name = |role| states.iter().find(|state| Some(state.role) == role).map(|state| state.name.to_owned());
    let item = |edge: &Edge| {
        let (from, to) = (name(edge.from).unwrap_or_else(|| label!("states-any")), name(Some(edge.to))?);
        Some(html! {
            <li>
                <b>{ format!("{from} → {to}") }</b>
                { " · " }
                { label!(edge.condition) }
            </li>
        })
    };
    html! {
        <details>
            <summary>{ label!("states-conditions") }</summary>
            <ul>{ for edges.iter().filter_map(item) }</ul>
        </details>
    }
}

pub fn diagram(content: &StateDiagram, lists_conditions: bool) -> Html {
    let StateDiagram { states, edges, taken, caption } = content;
    let centre_of = |role| states.iter().find(|state| state.role == role).map(|state| state.centre);
    let edge = |edge: &Edge| {
        let (from, source_half_size) =
            edge.from.and_then(centre_of).map_or((ANY_STATE, HALF_LABEL), |centre| (centre, HALF_BOX));
        let [line, head] = arrow(from, source_half_size, centre_of(edge.to)?);
        Some(html! {
            <g class={classes!("edge", taken.contains(edge).then_some("taken"))}>
                <title>{ label!(edge.condition) }</title>
                <path d={line} />
                <path class="head" d={head} />
            </g>
        })
    };
    html! {
        <div class="state-diagram">
            <svg viewBox={format!("0 0 {} {}", SIZE.0, SIZE.1)} role="group" aria-label={label!("states-diagram")}>
                { for edges.iter().filter_map(edge) }
                if edges.iter().any(|edge| edge.from.is_none()) {
                    <text transform={translation(ANY_STATE)} y="5">{ label!("states-any") }</text>
                }
                { for states.iter().map(state_box) }
            </svg>
            <p>{ caption.clone() }</p>
            if lists_conditions {
                { conditions(content) }
            }
        </div>
    }
}
