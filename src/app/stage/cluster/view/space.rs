//! The rule that keeps the parts of the cluster view apart. They are placed in this order, and each one moves or is
//! omitted unless it is clear of all earlier ones:
//!
//! 1. The nodes, with their ballots and other notes. They never move.
//! 2. The walls of a partition and of blocked links.
//! 3. The client, and then its receipt or its name.
//! 4. The notices in the upper left corner.
//! 5. The labels of messages.
//! 6. The callout, with its tail.
//!
//! Arrows are never omitted, and texts avoid them. The label of a message that the user has selected, or that a lesson
//! names, is drawn even if it has no free place.

use super::layout::SceneLayout;
use super::node_layout::NodeLayout;
use super::placement::{Disc, Point, Rect, distance};
use super::scene::Scene;

/// Half the width of the wall on a blocked link, and the least distance from any wall, in pixels.
const LINK_WALL_HALF_WIDTH: f64 = 2.5;
const WALL_GAP: f64 = 1.0;

/// The parts of a picture that have been placed so far.
#[derive(Clone, Debug)]
pub struct Space {
    picture_size: Point,
    nodes: Vec<Disc>,
    walls: Vec<Disc>,
    areas: Vec<Rect>,
}

impl Space {
    /// Only the nodes and the places of their terms, which stay the same during a run.
    pub(super) fn of_ring(layout: &SceneLayout) -> Self {
        let nodes =
            layout.positions.iter().map(|node| Disc { centre: node.centre, radius: node.measures.outer_radius });
        let terms = layout.nodes.iter().map(|node| node.sizes.term_area().moved_by(node.centre));
        Self { picture_size: layout.picture_size, nodes: nodes.collect(), walls: Vec::new(), areas: terms.collect() }
    }

    /// What precedes the client.
    pub fn before_client(scene: &Scene, layout: &SceneLayout) -> Self {
        let areas = layout.nodes.iter().flat_map(NodeLayout::text_areas).collect();
        let mut space = Self { areas, ..Self::of_ring(layout) };
        for (from, to) in scene.links.iter().filter_map(|link| layout.wall_ends(scene, link)) {
            space.add_link_wall([from, to]);
        }
        space.add_walls(layout.partition_lines.band(layout.wall_width()));
        space
    }

    /// What precedes the labels. `unplaced_count` messages have found no lane.
    pub fn before_labels(scene: &Scene, layout: &SceneLayout, unplaced_count: usize) -> Self {
        let mut space = Self::before_client(scene, layout);
        space.areas.extend(layout.client_areas(scene));
        space.areas.extend(layout.notices(scene, unplaced_count).into_iter().map(|(_, rect)| rect));
        space
    }

    pub(super) fn add_link_wall(&mut self, ends: [Point; 2]) {
        self.add_walls(Disc::along(ends, [LINK_WALL_HALF_WIDTH; 2]));
    }

    pub(super) fn add_walls(&mut self, discs: impl Iterator<Item = Disc>) {
        self.walls.extend(discs.map(|disc| Disc { radius: disc.radius + WALL_GAP, ..disc }));
    }

    pub fn add_areas(&mut self, areas: impl IntoIterator<Item = Rect>) {
        self.areas.extend(areas);
    }

    /// The texts and the figures.
    pub fn areas(&self) -> &[Rect] {
        &self.areas
    }

    /// Whether a rectangle is inside the picture, and clear of all its parts.
    pub fn is_free(&self, rect: Rect) -> bool {
        rect.moved_inside(self.picture_size) == rect
            && !self.nodes.iter().any(|node| node.touches(rect))
            && !self.areas.iter().any(|area| area.overlaps(&rect))
            && !self.walls.iter().any(|wall| wall.touches(rect))
    }

    pub fn is_disc_free(&self, disc: Disc) -> bool {
        !self.nodes.iter().chain(&self.walls).any(|other| other.touches_disc(disc))
            && !self.areas.iter().any(|&area| disc.touches(area))
    }

    /// The distance from a point to the nearest node or text.
    pub(super) fn clearance(&self, point: Point) -> f64 {
        let to_nodes = self.nodes.iter().map(|node| distance(node.centre, point) - node.radius);
        to_nodes.chain(self.areas.iter().map(|area| area.distance(point))).fold(f64::INFINITY, f64::min)
    }
}
