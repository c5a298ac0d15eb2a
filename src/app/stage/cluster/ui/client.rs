//! Draws a client as a small figure of a person. Usually there is one, inside the ring of nodes. Some lessons instead
//! show named clients with their [receipts](crate::app::stage::cluster::view::clients::Receipt), which say what the
//! cluster has told them.
//!
//! Each part is drawn around the centre of the figure, with y pointing down. Its offsets are multiples of the figure's
//! radius or of the font size, so that the drawing scales as a whole.

use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::svg::{ClusterInput, px};
use crate::app::stage::cluster::view::clients::{NamedClient, Receipt, ReceiptState};
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::{Point, float};
use crate::app::stage::cluster::view::scene;
use crate::app::stage::cluster::view::shapes::{text_width, translation};
use crate::label;
use yew::prelude::*;

/// Half the size of the figure before it is scaled.
const FIGURE_RADIUS: f64 = 18.0;
/// The smallest area that selects the client, in pixels.
const TARGET_SIZE_MIN: f64 = 28.0;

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
        // The first baseline is 1.08 font sizes below the top of the frame.
        let draw_line = |(index, text): (usize, &String)| {
            html! {
                <text y={px(top + (float(index) * RECEIPT_LINE_HEIGHT + 1.08) * font_size)} font-size={px(font_size)}>
                    { text.clone() }
                </text>
            }
        };
        // A changed receipt is a new element, so that it fades in.
        html! {
            <g {class} key={lines.concat()}>
                <rect x={px(-width / 2.0)} y={px(top)} width={px(width)} height={px(height)} rx={px(0.6 * font_size)} />
                { for lines.iter().enumerate().map(draw_line) }
            </g>
        }
    };
    receipts.iter().rev().map(draw_receipt).collect()
}

/// Draws a named client. Of two clients, number 0 is in the left corner of the picture and number 1 in the right, each
/// with its receipts above it and its name on its outer side. A single client is inside the ring, with both below it.
pub fn named_client(
    client: &NamedClient,
    client_number: u8,
    layout: &SceneLayout,
    has_caption: bool,
    is_selected: bool,
    on_press: &Callback<ClusterInput>,
) -> Html {
    let (radius, is_in_corner) = (layout.client_radius(), layout.client_placement.is_some());
    let font_size = layout.client_font_size();
    let outward_sign = if client_number == 0 { -1.0 } else { 1.0 };
    let name_x = (0.8 * radius + (text_width(&client.name) / 2.0 + 0.5) * font_size) * outward_sign;
    let name_position = if is_in_corner { (name_x, 0.55 * radius) } else { (0.0, 0.7 * radius + font_size) };
    let receipts_y = if is_in_corner { -1.1 * radius } else { 0.7 * radius + 3.0 * font_size };
    let onclick = client.is_selectable.then(|| {
        on_press.reform(move |event: MouseEvent| {
            event.stop_propagation();
            ClusterInput::Select(Selected::Client(client_number))
        })
    });
    let class = classes!("named-client", is_selected.then_some("chosen"), client.is_referenced.then_some("referenced"));
    html! {
        <g
            {class}
            transform={layout.client_position(client_number).map(translation)}
            role={if client.is_selectable { "button" } else { "img" }}
            tabindex={client.is_selectable.then_some("0")}
            aria-label={client.description()}
            data-client={client_number.to_string()}
            {onclick}
        >
            <circle class="target" cy={px(-0.1 * radius)} r={px((1.1 * radius).max(22.0))} />
            { figure(radius) }
            if has_caption {
                <text class="name" transform={translation(name_position)} font-size={px(font_size)}>
                    { client.name.clone() }
                </text>
            }
            <g
                transform={translation((0.0, receipts_y))}
            >
                { receipt_stack(&client.receipts, font_size) }
            </g>
        </g>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct ClientProps {
    pub client: scene::Client,
    pub at: Point,
    pub radius: f64,
    /// The root font size in pixels.
    pub rem: f64,
    pub has_caption: bool,
    pub is_selected: bool,
    pub on_press: Callback<ClusterInput>,
}

/// The anonymous client. It shows "…" while it waits, and "?" if the outcome of its last request is unknown.
#[component]
pub fn Client(props: &ClientProps) -> Html {
    let ClientProps { client, at, radius, rem, has_caption, is_selected, on_press } = props;
    let onclick = on_press.reform(|event: MouseEvent| {
        event.stop_propagation();
        ClusterInput::Select(Selected::Client(0))
    });
    let status_symbol = if client.is_unsure { Some("?") } else { client.waits.then_some("…") };
    let caption = format!("{}{}", label!("page-client"), status_symbol.unwrap_or_default());
    html! {
        <g class={classes!("client", is_selected.then_some("chosen"))} transform={translation(*at)}>
            <g class="client-figure" role="button" tabindex="0" aria-label={client.name.clone()} {onclick}>
                <circle class="target" r={px(radius.max(TARGET_SIZE_MIN / 2.0))} />
                { figure(*radius) }
                if *has_caption {
                    <text class="owner-name" y={px(0.7 * radius + 0.75 * rem)}>{ caption }</text>
                }
            </g>
        </g>
    }
}
