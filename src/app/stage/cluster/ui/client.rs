//! Draws a client as a small figure of a person. Usually there is one, inside the ring of nodes. Some lessons instead
//! show named clients with their [receipts](crate::app::stage::cluster::view::clients::Receipt), which say what the
//! cluster has told them.

use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::svg::{Press, px};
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
const TARGET: f64 = 28.0;

/// The height of a line of a receipt, and what its frame adds, in units of the font size.
const RECEIPT_LINE: f64 = 1.15;
const RECEIPT_PADDING: f64 = 0.35;

fn figure(radius: f64) -> Html {
    html! {
        <g class="figure" transform={format!("scale({:.2})", radius / FIGURE_RADIUS)}>
            <circle cy="-10" r="7" />
            <path d="M-13 12A13 13 0 0 1 13 12Z" />
        </g>
    }
}

/// The receipts as a stack whose lower edge is at the origin.
fn receipts(all: &[Receipt], size: f64) -> Html {
    let mut bottom = 0.0;
    let receipt = |Receipt { lines, state }: &Receipt| {
        let width = (lines.iter().map(|line| text_width(line)).fold(0.0, f64::max) + 1.0) * size;
        let height = (float(lines.len()) * RECEIPT_LINE + RECEIPT_PADDING) * size;
        let top = bottom - height;
        bottom = top - 0.2 * size;
        let class = match state {
            ReceiptState::Open => "receipt open",
            ReceiptState::Saved => "receipt saved",
            ReceiptState::Broken => "receipt broken",
        };
        let line = |(index, text): (usize, &String)| {
            html! { <text y={px(top + (float(index) * RECEIPT_LINE + 1.08) * size)} font-size={px(size)}>{ text.clone() }</text> }
        };
        // A changed receipt is a new element, so that it fades in.
        html! {
            <g {class} key={lines.concat()}>
                <rect x={px(-width / 2.0)} y={px(top)} width={px(width)} height={px(height)} rx={px(0.6 * size)} />
                { for lines.iter().enumerate().map(line) }
            </g>
        }
    };
    all.iter().rev().map(receipt).collect()
}

/// Draws a named client. In a corner of the picture, it has its receipts above it and its name on its outer side.
/// Inside the ring, both are below it.
pub fn named_client(
    client: &NamedClient,
    number: u8,
    floor: &SceneLayout,
    is_chosen: bool,
    on: &Callback<Press>,
) -> Html {
    let (radius, is_seated) = (floor.client_radius(), floor.seating.is_some());
    let size = floor.seating.map_or(0.8125 * floor.ground().rem, |seating| seating.font_size);
    let beside = (0.8 * radius + (text_width(&client.name) / 2.0 + 0.5) * size) * if number == 0 { -1.0 } else { 1.0 };
    let name_at = if is_seated { (beside, 0.55 * radius) } else { (0.0, 0.7 * radius + size) };
    let receipts_y = if is_seated { -1.1 * radius } else { 0.7 * radius + 3.0 * size };
    let onclick = client.is_selectable.then(|| {
        on.reform(move |event: MouseEvent| {
            event.stop_propagation();
            Press::Choose(Selected::Client(number))
        })
    });
    let class = classes!("named-client", is_chosen.then_some("chosen"), client.is_referenced.then_some("referenced"));
    html! {
        <g {class} transform={floor.client_place(number).map(translation)} role={if client.is_selectable { "button" } else { "img" }}
            tabindex={client.is_selectable.then_some("0")} aria-label={client.description()} data-client={number.to_string()} {onclick}>
            <circle class="target" cy={px(-0.1 * radius)} r={px((1.1 * radius).max(22.0))} />
            { figure(radius) }
            <text class="name" transform={translation(name_at)} font-size={px(size)}>{ client.name.clone() }</text>
            <g transform={translation((0.0, receipts_y))}>{ receipts(&client.receipts, size) }</g>
        </g>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct ClientProps {
    pub client: scene::Client,
    pub at: Point,
    pub radius: f64,
    pub rem: f64,
    pub is_chosen: bool,
    pub on_press: Callback<Press>,
}

/// The anonymous client. It shows "…" while it waits, and "?" if the outcome of its last request is unknown.
#[component]
pub fn Client(props: &ClientProps) -> Html {
    let ClientProps { client, at, radius, rem, is_chosen, on_press } = props;
    let onclick = on_press.reform(|event: MouseEvent| {
        event.stop_propagation();
        Press::Choose(Selected::Client(0))
    });
    let state = if client.is_unsure { Some("?") } else { client.waits.then_some("…") };
    html! {
        <g class={classes!("client", is_chosen.then_some("chosen"))} transform={translation(*at)}>
            <g class="client-figure" role="button" tabindex="0" aria-label={client.name.clone()} {onclick}>
                <circle class="target" r={px(radius.max(TARGET / 2.0))} />
                { figure(*radius) }
                if *radius >= 0.9 * rem {
                    <text class="owner-name" y={px(0.7 * radius + 0.75 * rem)}>{ label!("page-client") }</text>
                }
                if let Some(state) = state {
                    <text class="client-status" x={px(0.6 * radius + 0.4 * rem)} y={px(-0.3 * radius)}>{ state }</text>
                }
            </g>
        </g>
    }
}
