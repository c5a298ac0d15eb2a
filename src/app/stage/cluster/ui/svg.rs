//! What the components of the cluster view share: the input that they report, and helpers for SVG attributes.

use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::raft::RoleKind;
use crate::sim::FlightName;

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
    Grab(FlightName),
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
