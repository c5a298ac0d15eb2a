//! Draws what lies between two nodes apart from their messages: a slow or blocked link, and a Fetch that waits at a KRaft
//! leader.

use super::marks::mark;
use super::svg::ClusterInput;
use super::term_colours::term_class;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::view::arrows::MarkKind;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::{Point, distance, interpolate};
use crate::app::stage::cluster::view::scene::{Link, Node, Scene};
use crate::app::stage::cluster::view::shapes::{arrowhead, point, translation};
use crate::label;
use crate::raft::ReplicaId;
use yew::prelude::*;

/// In node radii.
const FETCH_MARK_RADIUS: f64 = 0.24;
/// The arrowhead with which the only blocked direction of a link runs into its wall, in node radii.
const BLOCKED_HEAD_SIZE: f64 = 0.36;

fn line(from: Point, to: Point) -> String {
    format!("M{}L{}", point(from), point(to))
}

/// Draws a slow link, whose latency is among its receiver's notes, or a blocked one, which ends at a short wall.
/// Selecting that wall opens the link's card.
pub fn link_line(
    scene: &Scene,
    layout: &SceneLayout,
    link: &Link,
    on_press: Option<&Callback<ClusterInput>>,
) -> Option<Html> {
    let (from, to) = layout.link_ends(scene, link)?;
    if link.latency_text.is_some() {
        return Some(html! {
            <g class="link" aria-hidden="true">
                <path class="link-line" d={line(from, to)} />
            </g>
        });
    }
    let middle = layout.wall_centre(scene, link)?;
    let wall = layout.wall_ends(scene, link).map(|(start, end)| line(start, end))?;
    // Both directions of a link share one wall.
    let is_one_way = !scene.is_link_blocked(link.to, link.from);
    let has_wall = link.from < link.to || is_one_way;
    let (length, head_size) = (distance(from, to).max(1.0), BLOCKED_HEAD_SIZE * layout.radius);
    let direction = ((to.0 - from.0) / length, (to.1 - from.1) / length);
    let subject = Selected::Link(link.from, link.to);
    let onclick = on_press.map(|on_press| {
        on_press.reform(move |event: MouseEvent| {
            event.stop_propagation();
            ClusterInput::Select(subject)
        })
    });
    let name = label!("link-wall", from = scene.label_of(link.from), to = scene.label_of(link.to));
    Some(html! {
        <g class="link">
            <path class="link-line" d={line(from, middle)} />
            if is_one_way {
                <path class="link-direction" d={arrowhead(middle, direction, head_size)} />
            }
            if has_wall {
                <g class="link-wall" role="button" tabindex="0" aria-label={name} {onclick}>
                    <path class="link-wall-band" d={wall.clone()} />
                    <path class="link-wall-line" d={wall} />
                </g>
            }
        </g>
    })
}

/// Draws a follower's Fetch as a faint line, with its mark at the leader that holds it.
pub fn waiting_fetch(scene: &Scene, layout: &SceneLayout, follower: &Node, leader: ReplicaId) -> Option<Html> {
    let (from, to) = layout.link_ends(scene, &Link { from: follower.id, to: leader, latency_text: None })?;
    let radius = (FETCH_MARK_RADIUS * layout.radius).max(7.0);
    let centre = interpolate(to, from, (radius / distance(from, to).max(1.0)).min(0.5));
    let name = label!("fetch-waiting-name", from = follower.label.as_str(), to = scene.label_of(leader));
    Some(html! {
        <g class={classes!("waiting-fetch", term_class(follower.term))} role="img" aria-label={name}>
            <path class="fetch-line" d={line(from, centre)} />
            <g transform={translation(centre)}>{ mark(MarkKind::Request, radius) }</g>
        </g>
    })
}
