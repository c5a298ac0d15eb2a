//! Marks the moves above the timeline's bar, and lets the keyboard go from one to the next.

use crate::app::stage::cluster::ui::svg::px;
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::steps::view::moves::NamedMove;
use crate::sim::Command;
use yew::prelude::*;

// All lengths are pixels at a font size of 16 px.

/// The shapes stand on the bar, in a lane of this height.
const LANE_HEIGHT: f64 = 10.0;
const TICK: &str = "M0 7V10";
const WALL: &str = "M0 -1V10";
const CROSS: &str = "M-3 1l6 6m0 -6l-6 6";
const PLUS: &str = "M-3.5 4h7M0 0.5v7";
const ENTRY: &str = "M-2.5 1.5h5v5h-5zM0 7V10";
const FLAG: &str = "M0 10V1.5l5 2.5l-5 2.5";
/// The width of the widest shape.
const SHAPE_WIDTH: f64 = 8.0;
const FONT_SIZE: f64 = 12.0;

/// The CSS class and the shape of a move. `None` if a tick is enough.
pub(super) const fn symbol(command: Command) -> Option<(&'static str, &'static str)> {
    Some(match command {
        Command::Append { .. } | Command::ClientRequest { .. } => ("move-write", ENTRY),
        Command::Partition { .. } | Command::SetCut { is_cut: true, .. } => ("move-wall", WALL),
        Command::Crash { .. } | Command::Shutdown { .. } => ("move-crash", CROSS),
        Command::Restart { .. } | Command::Resume { .. } | Command::Heal | Command::SetCut { .. } => {
            ("move-repair", PLUS)
        }
        _ if command.is_fault() => ("move-fault", FLAG),
        _ => return None,
    })
}

/// Draws each move at its horizontal position. `room` is the width of one move, and `zoom` is the user's font size
/// over 16 px.
pub(super) fn move_marks(moves: &[NamedMove], x_of: &dyn Fn(&NamedMove) -> f64, room: f64, zoom: f64) -> Html {
    // On a narrow screen the shapes shrink, so that they stay apart.
    let shape_zoom = (room / SHAPE_WIDTH).clamp(zoom / 2.0, zoom);
    let shape_top = LANE_HEIGHT * (zoom - shape_zoom);
    let mut marks = Vec::new();
    let mut last_x = f64::MIN;
    for (index, named) in moves.iter().enumerate() {
        let x = x_of(named);
        // In a crowd, further marks would only cover each other.
        if x - last_x < SHAPE_WIDTH * zoom / 4.0 {
            continue;
        }
        last_x = x;
        let fits = |text: &String| {
            let width = line_width(text) * FONT_SIZE;
            moves[..index].last().into_iter().chain(moves.get(index + 1)).all(|neighbour| {
                let neighbour_width = if neighbour.written_value.is_some() { width } else { SHAPE_WIDTH };
                (x_of(neighbour) - x).abs() > width.midpoint(neighbour_width) * zoom
            })
        };
        marks.push(if let Some(text) = named.written_value.clone().filter(fits) {
            html! { <text class="move-value" x={px(x)} y={px(7.5 * zoom)}>{ text }</text> }
        } else {
            let (class, shape) = symbol(named.action).unwrap_or(("move-tick", TICK));
            html! {
                <path
                    {class}
                    d={shape}
                    transform={format!("translate({} {}) scale({})", px(x), px(shape_top), px(shape_zoom))}
                />
            }
        });
    }
    html! { <g class="move-marks">{ for marks }</g> }
}

#[derive(PartialEq, Properties)]
pub(super) struct MoveNameProps {
    pub name: String,
    /// How far along the timeline the move is, from 0 to 1.
    pub share: f64,
}

/// The name above a move. The styles shift it by the same share of its own width, so that it stays within the timeline.
#[component]
pub(super) fn MoveName(MoveNameProps { name, share }: &MoveNameProps) -> Html {
    let name_ref = use_node_ref();
    // The content security policy forbids inline styles, but allows setting a property.
    use_effect_with((name_ref.clone(), *share), |(name_ref, share)| {
        if let Some(element) = name_ref.cast::<web_sys::HtmlElement>() {
            let _ = element.style().set_property("--share", &format!("{}%", px(100.0 * share)));
        }
    });
    html! { <span class="move-name" aria-hidden="true" ref={name_ref}>{ name.clone() }</span> }
}

/// The position to which a key of a slider leads from `position`.
pub(super) fn position_for_key(moves: &[NamedMove], position: u64, key: &str) -> Option<u64> {
    let mut ends = moves.iter().map(|named| named.end);
    match key {
        "ArrowRight" | "ArrowUp" => Some(ends.find(|&end| end > position).unwrap_or(u64::MAX)),
        "ArrowLeft" | "ArrowDown" => Some(ends.rfind(|&end| end < position).unwrap_or(0)),
        "Home" => Some(0),
        "End" => Some(u64::MAX),
        _ => None,
    }
}
