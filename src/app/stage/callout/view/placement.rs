//! Fits a [speech bubble](crate::app::stage::callout) beside its node.
//!
//! A callout has one font size, nothing moves for it, and it covers nothing. It prefers few lines and the outer side of
//! its node. If the whole text does not fit, the bubble shows only the heading. If the heading does not fit there
//! either, the bubble is drawn further away. A callout that needs its reason is whole, or else stands in the text
//! column. A narrow picture, such as a phone's, has no bubbles at all.

use super::content::Callout;
use crate::app::stage::cluster::view::arrows::{Arrows, Rect};
use crate::app::stage::cluster::view::layout::{NodePosition, SceneLayout};
use crate::app::stage::cluster::view::lines::{line_width, wrap};
use crate::app::stage::cluster::view::placement::{Disc, Point, distance, float, interpolate};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::space::Space;
use crate::order::Order;
use std::f64::consts::TAU;
use std::ops::RangeInclusive;

pub const LINES_MAX: usize = 9;
const FONT_REM: f64 = 0.9375;
/// A narrower picture is that of a phone, where bubbles rarely fit, so none are drawn.
const PICTURE_WIDTH_MIN_PX: f64 = 416.0;
/// The padding beside and above the text.
const PADDING_REM: Point = (0.6, 0.4);
/// In units of the font size.
pub const LINE_HEIGHT: f64 = 1.2;
/// The line widths that are tried, in units of the font size. A heading alone can be narrower without getting tall.
const LINE_WIDTHS: RangeInclusive<u8> = 9..=34;
const HEADING_WIDTHS: RangeInclusive<u8> = 4..=34;
/// The distance between a bubble and its node's timer.
const TAIL_REM: f64 = 0.8;
/// Half the width of the tail at its root, in units of the font size.
pub const TAIL_HALF_WIDTH: f64 = 0.55;
/// The longer distances that are tried where notes or arrows are in the way.
const LONG_TAILS_REM: [f64; 3] = [2.0, 3.5, 5.0];
/// The least distance from an arrow, in pixels.
const ARROW_GAP: f64 = 4.0;
/// How many directions around a node are tried.
const DIRECTION_COUNT: usize = 24;
/// The columns and rows of the places that are tried in the whole picture.
const GRID_LINES: u8 = 40;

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

/// The ends of the pointer from a bubble to its node. It starts `inset` inside the bubble, as near to the node as
/// possible, and ends on the node's edge.
fn tail(rect: Rect, speaker: &NodePosition, inset: f64) -> [Point; 2] {
    let root = rect.nearest_point(speaker.centre, inset);
    [root, interpolate(speaker.centre, root, speaker.radius / distance(speaker.centre, root))]
}

/// The narrowest heading and reason for each number of lines, the most lines first.
fn wrappings(heading: &str, reason: Option<&str>) -> Vec<(Vec<String>, Vec<String>)> {
    let widths = if reason.is_some() { LINE_WIDTHS } else { HEADING_WIDTHS };
    let reason_lines = |width: u8| reason.map(|reason| wrap(reason, width.into())).unwrap_or_default();
    let mut wrappings: Vec<_> = widths.map(|width| (wrap(heading, width.into()), reason_lines(width))).collect();
    wrappings.retain(|(heading, reason)| heading.len() + reason.len() <= LINES_MAX);
    wrappings.dedup_by_key(|(heading, reason)| (heading.len(), reason.len()));
    wrappings
}

/// The places of a box all around a node, each `reach` away from its centre.
fn places_around(
    (x, y): Point,
    half_size @ (half_width, half_height): Point,
    reach: f64,
) -> impl Iterator<Item = Rect> {
    (0..DIRECTION_COUNT).map(move |index| {
        let (sine, cosine) = (TAU * float(index) / float(DIRECTION_COUNT)).sin_cos();
        // The box touches the circle with a corner, except near the four main directions.
        let offset = |direction: f64, half: f64| direction * reach + (2.0 * direction).clamp(-1.0, 1.0) * half;
        Rect { centre: (x + offset(sine, half_width), y - offset(cosine, half_height)), half_size }
    })
}

/// The places of a box all over the picture, the nearest to a point first.
fn places_by_distance(point: Point, half_size: Point, (width, height): Point) -> Vec<Rect> {
    let fractions = || (0..=GRID_LINES).map(|line| f64::from(line) / f64::from(GRID_LINES));
    let centres = fractions().flat_map(|across| fractions().map(move |down| (across * width, down * height)));
    let mut places: Vec<_> = centres.map(|centre| Rect { centre, half_size }.moved_inside((width, height))).collect();
    places.order_by(|first, second| first.distance(point).total_cmp(&second.distance(point)));
    places
}

/// What a bubble says, and where it may stand.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fit {
    Whole,
    Heading,
    /// The tail may be long.
    DistantHeading,
}

/// Places the callout of a running picture. `None` if that is too narrow for bubbles, or full.
pub fn place_bubble(callout: &Callout, scene: &Scene, layout: &SceneLayout, arrows: &Arrows) -> Option<Bubble> {
    if callout.needs_reason() {
        return place_whole_bubble(callout, scene, layout, arrows);
    }
    [Fit::Whole, Fit::Heading, Fit::DistantHeading]
        .into_iter()
        .find_map(|fit| place(callout, fit, scene, layout, arrows))
}

/// Places the callout of a still picture, which has no other way to give the reason. `None` if it does not fit.
pub fn place_whole_bubble(callout: &Callout, scene: &Scene, layout: &SceneLayout, arrows: &Arrows) -> Option<Bubble> {
    place(callout, Fit::Whole, scene, layout, arrows)
}

fn place(callout: &Callout, fit: Fit, scene: &Scene, layout: &SceneLayout, arrows: &Arrows) -> Option<Bubble> {
    let (rem, node_index) = (layout.area().rem, scene.nodes.iter().position(|node| node.id == callout.node)?);
    let node_layout = layout.nodes.get(node_index).filter(|_| layout.area().width >= PICTURE_WIDTH_MIN_PX)?;
    let (speaker, font_size) = (&layout.positions[node_index], FONT_REM * rem);
    let mut space = Space::before_labels(scene, layout, arrows.unplaced_count);
    space.add_areas(arrows.label_areas());
    let has_clear_tail = |rect: Rect| {
        let speaker_disc = Disc { centre: speaker.centre, radius: speaker.measures.outer_radius };
        let discs = Disc::along(tail(rect, speaker, 0.7 * rem), [TAIL_HALF_WIDTH * font_size, 0.0]);
        let mut between = discs.filter(|disc| rect.distance(disc.centre) > 0.0 && !disc.touches_disc(speaker_disc));
        between.all(|disc| space.is_disc_free(disc))
    };
    let is_free = |&rect: &Rect| {
        let (half_width, half_height) = rect.half_size;
        2.0 * half_width < layout.area().width - rem
            && space.is_free(rect)
            && !layout.is_on_blocked_link(scene, rect)
            && !arrows.touch(Rect { half_size: (half_width + ARROW_GAP, half_height + ARROW_GAP), ..rect })
            && has_clear_tail(rect)
    };
    let reason = (fit == Fit::Whole).then(|| callout.explanation());
    let wrappings = wrappings(&callout.heading(), reason.as_deref());
    let bubbles = |place_for: &dyn Fn(Point) -> Option<Rect>| -> Vec<Bubble> {
        let bubble = |(heading, reason): &(Vec<String>, Vec<String>)| {
            let text_width = heading.iter().chain(reason).map(|line| line_width(line)).fold(0.0, f64::max);
            let text_height = float(heading.len() + reason.len()) * LINE_HEIGHT;
            let half_size = (
                text_width * font_size / 2.0 + PADDING_REM.0 * rem,
                text_height * font_size / 2.0 + PADDING_REM.1 * rem,
            );
            let rect = place_for(half_size)?;
            let tail = tail(rect, speaker, 0.7 * rem);
            Some(Bubble { rect, font_size, heading: heading.clone(), reason: reason.clone(), tail })
        };
        wrappings.iter().rev().filter_map(bubble).collect()
    };
    if fit == Fit::DistantHeading {
        let nearest_places = bubbles(&|half_size| {
            places_by_distance(speaker.centre, half_size, layout.picture_size).into_iter().find(is_free)
        });
        let gap = |bubble: &Bubble| bubble.rect.distance(speaker.centre);
        return nearest_places.into_iter().min_by(|first, second| gap(first).total_cmp(&gap(second)));
    }
    let first_fit = |place_for: &dyn Fn(Point) -> Option<Rect>| bubbles(place_for).into_iter().next();
    let reach = |tail_rem: f64| speaker.measures.outer_radius + tail_rem * rem;
    let around_node = || {
        [TAIL_REM].into_iter().chain(LONG_TAILS_REM).find_map(|tail_rem| {
            first_fit(&|half_size| {
                let places = places_around(speaker.centre, half_size, reach(tail_rem));
                places.map(|rect| rect.moved_inside(layout.picture_size)).find(is_free)
            })
        })
    };
    first_fit(&|half_size| Some(node_layout.callout_area(half_size, reach(TAIL_REM))).filter(is_free))
        .or_else(around_node)
}
