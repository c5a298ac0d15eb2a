//! Draws a client as a small figure of a person. Usually the clients stand inside the ring of nodes. Some lessons
//! instead show named clients with their [receipts](crate::app::stage::cluster::view::clients::Receipt), which say what the
//! cluster has told them.
//!
//! Each part is drawn around the centre of the figure, with y pointing down. Its offsets are multiples of the figure's
//! radius or of the font size, so that the drawing scales as a whole.

use super::request_receipt::draw_request_receipt;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::svg::{ClusterInput, px, text_line};
use crate::app::stage::cluster::view::arrows::{Arrows, Rect};
use crate::app::stage::cluster::view::clients::{NamedClient, Receipt, ReceiptState};
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::cluster::view::placement::float;
use crate::app::stage::cluster::view::request_receipt::RequestReceipt;
use crate::app::stage::cluster::view::scene::{self, Scene};
use crate::app::stage::cluster::view::shapes::translation;
use crate::label;
use crate::raft::ReplicaId;
use yew::prelude::*;

/// Half the size of the figure before it is scaled.
const FIGURE_RADIUS: f64 = 18.0;

/// The height of a line of a receipt, and what its frame adds, in units of the font size.
const RECEIPT_LINE_HEIGHT: f64 = 1.15;
const RECEIPT_PADDING: f64 = 0.35;

/// A head above a half circle for the shoulders.
fn figure(radius: f64) -> Html {
    html! {
        <g class="figure" transform={format!("scale({:.2})", radius / FIGURE_RADIUS)}>
            <circle cy="-10" r="7" />
            <path d="M-13 12A13 13 0 0 1 13 12Z" />
        </g>
    }
}

/// The receipts as a stack whose lower edge is at the origin.
fn receipt_stack(receipts: &[Receipt], font_size: f64) -> Html {
    let mut bottom = 0.0;
    let draw_receipt = |receipt @ Receipt { lines, state }: &Receipt| {
        let width = receipt.width() * font_size;
        let height = (float(lines.len()) * RECEIPT_LINE_HEIGHT + RECEIPT_PADDING) * font_size;
        let top = bottom - height;
        bottom = top - 0.2 * font_size;
        let class = match state {
            ReceiptState::Pending => "receipt open",
            ReceiptState::Saved => "receipt saved",
            ReceiptState::Broken => "receipt broken",
        };
        let line_y =
            |index: usize| top + ((float(index) + 0.5) * RECEIPT_LINE_HEIGHT + RECEIPT_PADDING / 2.0) * font_size;
        // A changed receipt is a new element, so that it fades in.
        html! {
            <g {class} key={lines.concat()}>
                <rect x={px(-width / 2.0)} y={px(top)} width={px(width)} height={px(height)} rx={px(0.6 * font_size)} />
                { for lines.iter().enumerate().map(|(index, line)| text_line(line, line_y(index), font_size)) }
            </g>
        }
    };
    receipts.iter().rev().map(draw_receipt).collect()
}

/// A client of a run without named ones. One of several has its number. The name of the only one says if it is waiting,
/// or if its last outcome is unknown.
fn anonymous_client(client: &scene::Client, number: u8, client_count: u8) -> NamedClient {
    let name = match (client.is_unsure, client.is_waiting) {
        _ if client_count > 1 => (number + 1).to_string(),
        (true, _) => label!("client-caption-unsure"),
        (_, true) => label!("client-caption-waiting"),
        _ => label!("page-client"),
    };
    NamedClient { name, receipts: Vec::new(), neighbour: ReplicaId(0), is_referenced: false, is_selectable: true }
}

/// The accessible name of one of several clients inside the ring.
fn numbered_name(number: u8, receipt: Option<&RequestReceipt>) -> String {
    receipt.map_or_else(
        || label!("client-numbered", number = number + 1),
        |receipt| label!("client-numbered-with-receipt", number = number + 1, receipt = receipt.text()),
    )
}

/// Draws the named clients, or else the scene's. Two named clients are in the corners, each with its receipts above it
/// and its name on its outer side. Any others are inside the ring, with both below them.
pub fn client_figures(
    named_clients: &[NamedClient],
    request_receipt: Option<&RequestReceipt>,
    scene: &Scene,
    layout: &SceneLayout,
    arrows: &Arrows,
    selected: Option<Selected>,
    on_press: &Callback<ClusterInput>,
) -> Html {
    let (radius, font_size, is_in_corner) =
        (layout.client_radius(), layout.client_font_size(), layout.client.is_none());
    let scene_client = scene.client.as_ref().filter(|_| named_clients.is_empty());
    let is_numbered = layout.client_count > 1;
    let draw_client = |(client, number): (&NamedClient, u8)| {
        let centre = layout.client_position(number)?;
        let receipt = request_receipt.filter(|receipt| receipt.client == number);
        let has_name = (is_numbered || receipt.is_none()) && !layout.is_client_name_covered(number, scene, arrows);
        // The figure gives way to a message that passes it.
        let is_covered = scene_client.is_some() && !is_in_corner && arrows.cover(Rect::square(centre, 0.8 * radius));
        let accessible_name = match scene_client {
            Some(_) if is_numbered => numbered_name(number, receipt),
            Some(only_client) => only_client.name.clone(),
            None => client.description(),
        };
        let outward_sign = if number == 0 { -1.0 } else { 1.0 };
        let name_x = (0.8 * radius + (line_width(&client.name) / 2.0 + 0.5) * font_size) * outward_sign;
        let name_position = if is_in_corner { (name_x, 0.3 * radius) } else { (0.0, 0.7 * radius + 0.6 * font_size) };
        let receipts_y = if is_in_corner { -1.1 * radius } else { 0.7 * radius + 2.7 * font_size };
        let onclick = on_press.reform(move |event: MouseEvent| {
            event.stop_propagation();
            ClusterInput::Select(Selected::Client(number))
        });
        let class = classes!(
            if scene_client.is_some() { "client" } else { "named-client" },
            (selected == Some(Selected::Client(number))).then_some("chosen"),
            client.is_referenced.then_some("referenced"),
            is_covered.then_some("covered"),
        );
        Some(html! {
            <g
                {class}
                transform={translation(centre)}
                role={if client.is_selectable { "button" } else { "img" }}
                tabindex={client.is_selectable.then_some("0")}
                aria-label={accessible_name}
                data-client={number.to_string()}
                onclick={client.is_selectable.then_some(onclick)}
            >
                <circle class="target" r={px((1.1 * radius).max(if is_in_corner { 22.0 } else { 14.0 }))} />
                { figure(radius) }
                if let Some(receipt) = receipt {
                    { draw_request_receipt(receipt, scene, layout, arrows) }
                }
                if has_name {
                    <g class="name" transform={translation(name_position)}>
                        { text_line(&client.name, 0.0, font_size) }
                    </g>
                }
                <g transform={translation((0.0, receipts_y))}>{ receipt_stack(&client.receipts, font_size) }</g>
            </g>
        })
    };
    let anonymous_clients: Vec<_> = (0..layout.client_count)
        .filter_map(|number| Some(anonymous_client(scene_client?, number, layout.client_count)))
        .collect();
    named_clients.iter().chain(&anonymous_clients).zip(0..).filter_map(draw_client).collect()
}
