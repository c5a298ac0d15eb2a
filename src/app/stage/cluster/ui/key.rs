//! Draws the [key](crate::app::stage::cluster::view::key) as one centred line below the ring.

use super::marks::draw_symbol;
use super::svg::text_line;
use crate::app::stage::cluster::view::key::{Key, Symbol};
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::cluster::view::placement::TEXT_REM;
use crate::app::stage::cluster::view::shapes::translation;
use yew::prelude::*;

/// The width of a symbol with the space after it, and the space between two items, in units of the font size.
const SYMBOL_WIDTH: f64 = 1.5;
const GAP: f64 = 0.9;

/// A screen reader needs no key, because each message has a name.
pub fn key_line(key: &Key, layout: &SceneLayout, colour_class: Classes) -> Option<Html> {
    let (area, (_, top)) = (layout.area(), layout.picture_size);
    let font_size = TEXT_REM * area.rem;
    let item_width = |meaning: &str| (SYMBOL_WIDTH + line_width(meaning) + GAP) * font_size;
    let width = |items: &[(Symbol, String)]| items.iter().map(|(_, meaning)| item_width(meaning)).sum::<f64>();
    let mut items = (top < area.height).then(|| key.items(width(&key.items(false)) > area.width))?;
    while width(&items) > area.width {
        items.remove(0);
    }
    let mut left = (area.width - width(&items) + GAP * font_size) / 2.0;
    let items = items.iter().map(|(symbol, meaning)| {
        let position = (left + 0.6 * font_size, top.midpoint(area.height));
        left += item_width(meaning);
        html! {
            <g transform={translation(position)}>
                { draw_symbol(*symbol, 0.6 * font_size) }
                <g transform={translation(((SYMBOL_WIDTH - 0.6) * font_size, 0.0))}>
                    { text_line(meaning, 0.0, font_size) }
                </g>
            </g>
        }
    });
    Some(html! { <g class={classes!("mark-key", colour_class)} aria-hidden="true">{ for items }</g> })
}
