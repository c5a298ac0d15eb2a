//! What the components of the cluster view share: the input that they report, and helpers for SVG attributes.

use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::view::placement::Point;
use crate::raft::RoleKind;
use crate::sim::FlightName;
use yew::prelude::*;

/// A gesture in the cluster view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterInput {
    /// The user has selected something, such as a node or a message.
    Select(Selected),
    /// A gesture that changes the run, such as dragging a message to its receiver.
    Act(ClusterAction),
    /// The pointer is on this message, or has left it.
    Hover(Option<FlightName>),
    /// The user has begun to drag a message.
    Grab,
    /// Clears the selection.
    Background,
}

/// The CSS class of a role. `None` is a node that is down.
pub const fn role_class(role: Option<RoleKind>) -> &'static str {
    match role {
        None => "down",
        Some(RoleKind::Unattached) => "unattached",
        Some(RoleKind::Prospective) => "prospective",
        Some(RoleKind::Candidate) => "candidate",
        Some(RoleKind::Leader) => "leader",
        Some(RoleKind::Follower) => "follower",
        Some(RoleKind::Resigned) => "resigned",
    }
}

/// Formats a length for an SVG attribute, rounded to a tenth of a pixel.
pub fn px(value: f64) -> String {
    crate::app::stage::cluster::view::shapes::px(value).to_string()
}

/// A rectangle that is centred on the origin.
pub fn rounded_rect((half_width, half_height): Point, corner_radius: f64) -> Html {
    let (width, height) = (px(2.0 * half_width), px(2.0 * half_height));
    html! { <rect x={px(-half_width)} y={px(-half_height)} {width} {height} rx={px(corner_radius)} /> }
}

/// A line of text whose middle is at `y`. SVG places text by its baseline, which is a third of the font size lower.
pub fn text_line(text: &str, y: f64, font_size: f64) -> Html {
    html! { <text y={px(y + font_size / 3.0)} font-size={px(font_size)}>{ text.to_owned() }</text> }
}
