//! The curve along which a message's arrow runs. Each arrow between two nodes has a [`Lane`] of its own.

use crate::app::stage::cluster::view::layout::{SceneLayout, clear_distance};
use crate::app::stage::cluster::view::placement::{
    CLEAR_LINKS_NODES_MAX, Point, Rect, clearance, distance_to_segment, interpolate,
};
use crate::app::stage::cluster::view::ring::SPARSE_NODES_MAX;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::{arrowhead, point};
use crate::raft::ReplicaId;
use crate::sim::client_number;

/// The number of parallel arrows in each direction of a link. Further messages get no arrow, and are shown as a count.
pub(super) const LANES: u8 = 3;
/// A shorter route starts at the nodes' bodies instead of outside their timers.
const LENGTH_MIN: f64 = 44.0;

/// One of the parallel routes between two nodes. `index` counts outwards from the line between their centres.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Lane {
    pub index: u8,
    pub is_left: bool,
}

impl Lane {
    /// An arrow keeps to the right. If that lane is taken, it uses the left one, and then prefers the ring's inside.
    pub fn by_preference(is_right_outside: bool) -> impl Iterator<Item = Self> {
        (0..LANES).flat_map(move |index| {
            let prefers_left = index > 0 && is_right_outside;
            [prefers_left, !prefers_left].map(|is_left| Self { index, is_left })
        })
    }
}

/// A quadratic curve from the sender's edge to the receiver's. The first arrow on a link is straight; further ones
/// bend outwards, so that their marks can pass each other.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route {
    pub from: Point,
    control: Point,
    pub to: Point,
}

/// How far a line from `origin`, which is relative to a node's centre, runs until it has passed the tag with the term.
fn distance_past_term(origin: Point, (dx, dy): Point, layout: &SceneLayout) -> f64 {
    let Some(tag) = layout.nodes.first().map(|node| node.sizes.term_area()).filter(|_| dy > 0.0) else { return 0.0 };
    let to_height = |y: f64| (y - origin.1) / dy;
    let to_side = (tag.half_size.0 - origin.0 * dx.signum()) / dx.abs();
    if to_side < to_height(tag.centre.1 - tag.half_size.1) {
        0.0
    } else {
        to_side.min(to_height(tag.centre.1 + tag.half_size.1)) + 1.0
    }
}

impl Route {
    #[must_use]
    pub fn straight(from: Point, to: Point) -> Self {
        Self { from, control: interpolate(from, to, 0.5), to }
    }

    pub(super) const fn reversed(self) -> Self {
        Self { from: self.to, to: self.from, ..self }
    }

    /// The route with its middle moved to the right by this distance.
    pub(crate) fn bowed(self, distance: f64) -> Self {
        Self { control: (self.control.0 + 2.0 * distance, self.control.1), ..self }
    }

    /// The route between two nodes or clients. `lane` counts the parallel routes outwards from 0.
    /// `None` if one end is a client that is not drawn.
    pub(super) fn new(scene: &Scene, layout: &SceneLayout, from: ReplicaId, to: ReplicaId, lane: u8) -> Option<Self> {
        let ((sender_centre, _), (receiver_centre, _), radius) =
            (layout.endpoint(scene, from)?, layout.endpoint(scene, to)?, layout.radius);
        // `offset` is the distance in pixels from the line between the centres. In a small cluster, the marks of
        // opposite arrows pass each other without touching.
        let lane_spacing = (radius * 0.22).clamp(8.0, 12.0);
        let first_offset =
            if layout.positions.len() <= SPARSE_NODES_MAX { layout.mark_radius() + 0.5 } else { 0.55 * lane_spacing };
        let offset = first_offset + lane_spacing * f64::from(lane);
        let length = (receiver_centre.0 - sender_centre.0).hypot(receiver_centre.1 - sender_centre.1).max(1.0);
        let (direction_x, direction_y) =
            ((receiver_centre.0 - sender_centre.0) / length, (receiver_centre.1 - sender_centre.1) / length);
        // The least and the preferred distance of the arrow from the centre of each end. At a node, these are the edge
        // of its body or its term, and a point outside its timer, which is taken to be 1.22 radii away.
        let margins = |id: ReplicaId, direction: Point| match client_number(id) {
            // A client inside the ring has its name below it.
            Some(_) if layout.client.is_some() && direction.1 > 0.3 => {
                (layout.client_radius(), layout.client_radius() + layout.area().rem)
            }
            Some(_) => (layout.client_radius(), layout.client_radius() + 5.0),
            None => {
                let lane_origin = (-direction_y * offset, direction_x * offset);
                // The corners of a leader or a candidate reach beyond the radius.
                let least = (1.15 * radius).max(distance_past_term(lane_origin, direction, layout));
                (least, clear_distance(direction, 1.22, radius).max(least + 1.0))
            }
        };
        let ((from_margin_min, from_margin_max), (to_margin_min, to_margin_max)) =
            (margins(from, (direction_x, direction_y)), margins(to, (-direction_x, -direction_y)));
        // Between close nodes, the margins shrink towards their minimum, so that the arrow stays long enough.
        let slack = from_margin_max - from_margin_min + to_margin_max - to_margin_min;
        let kept_slack_share = ((length - LENGTH_MIN - from_margin_min - to_margin_min) / slack).clamp(0.0, 1.0);
        // Each margin takes at most 45% of the distance, so that the ends never cross.
        let start_distance =
            (from_margin_min + (from_margin_max - from_margin_min) * kept_slack_share).min(0.45 * length);
        let end_distance =
            length - (to_margin_min + (to_margin_max - to_margin_min) * kept_slack_share).min(0.45 * length);
        // The point at `distance` from the sender towards the receiver, and `offset` to the right of that line.
        let point_at = |distance: f64, offset: f64| {
            (
                sender_centre.0 - direction_y * offset + direction_x * distance,
                sender_centre.1 + direction_x * offset + direction_y * distance,
            )
        };
        let is_outer = layout.is_outer_side(scene, from, to);
        let (from, to) = (point_at(start_distance, offset), point_at(end_distance, offset));
        let central_route = Self::straight(point_at(start_distance, 0.0), point_at(end_distance, 0.0));
        // On the outer side of the ring, the lanes stay close together, because the nodes have their notes there.
        if lane == 0 || is_outer {
            return Some(if lane == 2 { central_route } else { Self::straight(from, to) });
        }
        let (bend_per_lane, lane) =
            ((1.8 * layout.mark_radius()).min(0.3 * (end_distance - start_distance)), f64::from(lane));
        // The lanes converge at their ends, where the neighbouring links are close.
        let end_offset = first_offset + 3.0 * lane;
        let bent_route = |bend: f64| Self {
            from: point_at(start_distance, end_offset),
            control: point_at(start_distance.midpoint(end_distance), 2.0 * offset - end_offset + bend),
            to: point_at(end_distance, end_offset),
        };
        let is_clear = |route: &Self| {
            let mut other_nodes = layout
                .positions
                .iter()
                .filter(|position| position.centre != sender_centre && position.centre != receiver_centre);
            layout.positions.len() > CLEAR_LINKS_NODES_MAX
                || other_nodes.all(|position| route.distance(position.centre) >= clearance(radius))
        };
        // Take the first shape that avoids the other nodes: bent outwards, straight, or swerving to the far side of the
        // opposite direction's lanes. If none does, use the line between the centres.
        let swerve_bend =
            -2.0 * (offset + lane_spacing * (f64::from(LANES) + lane)) - bend_per_lane * f64::from(LANES - 1);
        [bent_route(bend_per_lane * lane), Self::straight(from, to), bent_route(swerve_bend)]
            .into_iter()
            .find(is_clear)
            .or(Some(central_route))
    }

    /// The distance between its ends.
    pub(crate) fn length(&self) -> f64 {
        (self.to.0 - self.from.0).hypot(self.to.1 - self.from.1)
    }

    /// The distance from a point to the route. A curve is approximated by straight segments.
    pub(crate) fn distance(&self, point: Point) -> f64 {
        let segment_count: u8 = if *self == Self::straight(self.from, self.to) { 1 } else { 12 };
        let to_segment = |index: u8| {
            let [segment_start, segment_end] =
                [index, index + 1].map(|end| self.point_at(f64::from(end) / f64::from(segment_count)));
            distance_to_segment(point, segment_start, segment_end)
        };
        (0..segment_count).map(to_segment).fold(f64::INFINITY, f64::min)
    }

    /// Whether the route touches a rectangle within this fraction of its length.
    pub(crate) fn crosses(&self, rect: Rect, fraction: f64) -> bool {
        let is_near = self.distance(rect.centre) < rect.half_size.0 + rect.half_size.1 + 2.0;
        is_near && (0..=48).any(|step| rect.distance(self.point_at(fraction * f64::from(step) / 48.0)) < 2.0)
    }

    /// The point at a fraction of the route, from 0 to 1.
    #[must_use]
    pub fn point_at(&self, fraction: f64) -> Point {
        let (tangent_start, tangent_end) =
            (interpolate(self.from, self.control, fraction), interpolate(self.control, self.to, fraction));
        interpolate(tangent_start, tangent_end, fraction)
    }

    /// The direction at a fraction of the route, as a unit vector.
    #[must_use]
    pub fn direction(&self, fraction: f64) -> Point {
        let (tangent_start, tangent_end) =
            (interpolate(self.from, self.control, fraction), interpolate(self.control, self.to, fraction));
        let length = (tangent_end.0 - tangent_start.0).hypot(tangent_end.1 - tangent_start.1).max(f64::EPSILON);
        ((tangent_end.0 - tangent_start.0) / length, (tangent_end.1 - tangent_start.1) / length)
    }

    /// The SVG path of the route up to a fraction of it.
    #[must_use]
    pub fn path(&self, fraction: f64) -> String {
        let (from, to) = (point(self.from), point(self.point_at(fraction)));
        if *self == Self::straight(self.from, self.to) {
            format!("M{from}L{to}")
        } else {
            format!("M{from}Q{} {to}", point(interpolate(self.from, self.control, fraction)))
        }
    }

    /// The SVG path of an arrowhead at a fraction of the route.
    #[must_use]
    pub fn arrowhead_path(&self, fraction: f64, size: f64) -> String {
        arrowhead(self.point_at(fraction), self.direction(fraction), size)
    }
}
