//! *Badges* are the labels around a node in the cluster view, such as its vote, its clock rate, its membership and a
//! disk sync in progress. Most are drawn as a caption, or as *plates*: small framed labels stacked above the node.
//!
//! They are separate from [`Node`](super::scene::Node) because that type is released, and cannot get new fields.

use super::ballot::Ballot;
use super::captions::{Caption, LastHeard, membership_caption};
use super::layout::{NodePosition, SceneLayout};
use super::placement::{Rect, WORDS_RADIUS_MIN_REM, float};
use super::scene::node_label;
use crate::app::common::view::disk_work::work_badge;
use crate::app::common::view::wording::{self, language};
use crate::label;
use crate::raft::{LocalClock, Replica, ReplicaId, ReplicaSet};
use crate::session::Session;
use crate::sim::Sim;

/// The height of each plate that is stacked above a node.
pub const PLATE_REM: f64 = 1.1;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Badges {
    /// The responses to the vote requests of a candidate, or of a leader at the moment of its election.
    pub ballot: Option<Ballot>,
    /// The nodes that have voted for it, for a screen reader.
    pub tally_text: String,
    /// The nodes that have rejected it, for a screen reader.
    pub rejections_text: String,
    /// Whether its name is shown above it.
    pub has_nameplate: bool,
    /// The other node that it has voted for, while that term has no leader.
    pub voted_for: Option<ReplicaId>,
    /// The rate of its clock, unless that is normal.
    pub clock_rate_text: Option<String>,
    /// `None` for an ordinary voter.
    pub caption: Option<Caption>,
    /// What it is busy with, such as a sync, and its queue; or that its disk is stalled.
    pub work_text: Option<String>,
    /// When that work began and will end, in global microseconds.
    pub work_span_us: Option<(u64, u64)>,
    /// In the view of another node: when that node last heard from this one.
    pub last_heard: Option<LastHeard>,
    /// In the [story](crate::app::stage::story): the value that it stores.
    pub value: Option<String>,
    /// In the story: a fact that the current chapter is about, such as the time left on its timer.
    pub note: Option<String>,
    /// In the story: the name and the value of a spare machine or an archive beside it.
    pub reserve: Option<(String, String)>,
}

impl Badges {
    /// Badges with nothing but a ballot and its description.
    pub fn of_ballot(session: &Session, ballot: Option<Ballot>) -> Self {
        let describe_voters = |message_id: &str, voters: Option<ReplicaSet>| {
            let names: Vec<_> =
                voters.unwrap_or_default().iter().map(|id| wording::short_node_name(session, id)).collect();
            if names.is_empty() { String::new() } else { label!(message_id, nodes = names.join(", ")) }
        };
        Self {
            ballot,
            tally_text: describe_voters("node-votes", ballot.map(|ballot| ballot.granted)),
            rejections_text: describe_voters("node-rejections", ballot.map(|ballot| ballot.rejected)),
            ..Self::default()
        }
    }

    /// The height of the plates above the node.
    pub fn plates_rem(&self) -> f64 {
        let plate_flags = [self.has_nameplate, self.clock_rate_text.is_some(), self.work_text.is_some()];
        PLATE_REM * float(plate_flags.into_iter().filter(|&is_shown| is_shown).count())
    }

    /// Estimates the areas of the text around a node, apart from its ballot, so that other labels can avoid them. The
    /// factors approximate the positions and the typical widths of what `cluster/ui/node.rs` draws.
    pub fn text_areas(&self, layout: &SceneLayout, node_index: usize) -> Vec<Rect> {
        let (NodePosition { at: (x, y), radius, measures, .. }, rem) = (layout.spots[node_index], layout.ground().rem);
        // One line of text, `offset` pixels below the node's centre.
        let text_area = |offset: f64, half_width_rem: f64| Rect {
            centre: (x, y + offset),
            half_size: (half_width_rem * rem, 0.5 * rem),
        };
        let has_room_for_words = radius >= WORDS_RADIUS_MIN_REM * rem;
        let term_y = radius.max(if has_room_for_words { 1.6 } else { 1.15 } * rem);
        let has_caption = self.caption.is_some() || self.last_heard.is_some();
        // A vote is shown as the caption if that is free and has room, and otherwise as one more plate.
        let is_vote_caption = self.voted_for.is_some() && layout.has_room_for_caption(node_index) && !has_caption;
        let plates_height =
            (self.plates_rem() + if self.voted_for.is_some() && !is_vote_caption { PLATE_REM } else { 0.0 }) * rem;
        let is_caption_above = layout.has_caption_room_above(node_index)
            && plates_height == 0.0
            && self.note.is_none()
            && self.ballot.is_none();
        let caption_y = if is_caption_above { -measures.ring - 0.6 * rem } else { term_y + 1.1 * rem };
        let plates_half_size = (if self.plates_rem() > 0.0 { 3.0 } else { 1.2 } * rem, plates_height / 2.0);
        let has_value_below = self.value.is_some() && layout.spots.len() <= 2;
        // In order: the term, the caption, the plates, the note and the stored value.
        let areas = [
            Some(text_area(term_y, if has_room_for_words { 1.7 } else { 0.8 })),
            (has_caption || is_vote_caption).then(|| text_area(caption_y, if has_caption { 2.5 } else { 2.2 })),
            (plates_height > 0.0).then_some(Rect {
                centre: (x, y - radius + 0.3 * rem - plates_height / 2.0),
                half_size: plates_half_size,
            }),
            self.note.as_ref().map(|_| text_area(-measures.ring - 0.9 * rem, 4.0)),
            has_value_below.then_some(Rect { centre: (x, y + 1.75 * radius), half_size: (0.8 * radius, 0.4 * radius) }),
        ];
        areas.into_iter().flatten().collect()
    }
}

/// Whether every node has a caption, so that the layout has to leave room for them. That is so when the run is seen
/// through one node: it is marked as the viewer, and the others say when it last heard from them.
pub fn are_captioned(badges: &[Badges]) -> bool {
    !badges.is_empty()
        && badges
            .iter()
            .all(|node_badges| node_badges.caption == Some(Caption::You) || node_badges.last_heard.is_some())
}

/// The other node that a node has voted for, while that term has no leader.
pub fn vote_in_open_election(sim: &Sim, id: ReplicaId) -> Option<ReplicaId> {
    let own_status = sim.replica(id)?.status();
    let knows_leader =
        |other| sim.status(other).is_some_and(|status| status.epoch >= own_status.epoch && status.leader.is_some());
    own_status.voted.filter(|&other| other != id && own_status.leader.is_none() && !sim.ids().any(knows_leader))
}

/// The badges of each node, by id. With `keeps_tally`, a leader keeps showing the votes that elected it.
pub fn badges(session: &Session, keeps_tally: bool) -> Vec<Badges> {
    let sim = session.sim();
    let badges = |id: ReplicaId| {
        let rate_ppm = Some(sim.clock(id).rate_ppm).filter(|&rate_ppm| rate_ppm != LocalClock::default().rate_ppm);
        let name = session.names().get(id.index());
        let node_work = sim.node_work(id, session.playhead_us());
        Badges {
            voted_for: vote_in_open_election(sim, id),
            work_text: work_badge(&node_work),
            work_span_us: node_work.busy.or(node_work.background_sync).map(|work| (work.start_us, work.end_us)),
            clock_rate_text: rate_ppm.map(|rate_ppm| label!("node-clock", rate = language().percent(rate_ppm))),
            caption: membership_caption(sim, wording::words(session), id),
            has_nameplate: name.is_some_and(|name| !name.is_empty() && *name != node_label(session, id)),
            ..Badges::of_ballot(session, Ballot::of(session, id, keeps_tally))
        }
    };
    sim.ids().map(badges).collect()
}
