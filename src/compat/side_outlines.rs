//! Outlines each side of a network partition in the cluster view. This is [kept for compatibility](super); the page
//! draws dividing lines instead.
//!
//! A side's outline is the convex hull of its nodes, with some padding, and a margin around it separates it from the
//! other sides. The public names picture the side as an *island*, the outline as *land*, and the margin as *water*.
//!
//! Lengths are CSS pixels. `radius` is that of a voter, and `rem` is the root font size, so `rem * 0.9` is 0.9 rem.

use crate::app::stage::cluster::view::partitions::{Group, SideOutline, SideOutlines};
use crate::app::stage::cluster::view::placement::{
    FULL_RADIUS, Measures, Placement, Point, StageArea, default_measures, distance,
};
use crate::app::stage::cluster::view::shapes::{pill_size, polar_point, polygon_path};
use crate::label;

/// How many points stand in for a circle in a convex hull: one every 5°.
const POINTS_PER_CIRCLE: u32 = 72;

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
fn circle_rect_gap((x, y): Point, radius: f64, [left, top, right, bottom]: Rect) -> f64 {
    distance((x, y), (x.min(right).max(left), y.min(bottom).max(top))) - radius
}

/// The horizontal or the vertical gap between two rectangles, whichever is larger.
fn rect_gap([left_a, top_a, right_a, bottom_a]: Rect, [left_b, top_b, right_b, bottom_b]: Rect) -> f64 {
    (left_a - right_b).max(left_b - right_a).max(top_a - bottom_b).max(top_b - bottom_a)
}

/// The rectangle of a node's *tag*, the label below it that shows its term.
fn tag_rect((x, y): Point, radius: f64, &Measures { half: half_width, foot: bottom, .. }: &Measures) -> Rect {
    [x - half_width, y + radius, x + half_width, y + bottom]
}

/// The width of the gap between the nodes centred at `a` and `b`, including their timer rings (`outer`) and tags.
#[must_use]
pub fn between(a: Point, b: Point, radius: f64, rem: f64) -> f64 {
    let measures = default_measures(radius, rem);
    let (tag_a, tag_b) = (tag_rect(a, radius, &measures), tag_rect(b, radius, &measures));
    let circle_gap = distance(a, b) - 2.0 * measures.outer;
    circle_gap
        .min(circle_rect_gap(a, measures.outer, tag_b))
        .min(circle_rect_gap(b, measures.outer, tag_a))
        .min(rect_gap(tag_a, tag_b))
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

/// Whether a point is inside a polygon from [`convex_hull`], that is, on the inner side of every edge.
fn polygon_contains(polygon: &[Point], point: Point) -> bool {
    polygon.windows(2).all(|edge| cross_product(edge[0], edge[1], point) >= 0.0)
}

/// The convex outline around circles, each a centre and a radius, by Andrew's monotone chain algorithm. The last point
/// repeats the first.
fn convex_hull(circles: &[(Point, f64)]) -> Vec<Point> {
    let sample_circle = |&((x, y), radius): &(Point, f64)| {
        (0..POINTS_PER_CIRCLE).map(move |index| {
            let (dx, dy) = polar_point(radius, f64::from(index) / f64::from(POINTS_PER_CIRCLE));
            (x + dx, y + dy)
        })
    };
    let mut points: Vec<Point> = circles.iter().flat_map(sample_circle).collect();
    points.sort_by(|a, b| a.0.total_cmp(&b.0).then(a.1.total_cmp(&b.1)));
    let half_hull = |points: &mut dyn Iterator<Item = &Point>| {
        let mut hull: Vec<Point> = Vec::new();
        for &point in points {
            while let [.., a, b] = hull[..]
                && cross_product(a, b, point) <= 0.0
            {
                hull.pop();
            }
            hull.push(point);
        }
        hull
    };
    let mut hull = half_hull(&mut points.iter());
    hull.extend_from_slice(&half_hull(&mut points.iter().rev())[1..]);
    hull
}

/// Outlines the sides of a partition. The last parameter is ignored.
#[must_use]
pub fn islands(groups: &[Group], placement: &Placement, area: &StageArea, _: &[usize]) -> SideOutlines {
    outlines(groups, placement, area, placement.spots.len())
}

/// Outlines the sides of a partition, in a cluster whose nodes after the first `voter_count` are observers.
pub(super) fn outlines(groups: &[Group], placement: &Placement, area: &StageArea, voter_count: usize) -> SideOutlines {
    let (&Placement { spots: ref centres, radius, low_radius: observer_radius, client }, rem) = (placement, area.rem);
    let (voter_measures, observer_measures) = (default_measures(radius, rem), default_measures(observer_radius, rem));
    let mut smallest_gap = f64::INFINITY;
    for (index, group) in groups.iter().enumerate() {
        for other in groups[index + 1..].iter().flat_map(|group| &group.nodes) {
            for node in &group.nodes {
                let gap = between(centres[*node], centres[*other], radius, rem);
                smallest_gap = smallest_gap.min(gap);
            }
        }
    }
    // The smallest gap between two sides must hold both paddings and the margin. The margin may take 70% of it,
    // because it is what shows the partition.
    let Measures { coast: full_padding, water: full_margin, .. } = voter_measures;
    let (padding, margin) = (full_padding.min(smallest_gap * 0.15), full_margin.min(smallest_gap * 0.7));
    // Three circles cover a node: one around its timer ring, and one around each rounded end of its tag.
    let node_circles = |node: usize| {
        let measures = if node < voter_count { voter_measures } else { observer_measures };
        let [left, _, right, bottom] = tag_rect(centres[node], radius, &measures);
        let end_radius = 0.6 * rem;
        let tag_end = |x: f64| ((x, bottom - end_radius), end_radius + padding);
        [(centres[node], measures.outer + padding), tag_end(left + end_radius), tag_end(right - end_radius)]
    };
    // Three circles of 0.8 rem cover the client: one at its top, and one at each side, 1.1 rem above its lower edge.
    let client_circles = |(x, y): Point| {
        let (above, below) = client_extent(radius, rem);
        let (top_y, side_y) = (y - above + rem * 0.8, y + below - rem * 1.1);
        let (side_offset, padded_radius) = (client_half(radius, rem) - rem * 0.8, rem * 0.8 + padding * 0.5);
        [(x, top_y), (x - side_offset, side_y), (x + side_offset, side_y)].map(|centre| (centre, padded_radius))
    };
    let mut groups_by_size: Vec<&Group> = groups.iter().filter(|group| !group.nodes.is_empty()).collect();
    groups_by_size.sort_by_key(|group| std::cmp::Reverse(group.nodes.len()));
    let outline_side = |group: &Group| {
        let mut circles: Vec<(Point, f64)> = group.nodes.iter().flat_map(|&node| node_circles(node)).collect();
        circles.extend(client.filter(|_| group.has_client).into_iter().flat_map(client_circles));
        let margin_circles: Vec<(Point, f64)> =
            circles.iter().map(|&(centre, radius)| (centre, radius + margin)).collect();
        SideOutline { line: convex_hull(&circles), margin_line: convex_hull(&margin_circles) }
    };
    SideOutlines { all: groups_by_size.into_iter().map(outline_side).collect(), water: margin }
}

/// The label of the button that heals a partition, in full and shortened.
pub(super) fn heal_labels() -> [String; 2] {
    [label!("page-heal-partition"), label!("page-heal")]
}

impl SideOutlines {
    /// The distance that the line from `from` to `to` covers before it leaves the side that contains `from`.
    #[must_use]
    pub fn leaves(&self, from: Point, to: Point) -> f64 {
        let Some(start_side) = self.at(from) else { return 0.0 };
        let length = distance(to, from);
        // Later sides are smaller and lie on top, so entering the margin of one also leaves this side.
        let is_inside = |distance_covered: f64| {
            let point = (
                from.0 + (to.0 - from.0) * distance_covered / length,
                from.1 + (to.1 - from.1) * distance_covered / length,
            );
            polygon_contains(&self.all[start_side].line, point)
                && !self.all[start_side + 1..].iter().any(|outline| polygon_contains(&outline.margin_line, point))
        };
        let mut distance_covered = 0.0;
        while distance_covered < length && is_inside(distance_covered) {
            distance_covered += 1.0;
        }
        distance_covered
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
            let (button_width, button_half_height) = pill_size(text, rem);
            // The button needs 8 px of free space on each side.
            let (half_width, half_height) = (button_width / 2.0 + 8.0, button_half_height + 8.0);
            let is_free = |(x, y): Point| {
                // The navigation buttons cover 14.2 by 2.6 rem at the top right.
                let is_under_nav = has_nav && x + half_width > width - rem * 14.2 && y - half_height < rem * 2.6;
                // Five points on the button's upper edge and five on its lower edge must be outside all sides.
                let sample_xs = [-1.0, -0.5, 0.0, 0.5, 1.0].map(|fraction| x + fraction * half_width);
                let mut edge_points = sample_xs.iter().flat_map(|&x| [(x, y - half_height), (x, y + half_height)]);
                !is_under_nav && edge_points.all(|point| self.at(point).is_none())
            };
            // Try every position on a grid of 8 px.
            let mut nearest_free: Option<(f64, Point)> = None;
            let mut x = half_width;
            while x <= width - half_width {
                let mut y = half_height;
                while y <= height - half_height {
                    let goal_distance = distance((x, y), goal);
                    if nearest_free.is_none_or(|(least_distance, _)| goal_distance < least_distance) && is_free((x, y))
                    {
                        nearest_free = Some((goal_distance, (x, y)));
                    }
                    y += 8.0;
                }
                x += 8.0;
            }
            nearest_free.map(|(_, centre)| (index, centre))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::stage::cluster::view::placement::NodesToPlace;
    use crate::app::stage::cluster::view::ring::place;

    #[test]
    fn each_side_of_a_partition_has_its_own_outline() {
        let area = StageArea { width: 936.0, height: 632.0, rem: 16.0, has_nav: true, has_client: true };
        let placement = place(&NodesToPlace { voters: 5, ..NodesToPlace::default() }, &area);
        let groups = [Group { nodes: vec![3, 4, 0], has_client: false }, Group { nodes: vec![1, 2], has_client: true }];
        let islands = islands(&groups, &placement, &area, &[]);
        let side_of = |node: usize| islands.at(placement.spots[node]);
        assert_eq!([0, 1, 2, 3, 4].map(side_of), [0, 1, 1, 0, 0].map(Some));
        // A message between the nodes at indexes 2 and 3 leaves its side before it arrives.
        let length = (placement.spots[2].0 - placement.spots[3].0).abs();
        assert!(islands.leaves(placement.spots[2], placement.spots[3]) < length - placement.radius);
        let (text_index, button_centre) =
            islands.room_for(&["Mend the cut", "Mend"], (468.0, 300.0), &area).expect("there is room");
        assert_eq!((text_index, islands.at(button_centre)), (0, None));
    }
}
