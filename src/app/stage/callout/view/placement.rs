//! Finds the size and the place of a callout: near its node, and clear of all nodes and of its own arrow.
//!
//! Nodes never move for a callout. If there is no room beside its node, it stands further away and has a longer tail.

use super::content::Callout;
use super::lines::{line_width, wrap};
use crate::app::stage::cluster::view::arrows::{Arrow, Arrows, Rect};
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::layout::{Floor, Spot};
use crate::app::stage::cluster::view::partitions::CAPTION_HALF_REM;
use crate::app::stage::cluster::view::placement::{Point, WORDS_FROM_REM, along, distance, distance_to_segment, float};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::text_width;

/// Each font size, with the padding beside and above the text.
const SIZES_REM: [(f64, Point); 4] =
    [(1.0, (0.75, 0.45)), (0.875, (0.55, 0.35)), (0.75, (0.45, 0.3)), (0.75, (0.25, 0.1))];
/// The following lengths are in units of the font size.
const LINE_WIDTHS: [f64; 11] = [18.0, 15.5, 13.0, 12.0, 11.0, 10.0, 9.0, 8.0, 7.0, 6.0, 24.0];
pub const LINE_HEIGHT: f64 = 1.2;
/// The distance between the places that are tried.
const GRID_REM: f64 = 0.25;
const SHORTEST_TAIL_REM: f64 = 0.8;
/// How far the corners of a node reach, as a multiple of its radius.
const BODY: f64 = 1.12;

/// What a place costs, as a tail that is this many rem longer.
mod cost {
    pub const SMALLER_FONT: f64 = 2.5;
    pub const LINE: f64 = 0.9;
    /// For each rem by which the tail is too short to be seen.
    pub const SHORT_TAIL: f64 = 4.0;
    /// Another node is nearer, and could be taken for the speaker.
    pub const NEARER_NODE: f64 = 1.5;
    pub const TIMER: f64 = 12.0;
    pub const TAIL_BEHIND_NODE: f64 = 8.0;
    pub const OWN_LABEL: f64 = 12.0;
    /// The part of its own arrow's route that is still ahead.
    pub const OWN_ROUTE: f64 = 1.5;
    pub const OTHER_ARROW: f64 = 0.8;
    pub const OTHER_LABEL: f64 = 6.0;
    pub const CAPTION: f64 = 5.0;
}

#[derive(Clone, Debug, PartialEq)]
pub struct Bubble {
    pub rect: Rect,
    pub font_size: f64,
    pub heading: Vec<String>,
    pub reason: Vec<String>,
    /// The ends of its tail: inside the bubble, and at the node.
    pub tail: [Point; 2],
}

/// Whether an arrow is the response that a callout explains.
pub fn is_own_arrow(callout: &Callout, arrow: &Arrow) -> bool {
    arrow.flight.from == callout.node && Some(arrow.flight.to) == callout.peer
}

struct Surroundings<'a> {
    floor: &'a Floor,
    speaker: Spot,
    /// What must stay visible, besides the bodies of the nodes.
    reserved: Vec<Rect>,
    /// What should stay visible, and the cost of covering it.
    avoided: Vec<(Rect, f64)>,
}

impl Surroundings<'_> {
    fn text_line(&self, centre: Point, half_width_rem: f64) -> Rect {
        let rem = self.floor.ground().rem;
        Rect { centre, half: (half_width_rem * rem, 0.45 * rem) }
    }

    fn add_marks(&mut self, scene: &Scene, badges: &[Badges]) {
        let (floor, rem) = (self.floor, self.floor.ground().rem);
        for (place, (&Spot { at: (x, y), radius, measures, .. }, node)) in
            floor.spots.iter().zip(&scene.nodes).enumerate()
        {
            let term = self.text_line(
                (x, y + radius.max(1.15 * rem)),
                if radius < WORDS_FROM_REM * rem { 0.6 } else { measures.half / rem },
            );
            self.reserved.push(term);
            let Some(badges) = badges.get(node.id.index()) else { continue };
            if badges.value.is_some() && floor.spots.len() <= 2 {
                self.reserved.push(Rect { centre: (x, y + 1.75 * radius), half: (0.8 * radius, 0.4 * radius) });
            }
            self.reserved.extend(badges.note.as_ref().map(|_| self.text_line((x, y - measures.ring - 0.9 * rem), 4.0)));
            let has_caption = badges.caption.is_some()
                || badges.last_heard.is_some()
                || badges.vote.is_some() && floor.has_margin(place);
            let plate = self.text_line((x, y - radius - 0.25 * rem), 1.9);
            if !badges.voters.is_empty() || floor.badged.contains(node.id) || badges.vote.is_some() && !has_caption {
                self.avoided.push((plate, 2.0 * cost::CAPTION));
            }
            if has_caption {
                let offset = if floor.is_upper(place) { -measures.ring - 0.6 * rem } else { radius + 1.05 * rem };
                self.avoided.push((self.text_line((x, y + offset), 2.2), cost::CAPTION));
            }
        }
        self.reserved.extend(floor.seated_areas());
        let half = (floor.client_radius(), floor.client_radius() + 0.4 * rem);
        let client = floor.client.filter(|_| scene.client.is_some()).map(|centre| Rect { centre, half });
        let partition = floor.cuts.caption.map(|centre| self.text_line(centre, CAPTION_HALF_REM.0));
        let warning = (!scene.altered.is_empty()).then(|| self.text_line((0.0, rem), text_width(&scene.altered)));
        self.avoided.extend([client, partition, warning].into_iter().flatten().map(|rect| (rect, cost::CAPTION)));
    }

    fn add_arrows(&mut self, callout: &Callout, layout: &Arrows) {
        for arrow in &layout.arrows {
            let (drawn, dot) =
                (arrow.progress(layout.at_us), |part| Rect { centre: arrow.route.at(part), half: (2.0, 2.0) });
            if is_own_arrow(callout, arrow) {
                self.reserved.extend((0..=24).map(|step| dot(drawn * f64::from(step) / 24.0)));
                self.avoided.extend([0.6, 0.75, 0.9].map(|part| (dot(part), cost::OWN_ROUTE)));
                self.avoided.extend(arrow.label.as_ref().map(|label| (label.rect, cost::OWN_LABEL)));
            } else {
                // Beside seated clients there are only a few arrows, and each is part of the explanation.
                let parts = if self.floor.seating.is_some() { &[0.2, 0.4, 0.6, 0.8, 1.0][..] } else { &[1.0] };
                self.avoided.extend(parts.iter().map(|part| (dot(part * drawn), cost::OTHER_ARROW)));
                let label = arrow.label.as_ref().filter(|_| !arrow.flight.is_quiet);
                self.avoided.extend(label.map(|label| (label.rect, cost::OTHER_LABEL)));
            }
        }
    }

    fn tail(&self, Rect { centre, half }: Rect) -> [Point; 2] {
        let (node, inset) = (self.speaker.at, 0.7 * self.floor.ground().rem);
        let nearest = |at: f64, centre: f64, half: f64| at.max(centre - half + inset).min(centre + half - inset);
        let root = (nearest(node.0, centre.0, half.0), nearest(node.1, centre.1, half.1));
        [root, along(node, root, self.speaker.radius / distance(node, root))]
    }

    /// `None` if the place is taken, or costs at least `limit`.
    fn cost(&self, rect: Rect, limit: f64) -> Option<f64> {
        let gap_rem = (rect.distance(self.speaker.at) - self.speaker.measures.ring) / self.floor.ground().rem;
        let tail_cost = Some((gap_rem - SHORTEST_TAIL_REM).max((SHORTEST_TAIL_REM - gap_rem) * cost::SHORT_TAIL))
            .filter(|&cost| cost < limit)?;
        let covers_node = self.floor.spots.iter().any(|spot| rect.distance(spot.at) < BODY * spot.radius);
        if covers_node || self.reserved.iter().any(|other| other.overlaps(&rect)) {
            return None;
        }
        let [root, tip] = self.tail(rect);
        let others = self.floor.spots.iter().filter(|spot| spot.at != self.speaker.at);
        let crossed = others.filter(|spot| distance_to_segment(spot.at, root, tip) < spot.measures.outer).count();
        let covered: f64 = self.avoided.iter().filter(|(other, _)| other.overlaps(&rect)).map(|(_, cost)| cost).sum();
        let nodes_within =
            |reach: f64| float(self.floor.spots.iter().filter(|spot| rect.distance(spot.at) < reach).count());
        let crowding = nodes_within(self.speaker.measures.outer) * cost::TIMER
            + nodes_within(rect.distance(self.speaker.at)) * cost::NEARER_NODE;
        Some(tail_cost + covered + crowding + float(crossed) * cost::TAIL_BEHIND_NODE).filter(|&cost| cost < limit)
    }

    /// The best place for a bubble of a size, if it costs less than `limit`.
    fn best_place(&self, half: Point, mut limit: f64) -> Option<(Rect, f64)> {
        let ground = self.floor.ground();
        let centres = |half: f64, size: f64| {
            let all = std::iter::successors(Some(half + 1.0), move |at| Some(at + GRID_REM * ground.rem));
            all.take_while(move |at| at + half < size)
        };
        let mut best = None;
        for centre in centres(half.1, ground.height).flat_map(|y| centres(half.0, ground.width).map(move |x| (x, y))) {
            let rect = Rect { centre, half };
            if let Some(cost) = self.cost(rect, limit) {
                (best, limit) = (Some((rect, cost)), cost);
            }
        }
        best
    }
}

/// `None` if the cluster view has no room for the callout.
pub fn place(callout: &Callout, scene: &Scene, floor: &Floor, badges: &[Badges], arrows: &Arrows) -> Option<Bubble> {
    let speaker = *floor.spots.get(scene.nodes.iter().position(|node| node.id == callout.node)?)?;
    let mut surroundings = Surroundings { floor, speaker, reserved: Vec::new(), avoided: Vec::new() };
    surroundings.add_marks(scene, badges);
    surroundings.add_arrows(callout, arrows);
    let (mut best, mut lowest_cost) = (None, f64::INFINITY);
    let rem = floor.ground().rem;
    let largest = floor.seating.map_or(rem, |seating| 1.1 * seating.font_size);
    for (rank, (size_rem, (beside, above))) in SIZES_REM.into_iter().enumerate() {
        let font_size = (size_rem * largest).max(0.75 * rem);
        for width in LINE_WIDTHS {
            let (heading, reason) = (wrap(&callout.heading(), width), wrap(&callout.explanation(), width));
            let widest = heading.iter().chain(&reason).map(|line| line_width(line)).fold(0.0, f64::max);
            let lines = float(heading.len() + reason.len());
            let half = (widest * font_size / 2.0 + beside * rem, lines * LINE_HEIGHT * font_size / 2.0 + above * rem);
            let shape_cost = float(rank) * cost::SMALLER_FONT + lines * cost::LINE;
            if shape_cost < lowest_cost
                && let Some((rect, cost)) = surroundings.best_place(half, lowest_cost - shape_cost)
            {
                lowest_cost = shape_cost + cost;
                best = Some(Bubble { rect, font_size, heading, reason, tail: surroundings.tail(rect) });
            }
        }
    }
    best
}
