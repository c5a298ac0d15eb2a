//! Decides which messages are labelled, and attaches each label to one side of its message's [mark](super::marks).
//!
//! Equal labels appear once, so a broadcast has only one. A label that would hide something is left out, unless the
//! user has selected its message or is pointing at it. While a lesson narrates the run, its script chooses the label.

use super::arrow::{Arrow, LOOKAHEAD, Label};
use super::label_texts::LabelText;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::cluster::view::messages::{Flight, MessageStyle};
use crate::app::stage::cluster::view::narrated::{Emphasis, NarratedMessages};
use crate::app::stage::cluster::view::placement::{Point, Rect, TEXT_REM, distance, float, interpolate};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::space::Space;
use crate::order::Order;
use crate::raft::ReplicaId;
use crate::report::rpc::MessageId;
use crate::sim::{FlightName, client_number};

/// In units of the font size.
pub const LINE_HEIGHT: f64 = 1.1;
const PADDING: Point = (0.45, 0.25);
/// The sides of a mark, in order of preference.
const SIDES: [Point; 8] =
    [(1.0, 0.0), (-1.0, 0.0), (0.0, -1.0), (0.0, 1.0), (1.0, -1.0), (-1.0, -1.0), (1.0, 1.0), (-1.0, 1.0)];
/// The distances between a mark and its label, in rem.
const REACHES_REM: [f64; 3] = [0.0, 0.9, 2.0];

/// The inputs that decide which messages are labelled.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attention {
    /// The messages that are selected, focused or under the pointer.
    pub chosen_messages: Vec<FlightName>,
    /// Newest first. Their times alone do not order them, because a delivery by hand takes none.
    pub latest_messages: Vec<MessageId>,
    /// Whether all messages of clients are labelled, because only their words say what was asked and answered.
    pub labels_clients: bool,
    /// Whether the search for a leader [recedes](Arrow::recedes) even while there is no election.
    pub plays_down_searches: bool,
    /// The voter whose callout states its vote, and the candidate. A label would only repeat that.
    pub stated_vote: Option<(ReplicaId, ReplicaId)>,
    /// Set while a lesson narrates the run.
    pub narrated: Option<NarratedMessages>,
}

impl Attention {
    fn is_chosen(&self, flight: &Flight) -> bool {
        flight.name.is_some_and(|name| self.chosen_messages.contains(&name))
    }

    pub(super) fn emphasis(&self, flight: &Flight) -> Emphasis {
        match self.narrated.as_ref().map(|narrated| narrated.emphasis(flight)) {
            // A script holds a message only if the chapter is about it.
            Some(Emphasis::Faded) if self.is_chosen(flight) || flight.held.is_some() => Emphasis::Normal,
            emphasis => emphasis.unwrap_or_default(),
        }
    }

    /// KRaft's nodes keep fetching while they look for a leader, and those messages must not look like votes.
    pub(super) fn recedes(&self, flight: &Flight, scene: &Scene) -> bool {
        flight.is_routine
            && self.emphasis(flight) == Emphasis::Normal
            && (scene.is_electing() || self.plays_down_searches && scene.is_leader_search(flight))
    }
}

/// The label on one side of a mark. The two overlap a little, so that they read as one shape.
fn label_at((dx, dy): Point, lines: &[String], (mark_x, mark_y): Point, font_size: f64) -> Label {
    let text_width = lines.iter().map(|line| line_width(line)).fold(0.0, f64::max);
    let half_size =
        ((text_width / 2.0 + PADDING.0) * font_size, (float(lines.len()) * LINE_HEIGHT / 2.0 + PADDING.1) * font_size);
    let x = half_size.0 + if dy == 0.0 { mark_x - 2.0 } else { -0.4 * mark_y };
    Label {
        lines: lines.to_vec(),
        font_size,
        rect: Rect { centre: (dx * x, dy * (half_size.1 + mark_y - 2.5)), half_size },
    }
}

/// What a label would hide, from the least harmful to the most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Hidden {
    Nothing,
    OwnLine,
    OtherLine,
    Content,
    Node,
    /// It would not be inside the picture.
    Itself,
}

struct Labeller<'a> {
    arrows: &'a mut [Arrow],
    layout: &'a SceneLayout,
    space: Space,
    at_us: u64,
}

impl Labeller<'_> {
    fn hidden_by(&self, label: &Label, own: &Arrow) -> Hidden {
        let mark_centre = own.label_anchor(own.progress(self.at_us));
        let area = label.rect.moved_by(mark_centre);
        let stem_end = area.nearest_point(mark_centre, 0.0);
        let stem = Rect::square(interpolate(mark_centre, stem_end, 0.6), 0.35 * distance(mark_centre, stem_end));
        if area.moved_inside(self.layout.picture_size) != area {
            return Hidden::Itself;
        }
        if self.layout.positions.iter().any(|node| area.distance(node.centre) < node.measures.timer_radius) {
            return Hidden::Node;
        }
        if !self.space.is_free(area) {
            return Hidden::Content;
        }
        let margin = 0.35 * label.font_size;
        let with_margin = Rect { half_size: (area.half_size.0 + margin, area.half_size.1 + margin), ..area };
        let hidden_part = |arrow: &Arrow| {
            let (progress, is_own) = (arrow.progress(self.at_us), arrow.key() == own.key());
            if arrow.emphasis == Emphasis::Faded && !is_own {
                return Hidden::Nothing;
            }
            // Words that nearly touch another arrow could be taken for its own.
            let area = if is_own { area } else { with_margin };
            let head = arrow.head_area(progress, self.layout.head_size());
            let is_attached = is_own && arrow.mark_position(progress) == mark_centre;
            let hides_mark = !is_attached && arrow.mark.kind.is_some() && arrow.mark_area(progress).overlaps(&area);
            let ends = [arrow.route.from, arrow.route.point_at(progress)];
            let lookahead = if arrow.emphasis == Emphasis::Named { 1.0 } else { LOOKAHEAD };
            let kept_clear = (progress + lookahead).min(arrow.max_progress);
            match arrow.route.crosses(area, kept_clear) || !is_own && arrow.route.crosses(stem, kept_clear) {
                _ if hides_mark || area.distance(head.centre) < head.half_size.0 => Hidden::Content,
                // An arrow needs both its ends, to show its sender and its receiver.
                true if is_own && ends.iter().all(|&end| area.distance(end) > 0.8 * label.font_size) => Hidden::OwnLine,
                true => Hidden::OtherLine,
                false => Hidden::Nothing,
            }
        };
        self.arrows.iter().map(hidden_part).max().unwrap_or(Hidden::Nothing)
    }

    /// Gives the words to one of the arrows with these indices, if they hide no more than `tolerated` there. `forms`
    /// has the lines of each way to write them, the best first.
    fn attach(&mut self, forms: &[Vec<String>], indices: &[usize], tolerated: Hidden) {
        let rem = self.layout.area().rem;
        let font_size = (0.3 * self.layout.radius).clamp(TEXT_REM * rem, rem);
        let mut choices = Vec::new();
        for (form_index, lines) in forms.iter().enumerate() {
            for (&index, side) in indices.iter().flat_map(|index| SIDES.map(|side| (index, side))) {
                let arrow = &self.arrows[index];
                // A label that stands still must not lie in the way of its mark.
                let harmless = if arrow.emphasis == Emphasis::Named { Hidden::Nothing } else { Hidden::OwnLine };
                choices.extend(REACHES_REM.iter().enumerate().filter_map(|(reach, reach_rem)| {
                    let mut label = label_at(side, lines, arrow.mark.half_size, font_size);
                    label.rect = label.rect.moved_by((side.0 * reach_rem * rem, side.1 * reach_rem * rem));
                    let hidden = Some(self.hidden_by(&label, arrow)).filter(|&hidden| hidden <= tolerated)?;
                    let is_far = arrow.emphasis == Emphasis::Named && reach + 1 == REACHES_REM.len();
                    Some(((hidden.max(harmless), is_far, form_index, hidden, reach), index, label))
                }));
            }
        }
        if let Some((_, index, label)) = choices.into_iter().min_by_key(|&(rank, ..)| rank) {
            let arrow = &mut self.arrows[index];
            arrow.label = Some(label);
            self.space.add_areas(arrow.label_area(arrow.progress(self.at_us)));
        }
    }

    /// Labels the message that a lesson's sentence names, or one of several that say the same.
    fn attach_narrated(&mut self, narrated: &NarratedMessages, scene: &Scene) {
        let Some((journey, _)) = narrated.messages.first() else { return };
        let Some(first) = self.arrows.iter().find(|arrow| arrow.flight.id() == journey.id()) else { return };
        let text = LabelText::for_lesson(&first.flight, scene);
        // A label on a message to a crashed node would distract.
        let is_alike = |arrow: &Arrow| {
            arrow.key() == first.key()
                || narrated.with_equal_fields.contains(&arrow.flight.id())
                    && scene.nodes.iter().any(|node| node.id == arrow.flight.to && node.role.is_some())
                    && LabelText::for_lesson(&arrow.flight, scene) == text
        };
        let indices: Vec<_> = (0..self.arrows.len()).filter(|&index| is_alike(&self.arrows[index])).collect();
        self.attach(&text.with_fields(&narrated.field_texts), &indices, Hidden::Itself);
    }
}

pub(super) fn add_labels(
    arrows: &mut [Arrow],
    scene: &Scene,
    layout: &SceneLayout,
    space: Space,
    attention: &Attention,
    at_us: u64,
) {
    let mut labeller = Labeller { arrows, layout, space, at_us };
    if let Some(narrated) = &attention.narrated {
        labeller.attach_narrated(narrated, scene);
    }
    let is_chosen = |flight: &Flight| attention.is_chosen(flight);
    let is_eligible = |arrow: &Arrow| match arrow.emphasis {
        _ if is_chosen(&arrow.flight) => arrow.label.is_none(),
        Emphasis::Normal => arrow.mark.kind.is_some() && attention.narrated.is_none(),
        Emphasis::Faded => LabelText::new(&arrow.flight, scene).wall.is_some(),
        Emphasis::Named => false,
    };
    let eligible = labeller.arrows.iter().enumerate().filter(|(_, arrow)| is_eligible(arrow));
    let mut messages: Vec<_> =
        eligible.map(|(index, Arrow { flight, .. })| (index, flight.clone(), LabelText::new(flight, scene))).collect();
    // The current message is the newest one. Routine traffic counts only if nothing else is in flight.
    messages.sort_by_cached_key(|(_, flight, _)| {
        let order = attention.latest_messages.iter().rev().position(|&id| id == flight.id());
        // Every Fetch response without records is quiet, but a rejection is not routine.
        let is_routine = flight.is_routine && !flight.is_rejection;
        std::cmp::Reverse((flight.held.is_none(), !is_routine, flight.flight_us.0, order))
    });
    let Some(&(current_index, ..)) = messages.first() else { return };
    messages.order_by_key(|(_, flight, text)| (!is_chosen(flight), text.wall.is_none()));
    let mut shown_texts = Vec::new();
    for (index, flight, text) in &messages {
        // Only its words show that a message is held, or why it passes through a wall.
        let is_needed = flight.held.is_some()
            || text.wall.is_some()
            || attention.labels_clients && client_number(flight.from).or_else(|| client_number(flight.to)).is_some();
        // A Fetch response already reads "4 records". With "Fetch" beside that, it would look like the request.
        let shows_records = flight.style == MessageStyle::Response && !labeller.arrows[*index].mark.text.is_empty();
        let is_stated = attention.stated_vote == Some((flight.from, flight.to)) && flight.lost.is_none();
        let is_wanted = is_needed || *index == current_index && !shows_records && !is_stated;
        if is_chosen(flight) {
            labeller.attach(&text.long_and_short(), &[*index], Hidden::Itself);
        } else if is_wanted && !shown_texts.contains(&text) {
            let copies = messages.iter().filter(|(_, other, other_text)| {
                other_text == text
                    && (is_needed || (other.from, other.flight_us.0) == (flight.from, flight.flight_us.0))
            });
            let indices: Vec<_> = copies.map(|&(index, ..)| index).collect();
            let tolerated = if flight.held.is_some() { Hidden::OtherLine } else { Hidden::OwnLine };
            labeller.attach(&text.long_and_short(), &indices, tolerated);
        } else {
            continue;
        }
        shown_texts.push(text);
    }
}
