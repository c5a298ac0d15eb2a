//! Finds the courses that the [cuts](super::partitions) of a partition can take between the nodes of a ring.
//!
//! A cut separates one arc of neighbours from the other nodes. It is straight if that is clear of all nodes, and
//! otherwise it bends as little as possible.

use super::partitions::{PartitionLines, bezier_curve};
use super::placement::{Point, float, interpolate};
use super::ring::Ring;
use super::space::Space;
use crate::order::Order;
use std::f64::consts::TAU;
use std::ops::Range;

/// A cut is a parabola. Each step moves its control point by this fraction of the ring's radius.
const BEND_STEP: f64 = 0.15;
/// A cut bends away from its arc at most as far as the centre of the ring, so that it crosses no other cut. It can bend
/// further into a wide arc, so that the client fits on the other side.
const OUTWARD_STEPS_MAX: i8 = 7;
const INWARD_STEPS_MAX: i8 = 16;
/// How far the ends of a cut may move from the middle between two nodes, as a fraction of their distance.
const SLIDES: [f64; 9] = [0.0, 0.06, -0.06, 0.12, -0.12, 0.18, -0.18, 0.24, -0.24];
/// A cut that is this many node radii from every node gains nothing by moving further away.
const AMPLE_CLEARANCE: f64 = 0.25;
/// The least distance between the end of a cut and the edge of the picture, in pixels.
const EDGE_MARGIN: f64 = 10.0;

/// One way to draw a cut.
struct Course {
    /// A positive bend leads away from the arc.
    bend_steps: i8,
    line: Vec<Point>,
    /// The distance between its band and the nearest node. It is negative if they overlap.
    clearance: f64,
}

impl Course {
    fn is_clear(&self) -> bool {
        self.clearance >= 0.0
    }
}

pub(super) struct Cutter<'a> {
    pub ring: &'a Ring,
    pub node_count: usize,
    pub node_radius: f64,
    pub wall_width: f64,
    pub picture_size: Point,
    pub space: &'a Space,
}

/// All bends, the smallest first.
fn bends() -> impl Iterator<Item = i8> + Clone {
    [0].into_iter()
        .chain((1..=INWARD_STEPS_MAX).flat_map(|steps| [steps, -steps]))
        .filter(|&steps| steps <= OUTWARD_STEPS_MAX)
}

impl Cutter<'_> {
    fn node_centre(&self, position: usize) -> Point {
        self.ring.point_at(float(position % self.node_count), 1.0)
    }

    /// A cut ends about one node radius beyond the link between two neighbours.
    fn end_at(&self, position: f64) -> Point {
        let link_scale = (TAU / 2.0 / float(self.node_count)).cos();
        let scale = (link_scale + self.node_radius / self.ring.half_size.1).max(1.0);
        let (x, y) = self.ring.point_at((position + 0.5).rem_euclid(float(self.node_count)) - 0.5, scale);
        let (width, height) = self.picture_size;
        (x.min(width - EDGE_MARGIN).max(EDGE_MARGIN), y.min(height - EDGE_MARGIN).max(EDGE_MARGIN))
    }

    /// Whether a line crosses the links at both ends of an arc, and no other link between neighbours.
    fn separates(&self, arc: &Range<usize>, line: &[Point]) -> bool {
        let lines = PartitionLines::from_lines(vec![line.to_vec()]);
        (0..self.node_count).all(|position| {
            let is_boundary = [arc.start, arc.end].iter().any(|end| end % self.node_count == position);
            let link = [position + self.node_count - 1, position].map(|end| self.node_centre(end));
            lines.crossings(link[0], link[1]).count() == usize::from(is_boundary)
        })
    }

    fn course(&self, arc: &Range<usize>, bend_steps: i8, slide: f64) -> Course {
        let (start, end) = (self.end_at(float(arc.start) - 0.5 - slide), self.end_at(float(arc.end) - 0.5 + slide));
        let arc_middle = f64::midpoint(float(arc.start), float(arc.end - 1)) % float(self.node_count);
        let ((middle_x, middle_y), (centre_x, centre_y)) =
            (self.ring.point_at(arc_middle, 1.0), self.ring.point_at(0.0, 0.0));
        let ((x, y), bend) = (interpolate(start, end, 0.5), BEND_STEP * f64::from(bend_steps));
        let line = bezier_curve(&[start, (x + bend * (centre_x - middle_x), y + bend * (centre_y - middle_y)), end]);
        let nearest = line.iter().map(|&vertex| self.space.clearance(vertex)).fold(f64::INFINITY, f64::min);
        Course {
            bend_steps,
            line,
            clearance: (nearest - self.wall_width / 2.0).min(AMPLE_CLEARANCE * self.node_radius),
        }
    }

    /// The course with this bend that stays furthest from the nodes.
    fn best_course(&self, arc: &Range<usize>, bend_steps: i8, slides: &[f64]) -> Option<Course> {
        let mut courses: Vec<_> = slides.iter().map(|&slide| self.course(arc, bend_steps, slide)).collect();
        courses.order_by(|first, second| second.clearance.total_cmp(&first.clearance));
        courses.into_iter().find(|course| self.separates(arc, &course.line))
    }

    /// The straightest course that is clear of the nodes. If none is, the one that comes nearest to that.
    fn straightest_course(&self, arc: &Range<usize>, slides: &[f64]) -> Option<Course> {
        let mut courses = bends().filter_map(|bend_steps| self.best_course(arc, bend_steps, slides));
        let tight_courses = courses.clone();
        courses
            .find(Course::is_clear)
            .or_else(|| tight_courses.max_by(|first, second| first.clearance.total_cmp(&second.clearance)))
    }

    /// The ways to cut off these arcs, the straightest first. There is at least one.
    pub fn choices(&self, arcs: &[Range<usize>]) -> impl Iterator<Item = PartitionLines> {
        // The cuts of neighbouring arcs share their ends.
        let slides = if arcs.len() == 1 { &SLIDES[..] } else { &[0.0] };
        let straightest: Vec<_> =
            arcs.iter().filter_map(|arc| Some((arc, self.straightest_course(arc, slides)?))).collect();
        bends().filter_map(move |bend_steps| {
            // A cut that cannot take this bend keeps its straightest course.
            let mut is_new = bend_steps == 0;
            let line = |(arc, usual_course): &(&Range<usize>, Course)| {
                let is_further = bend_steps.abs() > usual_course.bend_steps.abs();
                let course =
                    is_further.then(|| self.best_course(arc, bend_steps, slides)).flatten().filter(Course::is_clear);
                is_new |= course.is_some();
                course.map_or_else(|| usual_course.line.clone(), |course| course.line)
            };
            let lines = straightest.iter().map(line).collect();
            is_new.then(|| PartitionLines::from_lines(lines))
        })
    }

    /// Further ways, which may touch the nodes.
    pub fn tight_choices(&self, arcs: &[Range<usize>]) -> impl Iterator<Item = PartitionLines> {
        bends().filter_map(|bend_steps| {
            let lines = arcs.iter().map(|arc| Some(self.best_course(arc, bend_steps, &[0.0])?.line));
            lines.collect::<Option<_>>().map(PartitionLines::from_lines)
        })
    }
}
