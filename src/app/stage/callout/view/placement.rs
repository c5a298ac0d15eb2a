//! Finds a place for a [speech bubble](crate::app::stage::callout): near its node, and clear of every node, arrow and
//! label. It tries each point of a grid with each way to wrap the text, and takes the one with the lowest cost.
//!
//! A callout has one font size and at most three lines, and nodes never move for it. Without a free place, it is shown
//! beside the picture instead.
//!
//! The bubble's *tail* points at its node, the *speaker*. In the layout, `ground()` is the drawing area and `spots` are
//! the nodes' positions.

use super::content::Callout;
use super::lines::{line_width, wrap};
use crate::app::stage::cluster::view::arrows::{Arrows, Rect};
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::layout::{NodePosition, SceneLayout};
use crate::app::stage::cluster::view::partitions::CAPTION_HALF_REM;
use crate::app::stage::cluster::view::placement::{Point, distance, distance_to_segment, float, interpolate};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::text_width;

pub const LINES_MAX: usize = 3;
/// The font size, and the smaller one for a picture that is narrower than `NARROW_REM`.
const FONT_REM: f64 = 0.9375;
const NARROW_FONT_REM: f64 = 0.875;
const NARROW_REM: f64 = 28.0;
/// The padding beside and above the text.
const PADDING_REM: Point = (0.6, 0.4);
/// In units of the font size.
pub const LINE_HEIGHT: f64 = 1.2;
/// The line widths that are tried, in units of the font size.
const LINE_WIDTHS: std::ops::RangeInclusive<u8> = 9..=34;
/// The distance between the places that are tried.
const GRID_REM: f64 = 0.25;
const SHORTEST_TAIL_REM: f64 = 0.8;
/// The radius that is kept free around each node, as a multiple of the radius of its timer (`measures.ring`).
const OUTLINE_SCALE: f64 = 1.12;
/// The distance between the points of an arrow that are kept free, and the space around each, in rem.
const ARROW_STEP_REM: f64 = 0.6;
const ARROW_MARGIN_REM: f64 = 0.35;

/// The penalties of a position, each expressed as extra length of the tail, in rem.
mod cost {
    /// A callout that would cost more is too far from its node.
    pub const MAX: f64 = 16.0;
    /// For each rem by which the tail is too short to be seen.
    pub const SHORT_TAIL: f64 = 4.0;
    /// Another node is nearer, and could be taken for the speaker.
    pub const NEARER_NODE: f64 = 6.0;
    pub const TAIL_BEHIND_NODE: f64 = 8.0;
    /// For each point of an arrow or each text that the tail passes.
    pub const TAIL_CROSSING: f64 = 1.0;
    /// For each point of a route that its arrow has not reached yet.
    pub const ROUTE_AHEAD: f64 = 1.0;
}

/// A placed callout, with its text broken into lines.
#[derive(Clone, Debug, PartialEq)]
pub struct Bubble {
    pub rect: Rect,
    pub font_size: f64,
    pub heading: Vec<String>,
    pub reason: Vec<String>,
    /// The ends of its tail: inside the bubble, and at the node.
    pub tail: [Point; 2],
}

/// What the bubble has to avoid.
struct Surroundings<'a> {
    layout: &'a SceneLayout,
    speaker: NodePosition,
    /// The areas that must stay visible, besides the nodes.
    reserved_areas: Vec<Rect>,
    /// Points that the arrows have yet to reach. They may be covered, at a cost.
    routes_ahead: Vec<Rect>,
}

impl Surroundings<'_> {
    /// Reserves the areas of the clients and of all text, apart from the labels of arrows.
    fn reserve_text(&mut self, scene: &Scene, badges: &[Badges]) {
        let (layout, rem) = (self.layout, self.layout.ground().rem);
        // A `Rect` is a centre and half its width and height. A line of text is 0.9 rem high.
        let text_line = |centre, half_width_rem: f64| Rect { centre, half_size: (half_width_rem * rem, 0.45 * rem) };
        for (node_index, node) in scene.nodes.iter().enumerate() {
            self.reserved_areas
                .extend(badges.get(node.id.index()).cloned().unwrap_or_default().text_areas(layout, node_index));
        }
        self.reserved_areas.extend(layout.ballot_areas().chain(layout.client_areas()));
        // The client gets a margin of 0.3 rem at its sides, and 0.6 rem above and below.
        let half_size = (layout.client_radius() + 0.3 * rem, layout.client_radius() + 0.6 * rem);
        let client_area = layout.client.filter(|_| scene.client.is_some()).map(|centre| Rect { centre, half_size });
        let partition_caption_area = layout.partition_lines.caption.map(|centre| text_line(centre, CAPTION_HALF_REM.0));
        // The warning that a rule is disabled is in the top left corner.
        let warning_area = (!scene.altered.is_empty()).then(|| text_line((0.0, rem), text_width(&scene.altered) + 1.0));
        self.reserved_areas.extend([client_area, partition_caption_area, warning_area].into_iter().flatten());
        // A slow link is labelled with its latency (`takes`), for which 2.6 rem are kept free.
        let slow_links = scene.links.iter().filter(|link| link.takes.is_some());
        self.reserved_areas.extend(
            slow_links
                .filter_map(|link| layout.latency_label_position(scene, link))
                .map(|centre| text_line(centre, 1.3)),
        );
    }

    /// Covers the drawn part of each arrow with a chain of small rectangles, and notes the rest of its route.
    fn reserve_arrows(&mut self, arrows: &Arrows) {
        let rem = self.layout.ground().rem;
        for arrow in &arrows.arrows {
            let (drawn_fraction, fraction_step) =
                (arrow.progress(arrows.at_us), ARROW_STEP_REM * rem / arrow.route.length().max(rem));
            // The entries that travel with an arrow are wider than its line.
            let (x_scale, y_scale) = if arrow.flight.entries.is_empty() { (1.0, 1.0) } else { (3.5, 1.6) };
            let half_size = (x_scale * ARROW_MARGIN_REM * rem, y_scale * ARROW_MARGIN_REM * rem);
            let area_around = |fraction| Rect { centre: arrow.route.point_at(fraction), half_size };
            let fractions = std::iter::successors(Some(0.0), |fraction| Some(fraction + fraction_step))
                .take_while(|&fraction| fraction < 1.0);
            let (drawn_fractions, undrawn_fractions): (Vec<f64>, Vec<f64>) =
                fractions.partition(|&fraction| fraction < drawn_fraction);
            self.reserved_areas.extend(drawn_fractions.into_iter().chain([drawn_fraction]).map(area_around));
            self.reserved_areas.extend(arrow.label.as_ref().map(|label| label.rect));
            self.routes_ahead.extend(
                undrawn_fractions
                    .into_iter()
                    .map(|fraction| Rect { centre: arrow.route.point_at(fraction), half_size: (0.0, 0.0) }),
            );
        }
    }

    /// The ends of the pointer from a bubble to its node. It starts 0.7 rem inside the bubble, as near to the node as
    /// possible, and ends on the node's edge.
    fn tail(&self, Rect { centre, half_size }: Rect) -> [Point; 2] {
        let (node_centre, inset) = (self.speaker.at, 0.7 * self.layout.ground().rem);
        let clamp_inside = |coordinate: f64, centre: f64, half_length: f64| {
            coordinate.max(centre - half_length + inset).min(centre + half_length - inset)
        };
        let root =
            (clamp_inside(node_centre.0, centre.0, half_size.0), clamp_inside(node_centre.1, centre.1, half_size.1));
        [root, interpolate(node_centre, root, self.speaker.radius / distance(node_centre, root))]
    }

    /// The sum of the penalties for a bubble in `rect`. `None` if the place is taken, or costs at least `cost_limit`.
    fn cost(&self, rect: Rect, cost_limit: f64) -> Option<f64> {
        let (node_positions, rem, speaker_distance) =
            (&self.layout.spots, self.layout.ground().rem, rect.distance(self.speaker.at));
        let excess_rem = (speaker_distance - self.speaker.measures.ring) / rem - SHORTEST_TAIL_REM;
        // A long tail costs its excess length. A short one has a negative excess, and costs `SHORT_TAIL` times as much.
        let tail_cost = Some(excess_rem.max(-excess_rem * cost::SHORT_TAIL)).filter(|&cost| cost < cost_limit)?;
        let covers_node =
            node_positions.iter().any(|position| rect.distance(position.at) < OUTLINE_SCALE * position.measures.ring);
        if covers_node || self.reserved_areas.iter().any(|area| area.overlaps(&rect)) {
            return None;
        }
        let [root, tip] = self.tail(rect);
        let other_nodes = || node_positions.iter().filter(|position| position.at != self.speaker.at);
        let crossed_node_count = other_nodes()
            .filter(|position| distance_to_segment(position.at, root, tip) < position.measures.outer)
            .count();
        let nearer_node_count = other_nodes().filter(|position| rect.distance(position.at) < speaker_distance).count();
        // The tail counts as crossing an area if one of three points along it comes within 2 px.
        let is_crossed_by_tail = |area: &&Rect| {
            [0.25, 0.5, 0.75].iter().any(|&fraction| area.distance(interpolate(root, tip, fraction)) < 2.0)
        };
        let cost = tail_cost
            + float(crossed_node_count) * cost::TAIL_BEHIND_NODE
            + float(nearer_node_count) * cost::NEARER_NODE
            + float(self.reserved_areas.iter().filter(is_crossed_by_tail).count()) * cost::TAIL_CROSSING
            + float(self.routes_ahead.iter().filter(|point| point.overlaps(&rect)).count()) * cost::ROUTE_AHEAD;
        (cost < cost_limit).then_some(cost)
    }

    /// The best place for a bubble, with its cost, if that is less than `cost_limit`.
    fn cheapest_rect(&self, half_size: Point, mut cost_limit: f64) -> Option<(Rect, f64)> {
        let area = self.layout.ground();
        let centres = |half_length: f64, size: f64| {
            let coordinates = std::iter::successors(Some(half_length + 1.0), move |coordinate| {
                Some(coordinate + GRID_REM * area.rem)
            });
            coordinates.take_while(move |coordinate| coordinate + half_length < size)
        };
        let mut best_rect_and_cost = None;
        for centre in
            centres(half_size.1, area.height).flat_map(|y| centres(half_size.0, area.width).map(move |x| (x, y)))
        {
            let rect = Rect { centre, half_size };
            if let Some(cost) = self.cost(rect, cost_limit) {
                (best_rect_and_cost, cost_limit) = (Some((rect, cost)), cost);
            }
        }
        best_rect_and_cost
    }
}

/// The narrowest heading and reason for each number of lines, the most lines first.
fn wrappings(callout: &Callout) -> Vec<(Vec<String>, Vec<String>)> {
    let (heading, reason) = (callout.heading(), callout.explanation());
    let mut wrappings: Vec<_> =
        LINE_WIDTHS.map(|width| (wrap(&heading, width.into()), wrap(&reason, width.into()))).collect();
    wrappings.retain(|(heading, reason)| heading.len() + reason.len() <= LINES_MAX);
    wrappings.dedup_by_key(|(heading, reason)| (heading.len(), reason.len()));
    wrappings
}

/// Wraps and places a callout. `None` if the cluster view has no free place for the callout.
pub fn place_bubble(
    callout: &Callout,
    scene: &Scene,
    layout: &SceneLayout,
    badges: &[Badges],
    arrows: &Arrows,
) -> Option<Bubble> {
    let speaker = *layout.spots.get(scene.nodes.iter().position(|node| node.id == callout.node)?)?;
    let mut surroundings = Surroundings { layout, speaker, reserved_areas: Vec::new(), routes_ahead: Vec::new() };
    surroundings.reserve_text(scene, badges);
    surroundings.reserve_arrows(arrows);
    let (mut best_bubble, mut lowest_cost) = (None, cost::MAX);
    let rem = layout.ground().rem;
    let font_size = if layout.ring_width < NARROW_REM * rem { NARROW_FONT_REM } else { FONT_REM } * rem;
    for (heading, reason) in wrappings(callout) {
        let max_line_width = heading.iter().chain(&reason).map(|line| line_width(line)).fold(0.0, f64::max);
        let text_height = float(heading.len() + reason.len()) * LINE_HEIGHT;
        let half_size = (
            max_line_width * font_size / 2.0 + PADDING_REM.0 * rem,
            text_height * font_size / 2.0 + PADDING_REM.1 * rem,
        );
        if let Some((rect, cost)) = surroundings.cheapest_rect(half_size, lowest_cost) {
            // A wider shape has to be clearly better.
            lowest_cost = cost - 1.0;
            best_bubble = Some(Bubble { rect, font_size, heading, reason, tail: surroundings.tail(rect) });
        }
    }
    best_bubble
}
