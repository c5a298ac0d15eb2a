//! Fits a [speech bubble](crate::app::stage::callout) into the place that its node's layout reserves for it.
//!
//! A callout has one font size and at most three lines, and nothing moves for it. If it does not fit, it is shown with
//! the text beside the picture instead.

use super::content::Callout;
use crate::app::stage::cluster::view::arrows::{Arrows, Rect};
use crate::app::stage::cluster::view::layout::{NodePosition, SceneLayout};
use crate::app::stage::cluster::view::lines::{line_width, wrap};
use crate::app::stage::cluster::view::placement::{Point, distance, float, interpolate};
use crate::app::stage::cluster::view::scene::Scene;

pub const LINES_MAX: usize = 3;
const FONT_REM: f64 = 0.9375;
/// Below this width, bubbles rarely fit, so none are drawn.
const PICTURE_WIDTH_MIN_REM: f64 = 26.0;
/// The padding beside and above the text.
const PADDING_REM: Point = (0.6, 0.4);
/// In units of the font size.
pub const LINE_HEIGHT: f64 = 1.2;
/// The line widths that are tried, in units of the font size.
const LINE_WIDTHS: std::ops::RangeInclusive<u8> = 9..=34;
/// The distance between a bubble and its node's timer.
const TAIL_REM: f64 = 0.8;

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
    let root = rect.nearest_point(speaker.at, inset);
    [root, interpolate(speaker.at, root, speaker.radius / distance(speaker.at, root))]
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

/// Wraps and places a callout. `None` if it does not fit beside its node.
pub fn place_bubble(callout: &Callout, scene: &Scene, layout: &SceneLayout, arrows: &Arrows) -> Option<Bubble> {
    let (rem, node_index) = (layout.ground().rem, scene.nodes.iter().position(|node| node.id == callout.node)?);
    let node_layout = layout.nodes.get(node_index).filter(|_| layout.ground().width >= PICTURE_WIDTH_MIN_REM * rem)?;
    let (speaker, font_size, taken_areas) = (&layout.spots[node_index], FONT_REM * rem, layout.reserved_areas(scene));
    let bubbles = wrappings(callout).into_iter().map(|(heading, reason)| {
        let text_width = heading.iter().chain(&reason).map(|line| line_width(line)).fold(0.0, f64::max);
        let text_height = float(heading.len() + reason.len()) * LINE_HEIGHT;
        let half_size =
            (text_width * font_size / 2.0 + PADDING_REM.0 * rem, text_height * font_size / 2.0 + PADDING_REM.1 * rem);
        let rect = node_layout.callout_area(half_size, speaker.measures.outer + TAIL_REM * rem);
        Bubble { rect, font_size, heading, reason, tail: tail(rect, speaker, 0.7 * rem) }
    });
    bubbles.rev().find(|&Bubble { rect, tail: [root, tip], .. }| {
        let tail_middle = Rect::square(interpolate(root, tip, 0.5), 2.0);
        layout.is_between_nodes(rect)
            && !taken_areas.iter().any(|area| area.overlaps(&rect) || area.overlaps(&tail_middle))
            && !arrows.touch(rect)
            && !layout.partition_lines.touch(rect)
    })
}
