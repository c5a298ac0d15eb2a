//! Places the labels of the message arrows, such as "RequestVote ×4", so that they cover no node, text or arrowhead.
//!
//! A label is upright, and lies beside the part of its arrow that is already drawn. Several places and ever shorter
//! texts are tried. An arrow gets no label if none fits.
//!
//! `layout.ground()` is the drawing area, and `layout.spots` are the positions of the nodes.

use super::arrow::{Arrow, Label};
use super::label_texts::{LabelTexts, is_same_broadcast, with_count, without_count};
use super::route::Route;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::messages::{Flight, MessageStyle};
use crate::app::stage::cluster::view::partitions::CAPTION_HALF_REM;
use crate::app::stage::cluster::view::placement::{Point, Rect, distance};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::{polar_point, text_width};
use std::cmp::Reverse;
use std::rc::Rc;

/// The most labels in one scene.
const LABELS_MAX: usize = 16;
/// With more arrows than this, none is labelled: no label would be clearly nearer its own arrow than the others.
const ARROWS_MAX: usize = 40;
/// Below this width, the label of a vote has its short form.
const NARROW_REM: f64 = 26.0;
/// The width of a check mark or cross, and of the padding on both sides, in units of the font size.
const MARK_WIDTH: f64 = 0.9;
const PADDING: f64 = 0.8;
/// The distance between an arrow and its label, in pixels.
const GAP: f64 = 5.0;
/// The places that are tried for a label, in order, as fractions of the drawn part of its arrow.
const ANCHOR_FRACTIONS: [f64; 9] = [0.6, 0.7, 0.5, 0.8, 0.4, 0.9, 0.3, 1.0, 0.2];

/// How much a label may overlap the arrows.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fit {
    /// It keeps clear of the other routes.
    Clear,
    /// It may lie on its own arrow or a little further away, and cross others, but covers no arrowhead.
    Tight,
}

/// The font size of a label in pixels. It grows with the nodes, and keeps up with the text at any named clients.
fn font_size(layout: &SceneLayout) -> f64 {
    let usual_size = (layout.radius * 0.33).clamp(0.75 * layout.ground().rem, 0.875 * layout.ground().rem);
    layout.client_placement.map_or(usual_size, |client_placement| usual_size.max(0.9 * client_placement.font_size))
}

/// Half the width and half the height of a label.
fn measure_label(title: &str, mark: &str, font_size: f64) -> Point {
    let width = text_width(title) + PADDING + if mark.is_empty() { 0.0 } else { MARK_WIDTH };
    (width * font_size / 2.0, 0.78 * font_size)
}

/// Updates the count in a broadcast's label, such as "×4", after some copies have arrived. The label shrinks towards
/// its arrow.
fn update_copy_count(label: &mut Label, copies: usize) {
    if without_count(&label.title) != label.title {
        label.title = with_count(without_count(&label.title), copies);
        let (half_width, _) = measure_label(&label.title, &label.mark, label.font_size);
        let slack = (label.rect.half_size.0 - half_width).max(0.0);
        label.rect.centre.0 += (label.anchor.0 - label.rect.centre.0).clamp(-slack, slack);
        label.rect.half_size.0 -= slack;
    }
}

/// What a label must not cover.
struct Obstacles {
    picture_size: Point,
    node_circles: Vec<(Point, f64)>,
    text_areas: Vec<Rect>,
    /// Each route, and the fraction of it that is drawn.
    arrows: Vec<(Route, f64)>,
}

impl Obstacles {
    fn new(arrows: &[Arrow], scene: &Scene, layout: &SceneLayout, at_us: u64) -> Self {
        let (area, rem) = (layout.ground(), layout.ground().rem);
        // The area of one line of text. The widths passed to it are estimates, because text is not measured here.
        let text_area = |centre, half_width_rem: f64| Rect { centre, half_size: (half_width_rem * rem, 0.45 * rem) };
        let mut text_areas = Vec::new();
        // The space for a term and a vote is always kept, so that no label has to give way to them.
        for (index, (position, node)) in layout.spots.iter().zip(&scene.nodes).enumerate() {
            let ((x, y), radius) = (position.at, position.radius);
            // The term, on the lower edge of the node.
            text_areas.push(text_area((x, y + radius), 1.6));
            // The vote on its upper edge, or a wider label such as its clock rate.
            let upper_half_rem = if layout.nodes_with_plates.contains(node.id) { 2.4 } else { 1.2 };
            text_areas.push(text_area((x, y - radius - 0.25 * rem), upper_half_rem));
            let caption_y = if layout.has_caption_room_above(index) {
                -position.measures.ring - 0.6 * rem
            } else {
                radius + 1.05 * rem
            };
            text_areas.extend(
                (layout.has_room_for_caption(index) || layout.forces_captions)
                    .then(|| text_area((x, y + caption_y), 2.1)),
            );
            // A candidate shows its votes, which move its caption below it.
            text_areas.extend(
                (layout.forces_captions && node.votes.is_some()).then(|| text_area((x, y + radius + 1.05 * rem), 1.0)),
            );
        }
        let half_size = (layout.client_radius() + 0.2 * rem, layout.client_radius() + 0.4 * rem);
        text_areas.extend(layout.client.filter(|_| scene.client.is_some()).map(|centre| Rect { centre, half_size }));
        text_areas.extend(layout.client_areas().chain(layout.ballot_areas()));
        text_areas.extend(layout.partition_lines.caption.map(|point| text_area(point, CAPTION_HALF_REM.0)));
        let slow_links = scene.links.iter().filter(|link| link.takes.is_some());
        text_areas.extend(
            slow_links.filter_map(|link| layout.latency_label_position(scene, link)).map(|point| text_area(point, 1.3)),
        );
        Self {
            picture_size: (area.width, area.height),
            node_circles: layout.spots.iter().map(|position| (position.at, position.measures.ring)).collect(),
            text_areas,
            arrows: arrows.iter().map(|arrow| (arrow.route, arrow.progress(at_us))).collect(),
        }
    }

    /// Whether a rectangle is inside the picture, and clear of all nodes and text.
    fn is_free(&self, rect: &Rect) -> bool {
        let Rect { centre: (x, y), half_size: (half_width, half_height) } = *rect;
        (half_width..self.picture_size.0 - half_width).contains(&x)
            && (half_height..self.picture_size.1 - half_height).contains(&y)
            && self.node_circles.iter().all(|&(centre, radius)| rect.distance(centre) >= radius)
            && !self.text_areas.iter().any(|other| other.overlaps(rect))
    }

    /// Whether a label leaves the arrows readable, and cannot be taken for another arrow's.
    fn keeps_arrows_readable(&self, rect: &Rect, arrow_index: usize, fit: Fit) -> bool {
        self.arrows.iter().enumerate().all(|(index, &(route, progress))| {
            let is_beyond = |distance_min: f64, fraction: f64| rect.distance(route.point_at(fraction)) > distance_min;
            // The middle of the arrowhead, 7 pixels behind its tip. A label stays 3 pixels away from that.
            let head_fraction = progress - 7.0 / route.length().max(14.0);
            // The whole route is tested at evenly spaced points.
            let is_clear = || (0..=16).all(|step| is_beyond(GAP + 1.0, f64::from(step) / 16.0));
            is_beyond(3.0, head_fraction) && (index == arrow_index || fit == Fit::Tight || is_clear())
        })
    }

    /// Finds a place for a label, and returns it with the point of the arrow that it belongs to. `entries_half_size` is
    /// set if the arrow carries a box of log entries, which must be able to pass the label.
    fn find_place(
        &self,
        arrow_index: usize,
        half_size: Point,
        entries_half_size: Option<Point>,
        fit: Fit,
    ) -> Option<(Rect, Point)> {
        let (route, progress) = self.arrows[arrow_index];
        // Sideways offsets: 0 is on the arrow, 1 and -1 are to its right and left, and ±1.6 are further out.
        let sides: &[f64] =
            if fit == Fit::Tight && entries_half_size.is_none() { &[0.0, 1.0, -1.0, 1.6, -1.6] } else { &[1.0, -1.0] };
        sides.iter().flat_map(|side| ANCHOR_FRACTIONS.map(|fraction| (side, fraction * progress))).find_map(
            |(side, fraction)| {
                let (anchor, (x, y)) = (route.point_at(fraction), route.direction(fraction));
                let normal = (-y * side, x * side);
                let gap = GAP + entries_half_size.map_or(0.0, |(half_x, half_y)| half_x * y.abs() + half_y * x.abs());
                // A label has round ends. Unless the arrow is nearly horizontal, the label is shifted left or right, so
                // that one end lies next to the arrow instead of its middle.
                let (sideways_offset, horizontal_shift) =
                    (half_size.1 + gap, (half_size.0 - half_size.1) * (4.0 * normal.0).clamp(-1.0, 1.0));
                let rect = Rect {
                    centre: (
                        anchor.0 + normal.0 * sideways_offset + horizontal_shift,
                        anchor.1 + normal.1 * sideways_offset,
                    ),
                    half_size,
                };
                (self.is_free(&rect) && self.keeps_arrows_readable(&rect, arrow_index, fit)).then_some((rect, anchor))
            },
        )
    }

    /// The longest text that has room at an arrow.
    fn fit_label(
        &self,
        arrow_index: usize,
        flight: &Flight,
        label_texts: &LabelTexts,
        layout: &SceneLayout,
        fit: Fit,
    ) -> Option<Label> {
        let rem = layout.ground().rem;
        let font_size = font_size(layout);
        // A box with several entries shows their number, and is about twice as wide.
        let entries_half_size =
            (!flight.entries.is_empty()).then_some((if flight.entries.len() > 1 { 1.8 } else { 0.9 } * rem, 0.3 * rem));
        label_texts.texts.iter().find_map(|title| {
            let (rect, anchor) = self.find_place(
                arrow_index,
                measure_label(title, &label_texts.mark, font_size),
                entries_half_size,
                fit,
            )?;
            let (mark, entries) = (label_texts.mark.clone(), flight.entries.clone());
            Some(Label { title: title.clone(), mark, entry_terms: entries, font_size, rect, anchor })
        })
    }
}

/// A label for the selected arrow, which must have one. It prefers a free place at the arrow, then one that covers
/// other labels, then a free place nearby, and finally the middle of the arrow.
pub(super) fn place_anywhere(
    arrows: &[Arrow],
    arrow_index: usize,
    scene: &Scene,
    layout: &SceneLayout,
    at_us: u64,
) -> Label {
    let (mut obstacles, arrow) = (Obstacles::new(arrows, scene, layout, at_us), &arrows[arrow_index]);
    let label_texts = LabelTexts::new(&arrow.flight, scene, &[]);
    let overlapping_label = obstacles.fit_label(arrow_index, &arrow.flight, &label_texts, layout, Fit::Tight);
    obstacles.text_areas.extend(arrows.iter().filter_map(|other_arrow| Some(other_arrow.label.as_ref()?.rect)));
    obstacles
        .fit_label(arrow_index, &arrow.flight, &label_texts, layout, Fit::Tight)
        .or(overlapping_label)
        .unwrap_or_else(|| {
            let (title, font_size) = (label_texts.texts.last().cloned().unwrap_or_default(), font_size(layout));
            let (half_size, anchor) = (
                measure_label(&title, &label_texts.mark, font_size),
                arrow.route.point_at(arrow.progress(at_us) / 2.0),
            );
            // Search outwards on 12 circles, in 16 directions each.
            let offsets = (1..=12).flat_map(|circle_number| {
                (0..16).map(move |direction_index| {
                    polar_point(f64::from(circle_number) * half_size.1, f64::from(direction_index) / 16.0)
                })
            });
            let mut nearby_rects = offsets.map(|(x, y)| Rect { centre: (anchor.0 + x, anchor.1 + y), half_size });
            let rect_on_arrow = Rect {
                centre: (anchor.0.min(obstacles.picture_size.0 - half_size.0).max(half_size.0), anchor.1),
                half_size,
            };
            let rect = nearby_rects.find(|rect| obstacles.is_free(rect)).unwrap_or(rect_on_arrow);
            Label { title, mark: label_texts.mark, entry_terms: arrow.flight.entries.clone(), font_size, rect, anchor }
        })
}

/// Labels the arrows that have room. A broadcast has one label, which counts its arrows.
/// A label then stays in place until its message arrives, unless it would hide a new arrow.
pub(super) fn place_labels(arrows: &mut [Arrow], scene: &Scene, layout: &SceneLayout, at_us: u64) {
    let mut obstacles = Obstacles::new(arrows, scene, layout, at_us);
    let is_narrow = layout.ground().width < NARROW_REM * layout.ground().rem;
    let mut labelled_flights: Vec<Rc<Flight>> = Vec::new();
    // While a node asks for votes, the label of a routine Fetch or of its rejection would be mistaken for a vote's.
    let is_electing = scene.nodes.iter().any(|node| node.votes.is_some());
    let is_suppressed =
        |flight: &Flight| is_electing && flight.is_quiet && (flight.manner == MessageStyle::REQUEST || flight.is_no);
    let new_arrows = arrows.iter().filter(|arrow| arrow.needs_label_placement && !arrow.flight.is_quiet);
    let new_heads: Vec<Point> = new_arrows.map(|arrow| arrow.route.point_at(arrow.progress(at_us))).collect();
    let flights: Vec<_> = arrows.iter().map(|arrow| arrow.flight.clone()).collect();
    let count_copies =
        |flight: &Flight| flights.iter().filter(|other_flight| is_same_broadcast(other_flight, flight)).count().max(1);
    let had_label: Vec<bool> = arrows.iter().map(|arrow| arrow.label.is_some()).collect();
    // First keep the labels of the previous layout that are still valid.
    for arrow in arrows.iter_mut() {
        let Some(mut label) = arrow.label.take().filter(|_| !is_suppressed(&arrow.flight)) else { continue };
        // After a step back, the arrow may no longer reach its label.
        let drawn_length = distance(arrow.route.from, arrow.route.point_at(arrow.progress(at_us))) + 1.0;
        let copies = count_copies(&arrow.flight);
        // The text must still apply, and its count may only go down.
        let is_current = copies <= arrow.broadcast_size
            && LabelTexts::new(&arrow.flight, scene, &[]).texts.iter().any(|text| text == without_count(&label.title));
        let hides_arrow = new_heads.iter().any(|&point| label.rect.distance(point) < 1.0);
        arrow.needs_label_placement = hides_arrow
            || !(is_current
                && distance(arrow.route.from, label.anchor) <= drawn_length
                && obstacles.is_free(&label.rect));
        if !arrow.needs_label_placement {
            update_copy_count(&mut label, copies);
            arrow.broadcast_size = copies;
            obstacles.text_areas.push(label.rect);
            labelled_flights.push(arrow.flight.clone());
            arrow.label = Some(label);
        }
    }
    if arrows.len() > ARROWS_MAX {
        return;
    }
    // The first arrow of a broadcast that has room gets the label. Prefer the one that had it before, then those that
    // are not lost, and then the one that arrives last, so that the label stays longest.
    let mut arrow_order: Vec<_> = (0..arrows.len()).collect();
    arrow_order.sort_by_key(|&index| {
        (!had_label[index], arrows[index].flight.lost.is_some(), Reverse(arrows[index].flight.flight_us.1))
    });
    // Each pass is `(is_quiet, fit, has_count)`. Quiet messages, which are routine traffic such as heartbeats, come
    // last and never get a tight place. A count such as "×4" is omitted only if it has room nowhere.
    let passes = [
        (false, Fit::Clear, true),
        (false, Fit::Tight, true),
        (false, Fit::Tight, false),
        (true, Fit::Clear, true),
        (true, Fit::Clear, false),
    ];
    for ((is_quiet, fit, has_count), &index) in
        passes.into_iter().flat_map(|pass| arrow_order.iter().map(move |index| (pass, index)))
    {
        let Arrow { flight, label: label @ None, broadcast_size: copies, needs_label_placement: is_new, .. } =
            &mut arrows[index]
        else {
            continue;
        };
        let has_labelled_copy = labelled_flights.iter().any(|other_flight| is_same_broadcast(other_flight, flight));
        // A quiet message gets no label in mid-flight. A pass without the count can help only a broadcast.
        let needs_label = !has_labelled_copy && (*is_new || !is_quiet) && (has_count || *copies > 1);
        if needs_label && !is_suppressed(flight) && flight.is_quiet == is_quiet && labelled_flights.len() < LABELS_MAX {
            let mut label_texts = LabelTexts::new(flight, scene, &labelled_flights);
            *copies = count_copies(flight);
            // A tight place is better than a vote's label that omits the candidate.
            label_texts.texts.retain(|text| !(text.is_empty() && label_texts.names_candidate && fit == Fit::Clear));
            // In a narrow picture, long labels would leave some votes without any.
            if label_texts.names_candidate && is_narrow && !label_texts.mark.is_empty() {
                label_texts.texts.remove(0);
            }
            if has_count {
                label_texts.texts.iter_mut().for_each(|text| *text = with_count(text, *copies));
            }
            *label = obstacles.fit_label(index, flight, &label_texts, layout, fit);
            obstacles.text_areas.extend(label.as_ref().map(|label| label.rect));
            labelled_flights.extend(label.as_ref().map(|_| flight.clone()));
        }
    }
}
