//! Two layout methods of the cluster view that are [kept for compatibility](super): one outlines the sides of a network
//! partition, and the other places a pop-up menu beside a node.

use super::side_outlines::{heal_labels, outlines};
use crate::app::stage::cluster::view::layout::{NodePosition, SceneLayout};
use crate::app::stage::cluster::view::placement::{Placement, Point, StageArea};
use crate::app::stage::cluster::view::scene::Scene;

/// The least distance between a menu and the edge of the view, in pixels.
const MARGIN: f64 = 8.0;

/// The distance from a point to the nearest point of a menu, which is given by its top left corner and its size.
fn distance_to_menu((x, y): Point, (left, top): Point, (width, height): Point) -> f64 {
    (x.clamp(left, left + width) - x).hypot(y.clamp(top, top + height) - y)
}

impl SceneLayout {
    /// Lays out a scene, with an outline around each side of its partition.
    #[must_use]
    pub fn of(scene: &Scene, area: &StageArea) -> Self {
        let mut layout = Self::new(scene, area);
        if !scene.groups.is_empty() {
            // `spots` are the positions of the nodes, and `islands` the outlines of the sides.
            let node_centres = layout.spots.iter().map(|position| position.at).collect();
            let placement = Placement {
                spots: node_centres,
                radius: layout.radius,
                low_radius: layout.low_radius,
                client: layout.client,
            };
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
        // `ground()` is the drawing area.
        let StageArea { width: area_width, height: area_height, rem, has_nav, .. } = *self.ground();
        // The menu must stay 1.5 radii from the centre of every node, so it starts just beyond that from its anchor.
        let gap = self.radius * 1.55;
        let is_clear = |&(left, top): &Point| {
            // The navigation takes 14.2 by 2.6 rem in the top right corner.
            let is_under_nav = has_nav && left + width > area_width - rem * 14.2 && top < rem * 2.6;
            let covers_node =
                |node: &NodePosition| distance_to_menu(node.at, (left, top), (width, height)) <= node.radius * 1.5;
            let is_inside =
                left > MARGIN && top > MARGIN && left + width < area_width - MARGIN && top + height < area_height;
            is_inside && !is_under_nav && !self.spots.iter().any(covers_node)
        };
        // An anchor within 5 px of the middle counts as being on the right.
        let is_anchor_on_left = x < area_width / 2.0 - 5.0;
        let (on_left, on_right) = (x - gap - width, x + gap);
        let left_edges = if is_anchor_on_left { [on_left, on_right] } else { [on_right, on_left] };
        // On each side, the menu is first centred on the anchor, and then moved further and further down or up.
        let top_edges = [0.5, 0.2, 0.8, 0.0, 1.0].map(|share_above| y - height * share_above);
        let mut candidates = left_edges.into_iter().flat_map(|left| top_edges.map(|top| (left, top)));
        candidates.find(is_clear).unwrap_or_else(|| self.least_obstructive_position((x, y), (width, height)))
    }

    /// Returns the position at which a menu hides the least. In order of priority, the menu avoids its anchor, covers
    /// few nodes, and stays near the anchor.
    fn least_obstructive_position(&self, (x, y): Point, (width, height): Point) -> Point {
        let StageArea { width: area_width, height: area_height, .. } = *self.ground();
        // The candidates form a grid of 21 by 21 positions within the margins.
        let grid_coordinates = |free_length: f64| {
            (0..=20).map(move |step| MARGIN + (free_length - 2.0 * MARGIN).max(0.0) * f64::from(step) / 20.0)
        };
        let covers = |corner, centre, radius: f64| distance_to_menu(centre, corner, (width, height)) < radius;
        let cost = |corner: Point| {
            let covered_count =
                self.spots.iter().filter(|position| covers(corner, position.at, position.radius)).count();
            let anchor_distance = (corner.0 + width / 2.0 - x).hypot(corner.1 + height / 2.0 - y);
            (covers(corner, (x, y), /* radius in pixels */ 30.0), covered_count, anchor_distance)
        };
        let candidates = grid_coordinates(area_width - width)
            .flat_map(|left| grid_coordinates(area_height - height).map(move |top| (left, top)));
        let by_cost = |a: &Point, b: &Point| cost(*a).partial_cmp(&cost(*b)).unwrap_or(std::cmp::Ordering::Equal);
        candidates.min_by(by_cost).unwrap_or((MARGIN, MARGIN))
    }
}
