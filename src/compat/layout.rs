//! Two layout methods of the cluster view that are [kept for compatibility](super): one outlines the sides of a network
//! partition, and the other places a pop-up menu beside a node.

use super::side_outlines::{heal_labels, outlines};
use crate::app::stage::cluster::view::layout::{NodePosition, SceneLayout};
use crate::app::stage::cluster::view::placement::{Placement, Point, StageArea};
use crate::app::stage::cluster::view::scene::Scene;

impl SceneLayout {
    /// Lays out a scene, with an outline around each side of its partition.
    #[must_use]
    pub fn of(scene: &Scene, area: &StageArea) -> Self {
        let mut layout = Self::new(scene, area);
        if !scene.groups.is_empty() {
            let spots = layout.spots.iter().map(|position| position.at).collect();
            let placement =
                Placement { spots, radius: layout.radius, low_radius: layout.low_radius, client: layout.client };
            layout.islands = outlines(&scene.groups, &placement, area, scene.nodes.len());
            let (labels, centre) = (heal_labels(), (area.width / 2.0, area.height / 2.0));
            // `mend` is the button that heals the partition.
            layout.mend = layout.islands.room_for(&labels.each_ref().map(String::as_str), centre, area);
        }
        layout
    }

    /// Finds a position for a menu of the given size beside its anchor: on the outer side if it fits there, or else on
    /// the inner side. The menu covers a node only if that is unavoidable.
    #[must_use]
    pub fn beside(&self, (x, y): Point, (width, height): Point) -> Point {
        let StageArea { width: area_width, height: area_height, rem, has_nav, .. } = *self.ground();
        let gap = self.radius * 1.55;
        let is_clear = |&(left, top): &Point| {
            let is_under_nav = has_nav && left + width > area_width - rem * 14.2 && top < rem * 2.6;
            let covers_node = |position: &NodePosition| {
                let nearest = (position.at.0.clamp(left, left + width), position.at.1.clamp(top, top + height));
                (nearest.0 - position.at.0).hypot(nearest.1 - position.at.1) <= position.radius * 1.5
            };
            let is_inside = left > 8.0 && top > 8.0 && left + width < area_width - 8.0 && top + height < area_height;
            is_inside && !is_under_nav && !self.spots.iter().any(covers_node)
        };
        let side = if x < area_width / 2.0 - 5.0 { -1.0 } else { 1.0 };
        let candidates = [side, -side].into_iter().flat_map(|side| {
            [0.5, 0.2, 0.8, 0.0, 1.0]
                .map(|share_above| (if side > 0.0 { x + gap } else { x - gap - width }, y - height * share_above))
        });
        candidates
            .into_iter()
            .find(is_clear)
            .unwrap_or_else(|| self.least_obstructive_position((x, y), (width, height)))
    }

    /// Returns the position at which a menu hides the least. In order of priority, the menu avoids its anchor, covers
    /// few nodes, and stays near the anchor.
    fn least_obstructive_position(&self, (x, y): Point, (width, height): Point) -> Point {
        let StageArea { width: area_width, height: area_height, .. } = *self.ground();
        let steps = |room: f64| (0..=20).map(move |step| 8.0 + (room - 16.0).max(0.0) * f64::from(step) / 20.0);
        let covers = |(left, top): Point, (ax, ay): Point, radius: f64| {
            let nearest = (ax.clamp(left, left + width), ay.clamp(top, top + height));
            (nearest.0 - ax).hypot(nearest.1 - ay) < radius
        };
        let cost = |corner: Point| {
            let nodes = self.spots.iter().filter(|position| covers(corner, position.at, position.radius)).count();
            let anchor_distance = (corner.0 + width / 2.0 - x).hypot(corner.1 + height / 2.0 - y);
            (u8::from(covers(corner, (x, y), 30.0)), nodes, anchor_distance)
        };
        let candidates =
            steps(area_width - width).flat_map(|left| steps(area_height - height).map(move |top| (left, top)));
        let by_cost = |a: &Point, b: &Point| cost(*a).partial_cmp(&cost(*b)).unwrap_or(std::cmp::Ordering::Equal);
        candidates.min_by(by_cost).unwrap_or((8.0, 8.0))
    }
}
