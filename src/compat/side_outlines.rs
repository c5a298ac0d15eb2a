//! Outlines each side of a network partition in the cluster view. This is [kept for compatibility](super); the page
//! draws dividing lines instead.
//!
//! The public names picture a side as an *island*. Its *land* is the convex hull of its nodes, padded by the *coast*.
//! The *water*, or *moat*, is the margin that separates it from the other sides.

use crate::app::stage::cluster::view::partitions::{Group, SideOutline, SideOutlines};
use crate::app::stage::cluster::view::placement::{
    FULL_RADIUS, Measures, Placement, Point, StageArea, default_measures, distance, has_large_entries, measures,
};
use crate::app::stage::cluster::view::shapes::{pill_size, polar_point, polygon_path};
use crate::label;

/// How far the client extends above and below its position. With small nodes, its button is beside it.
fn client_extent(radius: f64, rem: f64) -> (f64, f64) {
    if radius < FULL_RADIUS { (rem * 0.9, rem * 1.1) } else { (rem * 3.4, rem * 2.4) }
}

/// Half the width of the client, whose text is "Write" or "Write x = 4".
#[must_use]
pub fn client_half(radius: f64, rem: f64) -> f64 {
    rem * if radius < FULL_RADIUS { 2.9 } else { 3.4 }
}

/// A rectangle: left, top, right, bottom.
type Rect = [f64; 4];

/// The distance between a circle and a rectangle.
fn circle_to_rect((x, y): Point, radius: f64, [left, top, right, bottom]: Rect) -> f64 {
    distance((x, y), (x.min(right).max(left), y.min(bottom).max(top))) - radius
}

/// The distance between two rectangles.
fn rect_to_rect(a: Rect, b: Rect) -> f64 {
    (a[0] - b[2]).max(b[0] - a[2]).max(a[1] - b[3]).max(b[1] - a[3])
}

/// The rectangle of the tag below a node.
fn tag_rect((x, y): Point, radius: f64, measures: &Measures) -> Rect {
    [x - measures.half, y + radius, x + measures.half, y + measures.foot]
}

/// The gap between two nodes, including their tags.
#[must_use]
pub fn between(a: Point, b: Point, radius: f64, rem: f64) -> f64 {
    let measures = default_measures(radius, rem);
    let (tag_a, tag_b) = (tag_rect(a, radius, &measures), tag_rect(b, radius, &measures));
    let circles = distance(a, b) - 2.0 * measures.outer;
    circles
        .min(circle_to_rect(a, measures.outer, tag_b))
        .min(circle_to_rect(b, measures.outer, tag_a))
        .min(rect_to_rect(tag_a, tag_b))
}

impl SideOutline {
    /// The outline of the side, as an SVG path.
    #[must_use]
    pub fn land(&self) -> String {
        polygon_path(&self.line)
    }

    /// The outer edge of the margin around the side, as an SVG path.
    #[must_use]
    pub fn water(&self) -> String {
        polygon_path(&self.margin_line)
    }
}

/// The cross product, whose sign shows on which side of the line from `a` to `b` a point is.
fn cross_product(a: Point, b: Point, point: Point) -> f64 {
    (b.0 - a.0) * (point.1 - a.1) - (b.1 - a.1) * (point.0 - a.0)
}

fn polygon_contains(line: &[Point], point: Point) -> bool {
    line.windows(2).all(|pair| cross_product(pair[0], pair[1], point) >= 0.0)
}

/// The convex outline around circles, each a centre and a radius.
fn convex_hull(circles: &[(Point, f64)]) -> Vec<Point> {
    let edge = |&((x, y), radius): &(Point, f64)| {
        (0..72).map(move |part| {
            let (dx, dy) = polar_point(radius, f64::from(part) / 72.0);
            (x + dx, y + dy)
        })
    };
    let mut points: Vec<Point> = circles.iter().flat_map(edge).collect();
    points.sort_by(|a, b| a.0.total_cmp(&b.0).then(a.1.total_cmp(&b.1)));
    let half_hull = |points: &mut dyn Iterator<Item = &Point>| {
        let mut line: Vec<Point> = Vec::new();
        for &point in points {
            while let [.., a, b] = line[..]
                && cross_product(a, b, point) <= 0.0
            {
                line.pop();
            }
            line.push(point);
        }
        line
    };
    let mut line = half_hull(&mut points.iter());
    line.extend_from_slice(&half_hull(&mut points.iter().rev())[1..]);
    line
}

/// Outlines the sides of a partition. The last parameter is ignored.
#[must_use]
pub fn islands(groups: &[Group], placement: &Placement, area: &StageArea, _: &[usize]) -> SideOutlines {
    outlines(groups, placement, area, placement.spots.len())
}

/// Outlines the sides of a partition, in a cluster whose nodes after the first `voters` are observers.
pub(super) fn outlines(groups: &[Group], placement: &Placement, area: &StageArea, voters: usize) -> SideOutlines {
    let (radius, rem) = (placement.radius, area.rem);
    let it = measures(radius, rem, has_large_entries(radius, rem));
    let mut smallest_gap = f64::INFINITY;
    for (index, group) in groups.iter().enumerate() {
        for other in groups[index + 1..].iter().flat_map(|group| &group.nodes) {
            for node in &group.nodes {
                smallest_gap = smallest_gap.min(between(placement.spots[*node], placement.spots[*other], radius, rem));
            }
        }
    }
    // If the nodes are close together, the margin gets most of the space, because it is what shows the partition.
    let (padding, water) = (it.coast.min(smallest_gap * 0.15), it.water.min(smallest_gap * 0.7));
    let node_circles = |node: usize| {
        let ((x, y), measures) =
            (placement.spots[node], if node < voters { it } else { measures(placement.low_radius, rem, true) });
        let tag = |x: f64| ((x, y + measures.foot - 0.6 * rem), 0.6 * rem + padding);
        [((x, y), measures.outer + padding), tag(x - measures.half + 0.6 * rem), tag(x + measures.half - 0.6 * rem)]
    };
    let client_circles = |(x, y): Point| {
        let (above, below) = client_extent(radius, rem);
        let (side, corner) = (client_half(radius, rem) - rem * 0.8, rem * 0.8 + padding * 0.5);
        let low = y + below - rem * 1.1;
        [((x, y - above + rem * 0.8), corner), ((x - side, low), corner), ((x + side, low), corner)]
    };
    let mut sorted: Vec<_> = groups.iter().collect();
    sorted.sort_by_key(|group: &&Group| std::cmp::Reverse(group.nodes.len()));
    let outline_side = |group: &Group| {
        let mut circles: Vec<(Point, f64)> = group.nodes.iter().flat_map(|&node| node_circles(node)).collect();
        circles.extend(placement.client.filter(|_| group.has_client).into_iter().flat_map(client_circles));
        let wider: Vec<(Point, f64)> = circles.iter().map(|&(at, radius)| (at, radius + water)).collect();
        SideOutline { line: convex_hull(&circles), margin_line: convex_hull(&wider) }
    };
    SideOutlines { all: sorted.into_iter().filter(|group| !group.nodes.is_empty()).map(outline_side).collect(), water }
}

/// The label of the button that heals a partition, in full and shortened.
pub(super) fn heal_labels() -> [String; 2] {
    [label!("page-heal-partition"), label!("page-heal")]
}

impl SideOutlines {
    /// The distance that the line from `from` to `to` covers before it leaves the side that contains `from`.
    #[must_use]
    pub fn leaves(&self, from: Point, to: Point) -> f64 {
        let Some(own) = self.all.iter().rposition(|outline| polygon_contains(&outline.line, from)) else { return 0.0 };
        let length = (to.0 - from.0).hypot(to.1 - from.1);
        let is_inside = |at: f64| {
            let point = (from.0 + (to.0 - from.0) * at / length, from.1 + (to.1 - from.1) * at / length);
            polygon_contains(&self.all[own].line, point)
                && !self.all[own + 1..].iter().any(|outline| polygon_contains(&outline.margin_line, point))
        };
        let mut at = 0.0;
        while at < length && is_inside(at) {
            at += 1.0;
        }
        at
    }

    /// The index of the side that contains a point; `None` if the point is outside all sides.
    #[must_use]
    pub fn at(&self, point: Point) -> Option<usize> {
        self.all.iter().rposition(|outline| polygon_contains(&outline.line, point))
    }

    /// Finds a free position outside the sides for a button, as near as possible to `goal`. The button gets the first
    /// of `texts` that fits, and the result includes that text's index.
    #[must_use]
    pub fn room_for(&self, texts: &[&str], goal: Point, area: &StageArea) -> Option<(usize, Point)> {
        let StageArea { width, height, rem, has_nav, .. } = *area;
        texts.iter().enumerate().find_map(|(index, text)| {
            let (button_width, half_height) = pill_size(text, rem);
            let half = (button_width / 2.0 + 8.0, half_height + 8.0);
            let is_free = |(x, y): Point| {
                let is_under_nav = has_nav && x + half.0 > width - rem * 14.2 && y - half.1 < rem * 2.6;
                let edge = [-1.0, -0.5, 0.0, 0.5, 1.0].map(|part| x + part * half.0);
                let edge = edge.iter().flat_map(|&x| [(x, y - half.1), (x, y + half.1)]);
                !is_under_nav
                    && edge
                        .into_iter()
                        .all(|point| !self.all.iter().any(|outline| polygon_contains(&outline.line, point)))
            };
            let mut best: Option<(f64, Point)> = None;
            let mut x = half.0;
            while x <= width - half.0 {
                let mut y = half.1;
                while y <= height - half.1 {
                    let goal_distance = (x - goal.0).hypot(y - goal.1);
                    if best.is_none_or(|(least, _)| goal_distance < least) && is_free((x, y)) {
                        best = Some((goal_distance, (x, y)));
                    }
                    y += 8.0;
                }
                x += 8.0;
            }
            best.map(|(_, at)| (index, at))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::stage::cluster::view::placement::NodesToPlace;
    use crate::app::stage::cluster::view::ring::place;

    #[test]
    fn who_is_parted_stands_on_different_islands_with_water_between() {
        let area = StageArea { width: 936.0, height: 632.0, rem: 16.0, has_nav: true, has_client: true };
        let placement = place(&NodesToPlace { voters: 5, ..NodesToPlace::default() }, &area);
        let groups = [Group { nodes: vec![3, 4, 0], has_client: false }, Group { nodes: vec![1, 2], has_client: true }];
        let islands = islands(&groups, &placement, &area, &[]);
        let on = |node: usize| islands.at(placement.spots[node]);
        assert_eq!([0, 1, 2, 3, 4].map(on), [0, 1, 1, 0, 0].map(Some));
        // A message from node 3 to node 4 leaves its side before it arrives.
        let length = (placement.spots[2].0 - placement.spots[3].0).abs();
        assert!(islands.leaves(placement.spots[2], placement.spots[3]) < length - placement.radius);
        let (text, at) = islands.room_for(&["Mend the cut", "Mend"], (468.0, 300.0), &area).expect("there is room");
        assert_eq!((text, islands.at(at)), (0, None));
    }
}
