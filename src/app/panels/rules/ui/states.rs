//! Draws the protocol's state diagram as SVG: a box for each role with the nodes that have it, and an arrow for each
//! transition. The transitions of the last event are highlighted.

use crate::app::panels::rules::view::states::{ANY_STATE_CENTRE, Edge, State, StateDiagram, VIEW_BOX_SIZE};
use crate::app::stage::cluster::view::placement::{Point, distance};
use crate::app::stage::cluster::view::shapes::{point, translation};
use crate::label;
use yew::prelude::*;

/// Half the size of a state's box, and of the label that stands for any state.
const BOX_HALF_SIZE: Point = (54.0, 25.0);
const LABEL_HALF_SIZE: Point = (36.0, 7.0);
/// The distance of an arrow from the line between two states, so that opposite arrows stay apart.
const ARROW_OFFSET: f64 = 7.0;
const ARROWHEAD_LENGTH: f64 = 10.0;
const ARROWHEAD_HALF_WIDTH: f64 = 5.0;

/// The distance from the centre of a box to 4 SVG units beyond its edge, along the unit vector `(x, y)`.
fn distance_to_edge((half_width, half_height): Point, (x, y): Point) -> f64 {
    (half_width / x.abs()).min(half_height / y.abs()) + 4.0
}

/// The SVG paths of an arrow's line and head, between the centres of two states. An arrow to the same state is a loop.
fn arrow_paths(from: Point, source_half_size: Point, to: Point) -> [String; 2] {
    if from == to {
        // An arc 32 units wide just above the box, whose right end has a head that points down.
        let (x, y) = (to.0, to.1 - BOX_HALF_SIZE.1 - 2.0);
        return [
            format!("M{}c0 -24 32 -24 32 -8", point((x - 16.0, y))),
            format!("M{}l-5 -10h10z", point((x + 16.0, y))),
        ];
    }
    let length = distance(from, to);
    let direction @ (x, y) = ((to.0 - from.0) / length, (to.1 - from.1) / length);
    let point_at =
        |along: f64, sideways: f64| point((from.0 + x * along - y * sideways, from.1 + y * along + x * sideways));
    let start_distance = distance_to_edge(source_half_size, direction);
    let tip_distance = length - distance_to_edge(BOX_HALF_SIZE, direction);
    let head_base_distance = tip_distance - ARROWHEAD_LENGTH;
    let [left_corner, right_corner] =
        [-ARROWHEAD_HALF_WIDTH, ARROWHEAD_HALF_WIDTH].map(|side| point_at(head_base_distance, ARROW_OFFSET + side));
    let line_path =
        format!("M{}L{}", point_at(start_distance, ARROW_OFFSET), point_at(head_base_distance, ARROW_OFFSET));
    [line_path, format!("M{}L{left_corner}L{right_corner}z", point_at(tip_distance, ARROW_OFFSET))]
}

fn state_box(State { name, centre, node_names: nodes, .. }: &State) -> Html {
    let (half_width, half_height) = BOX_HALF_SIZE;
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
fn condition_list(StateDiagram { states, edges, .. }: &StateDiagram) -> Html {
    let state_name = |role| states.iter().find(|state| Some(state.role) == role).map(|state| state.name.to_owned());
    let list_item = |edge: &Edge| {
        let (from, to) = (state_name(edge.from).unwrap_or_else(|| label!("states-any")), state_name(Some(edge.to))?);
        Some(html! {
            <li>
                <b>{ format!("{from} → {to}") }</b>
                { " · " }
                { label!(edge.condition_id) }
            </li>
        })
    };
    html! {
        <details>
            <summary>{ label!("states-conditions") }</summary>
            <ul>{ for edges.iter().filter_map(list_item) }</ul>
        </details>
    }
}

pub fn diagram(state_diagram: &StateDiagram, lists_conditions: bool) -> Html {
    let StateDiagram { states, edges, taken_edges: taken, caption } = state_diagram;
    let centre_of = |role| states.iter().find(|state| state.role == role).map(|state| state.centre);
    let edge = |edge: &Edge| {
        let (from, source_half_size) =
            edge.from.and_then(centre_of).map_or((ANY_STATE_CENTRE, LABEL_HALF_SIZE), |centre| (centre, BOX_HALF_SIZE));
        let [line_path, head_path] = arrow_paths(from, source_half_size, centre_of(edge.to)?);
        Some(html! {
            <g class={classes!("edge", taken.contains(edge).then_some("taken"))}>
                <title>{ label!(edge.condition_id) }</title>
                <path d={line_path} />
                <path class="head" d={head_path} />
            </g>
        })
    };
    html! {
        <div class="state-diagram">
            <svg
                viewBox={format!("0 0 {} {}", VIEW_BOX_SIZE.0, VIEW_BOX_SIZE.1)}
                role="group"
                aria-label={label!("states-diagram")}
            >
                { for edges.iter().filter_map(edge) }
                if edges.iter().any(|edge| edge.from.is_none()) {
                    <text transform={translation(ANY_STATE_CENTRE)} y="5">{ label!("states-any") }</text>
                }
                { for states.iter().map(state_box) }
            </svg>
            <p>{ caption.clone() }</p>
            if lists_conditions {
                { condition_list(state_diagram) }
            }
        </div>
    }
}
