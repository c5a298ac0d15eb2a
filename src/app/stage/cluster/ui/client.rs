//! The client, inside the ring.

use crate::app::stage::cluster::model::actions::Chosen;
use crate::app::stage::cluster::ui::svg::{Press, px};
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::cluster::view::scene::Client as Data;
use crate::app::stage::cluster::view::shapes::moved;
use crate::label;
use yew::prelude::*;

/// Half the size of the figure before it is scaled.
const FIGURE_RADIUS: f64 = 18.0;
/// The smallest area that selects the client, in pixels.
const TARGET: f64 = 28.0;

#[derive(Clone, PartialEq, Properties)]
pub struct ClientProps {
    pub client: Data,
    pub at: Point,
    pub radius: f64,
    pub rem: f64,
    pub is_chosen: bool,
    pub on_press: Callback<Press>,
}

#[component]
pub fn Client(props: &ClientProps) -> Html {
    let ClientProps { client, at, radius, rem, is_chosen, on_press } = props;
    let onclick = on_press.reform(|event: MouseEvent| {
        event.stop_propagation();
        Press::Choose(Chosen::Client(0))
    });
    let state = if client.is_unsure { Some("?") } else { client.waits.then_some("…") };
    html! {
        <g class={classes!("client", is_chosen.then_some("chosen"))} transform={moved(*at)}>
            <g class="person" role="button" tabindex="0" aria-label={client.name.clone()} {onclick}>
                <circle class="target" r={px(radius.max(TARGET / 2.0))} />
                <g class="figure" transform={format!("scale({:.2})", radius / FIGURE_RADIUS)}>
                    <circle cy="-10" r="7" />
                    <path d="M-13 12A13 13 0 0 1 13 12Z" />
                </g>
                if *radius >= 0.9 * rem {
                    <text class="who" y={px(0.7 * radius + 0.75 * rem)}>{ label!("page-client") }</text>
                }
                if let Some(state) = state {
                    <text class="unsure" x={px(0.6 * radius + 0.4 * rem)} y={px(-0.3 * radius)}>{ state }</text>
                }
            </g>
        </g>
    }
}
