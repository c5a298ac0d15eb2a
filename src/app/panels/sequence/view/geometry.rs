//! Lays out the sequence diagram, in pixels: a horizontal lifeline for each node, a column for each event, and an arrow
//! for each message. Labels are placed one by one, and a label that would overlap an earlier one is omitted.

use super::content::{End, Message, Sequence};
use crate::app::common::view::message_filter::Spacing;
use crate::app::stage::cluster::view::arrows::{Rect, Route};
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::cluster::view::placement::Point;
use crate::order::Order;
use crate::raft::ReplicaId;
use crate::report::wording::language;

#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    pub text: String,
    pub rect: Rect,
}

/// A numbered circle on an event that the *Why?* panel has a sentence for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marker {
    pub step: u64,
    /// `None` if it concerns the whole cluster.
    pub node: Option<ReplicaId>,
    pub caption: String,
    pub is_cause: bool,
}

/// Selects the last event of the diagram in [`Diagram::x`].
const LAST_STEP: u64 = u64::MAX;

/// The radius of a marker, in font sizes.
pub(crate) const MARKER_RADIUS: f64 = 0.9;

#[derive(Clone, Debug, PartialEq)]
pub struct Diagram<'a> {
    sequence: &'a Sequence,
    pub size: Point,
    pub font_size: f64,
    /// Where the lifelines start.
    pub left: f64,
    /// The x of each event.
    pub columns: Vec<f64>,
    /// The line and the label of each message.
    pub arrows: Vec<(Route, Option<Text>)>,
    /// Timers and commands.
    pub notes: Vec<Text>,
    /// Event numbers or times.
    pub ticks: Vec<Text>,
    /// The centre of each marker.
    pub(crate) markers: Vec<Point>,
    row_height: f64,
    /// The areas of the labels and markers that have been placed so far.
    occupied_areas: Vec<Rect>,
}

#[expect(clippy::cast_precision_loss, reason = "pixel positions need few digits")]
const fn to_f64(number: u64) -> f64 {
    number as f64
}

/// The x of each event. When spacing by time, 15% of the width is still divided evenly, to keep simultaneous events
/// apart.
fn columns(sequence: &Sequence, spacing: Spacing, first_x: f64, width: f64, gap_max: f64) -> Vec<f64> {
    let (Some(first_event), Some(last_event)) = (sequence.events.first(), sequence.events.last()) else {
        return Vec::new();
    };
    let gap_count = to_f64(sequence.events.len() as u64 - 1).max(1.0);
    let (gap, pixels_per_us) = match spacing {
        Spacing::ByTime if last_event.at_us > first_event.at_us => {
            (0.15 * width / gap_count, 0.85 * width / to_f64(last_event.at_us - first_event.at_us))
        }
        _ => ((width / gap_count).min(gap_max), 0.0),
    };
    (0..)
        .zip(&sequence.events)
        .map(|(index, event)| first_x + to_f64(index) * gap + to_f64(event.at_us - first_event.at_us) * pixels_per_us)
        .collect()
}

impl<'a> Diagram<'a> {
    /// Lays out a sequence. With many nodes the result is higher than the given size.
    ///
    /// A diagram with markers has few events, so it spreads them out and uses larger text if it can.
    pub fn new(sequence: &'a Sequence, markers: &[Marker], spacing: Spacing, (width, height): Point, rem: f64) -> Self {
        let font_size = if markers.is_empty() || width < 40.0 * rem { 0.75 * rem } else { 0.9 * rem };
        let ([left_margin, right_margin], gap_max) =
            if markers.is_empty() { ([2.6 * rem, 4.0 * rem], 6.5 * rem) } else { ([width / 12.0; 2], 14.0 * rem) };
        let row_count = to_f64(sequence.lifelines.len() as u64).max(1.0);
        // 1.5 rem of the height is reserved for the axis labels and the top margin.
        let row_height = ((height - 1.5 * rem) / row_count).clamp(1.1 * rem, 8.0 * rem);
        // The nodes' names stand left of the lifelines. They get 1 to 8 font sizes, and a gap of 0.8.
        let name_width = sequence.lifelines.iter().map(|lifeline| line_width(&lifeline.name)).fold(1.0, f64::max);
        let left = (name_width.min(8.0) + 0.8) * font_size;
        let first_x = left + left_margin;
        let mut diagram = Self {
            sequence,
            size: (width, row_count * row_height + 1.5 * rem),
            font_size,
            left,
            columns: columns(sequence, spacing, first_x, (width - first_x - right_margin).max(rem), gap_max),
            arrows: Vec::new(),
            notes: Vec::new(),
            ticks: Vec::new(),
            markers: Vec::new(),
            row_height,
            occupied_areas: Vec::new(),
        };
        diagram.place_markers(markers);
        diagram.arrows =
            sequence.messages.iter().map(|message| (diagram.route_around_events(message, markers), None)).collect();
        diagram.place_texts(spacing);
        diagram
    }

    /// The x of a step, or of the last event shown before it.
    #[must_use]
    pub fn x(&self, step: u64) -> f64 {
        let count = self.sequence.events.partition_point(|event| event.step <= step);
        count.checked_sub(1).map_or(self.left, |index| self.columns[index])
    }

    /// The x of a time, between those of the events around it.
    pub(crate) fn x_at_time(&self, at_us: u64) -> f64 {
        let events = &self.sequence.events;
        let next_index = events.partition_point(|event| event.at_us <= at_us);
        let Some(previous_index) = next_index.checked_sub(1) else { return self.left };
        let Some(next_event) = events.get(next_index) else { return self.columns[previous_index] };
        let fraction =
            to_f64(at_us - events[previous_index].at_us) / to_f64(next_event.at_us - events[previous_index].at_us);
        self.columns[previous_index] + fraction * (self.columns[next_index] - self.columns[previous_index])
    }

    #[must_use]
    pub fn y(&self, id: ReplicaId) -> f64 {
        let lifelines = &self.sequence.lifelines;
        let row = lifelines.iter().position(|lifeline| lifeline.id == id).unwrap_or(lifelines.len());
        0.6 * self.font_size + (to_f64(row as u64) + 0.5) * self.row_height
    }

    fn in_flight_to(&self, receiver: ReplicaId) -> impl Iterator<Item = &Message> {
        let in_flight = self.sequence.messages.iter().filter(|message| message.end == End::InFlight);
        in_flight.filter(move |Message { id: (_, to, _), .. }| *to == receiver)
    }

    /// The distance between the messages in flight to a node. They end right of all events, in the order they are due.
    fn in_flight_gap(&self, to: ReplicaId) -> f64 {
        let count = self.in_flight_to(to).count();
        ((self.size.0 - 4.0 - self.x(LAST_STEP)) / to_f64(count as u64)).min(10.0 * self.font_size)
    }

    /// Moves the end of an arrow to the edge of the marker that it points at, if there is one.
    fn end_at_marker_edge(&self, start: Point, end: Point) -> Point {
        let (dx, dy) = (end.0 - start.0, end.1 - start.1);
        let fraction =
            if self.markers.contains(&end) { MARKER_RADIUS * self.font_size / dx.hypot(dy).max(1.0) } else { 0.0 };
        (end.0 - fraction * dx, end.1 - fraction * dy)
    }

    fn place_markers(&mut self, markers: &[Marker]) {
        let radius = MARKER_RADIUS * self.font_size;
        for marker in markers {
            let mut centre = (self.x(marker.step), marker.node.map_or(radius, |id| self.y(id)));
            while self.markers.contains(&centre) {
                centre.0 += 2.0 * radius;
            }
            self.markers.push(centre);
            self.occupied_areas.push(Rect { centre, half_size: (radius, radius) });
        }
        let middle_y = self.size.1 / 2.0;
        for (marker, (x, y)) in
            markers.iter().zip(self.markers.clone()).rev().filter(|(marker, _)| !marker.caption.is_empty())
        {
            // Most arrows run through the middle, so a caption prefers the side of its marker that faces away from it.
            let offset = radius + 0.8 * self.font_size;
            let (above, below, has_room_above) = ((x, y - offset), (x, y + offset), y > 3.0 * radius);
            let both_sides = if y < middle_y - 2.0 * radius { [above, below] } else { [below, above] };
            let candidate_centres: &[Point] = if has_room_above { &both_sides } else { &[below] };
            let note = self.place_text(marker.caption.clone(), candidate_centres);
            self.notes.extend(note);
        }
    }

    fn straight_route(&self, message: &Message) -> Route {
        let (from, to, _) = message.id;
        // A message to the sender itself starts above the lifeline, which would otherwise hide it.
        let lift = if from == to { 0.4 * self.row_height } else { 0.0 };
        let start = (message.sent.map_or(self.left, |step| self.x(step)), self.y(from) - lift);
        let end = match message.end {
            End::Delivered(step) => self.end_at_marker_edge(start, (self.x(step), self.y(to))),
            End::Lost(step) => {
                // The arrow stops short of the receiver's lifeline, and slants even if the message was lost at once.
                let shortfall = 0.3 * self.row_height * (self.y(to) - start.1).signum();
                (self.x(step).max(start.0 + 2.0 * self.font_size), self.y(to) - shortfall)
            }
            End::InFlight => {
                let arrival_rank = self.in_flight_to(to).take_while(|&other| !std::ptr::eq(other, message)).count() + 1;
                (self.x(LAST_STEP) + to_f64(arrival_rank as u64) * self.in_flight_gap(to), self.y(to))
            }
        };
        Route::straight(start, end)
    }

    /// The route of a message's arrow. In a diagram with markers, it bends around the events of third nodes, which
    /// would otherwise seem to forward the message.
    fn route_around_events(&self, message: &Message, markers: &[Marker]) -> Route {
        let straight = self.straight_route(message);
        if markers.is_empty() {
            return straight;
        }
        let (sender, receiver, _) = message.id;
        let is_uninvolved = |id| id != sender && id != receiver;
        let uninvolved_markers =
            markers.iter().zip(&self.markers).filter(|(marker, _)| marker.node.is_none_or(is_uninvolved));
        // Each obstacle is a centre and a radius. The ends of other arrows are points.
        let mut obstacles: Vec<(Point, f64)> =
            uninvolved_markers.map(|(_, &centre)| (centre, MARKER_RADIUS * self.font_size)).collect();
        for other in &self.sequence.messages {
            let Route { from, to, .. } = self.straight_route(other);
            let (other_sender, other_receiver, _) = other.id;
            obstacles.extend(is_uninvolved(other_sender).then_some((from, 0.0)));
            obstacles.extend(is_uninvolved(other_receiver).then_some((to, 0.0)));
        }
        let min_clearance = 0.6 * self.font_size;
        let clearance = |route: &Route| {
            obstacles.iter().map(|&(centre, radius)| route.distance(centre) - radius).fold(min_clearance, f64::min)
        };
        // Tries ever wider bends to either side, until one clears all obstacles. Its middle must stay in the diagram.
        let mut best_route = straight;
        for bend in (1..=24).flat_map(|steps| [steps, -steps]).map(|steps| f64::from(steps) * min_clearance) {
            let route = straight.bowed(bend);
            if clearance(&best_route) >= min_clearance {
                break;
            }
            if (0.0..self.size.0).contains(&route.point_at(0.5).0) && clearance(&route) > clearance(&best_route) {
                best_route = route;
            }
        }
        best_route
    }

    /// Places a text at the first of the given positions that is free.
    pub(crate) fn place_text(&mut self, text: String, candidate_centres: &[Point]) -> Option<Text> {
        let half_size = (line_width(&text) * self.font_size / 2.0, 0.5 * self.font_size);
        let rect_within_diagram = |&(x, y): &Point| Rect {
            centre: (x.min(self.size.0 - half_size.0).max(self.left + half_size.0), y),
            half_size,
        };
        let rect = candidate_centres
            .iter()
            .map(rect_within_diagram)
            .find(|rect| !self.occupied_areas.iter().any(|other| other.overlaps(rect)))?;
        self.occupied_areas.push(rect);
        Some(Text { text, rect })
    }

    fn place_texts(&mut self, spacing: Spacing) {
        let (sequence, offset) = (self.sequence, 0.85 * self.font_size);
        for event in sequence.events.iter().rev() {
            let x = self.x(event.step);
            let tick = if spacing == Spacing::ByTime { language().time(event.at_us) } else { event.step.to_string() };
            // Simultaneous events share one label.
            if self.ticks.last().is_none_or(|later_tick| later_tick.text != tick) {
                let tick = self.place_text(tick, &[(x, self.size.1 - 0.6 * self.font_size)]);
                self.ticks.extend(tick);
            }
            if let Some((id, note)) = &event.note {
                let note = self.place_text(note.clone(), &[(x, self.y(*id) - offset), (x, self.y(*id) + offset)]);
                self.notes.extend(note);
            }
        }
        let mut messages_by_priority: Vec<(usize, &Message)> = sequence.messages.iter().enumerate().collect();
        // The current delivery gets its label first. Heartbeats come late, and messages in flight last.
        messages_by_priority.order_by_key(|(_, message)| {
            (message.end != End::Delivered(sequence.here), message.end == End::InFlight, message.is_heartbeat)
        });
        let mut labelled_losses = Vec::new();
        for (index, message) in messages_by_priority {
            // A broadcast that is lost on several links needs one label.
            if let End::Lost(step) = message.end {
                if labelled_losses.contains(&(step, &message.rpc.name)) {
                    continue;
                }
                labelled_losses.push((step, &message.rpc.name));
            }
            let ((route, _), (_, receiver, _)) = (&self.arrows[index], message.id);
            // The best place is beyond the arrowhead, where a label covers no part of its own arrow. The others are
            // just before the head, and at 60% and 35% of the arrow.
            let offset_past_head = offset * (route.to.1 - route.from.1).signum();
            let mut candidate_centres = [
                (route.to.0, route.to.1 + offset_past_head),
                (route.to.0, route.to.1 - 1.5 * offset_past_head),
                route.point_at(0.6),
                route.point_at(0.35),
            ];
            // Markers and their captions occupy the arrowheads, so with markers the places along the arrow come first.
            candidate_centres.rotate_left(if self.markers.is_empty() { 0 } else { 2 });
            let text = &message.rpc.outcome.as_ref().map_or_else(|| message.rpc.title.clone(), ToString::to_string);
            let candidate_count = if message.end == End::InFlight { 1 } else { candidate_centres.len() };
            // A label of a message in flight must not seem to belong to its neighbour.
            if message.end != End::InFlight || self.in_flight_gap(receiver) > 8.0 * self.font_size {
                self.arrows[index].1 = self.place_text(text.clone(), &candidate_centres[..candidate_count]);
            }
        }
    }
}
