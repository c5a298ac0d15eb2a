//! Places 1 to 25 nodes on a ring, as large as the drawing area allows, or in rows if no ring fits. The result depends
//! only on their number and the area, so nodes hold still during a run.
//!
//! Partitions and membership are drawn on top of the ring.

use super::placement::{
    CLEAR_LINKS_NODES_MAX, NodesToPlace, Placement, Point, SMALL_RADIUS, StageArea, WORDS_RADIUS_MIN_REM, clearance,
    default_measures, distance, distance_to_segment, float,
};
use super::shapes::polar_point;

/// Below this radius, the nodes of a large cluster are arranged in rows instead of a ring.
const NODE_RADIUS_MIN: f64 = 12.0;
/// The height of the buttons at the top right.
const NAV_HEIGHT_REM: f64 = 2.6;

/// If a circular ring would have a smaller radius than this, in rem, it is widened into an ellipse.
const ROUND_FROM_REM: f64 = 5.0;
/// From this size of the area, in rem, there is a margin for the captions of the nodes.
pub(super) const CAPTIONS_FROM_REM: f64 = 20.0;
/// From this height, in rem, at least the lowest nodes have room for a caption with their vote.
pub(super) const VOTES_FROM_REM: f64 = 16.0;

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
    /// wide as high.
    fn fit(node_count: usize, area: &StageArea, node_radius: f64, aspect_max: f64) -> Option<Self> {
        let StageArea { width, height, rem, .. } = *area;
        let measures = default_measures(node_radius, rem);
        let caption_height = if height >= CAPTIONS_FROM_REM * rem { 1.1 * rem } else { 2.0 };
        // The lowest nodes keep room for a vote even in a smaller area.
        let bottom_margin = if height >= VOTES_FROM_REM * rem { caption_height.max(0.8 * rem) } else { caption_height };
        // The margins are measured from a node's centre. They hold its timer (`measures.outer`), the labels above and
        // beside it, and the term below it (`measures.foot`).
        let (top_margin, side_margin) =
            (measures.outer.max(node_radius + 0.8 * rem) + caption_height, measures.outer.max(1.9 * rem) + 4.0);
        let (free_width, free_height) =
            (width - 2.0 * side_margin, height - top_margin - measures.foot - bottom_margin);
        // Measure how far the nodes and the client extend on a ring of radius 1, and scale that to the free space.
        let unit_ring = Self { node_count, centre: (0.0, 0.0), half_size: (1.0, 1.0) };
        let points = unit_ring.node_centres().into_iter().chain([unit_ring.client_position()]);
        let (max_x, min_y, max_y) =
            points.fold((0.5, 0.0, 0.0), |(max_x, min_y, max_y), (x, y)| (x.max(max_x), y.min(min_y), y.max(max_y)));
        // Up to three nodes stay within 5 radii of the centre. For more, adding `width` lifts that limit.
        let half_width = (free_width / (2.0 * max_x)).min(5.0 * node_radius + if node_count > 3 { width } else { 0.0 });
        let half_height = (free_height / (max_y - min_y)).min(half_width);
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
            let measures = default_measures(radius, rem);
            2.0 * measures.outer + 4.0 <= cell_size.0 && measures.outer + measures.foot + 4.0 <= cell_size.1
        };
        (descending_radii(SMALL_RADIUS - 0.5, 1.0).find(fits).unwrap_or(1.0), columns, cell_size)
    };
    // Take the grid with the largest radius, and among equals the one with the fewest columns.
    let (radius, columns, (cell_width, cell_height)) = (2..=node_count)
        .map(grid)
        .fold(grid(1), |best_grid, next_grid| if next_grid.0 > best_grid.0 { next_grid } else { best_grid });
    let measures = default_measures(radius, rem);
    let centre = |index: usize| {
        let (x, y) = ((float(index % columns) + 0.5) * cell_width, (float(index / columns) + 0.5) * cell_height);
        // A node extends further down than up, because its term is below it.
        (x, y + (measures.outer - measures.foot) / 2.0)
    };
    // `spots` are the nodes' centres, and `low_radius` is the radius of an observer.
    Placement { spots: (0..node_count).map(centre).collect(), radius, low_radius: radius, client: None }
}

/// The radii from `largest` down to `smallest`.
fn descending_radii(largest: f64, smallest: f64) -> impl Iterator<Item = f64> {
    std::iter::successors(Some(largest), |radius| Some(radius - 0.5)).take_while(move |&radius| radius >= smallest)
}

/// Whether neighbours leave room for an arrow, and in a small cluster, whether every link passes clear of other nodes.
fn has_room(ring: &Ring, node_radius: f64, rem: f64) -> bool {
    let centres = ring.node_centres();
    let (node_count, measures) = (centres.len(), default_measures(node_radius, rem));
    let is_small_cluster = node_count <= CLEAR_LINKS_NODES_MAX;
    let distance_min = measures.outer
        + measures.foot.min(measures.outer + 4.0)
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
        4 | 5 => 0.088,
        6 | 7 => 0.075,
        _ => 0.064,
    };
    // In a small area, the search still starts with a radius that has room for the name of a role.
    let readable_radius = (area.height / 9.0).max(WORDS_RADIUS_MIN_REM * area.rem).min(1.8 * area.rem);
    let largest_radius = (radius_share * area.width.min(area.height)).max(readable_radius);
    descending_radii(
        largest_radius,
        if node_count > CLEAR_LINKS_NODES_MAX { NODE_RADIUS_MIN } else { 0.75 * NODE_RADIUS_MIN },
    )
    .find_map(|node_radius| {
        let ring = Ring::fit(node_count, area, node_radius, aspect_max)?;
        has_room(&ring, node_radius, area.rem).then_some((ring, node_radius))
    })
}

/// Places nodes clockwise on a ring, or in rows if no ring fits.
fn arrange(node_count: usize, area: &StageArea) -> (Placement, Option<Ring>) {
    let mut best_ring = largest_ring(node_count, area, 1.0);
    // A ring is round, unless the area is so low that its arrows would be too short to read.
    if node_count <= CLEAR_LINKS_NODES_MAX
        && best_ring.is_none_or(|(ring, _)| ring.half_size.1 < ROUND_FROM_REM * area.rem)
    {
        for aspect_max in [1.3, 1.6, 2.0, 2.5] {
            let is_as_large =
                |&(_, radius): &(Ring, f64)| best_ring.is_none_or(|(_, best_radius)| radius >= best_radius);
            best_ring = largest_ring(node_count, area, aspect_max).filter(is_as_large).or(best_ring);
        }
    }
    let Some((ring, radius)) = best_ring else { return (arrange_in_rows(node_count, area), None) };
    let client = Some(ring.client_position());
    (Placement { spots: ring.node_centres(), radius, low_radius: radius, client }, Some(ring))
}

/// Like [`arrange`], but uses only `width` in the middle of the drawing area.
pub(super) fn arrange_within(node_count: usize, area: &StageArea, width: f64) -> (Placement, Option<Ring>) {
    let margin = (area.width - width).max(0.0) / 2.0;
    let (mut placement, mut ring) = arrange(node_count, &StageArea { width: width.min(area.width), ..*area });
    let centre = ring.as_mut().map(|ring| &mut ring.centre);
    placement.spots.iter_mut().chain(&mut placement.client).chain(centre).for_each(|(x, _)| *x += margin);
    (placement, ring)
}

/// Places all nodes.
#[must_use]
pub fn place(nodes: &NodesToPlace, area: &StageArea) -> Placement {
    let nav_height = if area.has_nav { area.rem * NAV_HEIGHT_REM } else { 0.0 };
    let (mut placement, _) =
        arrange(nodes.voters + nodes.observers, &StageArea { height: area.height - nav_height, ..*area });
    placement.spots.iter_mut().chain(&mut placement.client).for_each(|(_, y)| *y += nav_height);
    placement
}
