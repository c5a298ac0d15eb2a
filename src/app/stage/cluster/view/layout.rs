//! Computes where the nodes, the clients and the partition lines of a
//! [scene](crate::app::stage::cluster::view::scene::Scene) are drawn, and answers geometric questions about them.
//! Layout is slow, so the page reuses a [`SceneLayout`] until the nodes, the walls or the size change.

use super::client_placement::ClientPlacement;
use super::clients::NamedClient;
use super::lines::{line_width, wrap};
use super::node_layout::{NodeLayout, NodeSizes};
use super::note_place::{NOTES_WIDTH_REM, NotePlace, notes_distance};
use super::partitions::{Group, PartitionLines};
use super::placement::{Disc, Measures, Point, Rect, StageArea, TEXT_REM, distance, float, interpolate, node_measures};
use super::request_receipt::RequestReceipt;
use super::ring::{SPARSE_NODES_MAX, arrange, has_short_notes};
use super::scene::{Link, Scene};
use super::walls::wall_fraction;
use crate::label;
use crate::raft::ReplicaId;
use crate::sim::client_number;

/// The position and the size of a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NodePosition {
    /// Its centre.
    pub centre: Point,
    pub radius: f64,
    pub measures: Measures,
}

/// Everything on which a layout depends. It can be reused for as long as these stay the same.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct LayoutInputs {
    area: StageArea,
    /// The position of each node of the scene on the ring, which follows their ids and not their roles.
    pub ring_slots: Vec<usize>,
    groups: Vec<Group>,
    links: Vec<Link>,
    has_client: bool,
}

/// The positions of everything in a scene but its messages.
#[derive(Clone, Debug, PartialEq)]
pub struct SceneLayout {
    pub(super) inputs: LayoutInputs,
    /// The nodes, in the order of the scene.
    pub positions: Vec<NodePosition>,
    /// The radius of a node.
    pub radius: f64,
    /// The position of the client; `None` if the nodes are arranged in rows, which leave no space for it.
    pub client: Option<Point>,
    pub(crate) partition_lines: PartitionLines,
    /// The size of the picture above its key.
    pub(crate) picture_size: Point,
    note_places: Vec<NotePlace>,
    /// In the order of the scene. Unlike the rest of the layout, these change with each event.
    pub(crate) nodes: Vec<NodeLayout>,
    /// How many clients stand around the position `client`.
    pub(crate) client_count: u8,
    /// The place of their receipt.
    pub(super) receipt_area: Option<Rect>,
    /// How many clients a lesson names.
    pub(crate) named_client_count: usize,
    /// Set if two clients are drawn beside the nodes, instead of one inside their ring.
    pub(crate) client_placement: Option<ClientPlacement>,
}

impl LayoutInputs {
    fn of(scene: &Scene, area: &StageArea) -> Self {
        let ring_slot = |id: ReplicaId| scene.nodes.iter().filter(|other| other.id < id).count();
        Self {
            area: *area,
            ring_slots: scene.nodes.iter().map(|node| ring_slot(node.id)).collect(),
            groups: scene.groups.clone(),
            links: scene.links.clone(),
            has_client: scene.client.is_some(),
        }
    }

    /// The side of the partition for each position on the ring, and the side to which the ring's inside belongs: the
    /// client's, or else the largest. That is `usize::MAX` if the client is cut off from all nodes.
    pub fn sides(&self) -> (Vec<usize>, usize) {
        let mut sides = vec![0; self.ring_slots.len()];
        for (side, group) in self.groups.iter().enumerate() {
            group.nodes.iter().for_each(|&node_index| sides[self.ring_slots[node_index]] = side);
        }
        let inner_side = if self.has_client && !self.groups.is_empty() {
            self.groups.iter().position(|group| group.has_client).unwrap_or(usize::MAX)
        } else {
            (0..self.groups.len()).rev().max_by_key(|&side| self.groups[side].nodes.len()).unwrap_or(0)
        };
        (sides, inner_side)
    }
}

/// How far from a node's centre a line has to start, in the direction of the unit vector `(x, y)`, to be clear of the
/// node. `outline_radii` is the size of the node with its timer, as a multiple of `radius`.
pub(crate) fn clear_distance((x, y): Point, outline_radii: f64, radius: f64) -> f64 {
    // A line that points down must also clear the tag with the term, which extends 0.9 radii sideways and 1.35 down.
    let tag_radii = if y > 0.0 { (0.9 / x.abs()).min(1.35 / y) } else { 0.0 };
    radius * outline_radii.max(tag_radii) + radius * 0.08 + 3.0
}

/// The least length of a drawn line that partitions the network by passing between nodes, as a fraction of the shorter
/// side of the cluster view.
const DIVIDING_LINE_MIN: f64 = 0.35;
/// The height of the [key](super::key) below the nodes, and the least size of a picture that has one.
const KEY_HEIGHT_REM: f64 = 1.3;
const KEY_FROM_REM: Point = (17.0, 11.0);
/// Half the length of the wall on a blocked link, in node radii.
const WALL_HALF_LENGTH: f64 = 0.55;
/// The distance in pixels that clears the width of a link's line.
const LINK_GAP: f64 = 4.0;

impl SceneLayout {
    pub(crate) fn new(scene: &Scene, area: &StageArea, clients: &[NamedClient]) -> Self {
        let inputs = LayoutInputs::of(scene, area);
        let (sides, _) = inputs.sides();
        let has_key = area.width >= KEY_FROM_REM.0 * area.rem && area.height >= KEY_FROM_REM.1 * area.rem;
        let area = &StageArea { height: area.height - if has_key { KEY_HEIGHT_REM * area.rem } else { 0.0 }, ..*area };
        let (placement, partition_lines, client_placement, ring) = if let [left, right] = clients {
            let (client_placement, placement) = ClientPlacement::arrange(sides.len(), area);
            let client_sides = [left, right].map(|client| sides.get(client.neighbour.index()).copied().unwrap_or(0));
            let partition_lines = client_placement.partition_lines(&sides, client_sides, &placement, area);
            (placement, partition_lines, Some(client_placement), None)
        } else {
            let (placement, ring) = arrange(sides.len(), area);
            (placement, PartitionLines::default(), None, ring)
        };
        let (radius, rem) = (placement.radius, area.rem);
        let place_node = |&ring_slot: &usize| {
            let (x, y) = placement.centres[ring_slot];
            NodePosition { centre: (x, y), radius, measures: node_measures(radius, rem) }
        };
        let note_place = |&ring_slot: &usize| match (client_placement, ring) {
            (Some(client_placement), _) => client_placement.note_place(ring_slot, &placement, area),
            (_, Some(ring)) => ring.note_place(placement.centres[ring_slot], radius, area),
            // Rows of nodes have no outer side.
            _ => NotePlace::towards((0.0, -1.0), placement.centres[ring_slot], 0.7 * radius, NOTES_WIDTH_REM * rem),
        };
        let layout = Self {
            positions: inputs.ring_slots.iter().map(place_node).collect(),
            radius,
            client: placement.client,
            partition_lines,
            picture_size: (area.width, area.height),
            note_places: inputs.ring_slots.iter().map(note_place).collect(),
            nodes: Vec::new(),
            client_count: 1,
            receipt_area: None,
            named_client_count: clients.len(),
            client_placement,
            inputs,
        };
        let mut layout = Self { nodes: layout.lay_out_nodes(scene), ..layout };
        if layout.client_placement.is_none() {
            layout.add_walls(scene, ring.as_ref());
        }
        layout
    }

    /// The same layout for another event: with the current notes, number of clients and receipt.
    pub(crate) fn with_texts(
        &self,
        scene: &Scene,
        client_count: u8,
        named_clients: &[NamedClient],
        request: Option<&RequestReceipt>,
    ) -> Self {
        let layout = Self { nodes: self.lay_out_nodes(scene), client_count: client_count.max(1), ..self.clone() };
        Self { receipt_area: layout.place_receipt(scene, named_clients, request), ..layout }
    }

    /// The layout of each node of the scene.
    fn lay_out_nodes(&self, scene: &Scene) -> Vec<NodeLayout> {
        let narrowest_place = self.note_places.iter().map(|place| place.width).fold(f64::INFINITY, f64::min);
        let has_short_notes =
            has_short_notes(self.positions.len(), &StageArea { height: self.picture_size.1, ..*self.area() });
        let sizes = NodeSizes {
            radius: self.radius,
            rem: self.area().rem,
            picture_size: self.picture_size,
            narrowest_place,
            has_short_notes,
        };
        let nodes = scene.nodes.iter().zip(&self.positions).zip(&self.note_places);
        nodes.map(|((node, position), &place)| NodeLayout::new(scene, node, position.centre, place, sizes)).collect()
    }

    /// The letter of the side that a node of the scene is on, if the partition needs letters.
    pub(crate) fn side_letter(&self, node_index: usize) -> Option<char> {
        self.partition_lines.letters.get(*self.inputs.ring_slots.get(node_index)?).copied()
    }

    /// The radius of the mark on an arrow.
    pub(crate) fn mark_radius(&self) -> f64 {
        (0.24 * self.radius).clamp(0.45 * self.area().rem, 0.8 * self.area().rem).min((0.33 * self.radius).max(6.0))
    }

    /// The length of an arrowhead.
    pub(crate) fn head_size(&self) -> f64 {
        1.25 * self.mark_radius()
    }

    /// The width of the band that shows a partition.
    pub(crate) fn wall_width(&self) -> f64 {
        (0.42 * self.radius).min(1.25 * self.area().rem).max(6.0)
    }

    /// The parts of the partition's cuts that are drawn.
    pub(crate) fn visible_cuts(&self) -> Vec<&[Point]> {
        let text_areas: Vec<_> = self.nodes.iter().flat_map(NodeLayout::text_areas).collect();
        self.partition_lines.visible_parts(self.wall_width(), &text_areas)
    }

    /// The lines in the upper left corner, which say which rules and options are changed, and how many messages are not
    /// drawn. They end before the top node. In a crowded picture, they give way to the text at a node.
    pub(crate) fn notices(&self, scene: &Scene, unplaced_count: usize) -> Vec<(String, Rect)> {
        let hidden_count = scene.filtered_count + unplaced_count;
        let hidden_notice = (hidden_count > 0).then(|| label!("arrow-hidden", count = hidden_count));
        let (StageArea { width, rem, .. }, font_size) = (*self.area(), TEXT_REM * self.area().rem);
        let line_width_max = (width / 2.0 - notes_distance(&node_measures(self.radius, rem))) / font_size - 1.0;
        let place_line = |(index, line): (usize, String)| {
            let half_size = (line_width(&line) * font_size / 2.0, 0.6 * font_size);
            (line, Rect { centre: (font_size, (0.3 + 1.2 * float(index)) * font_size), half_size }.moved_by(half_size))
        };
        let texts = scene.changed_rules_notice.lines().chain(hidden_notice.as_deref());
        let lines: Vec<_> = texts.flat_map(|text| wrap(text, line_width_max)).enumerate().map(place_line).collect();
        let mut node_texts = self.nodes.iter().flat_map(NodeLayout::text_areas);
        let is_crowded_out = node_texts.any(|area| lines.iter().any(|(_, rect)| rect.overlaps(&area)));
        if is_crowded_out { Vec::new() } else { lines }
    }

    /// Whether a rectangle is inside the picture, and outside every node and its timer.
    pub(crate) fn is_between_nodes(&self, rect: Rect) -> bool {
        rect.moved_inside(self.picture_size) == rect
            && self.positions.iter().all(|position| rect.distance(position.centre) >= position.measures.outer_radius)
    }

    /// Whether this layout is still valid for a scene and a drawing area.
    #[must_use]
    pub fn is_valid_for(&self, scene: &Scene, area: &StageArea) -> bool {
        self.inputs == LayoutInputs::of(scene, area)
    }

    /// The size of the drawing area, and the font size.
    #[must_use]
    pub const fn area(&self) -> &StageArea {
        &self.inputs.area
    }

    /// The centre of a node or a client, and the radius of its outline as a multiple of the node radius.
    pub(crate) fn endpoint(&self, scene: &Scene, id: ReplicaId) -> Option<(Point, f64)> {
        if let Some(client_index) = client_number(id) {
            return self.client_position(client_index).map(|centre| (centre, 0.7));
        }
        let node_index = scene.nodes.iter().position(|node| node.id == id)?;
        // The arc of a running timer makes the outline larger.
        Some((self.positions[node_index].centre, if scene.nodes[node_index].timer.is_some() { 1.27 } else { 1.05 }))
    }

    /// Whether the right side of a link is outside the ring. That matters only where notes stand between neighbours.
    pub(crate) fn is_outer_side(&self, scene: &Scene, from: ReplicaId, to: ReplicaId) -> bool {
        let is_sparse_ring = (3..=SPARSE_NODES_MAX).contains(&self.positions.len());
        is_sparse_ring
            && self.endpoint(scene, from).zip(self.endpoint(scene, to)).is_some_and(|((from, _), (to, _))| {
                self.positions.iter().all(|node| {
                    (to.0 - from.0) * (node.centre.1 - from.1) - (to.1 - from.1) * (node.centre.0 - from.0) < 1.0
                })
            })
    }

    /// The fraction of its path at which a lost message disappears: at a partition line, in front of the wall on a
    /// blocked link, or else just after halfway.
    pub(crate) fn loss_fraction(&self, from: Point, to: Point, wall_fraction: Option<f64>) -> f64 {
        let radius_fraction = self.radius / distance(from, to).max(1.0);
        // A partition line may also pass between a node and the end of the path.
        let [start, end] = [-0.5 * radius_fraction, 1.0 + 0.5 * radius_fraction];
        let crossings = self.partition_lines.crossings(interpolate(from, to, start), interpolate(from, to, end));
        let at_partition =
            crossings.reduce(f64::min).map(|crossing| (start + crossing * (end - start)).clamp(0.0, 1.0));
        let before_wall = wall_fraction.map(|fraction| (fraction - 0.4 * radius_fraction).max(0.15));
        at_partition.or(before_wall).unwrap_or(0.6)
    }

    /// The ends of a slow or blocked link, just outside its nodes. It runs between the lanes of the arrows.
    pub(crate) fn link_ends(&self, scene: &Scene, link: &Link) -> Option<(Point, Point)> {
        let ((from, _), (to, _)) = (self.endpoint(scene, link.from)?, self.endpoint(scene, link.to)?);
        let margin = (1.45 * self.radius / distance(from, to)).min(0.4);
        Some((interpolate(from, to, margin), interpolate(to, from, margin)))
    }

    /// The middle of the wall on a link, if it is blocked.
    pub(crate) fn wall_centre(&self, scene: &Scene, link: &Link) -> Option<Point> {
        let (from, to) = self.link_ends(scene, link)?;
        Some(interpolate(from, to, wall_fraction(scene, link.from, link.to)?))
    }

    /// The two ends of that wall, which stands across its link.
    pub(crate) fn wall_ends(&self, scene: &Scene, link: &Link) -> Option<(Point, Point)> {
        let ((from, to), (x, y)) = (self.link_ends(scene, link)?, self.wall_centre(scene, link)?);
        let scale = WALL_HALF_LENGTH * self.radius / distance(from, to).max(1.0);
        let (across_x, across_y) = ((from.1 - to.1) * scale, (to.0 - from.0) * scale);
        Some(((x - across_x, y - across_y), (x + across_x, y + across_y)))
    }

    /// Whether a rectangle would cover the line that leads from a node to the wall on a blocked link.
    pub(crate) fn is_on_blocked_link(&self, scene: &Scene, rect: Rect) -> bool {
        let line = |link| Some([self.link_ends(scene, link)?.0, self.wall_centre(scene, link)?]);
        let mut discs = scene.links.iter().filter_map(line).flat_map(|ends| Disc::along(ends, [LINK_GAP; 2]));
        discs.any(|disc| disc.touches(rect))
    }

    /// The indices of the nodes that a drawn line partitions from the rest, and whether the client is on their side.
    /// They are the nodes that the line encloses or touches. If it only passes between nodes, they are the smaller
    /// side.
    #[must_use]
    pub fn nodes_cut_off_by(&self, line: &[Point]) -> (Vec<usize>, bool) {
        let nodes_where = |matches: &dyn Fn(Point, f64) -> bool| -> (Vec<usize>, bool) {
            let spots =
                self.positions.iter().enumerate().filter(|(_, position)| matches(position.centre, position.radius));
            (
                spots.map(|(node_index, _)| node_index).collect(),
                self.client.is_some_and(|centre| matches(centre, self.radius)),
            )
        };
        let enclosed_side = nodes_where(&|centre, radius| is_inside(line, centre) || touches(line, centre, radius));
        let (Some(&from), Some(&to)) = (line.first(), line.last()) else { return enclosed_side };
        let StageArea { width, height, .. } = self.inputs.area;
        let is_long = (to.0 - from.0).hypot(to.1 - from.1) > width.min(height) * DIVIDING_LINE_MIN;
        if !enclosed_side.0.is_empty() || !is_long {
            return enclosed_side;
        }
        // The sign of the cross product tells on which side of the line, taken as straight, a point lies.
        let is_left =
            |centre: Point, _| (to.0 - from.0) * (centre.1 - from.1) - (to.1 - from.1) * (centre.0 - from.0) > 0.0;
        let (left_side, right_side) = (nodes_where(&is_left), nodes_where(&|centre, radius| !is_left(centre, radius)));
        if left_side.0.len() < right_side.0.len() { left_side } else { right_side }
    }
}

/// Whether a polygon contains a point: a ray from the point to the right then crosses an odd number of edges.
fn is_inside(polygon: &[Point], (x, y): Point) -> bool {
    let mut is_inside = false;
    for (index, &(ax, ay)) in polygon.iter().enumerate() {
        let (bx, by) = polygon[(index + 1) % polygon.len()];
        if (ay > y) != (by > y) && x < (bx - ax) * (y - ay) / (by - ay) + ax {
            is_inside = !is_inside;
        }
    }
    is_inside
}

/// Whether any vertex of a line is within a radius of a point.
fn touches(line: &[Point], (x, y): Point, radius: f64) -> bool {
    line.iter().any(|&(px, py)| (px - x).hypot(py - y) < radius)
}
