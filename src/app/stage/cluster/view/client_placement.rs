//! The layout for lessons with two named clients. The clients are in the upper corners, each below its
//! [receipts](crate::app::stage::cluster::view::clients::Receipt), and up to five nodes are between and below them.
//!
//! Together they form a convex polygon, so every client reaches every node in a straight line, and one [partition
//! line](crate::app::stage::cluster::view::partitions) can separate any node, with one client, from the rest.
//!
//! ```text
//! client 0     node 1     client 1
//!
//!       node 3        node 2
//! ```
//!
//! Coordinates are pixels, and y points down. Unnamed numeric factors are proportions of the drawing. The test below
//! checks that they keep the links and the partition lines clear of the nodes, for two and three nodes at several
//! screen sizes.

use super::note_place::{BALLOT_HEIGHT_REM, NOTES_WIDTH_REM, NotePlace, notes_distance};
use super::partitions::{PartitionLines, bezier_curve};
use super::placement::{
    Placement, Point, Rect, StageArea, WORDS_RADIUS_MIN_REM, distance, float, interpolate, node_measures,
};
use super::shapes::polar_point;

/// The following lengths are in units of the font size of a receipt.
const RECEIPTS_HALF_WIDTH: f64 = 6.0;
const RECEIPTS_HEIGHT: f64 = 5.3;
const FIGURE_RADIUS: f64 = 1.5;
/// A taller drawing area gets equal margins above and below the picture.
const PICTURE_HEIGHT_MAX: f64 = 33.0;
/// The greatest horizontal distance of a client from the middle of the picture.
const CLIENT_DISTANCE_MAX: f64 = 19.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ClientPlacement {
    /// The centre of each client's figure, left first.
    pub client_centres: [Point; 2],
    pub font_size: f64,
}

/// The centres of the nodes and their radius, for the space between the clients and `bottom_y`.
fn node_centres(
    node_count: usize,
    area: &StageArea,
    client_placement: &ClientPlacement,
    bottom_y: f64,
) -> (Vec<Point>, f64) {
    let StageArea { width, rem, .. } = *area;
    let ClientPlacement { client_centres: [(_, clients_y), _], font_size } = *client_placement;
    let (middle_x, free_height) = (width / 2.0, (bottom_y - clients_y).max(rem));
    if node_count <= 2 {
        // One or two nodes stand in a row. Their radius is limited by the font size, the width and the free height.
        let radius = (4.2 * font_size).min(0.115 * width).min(0.2 * free_height);
        // The value and the notes must fit below each node. The limit of 4 radii keeps the arrows to the clients short.
        let y = (bottom_y - 2.1 * radius - 1.3 * rem).min(clients_y + 4.0 * radius);
        let offset_x = if node_count == 1 { 0.0 } else { (0.28 * width).min(2.6 * radius) };
        return ([(middle_x - offset_x, y), (middle_x + offset_x, y)][..node_count].to_vec(), radius);
    }
    // More nodes have tighter limits, relaxed slightly so that the roles fit. Four or five shrink by 15%.
    let radius = (3.2 * font_size)
        .min(0.085 * width)
        .min((0.155 * free_height).max(WORDS_RADIUS_MIN_REM * rem).min(0.17 * free_height))
        * if node_count > 3 { 0.85 } else { 1.0 };
    let outline = notes_distance(&node_measures(radius, rem));
    // In a tall picture, the two lower nodes have their notes below them, and so can stand further apart.
    let (notes_height, notes_width) = ((BALLOT_HEIGHT_REM + 1.8) * rem, (NOTES_WIDTH_REM + 0.2) * rem);
    let has_notes_below =
        node_count == 3 && free_height > 7.0 * radius + notes_height && middle_x - outline - notes_width < 3.0 * radius;
    let lowest_y = bottom_y - outline - if has_notes_below { notes_height } else { 0.0 };
    // The first node is at the top, between the clients. It is 5.5 radii above the lowest nodes, to give the arrows
    // some length, provided that it stays about level with the clients. Its ballot and its timer's value must fit above
    // it.
    let top_node_y =
        (lowest_y - 5.5 * radius).clamp(clients_y - 0.4 * radius, clients_y + radius).max(outline + notes_height);
    // The others are spread evenly over the lower arc of a unit circle, from right to left. Angles are in turns,
    // clockwise from 12 o'clock: of three nodes, these two are at 0.36 and 0.64, or about 4 and 8 o'clock.
    let arc_start_turn = if node_count == 3 { 0.36 } else { 0.27 };
    let arc_points: Vec<Point> = (0..node_count - 1)
        .map(|index| {
            polar_point(1.0, arc_start_turn + (1.0 - 2.0 * arc_start_turn) * float(index) / float(node_count - 2))
        })
        .collect();
    // Stretch the circle, so that its top is at the first node, the lowest node is at `lowest_y`, and the ends of the
    // arc are `half_width` from the middle.
    let arc_height = arc_points.iter().map(|&(_, y)| y + 1.0).fold(0.0, f64::max);
    // In a very narrow picture, the nodes must not overlap, even if their notes then do not fit beside them.
    let half_width = (middle_x - outline - if has_notes_below { rem } else { notes_width })
        .max(0.7 * float(node_count - 1) * outline)
        .min(float(node_count) * 1.15 * radius);
    let lower_centres = arc_points.iter().map(|(x, y)| {
        (middle_x + half_width * x / arc_points[0].0, top_node_y + (lowest_y - top_node_y) * (y + 1.0) / arc_height)
    });
    ([(middle_x, top_node_y)].into_iter().chain(lower_centres).collect(), radius)
}

fn centroid(points: &[Point]) -> Point {
    let (x, y) = points.iter().fold((0.0, 0.0), |(x, y), point| (x + point.0, y + point.1));
    (x / float(points.len()), y / float(points.len()))
}

impl ClientPlacement {
    /// Places the two clients and `node_count` nodes.
    pub(super) fn arrange(node_count: usize, area: &StageArea) -> (Self, Placement) {
        let StageArea { width, height, rem, .. } = *area;
        // The picture needs about 30 by 22 font sizes, but the text has to stay readable.
        let font_size = (width / 30.0).min(height / 22.0).clamp(0.75 * rem, 1.125 * rem);
        let margin = (height - PICTURE_HEIGHT_MAX * font_size).max(0.0) / 2.0;
        let offset_x = (width / 2.0 - RECEIPTS_HALF_WIDTH * font_size - 2.0).min(CLIENT_DISTANCE_MAX * font_size);
        let y = margin + (RECEIPTS_HEIGHT + FIGURE_RADIUS) * font_size;
        let client_placement =
            Self { client_centres: [(width / 2.0 - offset_x, y), (width / 2.0 + offset_x, y)], font_size };
        let (centres, radius) = node_centres(node_count, area, &client_placement, height - margin);
        (client_placement, Placement { centres, radius, client: None })
    }

    /// The place for a node's notes. The top node has links on both sides, so its notes are between the receipts.
    pub(super) fn note_place(&self, node_index: usize, placement: &Placement, area: &StageArea) -> NotePlace {
        let (centre, distance) =
            (placement.centres[node_index], notes_distance(&node_measures(placement.radius, area.rem)));
        let [(left_x, _), (right_x, _)] = self.client_centres;
        let gap = right_x - left_x - 2.0 * RECEIPTS_HALF_WIDTH * self.font_size;
        let beside = NotePlace::beside(centre, distance, area.width);
        match node_index {
            _ if placement.centres.len() <= 2 => {
                NotePlace::towards((0.0, 1.0), centre, 2.1 * placement.radius, 0.4 * area.width)
            }
            0 => NotePlace::towards((0.0, -1.0), centre, distance, gap.max(NOTES_WIDTH_REM * area.rem)),
            _ if beside.width >= NOTES_WIDTH_REM * area.rem => beside,
            _ => NotePlace::towards((0.0, 1.0), centre, distance, 0.4 * area.width),
        }
    }

    pub const fn figure_radius(&self) -> f64 {
        FIGURE_RADIUS * self.font_size
    }

    /// The areas that labels must not cover: each figure with the name on its outer side, and the receipts above it.
    pub fn areas(&self) -> impl Iterator<Item = Rect> {
        let (font_size, radius) = (self.font_size, self.figure_radius());
        let half_size = (RECEIPTS_HALF_WIDTH * font_size, RECEIPTS_HEIGHT * font_size / 2.0);
        self.client_centres.into_iter().zip([-1.0, 1.0]).flat_map(move |((x, y), outward_sign)| {
            let named_figure = Rect {
                centre: (x + outward_sign * 1.6 * font_size, y),
                half_size: (radius + 1.2 * font_size, 0.8 * radius),
            };
            [named_figure, Rect { centre: (x, y - radius - half_size.1), half_size }]
        })
    }

    /// The lines, or *cuts*, that show a partition. `node_sides` has the side of each node, and `client_sides` that of
    /// each client.
    ///
    /// The nodes and the clients are the corners of a polygon. A cut crosses each edge whose two corners are on
    /// different sides, and all cuts meet at a *junction* inside the polygon.
    pub(super) fn partition_lines(
        &self,
        node_sides: &[usize],
        client_sides: [usize; 2],
        placement: &Placement,
        area: &StageArea,
    ) -> PartitionLines {
        // List the corners clockwise, each with its side. The clients come between two nodes that stand in a row, and
        // otherwise before and after the top node.
        let [left_client, right_client] = [0, 1].map(|index| (self.client_centres[index], client_sides[index]));
        let mut corners: Vec<_> = placement.centres.iter().copied().zip(node_sides.iter().copied()).collect();
        if corners.len() == 2 {
            corners.splice(1..1, [left_client, right_client]);
        } else {
            corners.insert(1, right_client);
            corners.push(left_client);
        }
        // The junction is in the middle of the nodes. If exactly one node is isolated, it moves halfway towards that
        // node. Otherwise the cut would also cross a working link, from the other client to the node furthest from it.
        let has_one_node =
            |side| node_sides.len() > 2 && node_sides.iter().filter(|&&other| other == side).count() == 1;
        let isolated_nodes: Vec<_> =
            placement.centres.iter().zip(node_sides).filter(|&(_, &side)| has_one_node(side)).collect();
        let middle = centroid(&placement.centres);
        let junction = if let [(&node, _)] = isolated_nodes[..] {
            interpolate(node, middle, (1.7 * placement.radius / distance(node, middle)).max(0.5))
        } else {
            middle
        };
        let edges = corners.iter().zip(corners.iter().cycle().skip(1));
        // For each edge that is cut, find two points: where the cut ends outside the polygon, and where it crosses the
        // edge.
        let cuts = edges.filter(|((_, side), (_, next_side))| side != next_side).map(|(&(from, _), &(to, _))| {
            // A client is smaller than a node, so the crossing moves from the middle of the edge towards the client.
            let shift_towards = |corner| if self.client_centres.contains(&corner) { 0.12 } else { 0.0 };
            let crossing = interpolate(from, to, 0.5 + (shift_towards(to) - shift_towards(from)));
            // The cut continues for two radii at a right angle to the edge, but stays 10 pixels inside the picture.
            let scale = 2.0 * placement.radius / distance(from, to);
            let (x, y) = (crossing.0 + (to.1 - from.1) * scale, crossing.1 - (to.0 - from.0) * scale);
            [(x.min(area.width - 10.0).max(10.0), y.min(area.height - 10.0).max(10.0)), crossing]
        });
        let lines = match cuts.collect::<Vec<_>>().as_slice() {
            // Two cuts are joined into one smooth curve.
            &[[start, first_crossing], [end, second_crossing]] => {
                // At its middle, this Bézier curve weights the ends by 2/32, the crossings by 10/32, and the doubled
                // control point by 20/32. Solve for the control point that puts the middle on the junction.
                let weighted_mean = interpolate(
                    interpolate(start, end, 0.5),
                    interpolate(first_crossing, second_crossing, 0.5),
                    10.0 / 12.0,
                );
                let control_point = interpolate(weighted_mean, junction, 32.0 / 20.0);
                vec![bezier_curve(&[start, first_crossing, control_point, control_point, second_crossing, end])]
            }
            cuts => cuts.iter().map(|&[start, crossing]| bezier_curve(&[start, crossing, junction])).collect(),
        };
        PartitionLines::from_lines(lines)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::stage::cluster::view::placement::distance_to_segment;

    #[test]
    fn a_cut_crosses_exactly_the_links_between_its_sides_and_stays_clear_of_the_nodes() {
        let partitions: [(&[usize], _); 4] =
            [(&[0, 1], [0, 1]), (&[0, 1, 1], [0, 1]), (&[0, 1, 0], [0, 1]), (&[1, 1, 0], [0, 1])];
        for (width, height) in
            [(1_016.0, 545.0), (590.0, 600.0), (390.0, 380.0), (390.0, 270.0), (390.0, 231.0), (310.0, 340.0)]
        {
            let area = StageArea { width, height, rem: 16.0, has_client: true };
            for (node_sides, client_sides) in partitions {
                let (client_placement, placement) = ClientPlacement::arrange(node_sides.len(), &area);
                let partition_lines = client_placement.partition_lines(node_sides, client_sides, &placement, &area);
                let nodes = placement.centres.iter().copied().zip(node_sides.iter().copied());
                let corners: Vec<_> =
                    nodes.clone().chain(client_placement.client_centres.into_iter().zip(client_sides)).collect();
                for ((node, side), (other, other_side)) in
                    nodes.flat_map(|node| corners.iter().map(move |&other| (node, other)))
                {
                    // Shift the link slightly, as a real arrow is, so that it does not hit a vertex of the cut exactly.
                    let crossings: Vec<_> = partition_lines.crossings(node, (other.0 + 0.1, other.1 + 0.3)).collect();
                    let context = format!("{width}x{height} {node_sides:?}: {node:?} to {other:?}");
                    assert_eq!(crossings.len(), usize::from(side != other_side), "{context}");
                    assert!(
                        crossings.iter().all(|fraction| fraction * distance(node, other) > 1.2 * placement.radius),
                        "{context}"
                    );
                    let mut other_nodes = placement.centres.iter().filter(|&&centre| centre != node && centre != other);
                    assert!(
                        other_nodes.all(|&centre| distance_to_segment(centre, node, other) > placement.radius),
                        "{context}"
                    );
                }
            }
        }
    }

    #[test]
    fn three_nodes_stay_apart_on_a_small_phone_that_lies_on_its_side() {
        let area = StageArea { width: 210.0, height: 230.0, rem: 16.0, has_client: true };
        let (_, Placement { centres, radius, .. }) = ClientPlacement::arrange(3, &area);
        assert!(distance(centres[1], centres[2]) > 2.0 * node_measures(radius, area.rem).timer_radius);
    }
}
