//! The straight paths of messages and links, which are [kept for compatibility](super). The page draws arrows in lanes.

use crate::app::stage::cluster::view::layout::{SceneLayout, clear_distance};
use crate::app::stage::cluster::view::messages::Flight;
use crate::app::stage::cluster::view::placement::{Point, SMALL_RADIUS, interpolate};
use crate::app::stage::cluster::view::scene::Scene;
use crate::raft::ReplicaId;

/// The least distance of a message from the straight line between its two nodes.
const PATH_OFFSET_MIN: f64 = 6.0;
/// The path of a message. It is offset to the right of the line between the two nodes, so that a request and its
/// response do not overlap.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Track {
    /// Where its trail begins.
    pub from: Point,
    /// Where its head is when it leaves.
    pub first: Point,
    /// Where its head is when it arrives.
    pub last: Point,
    /// The fraction of the path at which the message stops: 1 unless it is lost.
    pub ends: f64,
}

impl Track {
    /// The position of the head at a fraction of the path, from 0 to 1.
    #[must_use]
    pub fn head(&self, progress: f64) -> Point {
        interpolate(self.first, self.last, progress.min(self.ends))
    }
}

impl SceneLayout {
    /// The path of a message; `None` if an endpoint is not drawn, or if both are at the same position.
    #[must_use]
    pub fn track(&self, scene: &Scene, flight: &Flight) -> Option<Track> {
        let (from, to) = (self.endpoint(scene, flight.from)?, self.endpoint(scene, flight.to)?);
        let has_label = self.radius >= SMALL_RADIUS && (!flight.says.is_empty() || !flight.entries.is_empty());
        let track =
            straight_track(from, to, self.radius, if has_label { self.radius * 0.25 } else { PATH_OFFSET_MIN })?;
        // A message that the user dropped stops where it was at that time.
        let end_fraction = match flight.lost {
            None => 1.0,
            Some(Some(thousandths)) => f64::from(thousandths) / 1_000.0,
            Some(None) => self.loss_fraction(track.first, track.last, /* wall_fraction */ None),
        };
        Some(Track { ends: end_fraction, ..track })
    }

    /// The ends of a link between two nodes, just outside their timers.
    #[must_use]
    pub fn link(&self, scene: &Scene, from: ReplicaId, to: ReplicaId) -> Option<(Point, Point)> {
        let track =
            straight_track((self.endpoint(scene, from)?.0, 1.3), (self.endpoint(scene, to)?.0, 1.3), self.radius, 0.0)?;
        Some((track.from, track.last))
    }
}

/// The straight path between two ends, each given as a centre and the radius of its outline in node radii.
/// `head_margin` keeps the message's head that far from both. `None` if the ends are in the same place.
fn straight_track(
    (a, a_outline_radii): (Point, f64),
    (b, b_outline_radii): (Point, f64),
    radius: f64,
    head_margin: f64,
) -> Option<Track> {
    let ((ax, ay), (bx, by)) = (a, b);
    let length = (bx - ax).hypot(by - ay);
    if length < 1.0 {
        return None;
    }
    let (x, y) = ((bx - ax) / length, (by - ay) / length);
    let sideways_offset = (radius * 0.14).max(PATH_OFFSET_MIN);
    let start_distance = clear_distance((x, y), a_outline_radii, radius);
    let end_distance = length - clear_distance((-x, -y), b_outline_radii, radius) - head_margin;
    let point_at = |distance: f64| (ax - y * sideways_offset + x * distance, ay + x * sideways_offset + y * distance);
    Some(Track {
        from: point_at(start_distance),
        first: point_at(start_distance + head_margin),
        last: point_at(end_distance.max(start_distance + head_margin)),
        ends: 1.0,
    })
}
