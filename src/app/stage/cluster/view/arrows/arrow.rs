//! The arrow of one message in the cluster view. It grows along a fixed [`Route`] as the message travels.

use super::route::Route;
use crate::app::stage::cluster::view::messages::Flight;
use crate::app::stage::cluster::view::placement::{Point, Rect, distance};
use crate::raft::ReplicaId;
use std::rc::Rc;

/// The part of its route that an arrow covers when its message is sent, so that it is visible before any time passes.
pub(super) const INITIAL_PROGRESS: f64 = 0.48;

/// The distance from the tip of an arrowhead to the entries behind it, in units of the arrowhead's size.
pub const ENTRY_DISTANCE: f64 = 1.1;

/// How far from the tip a click still counts as a hit on the arrowhead, in pixels.
const HEAD_LENGTH: f64 = 14.0;

/// Identifies an arrow across scenes: sender, receiver, number, whether it is a duplicate, and whether it is lost.
pub type ArrowKey = (ReplicaId, ReplicaId, u32, bool, bool);

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub flight: Rc<Flight>,
    pub route: Route,
    /// The part of the route at which the arrow stops: 1, unless the message is lost.
    pub max_progress: f64,
    /// `None` if there is no room along the route.
    pub label: Option<Label>,
    /// Which of the parallel routes between its two nodes it takes.
    pub(super) lane: u8,
    /// The copies of a broadcast share one label, such as "RequestVote ×4". This is their number at the time when the
    /// label was last updated.
    pub(super) broadcast_size: usize,
    /// Whether its label has to be placed afresh, because the arrow has just appeared or its old label no longer fits.
    pub(super) needs_label_placement: bool,
}

pub(super) fn key(flight: &Flight) -> ArrowKey {
    (flight.from, flight.to, flight.number, flight.name.is_some_and(|(.., is_copy)| is_copy), flight.lost.is_some())
}

impl Arrow {
    #[must_use]
    pub fn key(&self) -> ArrowKey {
        key(&self.flight)
    }

    /// The rotation of the label in degrees. Labels are upright.
    #[must_use]
    pub const fn label_angle(&self) -> f64 {
        0.0
    }

    /// How well a click hits this arrow; the arrow with the lowest rank is selected. A hit on the arrowhead ranks
    /// first, then one on the label, on the drawn part (by distance), and on the rest of the route. `None` if the route
    /// is further away than `max_distance`.
    pub(crate) fn hit_rank(&self, click: Point, progress: f64, max_distance: f64) -> Option<f64> {
        let (tip, distance_to_route) = (self.route.point_at(progress), self.route.distance(click));
        let is_beyond_tip = distance(self.route.from, click) > distance(self.route.from, tip);
        let distance_to_drawn_part = if is_beyond_tip { distance(click, tip) } else { distance_to_route };
        if distance(click, tip) <= HEAD_LENGTH && distance_to_drawn_part <= HEAD_LENGTH / 2.0 {
            Some(distance_to_drawn_part - HEAD_LENGTH)
        } else if self.label.as_ref().is_some_and(|label| label.rect.distance(click) <= 1.0) {
            Some(-1.0)
        } else if distance_to_drawn_part <= max_distance {
            Some(distance_to_drawn_part)
        } else {
            (distance_to_route <= max_distance).then_some(distance_to_route + max_distance)
        }
    }

    /// The part of the route that the arrow covers at a time.
    #[must_use]
    pub fn progress(&self, at_us: u64) -> f64 {
        // `lost` has an inner value if the user has dropped the message, which then stays where it was. Any other
        // message advances with `gone`, the fraction of its flight that is over.
        let is_dropped = matches!(self.flight.lost, Some(Some(_)));
        if is_dropped {
            self.max_progress
        } else {
            (INITIAL_PROGRESS + (1.0 - INITIAL_PROGRESS) * self.flight.gone(at_us)).min(self.max_progress)
        }
    }
}

/// One upright line of text at an arrow.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The RPC of a request, or the outcome of a response.
    pub title: String,
    /// The check mark or cross before the title.
    pub mark: String,
    /// The terms of the entries that the message carries.
    pub entry_terms: Vec<u32>,
    pub font_size: f64,
    pub rect: Rect,
    /// The nearest point of the route.
    pub anchor: Point,
}
