//! Draws groups of nodes as coloured bands, so that a node in two groups lies where they overlap.

use super::svg::px;
use crate::app::stage::cluster::view::bands::{Band, order_along_band};
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::point;
use yew::prelude::*;

/// The width of the first band, in node radii. Each further one is narrower, so that all stay visible.
const FIRST_BAND_WIDTH: f64 = 3.3;
const NARROWING_PER_BAND: f64 = 0.5;

/// Draws at most two bands, such as two majorities. Each is a thick line through its nodes, named in an upper corner.
pub fn bands(groups: &[Band], scene: &Scene, layout: &SceneLayout) -> Html {
    let area = layout.area();
    let draw_band = |(band, index): (&Band, u8)| {
        let members = scene.nodes.iter().zip(&layout.positions).filter(|(node, _)| band.nodes.contains(node.id));
        let points: Vec<_> =
            order_along_band(members.map(|(_, position)| position.centre).collect()).into_iter().map(point).collect();
        let width = (FIRST_BAND_WIDTH - NARROWING_PER_BAND * f64::from(index)) * layout.radius;
        // The first name is in the right corner and the second in the left, each 0.75 rem from the edge.
        let name_x = if index == 0 { area.width - 0.75 * area.rem } else { 0.75 * area.rem };
        html! {
            <g class={classes!("node-band", format!("band-{index}"))} role="img" aria-label={band.description.clone()}>
                // The last segment has no length, so that a single node gets a disc.
                <path d={format!("M{}h0", points.join("L"))} stroke-width={px(width)} />
                <text x={px(name_x)} y={px(1.5 * area.rem)}>{ band.name.clone() }</text>
            </g>
        }
    };
    groups.iter().zip(0..).map(draw_band).collect()
}
