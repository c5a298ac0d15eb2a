//! Two layout methods of the cluster view that are [kept for compatibility](super): one outlines the sides of a network
//! partition, and the other places a pop-up menu beside a node.

use super::islands::{heal_labels, outlines};
use crate::app::stage::cluster::view::layout::{NodePosition, SceneLayout};
use crate::app::stage::cluster::view::placement::{Placement, Point, StageArea};
use crate::app::stage::cluster::view::scene::Scene;

impl SceneLayout {
    /// Lays out a scene, with an outline around each side of its partition.
    #[must_use]
    pub fn of(scene: &Scene, ground: &StageArea) -> Self {
        let mut floor = Self::new(scene, ground);
        if !scene.groups.is_empty() {
            let spots = floor.spots.iter().map(|spot| spot.at).collect();
            let places = Placement { spots, radius: floor.radius, low_radius: floor.low_radius, client: floor.client };
            floor.islands = outlines(&scene.groups, &places, ground, scene.nodes.len());
            let (labels, centre) = (heal_labels(), (ground.width / 2.0, ground.height / 2.0));
            // `mend` is the button that heals the partition.
            floor.mend = floor.islands.room_for(&labels.each_ref().map(String::as_str), centre, ground);
        }
        floor
    }

    /// Finds a position for a menu of the given size beside its anchor: on the outer side if it fits there, or else on
    /// the inner side. The menu covers a node only if that is unavoidable.
    #[must_use]
    pub fn beside(&self, (x, y): Point, (width, height): Point) -> Point {
        let StageArea { width: wide, height: high, rem, has_nav, .. } = *self.ground();
        let gap = self.radius * 1.55;
        let is_clear = |&(left, top): &Point| {
            let is_under_nav = has_nav && left + width > wide - rem * 14.2 && top < rem * 2.6;
            let is_on = |spot: &NodePosition| {
                let near = (spot.at.0.clamp(left, left + width), spot.at.1.clamp(top, top + height));
                (near.0 - spot.at.0).hypot(near.1 - spot.at.1) <= spot.radius * 1.5
            };
            let is_inside = left > 8.0 && top > 8.0 && left + width < wide - 8.0 && top + height < high;
            is_inside && !is_under_nav && !self.spots.iter().any(is_on)
        };
        let side = if x < wide / 2.0 - 5.0 { -1.0 } else { 1.0 };
        let places = [side, -side].into_iter().flat_map(|side| {
            [0.5, 0.2, 0.8, 0.0, 1.0].map(|up| (if side > 0.0 { x + gap } else { x - gap - width }, y - height * up))
        });
        places.into_iter().find(is_clear).unwrap_or_else(|| self.freest((x, y), (width, height)))
    }

    /// Returns the position at which a menu hides the least. In order of priority, the menu avoids its anchor, covers
    /// few nodes, and stays near the anchor.
    fn freest(&self, (x, y): Point, (width, height): Point) -> Point {
        let StageArea { width: wide, height: high, .. } = *self.ground();
        let steps = |room: f64| (0..=20).map(move |step| 8.0 + (room - 16.0).max(0.0) * f64::from(step) / 20.0);
        let covers = |(left, top): Point, (ax, ay): Point, radius: f64| {
            let near = (ax.clamp(left, left + width), ay.clamp(top, top + height));
            (near.0 - ax).hypot(near.1 - ay) < radius
        };
        let cost = |place: Point| {
            let nodes = self.spots.iter().filter(|spot| covers(place, spot.at, spot.radius)).count();
            let far = (place.0 + width / 2.0 - x).hypot(place.1 + height / 2.0 - y);
            (u8::from(covers(place, (x, y), 30.0)), nodes, far)
        };
        let places = steps(wide - width).flat_map(|left| steps(high - height).map(move |top| (left, top)));
        let less = |a: &Point, b: &Point| cost(*a).partial_cmp(&cost(*b)).unwrap_or(std::cmp::Ordering::Equal);
        places.min_by(less).unwrap_or((8.0, 8.0))
    }
}
