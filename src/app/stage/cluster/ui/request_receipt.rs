//! Draws the last request in the sandbox around its client's figure: a badge with the status, the same in words, and an
//! arrow. That of a write fades. That of a read stays, and points back to the client once the node has responded.

use super::marks::mark;
use super::svg::{rounded_rect, text_line};
use crate::app::stage::cluster::view::arrows::{Arrows, MarkKind, Route};
use crate::app::stage::cluster::view::layout::{SceneLayout, clear_distance};
use crate::app::stage::cluster::view::placement::{TEXT_REM, distance};
use crate::app::stage::cluster::view::request_receipt::{RequestReceipt, RequestStatus};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::translation;
use yew::prelude::*;

fn arrow(receipt: &RequestReceipt, scene: &Scene, layout: &SceneLayout) -> Option<Html> {
    let client @ (client_x, client_y) = layout.client_position(receipt.client)?;
    let (node @ (node_x, node_y), outline_radii) = layout.endpoint(scene, receipt.node?)?;
    let length = distance(client, node);
    let towards_node = |reach: f64| ((node_x - client_x) * reach / length, (node_y - client_y) * reach / length);
    let gap = clear_distance(towards_node(-1.0), outline_radii, layout.radius);
    let (near_client, near_node) = (towards_node(1.2 * layout.client_radius()), towards_node(length - gap));
    let is_response = receipt.is_read && !matches!(receipt.status, RequestStatus::Waiting | RequestStatus::NoAnswer);
    let route =
        if is_response { Route::straight(near_node, near_client) } else { Route::straight(near_client, near_node) };
    let class = classes!(if receipt.is_read { "read-arrow" } else { "handover" }, is_response.then_some("response"));
    // Each write is a new element, so that its animation starts again.
    Some(html! {
        <g key={receipt.request.clone()} {class}>
            <path class="shaft" d={route.path(1.0)} />
            <path d={route.arrowhead_path(1.0, layout.head_size())} />
        </g>
    })
}

pub fn draw_request_receipt(
    receipt: &RequestReceipt,
    scene: &Scene,
    layout: &SceneLayout,
    arrows: &Arrows,
) -> Option<Html> {
    let radius = layout.client_radius();
    let font_size = TEXT_REM * layout.area().rem;
    // The receipt is drawn relative to its client.
    let (client_x, client_y) = layout.client.and(layout.client_position(receipt.client))?;
    let words = layout.shown_receipt_area(receipt, arrows).map(|area| area.moved_by((-client_x, -client_y)));
    let badge = match receipt.status {
        RequestStatus::Saved | RequestStatus::SavedByRetry | RequestStatus::Answered | RequestStatus::NoValue => {
            MarkKind::Yes
        }
        RequestStatus::Rejected | RequestStatus::Stale => MarkKind::No,
        RequestStatus::Queued | RequestStatus::Waiting | RequestStatus::Retrying | RequestStatus::NoAnswer => {
            MarkKind::Request
        }
    };
    Some(html! {
        <g class={classes!("request-receipt", (receipt.status == RequestStatus::Stale).then_some("stale"))}>
            if receipt.is_new || receipt.is_read {
                { arrow(receipt, scene, layout) }
            }
            <g
                transform={translation((0.8 * radius, -0.45 * radius))}
            >
                { mark(badge, 0.45 * radius) }
            </g>
            if let Some(words) = words {
                <g class="status" transform={translation(words.centre)}>
                    { rounded_rect(words.half_size, 0.3 * font_size) }
                    { text_line(&receipt.request, -0.58 * font_size, font_size) }
                    { text_line(&receipt.status.text(), 0.58 * font_size, font_size) }
                </g>
            }
        </g>
    })
}
