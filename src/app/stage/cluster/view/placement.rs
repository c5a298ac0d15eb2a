//! The points, areas and node measures of the cluster view. Lengths are CSS pixels, and `rem` is the root font size.

/// Below this radius the word for the role does not fit inside a node.
pub const SMALL_RADIUS: f64 = 31.0;
/// Below this radius, in rem, a node shows its role by shape alone.
pub(crate) const WORDS_RADIUS_MIN_REM: f64 = 1.5;
/// The smallest text, in rem.
pub(crate) const TEXT_REM: f64 = 0.75;
/// With up to this many nodes, no link passes through a third node.
pub(crate) const CLEAR_LINKS_NODES_MAX: usize = 9;
/// The largest cluster that is drawn in full detail. With more nodes, the logs are compact rows, and the arrows are
/// merged into a few SVG paths. They then have no marks, because they lie too close together.
pub(crate) const DETAILED_NODES_MAX: usize = 12;

/// The x and y coordinates of a point in the cluster view.
pub type Point = (f64, f64);

/// The drawing area of the cluster view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StageArea {
    pub width: f64,
    pub height: f64,
    /// The root font size.
    pub rem: f64,
    /// Whether it needs room for a client.
    pub has_client: bool,
}

/// The positions and sizes of the nodes and the client.
#[derive(Clone, Debug, PartialEq)]
pub struct Placement {
    /// The centre of each node, observers last.
    pub centres: Vec<Point>,
    /// The radius of a node.
    pub radius: f64,
    /// The position of the client; `None` if the nodes are arranged in rows, which leave no space for it.
    pub client: Option<Point>,
}

/// The distances from the centre of a node to its parts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Measures {
    /// The radius of the timer's arc.
    pub timer_radius: f64,
    /// The outer edge of the timer's arc.
    pub outer_radius: f64,
    /// The lower edge of the tag that shows the term.
    pub tag_bottom: f64,
}

/// The measures of a node with a radius.
pub fn node_measures(radius: f64, rem: f64) -> Measures {
    // These factors define the proportions of a node. The tag holds text, so it also depends on the font size.
    Measures {
        timer_radius: radius * 1.27,
        outer_radius: radius * 1.33,
        tag_bottom: (radius * 1.33).max(radius.max(rem * 1.15) + rem * 0.6),
    }
}

pub(crate) fn distance(a: Point, b: Point) -> f64 {
    (a.0 - b.0).hypot(a.1 - b.1)
}

/// The point at a fraction of the way from `a` to `b`.
pub(crate) fn interpolate(a: Point, b: Point, fraction: f64) -> Point {
    (a.0 + (b.0 - a.0) * fraction, a.1 + (b.1 - a.1) * fraction)
}

pub(crate) fn distance_to_segment((x, y): Point, a: Point, b: Point) -> f64 {
    let (dx, dy) = (b.0 - a.0, b.1 - a.1);
    let fraction = ((x - a.0) * dx + (y - a.1) * dy) / (dx * dx + dy * dy).max(f64::EPSILON);
    let nearest_point = interpolate(a, b, fraction.clamp(0.0, 1.0));
    ((x - nearest_point.0).powi(2) + (y - nearest_point.1).powi(2)).sqrt()
}

#[expect(clippy::cast_precision_loss, reason = "there are at most 25 nodes")]
pub(crate) const fn float(count: usize) -> f64 {
    count as f64
}

/// How far an arrow stays from the centre of a node that it passes.
pub(crate) fn clearance(radius: f64) -> f64 {
    1.15 * radius + 2.0
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub centre: Point,
    /// Half the width and half the height.
    pub half_size: Point,
}

impl Rect {
    pub(crate) const fn square(centre: Point, half_side: f64) -> Self {
        Self { centre, half_size: (half_side, half_side) }
    }

    pub(crate) const fn moved_by(self, (dx, dy): Point) -> Self {
        Self { centre: (self.centre.0 + dx, self.centre.1 + dy), ..self }
    }

    /// The nearest point that is at least `inset` inside it.
    pub(crate) fn nearest_point(self, (x, y): Point, inset: f64) -> Point {
        let clamp = |value: f64, centre: f64, half_length: f64| {
            value.max(centre - half_length + inset).min(centre + half_length - inset)
        };
        (clamp(x, self.centre.0, self.half_size.0), clamp(y, self.centre.1, self.half_size.1))
    }

    /// The nearest rectangle of this size inside a picture, with a margin for its outline.
    pub(crate) fn moved_inside(self, (width, height): Point) -> Self {
        let clamp =
            |centre: f64, half_length: f64, size: f64| centre.min(size - half_length - 2.0).max(half_length + 2.0);
        Self {
            centre: (clamp(self.centre.0, self.half_size.0, width), clamp(self.centre.1, self.half_size.1, height)),
            ..self
        }
    }

    /// Whether two rectangles overlap, or are less than 2 pixels apart.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        (self.centre.0 - other.centre.0).abs() < self.half_size.0 + other.half_size.0 + 2.0
            && (self.centre.1 - other.centre.1).abs() < self.half_size.1 + other.half_size.1 + 2.0
    }

    /// The distance to a point; 0 inside.
    #[must_use]
    pub fn distance(&self, (x, y): Point) -> f64 {
        let dx = ((x - self.centre.0).abs() - self.half_size.0).max(0.0);
        let dy = ((y - self.centre.1).abs() - self.half_size.1).max(0.0);
        (dx * dx + dy * dy).sqrt()
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Disc {
    pub centre: Point,
    pub radius: f64,
}

impl Disc {
    /// Discs that cover a straight line, whose half width changes evenly from its start to its end.
    pub fn along([from, to]: [Point; 2], [start_radius, end_radius]: [f64; 2]) -> impl Iterator<Item = Self> {
        const SPACING: f64 = 4.0;
        let length = distance(from, to);
        let offsets = (0..).map(|index| SPACING * float(index)).take_while(move |&offset| offset < length);
        offsets.map(move |offset| offset / length).chain([1.0]).map(move |fraction| Self {
            centre: interpolate(from, to, fraction),
            radius: start_radius + (end_radius - start_radius) * fraction,
        })
    }

    pub fn touches(self, rect: Rect) -> bool {
        rect.distance(self.centre) < self.radius
    }

    pub fn touches_disc(self, other: Self) -> bool {
        distance(self.centre, other.centre) < self.radius + other.radius
    }
}
