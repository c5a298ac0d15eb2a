//! The places of everything that belongs to one node: its role, its term, its [notes](super::notes) and its callout.
//! The drawing and whatever must keep clear of a node both read them from a [`NodeLayout`].

use super::lines::line_width;
use super::note_place::NotePlace;
use super::notes::{Note, NoteWriter, Row, row_size};
use super::placement::{Point, Rect, TEXT_REM, WORDS_RADIUS_MIN_REM};
use super::scene::{NO_TERM, Node, Scene};
use crate::report::wording::term_letter;

/// The width of a ballot with five voters, in units of its font size.
const BALLOT_WIDTH: f64 = 6.4;

/// The positions of the notes, with each row aligned towards the node.
fn arrange_notes(place: NotePlace, rows: Vec<Row>, font_size: f64, picture_size: Point) -> Vec<(Note, Rect)> {
    let half_of = |(width, height): Point| (width * font_size / 2.0, height * font_size / 2.0);
    let row_sizes = rows.iter().map(|row| row_size(row));
    let half_size =
        half_of(row_sizes.fold((0.0, 0.0), |(widest, total), (width, height)| (width.max(widest), total + height)));
    let (dx, dy) = place.direction;
    let block = Rect { centre: place.anchor, half_size }.moved_by((dx * half_size.0, dy * half_size.1));
    let (middle_x, middle_y) = block.moved_inside(picture_size).centre;
    let (mut placed_notes, mut top) = (Vec::new(), middle_y - half_size.1);
    for row in rows {
        let (half_width, half_height) = half_of(row_size(&row));
        let mut left = middle_x - dx * (half_size.0 - half_width) - half_width;
        for note in row {
            let half_size = half_of(note.size);
            placed_notes.push((note, Rect { centre: (left, top), half_size }.moved_by(half_size)));
            left += 2.0 * half_size.0;
        }
        top += 2.0 * half_height;
    }
    placed_notes
}

/// The sizes that all nodes of a picture share.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NodeSizes {
    pub radius: f64,
    pub rem: f64,
    /// The size of the picture above its key.
    pub picture_size: Point,
    pub narrowest_place: f64,
    pub has_short_notes: bool,
}

impl NodeSizes {
    /// A large node spells out its role and its term, as in "leader" and "term 2". A small one shows only "t2".
    pub fn has_words(self) -> bool {
        self.radius >= WORDS_RADIUS_MIN_REM * self.rem
    }

    /// The baseline of the role, below the centre.
    pub fn role_y(self) -> f64 {
        (0.42 * self.radius).max(0.6 * self.rem)
    }

    /// The area at which arrows end. It is that of a typical term, so that they hold still when the term changes.
    pub fn term_area(self) -> Rect {
        let (text, y) =
            if self.has_words() { ("epoch 1", self.role_y() + 0.8 * self.rem) } else { ("t1", 1.15 * self.rem) };
        Tag::new(text.to_owned(), TEXT_REM * self.rem, (0.0, y.max(self.radius))).rect
    }

    /// The notes grow with the nodes, as long as five voters fit in a row.
    pub fn note_font_size(self) -> f64 {
        (0.35 * self.radius).min(self.narrowest_place / BALLOT_WIDTH).clamp(TEXT_REM * self.rem, self.rem)
    }
}

/// A text in a frame, whose position is relative to the node's centre.
#[derive(Clone, Debug, PartialEq)]
pub struct Tag {
    pub text: String,
    pub font_size: f64,
    pub rect: Rect,
}

impl Tag {
    pub fn new(text: String, font_size: f64, centre: Point) -> Self {
        let half_size = ((line_width(&text) + 1.0) * font_size / 2.0, 0.7 * font_size);
        Self { text, font_size, rect: Rect { centre, half_size } }
    }

    fn term(node: &Node, sizes: NodeSizes) -> Self {
        let prefix =
            if sizes.has_words() { format!("{} ", node.term_word) } else { term_letter(node.term_word).to_string() };
        Self::new(format!("{prefix}{}", node.term), TEXT_REM * sizes.rem, sizes.term_area().centre)
    }

    /// The stored value lies on the node's lower edge, inside its timer if possible. No link passes below one or two
    /// nodes, so it stands there.
    fn value(value: String, sizes @ NodeSizes { radius, rem, .. }: NodeSizes, node_count: usize) -> Self {
        let font_size = (0.36 * radius).max(0.8125 * rem);
        let y =
            if node_count <= 2 { 1.4 * radius + font_size } else { (0.85 * radius).max(sizes.role_y() + font_size) };
        Self::new(value, font_size, (0.0, y))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeLayout {
    pub centre: Point,
    pub sizes: NodeSizes,
    /// The natural width of its role; `None` if that does not fit inside it.
    pub role_width: Option<f64>,
    pub term: Option<Tag>,
    pub value: Option<Tag>,
    pub notes: Vec<(Note, Rect)>,
}

impl NodeLayout {
    pub fn new(scene: &Scene, node: &Node, centre: Point, place: NotePlace, sizes: NodeSizes) -> Self {
        let (font_size, is_small) = (sizes.note_font_size(), !sizes.has_words());
        let role_width = Some(line_width(node.state_word) * TEXT_REM * sizes.rem)
            .filter(|&width| !is_small && width <= 2.3 * sizes.radius);
        let writer = NoteWriter {
            scene,
            node,
            width: place.width / font_size,
            is_small,
            is_short: sizes.has_short_notes,
            is_at_side: place.direction.0.abs() > 0.7,
            has_role_inside: role_width.is_some(),
        };
        let (election_rows, other_rows) = (writer.election_rows(), writer.other_rows());
        let arrange = |place, rows| arrange_notes(place, rows, font_size, sizes.picture_size);
        let notes = if place.has_second_side && !election_rows.is_empty() {
            let (anchor, direction) = ((2.0 * centre.0 - place.anchor.0, place.anchor.1), (-1.0, place.direction.1));
            [arrange(place, election_rows), arrange(NotePlace { anchor, direction, ..place }, other_rows)].concat()
        } else {
            arrange(place, [other_rows, election_rows].concat())
        };
        let term = (node.term != NO_TERM).then(|| Tag::term(node, sizes));
        let value = node.badges.value.clone().map(|value| Tag::value(value, sizes, scene.nodes.len()));
        Self { centre, sizes, role_width, term, value, notes }
    }

    pub fn has_ballot(&self) -> bool {
        self.notes.iter().any(|(note, _)| note.kind.is_on_ballot())
    }

    /// The areas of its text outside its body.
    pub fn text_areas(&self) -> impl Iterator<Item = Rect> {
        let tags = self.term.iter().chain(&self.value).map(|tag| tag.rect.moved_by(self.centre));
        tags.chain(self.notes.iter().map(|&(_, rect)| rect))
    }

    /// The place of its callout: `distance` from its centre on the outer side, and above any notes there. The top node
    /// has its callout on the left. A callout that the picture's edge pushes inwards rises above the node.
    pub fn callout_area(&self, half_size: Point, distance: f64) -> Rect {
        let ((x, y), NodeSizes { picture_size: (width, height), rem, .. }) = (self.centre, self.sizes);
        let sign = if x > width / 2.0 + 1.0 { 1.0 } else { -1.0 };
        let beside = Rect { centre: (x + sign * (distance + half_size.0), y - 0.8 * half_size.1), half_size }
            .moved_inside((width - 0.4 * rem, height));
        let gap = ((beside.centre.0 - x).abs() - half_size.0).max(0.0);
        let node_top = (gap < distance - 1.0).then(|| y - (distance.powi(2) - gap.powi(2)).sqrt());
        let notes = self.notes.iter().map(|(_, rect)| rect).filter(|rect| (rect.centre.0 - x) * sign > 0.0);
        let top = notes.map(|rect| rect.centre.1 - rect.half_size.1 - 0.4 * rem).chain(node_top).reduce(f64::min);
        top.map_or(beside, |top| Rect { centre: (beside.centre.0, top - half_size.1), half_size })
    }
}
