//! Draws the protocol's state diagram as SVG: a box for each role with the nodes that have it, and an arrow for each
//! transition. The transitions of the last event are highlighted.
//!
//! The full diagram names every arrow. A lesson shares the screen with its text, so it uses a compact one.

use crate::app::panels::rules::view::states::{Edge, State, StateDiagram};
use crate::app::stage::cluster::view::placement::{Point, distance};
use crate::app::stage::cluster::view::shapes::{point, translation};
use crate::label;
use crate::raft::RoleKind::{self, Candidate, Follower, Leader, Prospective, Resigned, Unattached};
use yew::prelude::*;

/// Half the size of a state's box, and of the label that stands for any state.
const BOX_HALF_SIZE: Point = (54.0, 25.0);
const LABEL_HALF_SIZE: Point = (36.0, 7.0);
/// The distance of an arrow from the line between two states, so that opposite arrows stay apart.
const ARROW_OFFSET: f64 = 7.0;
const ARROWHEAD_LENGTH: f64 = 10.0;
const ARROWHEAD_HALF_WIDTH: f64 = 5.0;

/// The centre of a state in the compact diagram. `None` stands for any state.
const fn compact_centre(role: Option<RoleKind>, is_kraft: bool) -> Point {
    match (role, is_kraft) {
        (Some(Follower), true) => (58.0, 28.0),
        (Some(Candidate), true) => (362.0, 28.0),
        (Some(Leader), true) => (362.0, 152.0),
        (Some(Follower), false) | (None, _) => (58.0, 90.0),
        (Some(Candidate), false) => (362.0, 90.0),
        (Some(Prospective), _) => (210.0, 28.0),
        (Some(Leader), false) | (Some(Resigned), _) => (210.0, 152.0),
        (Some(Unattached), _) => (58.0, 152.0),
    }
}

/// The centre of a state in the full diagram. Its two columns are far enough apart for the names of the arrows.
const fn full_centre(role: Option<RoleKind>, is_kraft: bool) -> Point {
    let [left, right] = [100.0, 315.0];
    match (role, is_kraft) {
        (None, _) | (Some(Prospective), false) => (left, 28.0),
        (Some(Follower), true) => (right, 28.0),
        (Some(Unattached), _) => (left, 116.0),
        (Some(Prospective), true) => (right, 116.0),
        (Some(Candidate), true) => (right, 204.0),
        (Some(Follower), false) => (left, 190.0),
        (Some(Candidate), false) => (right, 190.0),
        (Some(Resigned), _) => (left, 292.0),
        (Some(Leader), _) => (right, 292.0),
    }
}

/// Writes a name beside the middle of an arrow. Of two opposite arrows, each has its name on its own side.
fn arrow_name(name: String, from @ (from_x, from_y): Point, to @ (to_x, to_y): Point) -> Html {
    let length = distance(from, to);
    let [sideways_x, sideways_y] =
        if from == to { [0.0, -1.0] } else { [(from_y - to_y) / length, (to_x - from_x) / length] };
    let gap = if from == to { 58.0 } else { ARROW_OFFSET + 6.0 + 5.0 * sideways_y.abs() };
    // On the long arrows of Raft's pre-vote, two names would meet in the middle.
    let part = if (to_y - from_y).abs() > 150.0 { 0.6 } else { 0.5 };
    let position =
        (from_x + (to_x - from_x) * part + sideways_x * gap, from_y + (to_y - from_y) * part + sideways_y * gap);
    let class = classes!((sideways_x < 0.0).then_some("leftward"), (sideways_x > 0.0).then_some("rightward"));
    html! { <text {class} transform={translation(position)} y="5">{ name }</text> }
}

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

fn state_box(State { name, node_names: nodes, .. }: &State, centre: Point) -> Html {
    let (half_width, half_height) = BOX_HALF_SIZE;
    let class = classes!("state", (!nodes.is_empty()).then_some("occupied"));
    // More than four names fit into the box only without a separator.
    let separator = match nodes.len() {
        ..=3 => ", ",
        4 => ",",
        _ => "",
    };
    html! {
        <g {class} transform={translation(centre)} role="img" aria-label={format!("{name}: {}", nodes.join(", "))}>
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

pub fn diagram(state_diagram: &StateDiagram, is_full: bool) -> Html {
    let StateDiagram { states, edges, taken_edges: taken, caption, is_kraft, has_pre_vote } = state_diagram;
    let centre_of = |role| if is_full { full_centre(role, *is_kraft) } else { compact_centre(role, *is_kraft) };
    let view_box = match is_full {
        false => "0 0 420 180",
        true if *is_kraft || *has_pre_vote => "-5 0 430 320",
        // Without a pre-vote, the top row is empty.
        true => "35 115 345 205",
    };
    let edge = |edge: &Edge| {
        let [from, to] = [edge.from, Some(edge.to)].map(centre_of);
        let source_half_size = if edge.from.is_some() { BOX_HALF_SIZE } else { LABEL_HALF_SIZE };
        let [line_path, head_path] = arrow_paths(from, source_half_size, to);
        // The space above this diagonal arrow belongs to the names of two others.
        let is_named_below = (edge.from, edge.to) == (Some(Leader), Follower);
        let [name_from, name_to] = if is_named_below { [to, from] } else { [from, to] };
        html! {
            <g class={classes!("edge", taken.contains(edge).then_some("taken"))}>
                <title>{ label!(edge.condition_id) }</title>
                <path d={line_path} />
                <path class="head" d={head_path} />
                if is_full {
                    { arrow_name(edge.name(*has_pre_vote), name_from, name_to) }
                }
            </g>
        }
    };
    html! {
        <div class={classes!("state-diagram", is_full.then_some("full scrolls"))}>
            <svg viewBox={view_box} role="group" aria-label={label!("states-diagram")}>
                { for edges.iter().map(edge) }
                if edges.iter().any(|edge| edge.from.is_none()) {
                    <text transform={translation(centre_of(None))} y="5">{ label!("states-any") }</text>
                }
                { for states.iter().map(|state| state_box(state, centre_of(Some(state.role)))) }
            </svg>
            <p>{ caption.clone() }</p>
            if is_full {
                { condition_list(state_diagram) }
            }
        </div>
    }
}
