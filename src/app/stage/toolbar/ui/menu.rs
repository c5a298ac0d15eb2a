//! A menu of actions beside the selected node, client or partition.
//!
//! Each [`Offer`] is one item.

use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::svg::px;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::cluster::view::placement::{Point, float};
use crate::app::stage::cluster::view::shapes::translation;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::offer::{Menu, Offer};
use crate::label;
use yew::prelude::*;

/// The height of a menu item, which is large enough for a finger.
const ROW_REM: f64 = 2.75;
/// The distance between the menu and its subject.
const GAP_PX: f64 = 6.0;
/// The least distance between the menu and the edge of the view.
const MARGIN_PX: f64 = 2.0;

/// The top left corner of a menu of a given size. The menu is on the side of its subject that faces the middle of the
/// view, with its first row level with the subject.
fn top_left_corner(subject: Selected, (width, height): Point, layout: &SceneLayout) -> Point {
    let area = layout.area();
    let middle = (area.width / 2.0, area.height / 2.0);
    let ((x, y), radius) = match subject {
        Selected::Node(id) => layout
            .positions
            .get(id.index())
            .map_or((middle, 0.0), |position| (position.centre, position.measures.outer_radius)),
        Selected::Client(client_number) => {
            (layout.client_position(client_number).unwrap_or(middle), layout.client_radius())
        }
        _ => (middle, 0.0),
    };
    // The extra pixel keeps rounding from deciding the side for a subject in the middle.
    let left = if x > middle.0 + 1.0 { x - radius - GAP_PX - width } else { x + radius + GAP_PX };
    let top = y - ROW_REM * area.rem / 2.0;
    (left.min(area.width - width - MARGIN_PX).max(MARGIN_PX), top.min(area.height - height - MARGIN_PX).max(MARGIN_PX))
}

pub fn action_menu(
    Menu { subject, offers, empty_note: note }: &Menu,
    layout: &SceneLayout,
    on_effect: &Callback<Effect>,
) -> Html {
    let rem = layout.area().rem;
    let text_width_rem =
        offers.iter().map(|offer| line_width(&offer.text)).reduce(f64::max).unwrap_or_else(|| line_width(note));
    // The text gets 2.5 rem of padding, and the menu is at least 6 rem wide.
    let (width, row_height) = ((text_width_rem + 2.5).max(6.0) * rem, ROW_REM * rem);
    let height = float(offers.len().max(1)) * row_height;
    // A baseline 0.35 rem below the middle of the row centres the letters.
    let text = |text: &str| {
        html! { <text x={px(width / 2.0)} y={px(row_height / 2.0 + 0.35 * rem)}>{ text.to_owned() }</text> }
    };
    let menu_item = |(index, offer): (usize, &Offer)| {
        let effect = offer.effect.clone();
        let onclick = on_effect.reform(move |event: MouseEvent| {
            event.stop_propagation();
            effect.clone()
        });
        html! {
            <g role="button" tabindex="0" transform={translation((0.0, float(index) * row_height))} {onclick}>
                <rect y="1" width={px(width)} height={px(row_height - 2.0)} rx="8" />
                { text(&offer.text) }
            </g>
        }
    };
    html! {
        <g
            class="action-menu"
            role="group"
            aria-label={label!("details-actions")}
            transform={translation(top_left_corner(*subject, (width, height), layout))}
        >
            if offers.is_empty() {
                <g role="note" tabindex="-1">
                    <rect width={px(width)} height={px(row_height)} rx="8" />
                    { text(note) }
                </g>
            }
            <>
                { for offers.iter().enumerate().map(menu_item) }
            </>
        </g>
    }
}
