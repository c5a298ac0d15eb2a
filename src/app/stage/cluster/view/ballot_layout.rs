//! Lays out each candidate's [ballot](crate::app::stage::cluster::view::ballot::Ballot), which has one mark for each
//! voter's response. It tries eight places around the candidate, and takes the one that covers the least.
//!
//! `layout.ground()` is the drawing area, and `layout.spots` are the positions of the nodes.

use super::badges::Badges;
use super::ballot::{Ballot, BallotMark, BallotMarkKind, PlacedBallot, Response};
use super::layout::{NodePosition, SceneLayout};
use super::placement::{CLEAR_LINKS_NODES_MAX, Point, Rect, float, interpolate};
use super::scene::Scene;
use super::shapes::text_width;
use crate::label;
use crate::raft::{ReplicaId, ReplicaSet};

/// The font size and the height of a mark, and the space between two marks, in rem.
const TEXT_REM: f64 = 0.75;
const MARK_REM: f64 = 1.125;
const GAP_REM: f64 = 0.1;
/// The most marks in a row.
const MARKS_PER_ROW_MAX: usize = 5;
/// The least height of the picture for a second row of marks. Below it, the nodes are too close together.
const TWO_ROWS_FROM_REM: f64 = 24.0;
/// Beside nodes that are larger than this radius, the marks grow too.
const USUAL_RADIUS_REM: f64 = 2.1;
const SCALE_MAX: f64 = 1.25;
/// The least distance from the edge of the picture, in pixels.
const EDGE_MARGIN: f64 = 3.0;
/// How many points of each link are compared with a ballot.
const LINK_SAMPLES: u8 = 16;

/// The penalty for covering each kind of object. For comparison, the preferred place costs 0, the next one 1, and so
/// on.
mod cost {
    pub const BALLOT: f64 = 200.0;
    pub const NODE: f64 = 100.0;
    pub const TEXT: f64 = 40.0;
    /// It is so near another ballot that their candidates could be confused.
    pub const NEIGHBOURING_BALLOT: f64 = 15.0;
    pub const LINK: f64 = 6.0;
}

type Row = Vec<(BallotMarkKind, String)>;

/// A summary such as `3✓ 1✗ 5?`, for a set with too many voters to show each.
fn response_counts(ballot: Ballot, voter_set: ReplicaSet) -> Row {
    let count_mark = |(response, sign)| {
        let voter_count = voter_set.iter().filter(|&voter| ballot.response(voter) == response).count();
        (BallotMarkKind::Count(response), format!("{voter_count}{sign}"))
    };
    [(Response::Granted, '✓'), (Response::Rejected, '✗'), (Response::NotHeard, '?')].map(count_mark).into()
}

/// Divides the marks into rows of similar length. A joint configuration has one row for each voter set.
fn mark_rows(ballot: Ballot, scene: &Scene, rows_max: usize) -> Vec<Row> {
    let node_label = |id: ReplicaId| {
        scene.nodes.iter().find(|node| node.id == id).map_or_else(|| id.to_string(), |node| node.label.clone())
    };
    let marks = |voter_set: ReplicaSet, marks_max: usize| {
        let voter_marks: Row =
            voter_set.iter().map(|id| (BallotMarkKind::Voter(ballot.response(id)), node_label(id))).collect();
        if voter_marks.len() <= marks_max { voter_marks } else { response_counts(ballot, voter_set) }
    };
    if let Some(voter_sets) = ballot.voters.both() {
        let names = [label!("ballot-old"), label!("ballot-new")];
        let named_row =
            |(name, voter_set)| [vec![(BallotMarkKind::SetName, name)], marks(voter_set, MARKS_PER_ROW_MAX)].concat();
        return names.into_iter().zip(voter_sets).map(named_row).collect();
    }
    let all_marks = marks(ballot.voters.all(), rows_max * MARKS_PER_ROW_MAX);
    let row_count = all_marks.len().div_ceil(MARKS_PER_ROW_MAX).max(1);
    let row_length = all_marks.len().div_ceil(row_count).max(1);
    all_marks.chunks(row_length).map(<[_]>::to_vec).collect()
}

/// Positions the marks in left-aligned rows, centred on the origin. Also returns half the width and height of the whole
/// ballot.
fn arrange(rows: Vec<Row>, rem: f64) -> (Vec<BallotMark>, Point) {
    // The width of a mark, including its padding.
    let mark_width_rem = |text: &str| text_width(text) * TEXT_REM + 0.45;
    // The names of the old and the new voters get the same width, so that their rows line up.
    let set_names = rows.iter().flatten().filter(|(kind, _)| *kind == BallotMarkKind::SetName);
    let name_rem = set_names.map(|(_, name)| mark_width_rem(name)).fold(0.0, f64::max);
    let (mut marks, mut width) = (Vec::new(), 0.0_f64);
    let height = (float(rows.len()) * (MARK_REM + GAP_REM) - GAP_REM) * rem;
    for (index, row) in rows.into_iter().enumerate() {
        let (mut left, y) = (0.0, (float(index) * (MARK_REM + GAP_REM) + MARK_REM / 2.0) * rem);
        for (kind, text) in row {
            let mark_width =
                if kind == BallotMarkKind::SetName { name_rem } else { mark_width_rem(&text).max(MARK_REM) } * rem;
            let rect =
                Rect { centre: (left + mark_width / 2.0, y), half_size: (mark_width / 2.0, MARK_REM * rem / 2.0) };
            marks.push(BallotMark { kind, text, rect });
            width = width.max(left + mark_width);
            left += mark_width + GAP_REM * rem;
        }
    }
    let half_size = (width / 2.0, height / 2.0);
    for BallotMark { rect: Rect { centre: (x, y), .. }, .. } in &mut marks {
        (*x, *y) = (*x - half_size.0, *y - half_size.1);
    }
    (marks, half_size)
}

/// The places around a node, the preferred one first. A place at the edge is moved into the picture.
fn possible_rects(layout: &SceneLayout, node_index: usize, badges: &Badges, half_size: Point) -> [Rect; 8] {
    let (NodePosition { at: (x, y), measures, .. }, area) = (layout.spots[node_index], layout.ground());
    // "Outside" is the side of the node that faces away from the middle of the picture. The places keep a pixel or two
    // clear of the node's timer (`measures.ring` and `measures.outer`) and of the term below it (`measures.foot`).
    let outward_sign = if x < area.width / 2.0 - 1.0 { -1.0 } else { 1.0 };
    let top = y - measures.ring - 2.0 - half_size.1 - badges.plates_rem() * area.rem;
    let (above, below) = ((x, top), (x, y + measures.foot + half_size.1 + 1.0));
    let [outside, inside] =
        [outward_sign, -outward_sign].map(|side| (x + side * (1.1 * measures.outer + half_size.0 + 2.0), y));
    // Four more places are these, shifted outwards or upwards.
    let [above_outside, below_outside] = [above, below].map(|(x, y)| (x + outward_sign * 0.7 * half_size.0, y));
    let [corner_outside, corner_inside] = [outside, inside].map(|(x, _)| (x, y - 0.7 * measures.ring));
    let centres = if y < 0.5 * area.height {
        [above, above_outside, outside, corner_outside, below_outside, corner_inside, below, inside]
    } else {
        [outside, below, below_outside, corner_outside, above_outside, above, corner_inside, inside]
    };
    let clamp_to_picture = |coordinate: f64, half_size: f64, size: f64| {
        coordinate.min(size - half_size - EDGE_MARGIN).max(half_size + EDGE_MARGIN)
    };
    centres.map(|(x, y)| Rect {
        centre: (clamp_to_picture(x, half_size.0, area.width), clamp_to_picture(y, half_size.1, area.height)),
        half_size,
    })
}

/// How many of the straight lines between nodes pass close to a rectangle. They are ignored in a large cluster.
fn crossed_links(layout: &SceneLayout, rect: Rect) -> usize {
    let positions = if layout.spots.len() <= CLEAR_LINKS_NODES_MAX { &layout.spots[..] } else { &[] };
    let links =
        positions.iter().enumerate().flat_map(|(index, from)| positions[..index].iter().map(move |to| (from, to)));
    let crosses = |(from, to): &(&NodePosition, &NodePosition)| {
        let points =
            (1..LINK_SAMPLES).map(|step| interpolate(from.at, to.at, f64::from(step) / f64::from(LINK_SAMPLES)));
        points.into_iter().any(|point| rect.distance(point) < 0.25 * layout.radius)
    };
    links.filter(crosses).count()
}

/// The ballot of each node of the scene. Its place does not depend on who has responded, so it holds still.
pub fn place_ballots(scene: &Scene, layout: &SceneLayout, badges: &[Badges]) -> Vec<Option<PlacedBallot>> {
    if badges.iter().all(|node_badges| node_badges.ballot.is_none()) {
        return Vec::new();
    }
    let rem = layout.ground().rem;
    let scale = (layout.radius / (USUAL_RADIUS_REM * rem)).clamp(1.0, SCALE_MAX);
    let rows_max = if layout.ground().height >= TWO_ROWS_FROM_REM * rem { 2 } else { 1 };
    let mut text_areas: Vec<Rect> = layout.client_areas().collect();
    for (node_index, node) in scene.nodes.iter().enumerate() {
        let Some(node_badges) = badges.get(node.id.index()) else { continue };
        // Any node without a ballot may vote later. Reserve the space for that now, by pretending that it has voted.
        let badges_with_vote =
            Badges { voted_for: node_badges.ballot.is_none().then_some(node.id), ..node_badges.clone() };
        text_areas.extend(badges_with_vote.text_areas(layout, node_index));
    }
    let mut placed_rects: Vec<Rect> = Vec::new();
    let mut place_ballot = |node_index: usize, id: ReplicaId| {
        let node_badges = badges.get(id.index())?;
        let (marks, half_size) = arrange(mark_rows(node_badges.ballot?, scene, rows_max), scale * rem);
        let with_cost = |(rank, rect): (usize, Rect)| {
            let covered_nodes =
                layout.spots.iter().filter(|position| rect.distance(position.at) < position.radius).count();
            let covered_texts = text_areas.iter().filter(|text_area| text_area.overlaps(&rect)).count();
            let ballots_within = |margin: f64| {
                let padded_rect = Rect { half_size: (rect.half_size.0 + margin, rect.half_size.1 + margin), ..rect };
                float(placed_rects.iter().filter(|placed_rect| placed_rect.overlaps(&padded_rect)).count())
            };
            let cost = ballots_within(0.0) * cost::BALLOT
                + float(covered_nodes) * cost::NODE
                + float(covered_texts) * cost::TEXT
                + ballots_within(rem) * cost::NEIGHBOURING_BALLOT
                + float(crossed_links(layout, rect)) * cost::LINK;
            (cost + float(rank), rect)
        };
        let rects_with_costs =
            possible_rects(layout, node_index, node_badges, half_size).into_iter().enumerate().map(with_cost);
        let (_, rect) =
            rects_with_costs.min_by(|(first_cost, _), (second_cost, _)| first_cost.total_cmp(second_cost))?;
        placed_rects.push(rect);
        Some(PlacedBallot { rect, marks })
    };
    scene.nodes.iter().enumerate().map(|(node_index, node)| place_ballot(node_index, node.id)).collect()
}
