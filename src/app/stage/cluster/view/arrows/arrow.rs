//! The arrow of one message in the cluster view. It grows along a fixed [`Route`] as the message travels.

use super::route::{Lane, Route};
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::messages::Flight;
use crate::app::stage::cluster::view::narrated::Emphasis;
use crate::app::stage::cluster::view::placement::{Point, Rect, distance};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::walls::wall_fraction;
use crate::raft::ReplicaId;
use std::rc::Rc;

/// The least part of its route that an arrow covers, so that it is visible before any time passes.
const INITIAL_PROGRESS: f64 = 0.48;
/// The same for a message that a lesson names, whose mark should be near the middle.
const NAMED_INITIAL_PROGRESS: f64 = 0.64;
/// The eye follows an arrow beyond its tip, so this much more of its route is kept clear.
pub(super) const LOOKAHEAD: f64 = 0.25;
/// How far from the tip a click still counts as a hit on the arrowhead, in pixels.
const HEAD_LENGTH: f64 = 14.0;

/// Identifies an arrow across scenes: sender, receiver, number, whether it is a duplicate, and whether it is lost.
pub type ArrowKey = (ReplicaId, ReplicaId, u32, bool, bool);

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub flight: Rc<Flight>,
    pub route: Route,
    /// The part of the route at which the arrow stops: 1, unless the message is lost.
    pub max_progress: f64,
    pub mark: Mark,
    pub label: Option<Label>,
    pub(crate) emphasis: Emphasis,
    /// Whether it is drawn faintly and without a mark, because it would distract from the other messages.
    pub(crate) recedes: bool,
    /// Which of the parallel routes between its two nodes it takes.
    pub(super) lane: Lane,
    /// The part of the route that it covers when its message is sent.
    initial_progress: f64,
    /// The part of the route by which it is drawn ahead of its message, to be clear of other arrows.
    pub(crate) nudge: f64,
    /// Whether it keeps its nudge, as it does during playback, where it would otherwise jerk at each event.
    pub(super) is_settled: bool,
}

pub(super) fn key(flight: &Flight) -> ArrowKey {
    (flight.from, flight.to, flight.number, flight.name.is_some_and(|(.., is_copy)| is_copy), flight.lost.is_some())
}

impl Arrow {
    /// An arrow without a mark. `None` if one end is a client that is not drawn.
    pub(super) fn new(
        flight: Rc<Flight>,
        emphasis: Emphasis,
        lane: Lane,
        scene: &Scene,
        layout: &SceneLayout,
    ) -> Option<Self> {
        let route_between = |from, to| Route::new(scene, layout, from, to, lane.index);
        let route = if lane.is_left {
            route_between(flight.to, flight.from)?.reversed()
        } else {
            route_between(flight.from, flight.to)?
        };
        // Even a short arrow starts long enough for its head and its mark.
        let length_min = layout.head_size() + layout.mark_radius() * if flight.entries.is_empty() { 3.0 } else { 4.2 };
        let progress_min = if emphasis == Emphasis::Named { NAMED_INITIAL_PROGRESS } else { INITIAL_PROGRESS };
        let initial_progress = (length_min / route.length().max(1.0)).clamp(progress_min, 0.9);
        let max_progress = match flight.lost {
            None => 1.0,
            // The user dropped it at this point.
            Some(Some(thousandths)) => initial_progress + (1.0 - initial_progress) * f64::from(thousandths) / 1_000.0,
            // The network lost it.
            Some(None) => layout.loss_fraction(route.from, route.to, wall_fraction(scene, flight.from, flight.to)),
        };
        let mark = Mark::default();
        Some(Self {
            flight,
            route,
            max_progress,
            mark,
            label: None,
            emphasis,
            recedes: false,
            lane,
            initial_progress,
            nudge: 0.0,
            is_settled: false,
        })
    }

    #[must_use]
    pub fn key(&self) -> ArrowKey {
        key(&self.flight)
    }

    /// The centre of the mark when the arrow covers a fraction of its route.
    pub(crate) fn mark_position(&self, fraction: f64) -> Point {
        self.route.point_at(if self.flight.lost.is_some() {
            self.max_progress
        } else {
            (fraction - self.mark.setback).max(0.0)
        })
    }

    pub(crate) fn mark_area(&self, progress: f64) -> Rect {
        Rect { centre: self.mark_position(progress), half_size: self.mark.half_size }
    }

    pub(crate) fn label_area(&self, progress: f64) -> Option<Rect> {
        Some(self.label.as_ref()?.rect.moved_by(self.label_anchor(progress)))
    }

    /// The point to which the label is attached. A lesson's label stands still, so that it can be read.
    pub(crate) fn label_anchor(&self, progress: f64) -> Point {
        self.mark_position(if self.emphasis == Emphasis::Named { self.initial_progress } else { progress })
    }

    pub(super) fn head_area(&self, progress: f64, head_size: f64) -> Rect {
        let (x, y) = self.route.direction(progress);
        Rect::square(self.route.point_at(progress), 0.35 * head_size)
            .moved_by((-0.55 * head_size * x, -0.55 * head_size * y))
    }

    /// How well a click hits this arrow; the arrow with the lowest rank is selected. A hit on the mark ranks
    /// first, then one on the arrowhead, on the label, on the drawn part (by distance), and on the rest of the route.
    /// `None` if the route is further away than `max_distance`.
    pub(crate) fn hit_rank(&self, click: Point, progress: f64, max_distance: f64) -> Option<f64> {
        let (tip, distance_to_route) = (self.route.point_at(progress), self.route.distance(click));
        let is_beyond_tip = distance(self.route.from, click) > distance(self.route.from, tip);
        let distance_to_drawn_part = if is_beyond_tip { distance(click, tip) } else { distance_to_route };
        let mark_area = self.mark_area(progress);
        if self.mark.kind.is_some() && distance(click, mark_area.centre) <= mark_area.half_size.1 {
            Some(distance(click, mark_area.centre) - mark_area.half_size.1 - HEAD_LENGTH)
        } else if distance(click, tip) <= HEAD_LENGTH && distance_to_drawn_part <= HEAD_LENGTH / 2.0 {
            Some(distance_to_drawn_part - HEAD_LENGTH)
        } else if self.label_area(progress).is_some_and(|area| area.distance(click) <= 1.0) {
            Some(-1.0)
        } else if distance_to_drawn_part <= max_distance {
            Some(distance_to_drawn_part)
        } else {
            (distance_to_route <= max_distance).then_some(distance_to_route + max_distance)
        }
    }

    /// The part of the route that the arrow covers at a time.
    #[must_use]
    pub fn progress(&self, at_us: u64) -> f64 {
        // `lost` has an inner value if the user has dropped the message, which then stays where it was. Any other
        // message advances with `gone`, the fraction of its flight that is over.
        let is_dropped = matches!(self.flight.lost, Some(Some(_)));
        if is_dropped {
            self.max_progress
        } else {
            (self.initial_progress + (1.0 - self.initial_progress) * self.flight.gone(at_us) + self.nudge)
                .min(self.max_progress)
        }
    }
}

/// What the mark on an arrow says about its message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkKind {
    Request,
    Heartbeat,
    Entries,
    Yes,
    No,
    /// The cross at which a lost message ends. Unlike the other marks, it does not travel.
    Lost,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Mark {
    /// `None` if it is not drawn. It still gives the label its position.
    pub kind: Option<MarkKind>,
    /// The text of its entries, unless the arrow is too short for that.
    pub text: String,
    pub half_size: Point,
    /// How far its centre is behind the tip of the arrow, as a fraction of the route.
    pub setback: f64,
}

/// The words that are attached to a mark.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub lines: Vec<String>,
    pub font_size: f64,
    /// Relative to the centre of the mark, to which a short line connects it if they do not touch.
    pub rect: Rect,
}
