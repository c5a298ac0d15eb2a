//! Draws the last write of the sandbox's client around its figure: a badge with the status, the same in words, and for
//! a moment an arrow to the leader that took it.

use super::marks::mark;
use super::svg::{rounded_rect, text_line};
use crate::app::stage::cluster::view::arrows::{Arrows, MarkKind, Rect, Route};
use crate::app::stage::cluster::view::layout::{SceneLayout, clear_distance};
use crate::app::stage::cluster::view::placement::{TEXT_REM, distance};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::translation;
use crate::app::stage::cluster::view::writes::{WriteReceipt, WriteStatus};
use yew::prelude::*;

fn arrow_to_leader(receipt: &WriteReceipt, scene: &Scene, layout: &SceneLayout) -> Option<Html> {
    let client @ (client_x, client_y) = layout.client?;
    let (leader @ (leader_x, leader_y), outline_radii) = layout.endpoint(scene, receipt.leader?)?;
    let length = distance(client, leader);
    let towards_leader = |reach: f64| ((leader_x - client_x) * reach / length, (leader_y - client_y) * reach / length);
    let gap = clear_distance(towards_leader(-1.0), outline_radii, layout.radius);
    let route = Route::straight(towards_leader(1.2 * layout.client_radius()), towards_leader(length - gap));
    let shape = route.path(1.0) + &route.arrowhead_path(1.0, layout.head_size());
    // Each write is a new element, so that its animation starts again.
    Some(html! { <path key={receipt.write.clone()} class="handover" d={shape} /> })
}

/// The words give way to arrows and nodes. The badge is always there.
pub fn draw_write_receipt(
    receipt: &WriteReceipt,
    scene: &Scene,
    layout: &SceneLayout,
    arrows: &Arrows,
) -> Option<Html> {
    let radius = layout.client_radius();
    let font_size = TEXT_REM * layout.ground().rem;
    let words = Rect {
        centre: (0.0, 0.7 * radius + 1.25 * font_size),
        half_size: (receipt.width() * font_size / 2.0, 1.1 * font_size),
    };
    let area = words.moved_by(layout.client?);
    let badge = match receipt.status {
        WriteStatus::Saved => MarkKind::Yes,
        WriteStatus::Rejected => MarkKind::No,
        WriteStatus::Queued | WriteStatus::Waiting | WriteStatus::Retrying | WriteStatus::NoAnswer => MarkKind::Request,
    };
    Some(html! {
        <g class="write-receipt">
            if receipt.is_new {
                { arrow_to_leader(receipt, scene, layout) }
            }
            <g
                transform={translation((0.8 * radius, -0.45 * radius))}
            >
                { mark(badge, 0.45 * radius) }
            </g>
            if !arrows.touch(area) && layout.is_between_nodes(area) {
                <g class="status" transform={translation(words.centre)}>
                    { rounded_rect(words.half_size, 0.3 * font_size) }
                    { text_line(&receipt.write, -0.58 * font_size, font_size) }
                    { text_line(&receipt.status.text(), 0.58 * font_size, font_size) }
                </g>
            }
        </g>
    })
}
