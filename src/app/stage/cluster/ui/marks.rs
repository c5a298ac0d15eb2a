//! Draws the marks of messages. They differ in their sign and their fill, so they do not depend on colour.

use super::svg::rounded_rect;
use crate::app::stage::cluster::view::arrows::MarkKind;
use crate::app::stage::cluster::view::key::Symbol;
use yew::prelude::*;

/// The signs are paths, because fonts differ in these characters. They fit a circle with a radius of 10.
pub const CHECK_PATH: &str = "M-4.6 0.3L-1.4 3.6L4.6 -3.4";
pub const CROSS_PATH: &str = "M-3.7 -3.7L3.7 3.7M-3.7 3.7L3.7 -3.7";
const QUESTION_PATH: &str = "M-3 -2.8C-3 -6.6 3.2 -6.6 3.2 -2.8C3.2 -0.6 0 -0.6 0 1.6M0 5.3v0.1";
const EXCLAMATION_PATH: &str = "M0 -5.4V1.4M0 5.3v0.1";
const PULSE_PATH: &str = "M-6.5 0.5H-3.5L-1.5 -4.5L1.5 4.5L3.5 0.5H6.5";

/// A mark that is centred on the origin.
pub fn mark(kind: MarkKind, radius: f64) -> Html {
    draw_symbol(Symbol::Mark(kind), radius)
}

/// Like [`mark`], for any symbol of the key.
pub fn draw_symbol(symbol: Symbol, radius: f64) -> Html {
    let disc = |sign: &'static str| {
        html! {
            <>
                <circle r="9.3" />
                <path d={sign} />
            </>
        }
    };
    let (class, shape) = match symbol {
        Symbol::Partition => return html! { <path class="partition-sample" d="M-8 0H8" /> },
        Symbol::BlockedLink => return html! { <path class="link-wall-sample" d="M0 -6V6" /> },
        Symbol::Announcement => ("asks announces", disc(EXCLAMATION_PATH)),
        Symbol::Mark(MarkKind::Request) | Symbol::WaitingFetch => ("asks", disc(QUESTION_PATH)),
        Symbol::Mark(MarkKind::Heartbeat) => ("pulse", disc(PULSE_PATH)),
        Symbol::Mark(MarkKind::Yes) => ("yes", disc(CHECK_PATH)),
        Symbol::Mark(MarkKind::No) => ("no", disc(CROSS_PATH)),
        Symbol::Mark(MarkKind::Entries) => ("data", rounded_rect((9.0, 7.0), 3.0)),
        Symbol::Mark(MarkKind::Lost) => ("loss", html! { <path d={CROSS_PATH} transform="scale(1.6)" /> }),
    };
    html! { <g class={classes!("mark", class)} transform={format!("scale({:.2})", radius / 10.0)}>{ shape }</g> }
}
