//! Computes the dividing lines, called *cuts*, that show a network partition.
//!
//! The nodes keep their places on the ring, and a cut curves around each arc of neighbours that are on the same side.
//! If one cut is not enough to tell the sides apart, each node also gets the letter of its side.

use super::placement::{Placement, Point, Rect, StageArea, float, interpolate};
use super::ring::Ring;
use super::shapes::{point, polar_point};
use std::f64::consts::TAU;

/// The number of straight pieces of a cut.
const SEGMENTS: usize = 32;
/// The widest arc of nodes, as a fraction of the ring, that a simple curve cuts off. For a wider one, that curve would
/// come too near the client in the middle, so the cut makes a detour around it.
const SIMPLE_ARC_MAX_TURNS: f64 = 0.41;

/// One side of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// The indices of its nodes in the scene.
    pub nodes: Vec<usize>,
    /// Whether the client is on this side.
    pub has_client: bool,
}

/// A partition as it is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PartitionLines {
    lines: Vec<Vec<Point>>,
    /// The letter of each position's side. Empty if a single cut separates two sides, or if there is no partition.
    pub letters: Vec<char>,
}

/// The Bézier curve of some control points.
pub(super) fn bezier_curve(control_points: &[Point]) -> Vec<Point> {
    let point_at = |step: usize| {
        let mut points = control_points.to_vec();
        while points.len() > 1 {
            points =
                points.windows(2).map(|pair| interpolate(pair[0], pair[1], float(step) / float(SEGMENTS))).collect();
        }
        points[0]
    };
    (0..=SEGMENTS).map(point_at).collect()
}

/// The line from `start` to `end` that separates the nodes clockwise between them from the client's place.
fn cut_around_arc(ring: &Ring, start: Point, end: Point) -> Vec<Point> {
    let client_position = ring.client_position();
    // The direction of a point as seen from the client, in turns clockwise from 12 o'clock.
    let direction_of = |(x, y): Point| {
        ((x - client_position.0) / ring.half_size.0).atan2((client_position.1 - y) / ring.half_size.1) / TAU
    };
    let span_turns = (direction_of(end) - direction_of(start)).rem_euclid(1.0);
    if span_turns <= SIMPLE_ARC_MAX_TURNS {
        return bezier_curve(&[start, client_position, end]);
    }
    // Four control points lie on a smaller ring around the client, which grows with the span. They are evenly spaced,
    // from a tenth of a turn after the start to a tenth before the end.
    let control_point = |step: usize| {
        let (x, y) =
            polar_point(0.2 + 0.4 * span_turns, direction_of(start) + 0.1 + (span_turns - 0.2) * float(step) / 3.0);
        (client_position.0 + x * ring.half_size.0, client_position.1 + y * ring.half_size.1)
    };
    bezier_curve(&[start, control_point(0), control_point(1), control_point(2), control_point(3), end])
}

impl PartitionLines {
    /// Computes the cuts. `sides` has the side of each position on the ring. Each arc gets a cut, except those on
    /// `inner_side`, which stay connected to the client in the middle. If no node is on that side, the client gets a
    /// circle, and the largest side stays uncut. Without a `ring`, the nodes are in rows, and only get letters.
    pub fn new(
        sides: &[usize],
        inner_side: usize,
        ring: Option<&Ring>,
        placement: &Placement,
        area: &StageArea,
    ) -> Self {
        let (node_count, is_client_alone) = (sides.len(), !sides.contains(&inner_side));
        let size = |side: &usize| sides.iter().filter(|&other| other == side).count();
        let largest_side = sides.iter().copied().max_by_key(size).unwrap_or(inner_side);
        let inner_side = if is_client_alone { largest_side } else { inner_side };
        let arc_starts: Vec<usize> = (0..node_count)
            .filter(|&position| sides[position] != sides[(position + node_count - 1) % node_count])
            .collect();
        // The sides are lettered in the order in which they first appear.
        let mut seen_sides = Vec::new();
        let mut letter = |&side: &usize| {
            seen_sides.extend((!seen_sides.contains(&side)).then_some(side));
            ('A'..).zip(&seen_sides).find_map(|(letter, &other)| (other == side).then_some(letter)).unwrap_or('A')
        };
        let needs_letters = arc_starts.len() > if ring.is_some() { 2 } else { 0 };
        let letters = if needs_letters { sides.iter().map(&mut letter).collect() } else { Vec::new() };
        let Some(ring) = ring.filter(|_| node_count > 0) else { return Self { letters, ..Self::default() } };

        // A cut ends halfway between a node and the previous one, about one node radius beyond their link, and at least
        // 10 pixels inside the picture.
        let link_scale = (TAU / 2.0 / float(node_count)).cos();
        let end_scale = (link_scale + placement.radius / ring.half_size.1).max(1.0);
        let cut_end_before = |position: usize| {
            let (x, y) = ring.point_at(float(position) - 0.5, end_scale);
            (x.min(area.width - 10.0).max(10.0), y.min(area.height - 10.0).max(10.0))
        };
        let arcs =
            arc_starts.iter().zip(arc_starts.iter().cycle().skip(1)).filter(|&(&start, _)| sides[start] != inner_side);
        let mut lines: Vec<_> =
            arcs.map(|(&start, &next)| cut_around_arc(ring, cut_end_before(start), cut_end_before(next))).collect();
        if is_client_alone {
            let (client_position, circle_radius) = (ring.client_position(), 0.75 * placement.radius);
            let circle = (0..=SEGMENTS).map(|step| polar_point(circle_radius, float(step) / float(SEGMENTS)));
            lines.push(circle.map(|(x, y)| (client_position.0 + x, client_position.1 + y)).collect());
        }
        Self { lines, letters }
    }

    pub(super) const fn from_lines(lines: Vec<Vec<Point>>) -> Self {
        Self { lines, letters: Vec::new() }
    }

    /// Straightens the cut between two nodes, if there is no client to bend around.
    pub(super) fn straighten(&mut self) {
        for line in &mut self.lines {
            *line = bezier_curve(&[line[0], line[SEGMENTS]]);
        }
    }

    pub const fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    pub fn touch(&self, area: Rect) -> bool {
        self.lines.iter().flatten().any(|&vertex| area.distance(vertex) < 6.0)
    }

    /// All cuts as one SVG path.
    pub fn path(&self) -> String {
        let format_line = |line: &Vec<Point>| line.iter().map(|&vertex| point(vertex)).collect::<Vec<_>>().join("L");
        self.lines.iter().flat_map(|line| ["M".to_owned(), format_line(line)]).collect()
    }

    /// The fractions of the segment between two points at which it crosses a cut.
    pub fn crossings(&self, from: Point, to: Point) -> impl Iterator<Item = f64> {
        // The cross product: its sign tells on which side of the line from `a` to `b` a point lies, and its size is
        // proportional to the distance. Two segments cross if each has its ends on different sides of the other.
        let cross_product = |a: Point, b: Point, (x, y): Point| (b.0 - a.0) * (y - a.1) - (b.1 - a.1) * (x - a.0);
        self.lines.iter().flat_map(|line| line.windows(2)).filter_map(move |piece| {
            let (from_side, to_side) = (cross_product(piece[0], piece[1], from), cross_product(piece[0], piece[1], to));
            let straddles = (cross_product(from, to, piece[0]) > 0.0) != (cross_product(from, to, piece[1]) > 0.0);
            (straddles && from_side * to_side < 0.0).then(|| from_side / (from_side - to_side))
        })
    }
}
