//! Places 1 to 25 nodes on a ring, as large as the drawing area allows, or in rows if no ring fits. The result depends
//! only on their number and the area, so nodes hold still during a run.
//!
//! The ring leaves a margin for the [notes](super::node_layout) of every node, whether or not there are any.

use super::note_place::{BALLOT_HEIGHT_REM, NOTES_WIDTH_REM, NotePlace, notes_distance};
use super::placement::{
    CLEAR_LINKS_NODES_MAX, Placement, Point, SMALL_RADIUS, StageArea, WORDS_RADIUS_MIN_REM, clearance, distance,
    distance_to_segment, float, node_measures,
};
use super::shapes::polar_point;

/// Below this radius, the nodes of a large cluster are arranged in rows instead of a ring.
const NODE_RADIUS_MIN: f64 = 12.0;

/// If a circular ring would have a smaller radius than this, in rem, it is widened into an ellipse.
const ROUND_FROM_REM: f64 = 7.0;
/// With up to this many nodes, notes fit between a node and its neighbours.
pub(super) const SPARSE_NODES_MAX: usize = 6;
/// Around a ring with at least this radius, in rem, the corners of the picture are large enough for notes.
const CORNERS_FROM_REM: f64 = 7.5;
/// The width of notes that stand above their node, next to those of the top node.
const CORNER_WIDTH_REM: f64 = 6.5;

/// Whether notes are abbreviated, as in "→3". Margins for whole ones would leave the nodes too small.
pub(super) fn has_short_notes(node_count: usize, area: &StageArea) -> bool {
    node_count > CLEAR_LINKS_NODES_MAX || node_count > SPARSE_NODES_MAX && area.width < area.height
}

/// Whether margins at the sides would leave too little space for the ring. A taller picture can use its corners
/// instead.
fn is_narrow(&StageArea { width, height, rem, .. }: &StageArea) -> bool {
    width < if height < 16.0 * rem { 18.0 } else { 21.0 } * rem
}

/// The line on which the centres of the nodes lie.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Ring {
    node_count: usize,
    centre: Point,
    /// Half its width and half its height.
    pub half_size: Point,
}

impl Ring {
    /// The largest ring on which nodes of a radius stay inside the area, and which is at most `aspect_max` times as
    /// wide as high. Without `has_side_margins`, the outermost nodes have their notes above or below them.
    fn fit(
        node_count: usize,
        area: &StageArea,
        node_radius: f64,
        aspect_max: f64,
        has_side_margins: bool,
    ) -> Option<Self> {
        let StageArea { width, height, rem, .. } = *area;
        let measures = node_measures(node_radius, rem);
        let notes_rem = if node_radius >= WORDS_RADIUS_MIN_REM * rem { BALLOT_HEIGHT_REM } else { 1.1 };
        // Only some rings have notes above their highest node or below their lowest.
        let (top_rem, bottom_rem) = match node_count {
            2 if !has_side_margins => (notes_rem + 1.0, 0.0),
            3 if !has_side_margins => (0.0, notes_rem + 1.7),
            5 if !has_side_margins && height > width => (0.0, notes_rem),
            ..=SPARSE_NODES_MAX => (0.0, 0.0),
            7 | 9 => (notes_rem, 0.0),
            _ => (notes_rem, notes_rem),
        };
        let side_rem = match (has_short_notes(node_count, area), has_side_margins) {
            (true, _) => 1.6,
            (_, true) => NOTES_WIDTH_REM + 0.2,
            _ => 0.3,
        };
        // The margins are measured from a node's centre.
        let outline = notes_distance(&measures);
        let (top_margin, bottom_margin) =
            (outline + top_rem * rem, measures.tag_bottom.max(outline - 2.0) + bottom_rem * rem);
        let (free_width, free_height) = (width - 2.0 * (outline + side_rem * rem), height - top_margin - bottom_margin);
        // Measure how far the nodes and the client extend on a ring of radius 1, and scale that to the free space.
        let unit_ring = Self { node_count, centre: (0.0, 0.0), half_size: (1.0, 1.0) };
        let points = unit_ring.node_centres().into_iter().chain([unit_ring.client_position()]);
        let (max_x, min_y, max_y) =
            points.fold((0.5, 0.0, 0.0), |(max_x, min_y, max_y), (x, y)| (x.max(max_x), y.min(min_y), y.max(max_y)));
        // Up to three nodes stay within 5 radii of the centre. For more, adding `width` lifts that limit.
        let half_width = (free_width / (2.0 * max_x)).min(5.0 * node_radius + if node_count > 3 { width } else { 0.0 });
        // Unless the picture is tall, the two lowest of five nodes have their notes beside them.
        let width_for_lowest = (width / 2.0 - outline - (NOTES_WIDTH_REM + 0.2) * rem) / unit_ring.point_at(2.0, 1.0).0;
        let limits_width = node_count == 5 && width >= height && !is_narrow(area);
        let half_width = if limits_width { half_width.min(width_for_lowest) } else { half_width };
        // A narrow ring is stretched upwards, so that arrows and notes fit between its nodes.
        let stretched =
            if node_count > SPARSE_NODES_MAX { 0.0 } else { (CORNERS_FROM_REM * rem).min(1.3 * half_width) };
        let half_height = (free_height / (max_y - min_y)).min(half_width.max(stretched));
        let centre = (width / 2.0, top_margin + (free_height - half_height * (max_y + min_y)) / 2.0);
        let half_width = half_width.min(aspect_max * half_height);
        (half_height > 0.0).then_some(Self { node_count, centre, half_size: (half_width, half_height) })
    }

    /// A point of the ring. `position` counts nodes clockwise, so 0.5 is halfway between the first two. `scale` is 1 on
    /// the ring itself, and 0 at its centre.
    pub fn point_at(&self, position: f64, scale: f64) -> Point {
        // The first node is at 12 o'clock, unless there are two. The formula puts those at 10 and 2 o'clock, and the
        // positions between them at 12 and 6.
        let from_middle = position - 0.5;
        let turn = if self.node_count == 2 {
            from_middle * (0.5 + from_middle.abs()) / 3.0
        } else {
            position / float(self.node_count.max(1))
        };
        let (x, y) = polar_point(scale, turn);
        (self.centre.0 + x * self.half_size.0, self.centre.1 + y * self.half_size.1)
    }

    /// The place for the notes of the node with this centre.
    pub fn note_place(&self, centre: Point, node_radius: f64, area: &StageArea) -> NotePlace {
        let (measures, rem) = (node_measures(node_radius, area.rem), area.rem);
        let (dx, dy) = ((centre.0 - self.centre.0) / self.half_size.0, (centre.1 - self.centre.1) / self.half_size.1);
        let (is_on_axis, is_low) = (dx.abs() < 0.01, dy > 0.01);
        let distance = notes_distance(&measures);
        let beside = NotePlace::beside(centre, distance, area.width);
        let (vertical, vertical_distance) =
            if is_low { (1.0, distance.max(measures.tag_bottom)) } else { (-1.0, distance) };
        let towards = |direction, width| NotePlace::towards(direction, centre, vertical_distance, width);
        if has_short_notes(self.node_count, area) {
            towards((dx, dy), NOTES_WIDTH_REM * rem)
        } else if is_on_axis && self.node_count > SPARSE_NODES_MAX {
            towards((0.0, vertical), area.width / 2.0)
        } else if dy.abs() > 0.9 {
            // The links of the highest and the lowest nodes leave almost sideways.
            NotePlace { direction: (beside.direction.0, vertical), has_second_side: is_on_axis, ..beside }
        } else if beside.width >= NOTES_WIDTH_REM * rem || dy > 0.7 && area.width >= area.height {
            beside
        } else {
            let width = if is_low { 0.3 * area.width } else { (CORNER_WIDTH_REM * rem).min(0.3 * area.width) };
            NotePlace { direction: (0.5 * dx, vertical), ..towards((0.0, vertical), width) }
        }
    }

    fn node_centres(&self) -> Vec<Point> {
        (0..self.node_count).map(|index| self.point_at(float(index), 1.0)).collect()
    }

    /// The place of the client, which is usually the centre. With 4, 6 or 8 nodes, the links between opposite nodes
    /// cross there, so it moves part of the way towards a gap between two lower nodes.
    pub fn client_position(&self) -> Point {
        let scale = match self.node_count {
            4 => 0.3,
            6 | 8 => 0.26,
            _ => 0.0,
        };
        self.point_at(float(self.node_count / 2) + 0.5, scale)
    }
}

/// Places nodes in rows, as large as they fit.
fn arrange_in_rows(node_count: usize, area: &StageArea) -> Placement {
    let StageArea { width, height, rem, .. } = *area;
    // For a number of columns: the largest radius that leaves 4 pixels between nodes, that number, and the size of a
    // cell.
    let grid = |columns: usize| {
        let cell_size = (width / float(columns), height / float(node_count.div_ceil(columns)));
        let fits = |&radius: &f64| {
            let measures = node_measures(radius, rem);
            2.0 * measures.outer_radius + 4.0 <= cell_size.0
                && measures.outer_radius + measures.tag_bottom + 4.0 <= cell_size.1
        };
        (descending_radii(SMALL_RADIUS - 0.5, 1.0).find(fits).unwrap_or(1.0), columns, cell_size)
    };
    // Take the grid with the largest radius, and among equals the one with the fewest columns.
    let (radius, columns, (cell_width, cell_height)) = (2..=node_count)
        .map(grid)
        .fold(grid(1), |best_grid, next_grid| if next_grid.0 > best_grid.0 { next_grid } else { best_grid });
    let measures = node_measures(radius, rem);
    let centre = |index: usize| {
        let (x, y) = ((float(index % columns) + 0.5) * cell_width, (float(index / columns) + 0.5) * cell_height);
        // A node extends further down than up, because its term is below it.
        (x, y + (measures.outer_radius - measures.tag_bottom) / 2.0)
    };
    Placement { centres: (0..node_count).map(centre).collect(), radius, client: None }
}

/// The radii from `largest` down to `smallest`.
fn descending_radii(largest: f64, smallest: f64) -> impl Iterator<Item = f64> {
    std::iter::successors(Some(largest), |radius| Some(radius - 0.5)).take_while(move |&radius| radius >= smallest)
}

/// Whether neighbours leave room for an arrow, and in a small cluster, whether every link passes clear of other nodes.
fn has_room(ring: &Ring, node_radius: f64, rem: f64) -> bool {
    let centres = ring.node_centres();
    let (node_count, measures) = (centres.len(), node_measures(node_radius, rem));
    let is_small_cluster = node_count <= CLEAR_LINKS_NODES_MAX;
    let distance_min = measures.outer_radius
        + measures.tag_bottom.min(measures.outer_radius + 4.0)
        + if is_small_cluster { 0.7 * node_radius } else { 0.0 };
    (0..node_count).all(|index| {
        let [previous_centre, centre, next_centre] =
            [node_count - 1, 0, 1].map(|step| centres[(index + step) % node_count]);
        // The links that pass nearest to a node: between its two neighbours, and from the client to each of them.
        let links = [
            (previous_centre, next_centre),
            (ring.client_position(), previous_centre),
            (ring.client_position(), next_centre),
        ];
        let is_clear =
            || links.iter().all(|&(from, to)| distance_to_segment(centre, from, to) >= clearance(node_radius) + 5.0);
        node_count < 2
            || distance(centre, next_centre) >= distance_min && (node_count < 3 || !is_small_cluster || is_clear())
    })
}

/// The ring with the largest nodes, among those that are at most `aspect_max` times as wide as high.
fn largest_ring(node_count: usize, area: &StageArea, aspect_max: f64) -> Option<(Ring, f64)> {
    // The preferred radius of a node, as a fraction of the shorter side of the area.
    let radius_share = match node_count {
        0..3 => 0.17,
        3 => 0.11,
        4 | 5 => 0.09,
        6 | 7 => 0.075,
        _ => 0.064,
    };
    // In a small area, the search still starts with a radius that has room for the name of a role.
    let readable_radius = (area.height / 10.0).max(WORDS_RADIUS_MIN_REM * area.rem).min(1.8 * area.rem);
    let largest_radius = (radius_share * area.width.min(area.height)).max(readable_radius);
    descending_radii(
        largest_radius,
        if node_count > CLEAR_LINKS_NODES_MAX { NODE_RADIUS_MIN } else { 0.75 * NODE_RADIUS_MIN },
    )
    .find_map(|node_radius| {
        let fit = |has_side_margins| Ring::fit(node_count, area, node_radius, aspect_max, has_side_margins);
        let with_margins = fit(!is_narrow(area));
        // The notes move into the corners only if that makes the ring clearly larger.
        let is_larger = |ring: &Ring| with_margins.is_none_or(|other| ring.half_size.0 >= 1.1 * other.half_size.0);
        let has_corners =
            |ring: &Ring| node_count <= SPARSE_NODES_MAX && ring.half_size.1 >= CORNERS_FROM_REM * area.rem;
        let ring = fit(false).filter(is_larger).filter(has_corners).or(with_margins)?;
        has_room(&ring, node_radius, area.rem).then_some((ring, node_radius))
    })
}

/// Places nodes clockwise on a ring, or in rows if no ring fits.
pub(super) fn arrange(node_count: usize, area: &StageArea) -> (Placement, Option<Ring>) {
    let mut best_ring = largest_ring(node_count, area, 1.0);
    // A ring is round, unless the area is so low that its arrows would be too short to read.
    if node_count <= CLEAR_LINKS_NODES_MAX
        && best_ring.is_none_or(|(ring, _)| ring.half_size.1 < ROUND_FROM_REM * area.rem)
    {
        for aspect_max in [1.3, 1.6] {
            let is_as_large =
                |&(_, radius): &(Ring, f64)| best_ring.is_none_or(|(_, best_radius)| radius >= best_radius);
            best_ring = largest_ring(node_count, area, aspect_max).filter(is_as_large).or(best_ring);
        }
    }
    let Some((ring, radius)) = best_ring else { return (arrange_in_rows(node_count, area), None) };
    let client = Some(ring.client_position());
    (Placement { centres: ring.node_centres(), radius, client }, Some(ring))
}
