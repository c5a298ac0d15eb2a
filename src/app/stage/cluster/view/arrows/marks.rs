//! The *mark* that travels behind each arrowhead, and says what the message is: a request, a yes, a no, or entries.
//!
//! A mark never leaves its arrow. Where arrows cross, it falls back along its own until it is clear of the others.

use super::arrow::{Arrow, Mark, MarkKind};
use super::route::Route;
use crate::app::stage::cluster::view::carried_entries::CarriedEntriesByMessage;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::cluster::view::messages::{Flight, MessageStyle};
use crate::app::stage::cluster::view::placement::{Point, Rect, TEXT_REM, distance_to_segment};
use crate::app::stage::cluster::view::scene::Scene;

/// The size of the marks of routine traffic, relative to the others.
const ROUTINE_SCALE: f64 = 0.75;
/// The distance between an arrowhead and its mark, in pixels.
const HEAD_GAP: f64 = 2.0;
/// A mark falls back in steps of this many pixels.
const SETBACK_STEP: f64 = 4.0;

fn mark_kind(flight: &Flight, is_electing: bool) -> Option<MarkKind> {
    Some(match flight.manner {
        _ if flight.lost.is_some() => MarkKind::Lost,
        _ if !flight.entries.is_empty() => MarkKind::Entries,
        // KRaft's nodes keep fetching during an election, and those messages must not look like votes.
        _ if is_electing && flight.is_quiet => return None,
        MessageStyle::HEARTBEAT => MarkKind::Heartbeat,
        MessageStyle::REQUEST => MarkKind::Request,
        // A client may be told that the outcome is unknown, and an imported log may not record it.
        _ if flight.says.contains("\n✗") => MarkKind::No,
        _ if flight.says.contains("\n✓") => MarkKind::Yes,
        _ => return None,
    })
}

/// The mark directly behind the arrowhead.
fn mark(arrow: &Arrow, kind: Option<MarkKind>, text: &str, layout: &SceneLayout) -> Mark {
    let radius = layout.mark_radius() * if arrow.flight.is_quiet { ROUTINE_SCALE } else { 1.0 };
    let (font_size, (x, y)) = (TEXT_REM * layout.ground().rem, arrow.route.direction(0.5));
    let (half_size, half_length) = if text.is_empty() {
        ((radius, radius), radius)
    } else {
        // A box of entries stays upright, so its extent along the arrow depends on the direction.
        let (half_width, half_height) = ((line_width(text) / 2.0 + 0.35) * font_size, 0.7 * font_size);
        ((half_width, half_height), (half_width / x.abs()).min(half_height / y.abs()))
    };
    Mark {
        kind,
        text: text.to_owned(),
        half_size,
        setback: (layout.head_size() + HEAD_GAP + half_length) / arrow.route.length().max(1.0),
    }
}

/// The area that two rectangles share.
fn overlap(one: Rect, other: &Rect) -> f64 {
    let width = one.half_size.0 + other.half_size.0 - (one.centre.0 - other.centre.0).abs();
    let height = one.half_size.1 + other.half_size.1 - (one.centre.1 - other.centre.1).abs();
    width.max(0.0) * height.max(0.0)
}

/// An arrow as it is drawn at one moment, without its mark.
struct DrawnLine {
    route: Route,
    tip: Point,
    head: Rect,
}

impl DrawnLine {
    /// How much a mark hides of this arrow, in square pixels.
    fn hidden_by(&self, area: Rect) -> f64 {
        let depth = area.half_size.1 + 2.0 - distance_to_segment(area.centre, self.route.from, self.tip);
        overlap(area, &self.head) + depth.max(0.0)
    }
}

fn hidden_area(area: Rect, taken_areas: &[Rect]) -> f64 {
    taken_areas.iter().map(|taken| overlap(area, taken)).sum()
}

/// The least setback of an arrow's mark among those at which it hides the least.
fn best_setback(arrow: &Arrow, progress: f64, lines: &[DrawnLine], taken_areas: &[Rect]) -> f64 {
    let (length, half_size) = (arrow.route.length().max(1.0), arrow.mark.half_size);
    let (mut setback, mut best_setback, mut lowest_cost) = (arrow.mark.setback, arrow.mark.setback, f64::INFINITY);
    while lowest_cost > 0.0 && (progress - setback) * length >= half_size.1 {
        let area = Rect { centre: arrow.mark_position(progress - setback), half_size };
        let other_lines = lines.iter().filter(|line| line.route != arrow.route);
        // Hiding another mark or a text is much worse than hiding a part of an arrow.
        let cost = 4.0 * hidden_area(area, taken_areas) + other_lines.map(|line| line.hidden_by(area)).sum::<f64>();
        if cost < lowest_cost {
            (best_setback, lowest_cost) = (setback, cost);
        }
        setback += SETBACK_STEP / length;
    }
    best_setback
}

pub(super) fn add_marks(
    arrows: &mut [Arrow],
    scene: &Scene,
    layout: &SceneLayout,
    entries: &CarriedEntriesByMessage,
    at_us: u64,
) {
    let drawn_line = |arrow: &Arrow| {
        let progress = arrow.progress(at_us);
        DrawnLine {
            route: arrow.route,
            tip: arrow.route.point_at(progress),
            head: arrow.head_area(progress, layout.head_size()),
        }
    };
    let lines: Vec<_> = arrows.iter().map(drawn_line).collect();
    let (mut taken_areas, is_electing) = (layout.reserved_areas(scene), scene.is_electing());
    // The marks with the least freedom come first.
    let freedom =
        |arrow: &Arrow| if arrow.flight.lost.is_some() { 0.0 } else { arrow.progress(at_us) * arrow.route.length() };
    let mut arrows: Vec<_> = arrows.iter_mut().collect();
    arrows.sort_by(|one, other| freedom(one).total_cmp(&freedom(other)));
    for arrow in arrows {
        let (kind, progress) = (mark_kind(&arrow.flight, is_electing), arrow.progress(at_us));
        let carried = entries.get(&arrow.flight.id()).filter(|_| kind == Some(MarkKind::Entries));
        // Entries give up their text if it would cover a node or another mark.
        for text in carried.map(|carried| carried.text.as_str()).into_iter().chain([""]) {
            arrow.mark = mark(arrow, kind, text, layout);
            arrow.mark.setback = best_setback(arrow, progress, &lines, &taken_areas);
            let area = arrow.mark_area(progress);
            if hidden_area(area, &taken_areas) < 1.0
                && layout.spots.iter().all(|node| area.distance(node.at) >= node.radius)
            {
                break;
            }
        }
        taken_areas.extend(kind.map(|_| arrow.mark_area(progress)));
    }
}
