//! The *mark* that travels behind each arrowhead, and says what the message is: a request, a yes, a no, or data.
//!
//! Where arrows cross, they are drawn a little longer or shorter, so that their heads and marks stay apart.

use super::arrow::{Arrow, LOOKAHEAD, Mark, MarkKind};
use crate::app::stage::cluster::view::carried_entries::CarriedEntriesByMessage;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::cluster::view::messages::MessageStyle;
use crate::app::stage::cluster::view::narrated::Emphasis;
use crate::app::stage::cluster::view::placement::{Point, Rect, TEXT_REM, distance_to_segment};
use crate::app::stage::cluster::view::space::Space;
use crate::label;
use crate::report::rpc::Sign;

/// The size of the marks of routine traffic, relative to the others.
const ROUTINE_SCALE: f64 = 0.75;
/// The distance between an arrowhead and its mark, in pixels.
const HEAD_GAP: f64 = 2.0;
/// The changes to the length of an arrow that are tried, in radii of a mark.
const NUDGES: [f64; 13] = [0.0, 0.6, -0.6, 1.2, -1.2, 1.8, -1.8, 2.5, -2.5, 3.3, -3.3, 4.2, -4.2];
/// Shapes have round corners, so their rectangles may share this many square pixels.
const TOLERATED_OVERLAP: f64 = 12.0;

fn mark_kind(Arrow { flight, emphasis, recedes, .. }: &Arrow) -> Option<MarkKind> {
    Some(match flight.style {
        _ if flight.lost.is_some() => MarkKind::Lost,
        _ if *emphasis == Emphasis::Faded => return None,
        _ if !flight.entries.is_empty() || flight.carries_snapshot() => MarkKind::Entries,
        _ if *recedes => return None,
        MessageStyle::Heartbeat => MarkKind::Heartbeat,
        MessageStyle::Request => MarkKind::Request,
        // A client may be told that the outcome is unknown, and an imported log may not record it.
        _ => match flight.text.outcome.as_ref()?.sign {
            Sign::No => MarkKind::No,
            Sign::Yes => MarkKind::Yes,
            Sign::Unknown => return None,
        },
    })
}

/// The mark directly behind the arrowhead.
fn mark(arrow: &Arrow, kind: Option<MarkKind>, text: &str, layout: &SceneLayout) -> Mark {
    let is_routine = arrow.flight.is_routine && arrow.flight.lost.is_none() && arrow.emphasis != Emphasis::Named;
    let radius = layout.mark_radius() * if is_routine { ROUTINE_SCALE } else { 1.0 };
    let (font_size, (x, y)) = (TEXT_REM * layout.area().rem, arrow.route.direction(0.5));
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

/// What an arrow covers at one moment.
struct Footprint {
    line: [Point; 2],
    head: Rect,
    mark: Rect,
    /// The faint arrows without a mark matter less, and those that a lesson has faded not at all.
    weight: f64,
}

impl Footprint {
    fn new(arrow: &Arrow, progress: f64, layout: &SceneLayout) -> Self {
        Self {
            line: [arrow.route.from, arrow.route.point_at((progress + LOOKAHEAD).min(arrow.max_progress))],
            head: Rect::square(arrow.head_area(progress, layout.head_size()).centre, 0.6 * layout.head_size()),
            mark: arrow.mark_area(progress),
            weight: match arrow.mark.kind {
                _ if arrow.emphasis == Emphasis::Faded => 0.0,
                Some(_) => 1.0,
                None => 0.1,
            },
        }
    }

    /// A measure of how much its head and its mark hide of another arrow. Hiding a mark is the worst.
    fn hides(&self, other: &Self) -> f64 {
        let on_line = |part: Rect| {
            (part.half_size.1 + 3.0 - distance_to_segment(part.centre, other.line[0], other.line[1])).max(0.0)
        };
        let on_shapes =
            2.0 * overlap(self.mark, &other.mark) + overlap(self.mark, &other.head) + overlap(self.head, &other.head);
        self.weight * other.weight * (on_shapes + on_line(self.mark) + on_line(self.head))
    }
}

pub(super) fn add_marks(
    arrows: &mut [Arrow],
    space: &Space,
    layout: &SceneLayout,
    entries: &CarriedEntriesByMessage,
    at_us: u64,
) {
    let hidden_text = |area| space.areas().iter().map(|text| overlap(area, text)).sum::<f64>();
    for arrow in arrows.iter_mut() {
        let kind = mark_kind(arrow);
        let text = match (kind, entries.get(&arrow.flight.id())) {
            (Some(MarkKind::Entries), Some(carried)) => carried.text.clone(),
            (Some(MarkKind::Entries), None) if arrow.flight.carries_snapshot() => label!("arrow-snapshot"),
            _ => String::new(),
        };
        arrow.mark = mark(arrow, kind, &text, layout);
    }
    let mut footprints: Vec<_> =
        arrows.iter().map(|arrow| Footprint::new(arrow, arrow.progress(at_us), layout)).collect();
    let arrow_count = arrows.len();
    // In the second round, the first arrows respond to the changes of the later ones.
    for (round, index) in [1, 2].into_iter().flat_map(|round| (0..arrow_count).map(move |index| (round, index))) {
        let (arrow, others) = (&mut arrows[index], footprints[..index].iter().chain(&footprints[index + 1..]));
        if !arrow.is_settled && !arrow.flight.is_kept() && arrow.flight.lost.is_none() {
            let (progress, radius) =
                (arrow.progress(at_us) - arrow.nudge, layout.mark_radius() / arrow.route.length().max(1.0));
            let lengths = (arrow.mark.setback + 1.5 * radius).max(1.0 / 3.0).min(progress)..=progress.max(1.0);
            let nudges =
                NUDGES.into_iter().map(|radii| radii * radius).filter(|nudge| lengths.contains(&(progress + nudge)));
            let costs = nudges.map(|nudge| {
                let own = Footprint::new(arrow, progress + nudge, layout);
                let hidden_arrows: f64 = others.clone().map(|other| own.hides(other) + other.hides(&own)).sum();
                (nudge, hidden_arrows + 4.0 * hidden_text(own.mark))
            });
            (arrow.nudge, _) = costs.min_by(|(_, one), (_, other)| one.total_cmp(other)).unwrap_or_default();
        }
        // Drop the entries' text if it still overlaps something.
        let area = arrow.mark_area(arrow.progress(at_us));
        let hidden_area = hidden_text(area)
            + others.filter(|other| other.weight > 0.0).map(|other| overlap(area, &other.mark)).sum::<f64>();
        if round == 2
            && (hidden_area > TOLERATED_OVERLAP
                || layout.positions.iter().any(|node| area.distance(node.centre) < node.radius))
        {
            arrow.mark = mark(arrow, arrow.mark.kind, "", layout);
        }
        footprints[index] = Footprint::new(arrow, arrow.progress(at_us), layout);
    }
}
