//! The dividing lines, called *cuts*, that show a network partition.
//!
//! The nodes keep their places on the ring, and a [cut](super::cuts) separates each arc of neighbours that are on the
//! same side. If one cut is not enough to tell the sides apart, each node also gets the letter of its side.

use super::placement::{Disc, Point, Rect, float, interpolate};
use super::shapes::{point, polar_point};
use std::ops::Range;

/// The number of straight pieces of a cut.
const SEGMENTS: usize = 32;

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
    let mut points = control_points.to_vec();
    let point_at = |step: usize| {
        points.copy_from_slice(control_points);
        for index in (1..points.len()).rev().flat_map(|count| 0..count) {
            points[index] = interpolate(points[index], points[index + 1], float(step) / float(SEGMENTS));
        }
        points[0]
    };
    (0..=SEGMENTS).map(point_at).collect()
}

/// The arcs of neighbours that are on the same side. `sides` has the side of each position on the ring. The last arc
/// may continue past the last position.
pub(super) fn arcs(sides: &[usize]) -> Vec<Range<usize>> {
    let node_count = sides.len();
    let starts: Vec<_> = (0..node_count)
        .filter(|&position| sides[position] != sides[(position + node_count - 1) % node_count])
        .collect();
    let ends = starts.iter().copied().skip(1).chain(starts.first().map(|first| first + node_count));
    starts.iter().zip(ends).map(|(&start, end)| start..end).collect()
}

/// The letter of each position's side, in the order in which the sides first appear.
pub(super) fn side_letters(sides: &[usize]) -> Vec<char> {
    let mut seen_sides = Vec::new();
    let letter = |&side: &usize| {
        seen_sides.extend((!seen_sides.contains(&side)).then_some(side));
        ('A'..).zip(&seen_sides).find_map(|(letter, &other)| (other == side).then_some(letter)).unwrap_or('A')
    };
    sides.iter().map(letter).collect()
}

impl PartitionLines {
    pub(super) const fn from_lines(lines: Vec<Vec<Point>>) -> Self {
        Self { lines, letters: Vec::new() }
    }

    /// Adds the circle around a client that is cut off from all nodes.
    pub(super) fn add_circle(&mut self, (x, y): Point, radius: f64) {
        let offsets = (0..=SEGMENTS).map(|step| polar_point(radius, float(step) / float(SEGMENTS)));
        self.lines.push(offsets.map(|(dx, dy)| (x + dx, y + dy)).collect());
    }

    pub const fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    /// Discs that cover the band of all cuts.
    pub fn band(&self, width: f64) -> impl Iterator<Item = Disc> {
        let pieces = self.lines.iter().flat_map(|line| line.array_windows());
        pieces.flat_map(move |&ends| Disc::along(ends, [width / 2.0; 2]))
    }

    /// The parts of the cuts that are drawn. A band of this width is interrupted where it would cover a text.
    pub fn visible_parts(&self, width: f64, text_areas: &[Rect]) -> Vec<&[Point]> {
        let is_covered =
            |&centre: &Point| text_areas.iter().any(|&area| Disc { centre, radius: width / 2.0 }.touches(area));
        self.lines.iter().flat_map(|line| line.split(is_covered)).filter(|part| part.len() > 1).collect()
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

/// Lines as one SVG path.
pub fn path(lines: &[&[Point]]) -> String {
    let format_line = |line: &[Point]| line.iter().map(|&vertex| point(vertex)).collect::<Vec<_>>().join("L");
    lines.iter().flat_map(|line| ["M".to_owned(), format_line(line)]).collect()
}
