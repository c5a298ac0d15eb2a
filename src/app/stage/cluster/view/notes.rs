//! Turns a node's [badges](super::badges) into *notes*: the short texts and the ballot that stand beside it. They are broken into
//! rows for the width of the node's [reserved place](super::node_layout).

use super::ballot::{Ballot, Response};
use super::captions::{Caption, LastHeard};
use super::lines::{line_width, wrap};
use super::placement::Point;
use super::ring::SPARSE_NODES_MAX;
use super::scene::{Node, Scene};
use crate::label;
use crate::raft::ReplicaSet;
use std::collections::BTreeSet;

/// Sizes in this module are in units of the font size. A voter is a card, with its digit above the sign of its
/// response.
const VOTER_HEIGHT: f64 = 2.5;
/// The space beside a voter's digit shrinks in these steps, until the ballot fits.
const VOTER_PADDINGS: [f64; 3] = [0.95, 0.7, 0.52];
const LINE_HEIGHT: f64 = 1.35;
const FRAME_PADDING: f64 = 0.6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteKind {
    /// One voter on a ballot.
    Voter(Response),
    /// Any other part of a ballot: the name of a voter set, or a count.
    Tally,
    Plain,
    /// A role that does not fit inside its node.
    Role,
    OldVoter,
    NewVoter,
    ClockRate,
    /// The latency of the slow links that lead to it.
    Delay,
    Work,
    /// A fact that a chapter of the story is about.
    Fact,
    /// The node that the student chose.
    Answer,
}

impl NoteKind {
    pub const fn is_on_ballot(self) -> bool {
        matches!(self, Self::Voter(_) | Self::Tally)
    }

    pub const fn has_frame(self) -> bool {
        matches!(self, Self::OldVoter | Self::NewVoter | Self::Work | Self::Answer)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub kind: NoteKind,
    pub text: String,
    pub size: Point,
}

pub type Row = Vec<Note>;

pub fn row_size(row: &[Note]) -> Point {
    row.iter()
        .map(|note| note.size)
        .fold((0.0, 0.0), |(row_width, row_height), (width, height)| (row_width + width, height.max(row_height)))
}

/// What determines the notes of one node.
pub struct NoteWriter<'a> {
    pub scene: &'a Scene,
    pub node: &'a Node,
    pub width: f64,
    /// Whether the nodes are too small for words, and so too close together for long notes.
    pub is_small: bool,
    pub is_short: bool,
    pub is_at_side: bool,
    pub has_role_inside: bool,
}

impl NoteWriter<'_> {
    /// Breaks a text at its punctuation first, so that "2.4 s left" stays together.
    fn lines(&self, kind: NoteKind, text: &str) -> Vec<Row> {
        let padding = if kind.has_frame() { FRAME_PADDING } else { 0.0 };
        let width = self.width - padding;
        let is_break = |letter| letter == '\n' || line_width(text) > width && ":：,，".contains(letter);
        text.split_inclusive(is_break)
            .flat_map(|part| wrap(part, width))
            .map(|text| vec![Note { kind, size: (line_width(&text) + padding, LINE_HEIGHT), text }])
            .collect()
    }

    /// The voters in one row, or else in two. If that is not enough, they are only counted, as in "3✓ 1✗".
    fn voter_rows(&self, ballot: Ballot, voters: ReplicaSet) -> Vec<Row> {
        let rows_with = |row_count: usize, padding: f64| {
            let card = |id| {
                let text = self.scene.label_of(id);
                Note {
                    kind: NoteKind::Voter(ballot.response(id)),
                    size: (line_width(&text) + padding, VOTER_HEIGHT),
                    text,
                }
            };
            let cards: Row = voters.iter().map(card).collect();
            cards.chunks(cards.len().div_ceil(row_count).max(1)).map(<[Note]>::to_vec).collect::<Vec<_>>()
        };
        let is_counted = self.is_short || self.is_small && self.scene.nodes.len() > SPARSE_NODES_MAX;
        let mut choices =
            [1, 2].into_iter().flat_map(|row_count| VOTER_PADDINGS.map(|padding| rows_with(row_count, padding)));
        if !is_counted && let Some(rows) = choices.find(|rows| rows.iter().all(|row| row_size(row).0 <= self.width)) {
            return rows;
        }
        let [granted, rejected] = [ballot.granted, ballot.rejected].map(|set| set.intersection(voters).len());
        let counts = [format!("{granted}✓"), format!("{rejected}✗")];
        // A narrow margin at the side fits only one count per line.
        let lines = if self.is_short && self.is_at_side { counts.to_vec() } else { vec![counts.join(" ")] };
        lines.iter().flat_map(|line| self.lines(NoteKind::Tally, line)).collect()
    }

    /// The node's part in an election: its ballot, or the vote that it has cast.
    pub fn election_rows(&self) -> Vec<Row> {
        match (self.node.badges.ballot, self.node.votes, self.node.badges.voted_for) {
            (Some(ballot), ..) => {
                let Some(voter_sets) = ballot.voters.both() else {
                    return self.voter_rows(ballot, ballot.voters.all());
                };
                let named_rows = |(name, voters)| {
                    let rows = [self.lines(NoteKind::Tally, &label!(name)), self.voter_rows(ballot, voters)].concat();
                    if row_size(&rows.concat()).0 <= self.width { vec![rows.concat()] } else { rows }
                };
                ["ballot-old", "ballot-new"].into_iter().zip(voter_sets).flat_map(named_rows).collect()
            }
            // An imported log does not say how each voter responded.
            (_, Some((granted, needed)), _) => self.lines(NoteKind::Tally, &format!("{granted}/{needed}")),
            (.., Some(id)) if self.is_short => self.lines(NoteKind::Plain, &format!("→{}", self.scene.label_of(id))),
            (.., Some(id)) => self.lines(NoteKind::Plain, &label!("node-voted-for", node = self.scene.label_of(id))),
            _ => Vec::new(),
        }
    }

    pub fn other_rows(&self) -> Vec<Row> {
        let Self { node, is_small, has_role_inside, .. } = *self;
        let badges = &self.node.badges;
        let name = badges.name.as_ref().filter(|name| !name.is_empty() && **name != node.label);
        // In a small ring, "you" beside the top node would run into its neighbour's note.
        let is_crowded_out = is_small && node.id.index() == 0 && badges.caption == Some(Caption::You);
        let caption = badges.caption.filter(|caption| !(is_crowded_out || has_role_inside && node.implies(*caption)));
        let (caption_kind, short_caption) = match caption {
            Some(Caption::NewVoter) => (NoteKind::NewVoter, Some("ballot-new")),
            Some(Caption::OldVoter) => (NoteKind::OldVoter, Some("ballot-old")),
            Some(Caption::You) => (NoteKind::Plain, Some("viewpoint-you")),
            _ => (NoteKind::Plain, None),
        };
        let caption_text = if self.is_short { short_caption.map(|id| label!(id)) } else { caption.map(Caption::text) };
        let needs_role = !(is_small || self.is_short || has_role_inside || node.is_paused || caption_text.is_some());
        // Showing no time says the same as "not heard".
        let last_heard = badges.last_heard.filter(|&heard| !is_small || heard != LastHeard::Never);
        let links = self.scene.links.iter().filter(|link| link.to == node.id);
        let times =
            Vec::from_iter(links.filter_map(|link| link.latency_text.as_deref()).collect::<BTreeSet<_>>()).join(", ");
        let texts = [
            (NoteKind::Plain, name.map(|name| shortened(name, &node.label, self.width))),
            (caption_kind, caption_text),
            (NoteKind::Role, needs_role.then(|| node.state_word.to_owned())),
            (NoteKind::Plain, last_heard.map(LastHeard::text)),
            (NoteKind::Fact, badges.note.clone()),
            (NoteKind::ClockRate, badges.clock_rate_text.clone()),
            (
                NoteKind::Delay,
                (!times.is_empty()).then(|| if self.is_short { times } else { label!("node-delay", times = times) }),
            ),
            (NoteKind::Work, badges.work_text.clone()),
            (NoteKind::Answer, badges.is_answer.then(|| label!("node-your-answer"))),
        ];
        texts.into_iter().filter_map(|(kind, text)| Some(self.lines(kind, &text?))).flatten().collect()
    }
}

/// As much of a name as fits in a width. Usually the end is cut off. If that would remove the `label` that identifies
/// the node, the start is cut off instead: `10.0.0.17` with the label `17` becomes `…0.17`.
fn shortened(name: &str, label: &str, width: f64) -> String {
    // Remove the invisible Unicode marks that isolate the direction of a text.
    let name = name.trim_matches(['\u{2068}', '\u{2069}']);
    // The node itself shows the number that tells equal names apart.
    let name = name.trim_end_matches(&format!(" ({label})"));
    let fits = |text: &str| line_width(text) + line_width("…") <= width;
    if line_width(name) <= width {
        return name.to_owned();
    }
    let end = name.char_indices().map(|(end, _)| end).take_while(|&end| fits(&name[..end])).last().unwrap_or(0);
    let start = name.char_indices().map(|(start, _)| start).find(|&start| fits(&name[start..])).unwrap_or(name.len());
    match name.rfind(label) {
        Some(label_start) if label_start >= start && label_start + label.len() > end => format!("…{}", &name[start..]),
        _ => format!("{}…", &name[..end]),
    }
}
