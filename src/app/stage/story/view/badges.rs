//! The [labels around the nodes](crate::app::stage::cluster::view::badges::Badges) in the
//! [story](crate::app::stage::story), such as a stored auction price or a vote. Each kind appears only once the
//! [`Vocabulary`], the concepts introduced so far, includes it.

use super::names::price;
use crate::app::stage::cluster::view::badges::{Badges, vote_in_open_election};
use crate::app::stage::cluster::view::ballot::Ballot;
use crate::app::stage::cluster::view::scene::Scene;
use crate::label;
use crate::lesson::beat::{Beat, Fact};
use crate::lesson::story::{Vocabulary, bids, committed_values, values_in_log};
use crate::raft::{Replica, ReplicaId, Variant};
use crate::session::Session;
use crate::sim::Command;

/// The title and the content of a box beside a server. A restart with an empty disk that is still ahead is shown as an
/// empty spare machine. A backup is shown as an archive with the last price that it holds.
fn spare_or_archive(session: &Session, id: ReplicaId) -> Option<(String, String)> {
    session.commands().iter().find_map(|action| match action.command {
        Command::Restart { replica, is_wiped: true } if replica == id => {
            (action.step >= session.position()).then(|| (label!("story-spare"), label!("story-empty")))
        }
        Command::TakeBackup { replica } if replica == id => {
            Some((label!("story-archive"), price(values_in_log(&session.after_step(action.step)?, id).last()?)))
        }
        _ => None,
    })
}

/// If the protocol does not persist votes: a note that says which vote the node holds in memory. A vote for itself gets
/// none.
fn volatile_vote(session: &Session, id: ReplicaId) -> Option<String> {
    let is_volatile = session.base().protocol.has(Variant::VolatileVote);
    match session.sim().replica(id).filter(|_| is_volatile)?.status().voted {
        Some(candidate) if candidate == id => None,
        Some(candidate) => Some(label!("story-vote-in-memory", node = candidate.to_string())),
        None => Some(label!("story-no-vote-in-memory")),
    }
}

/// The scene with the badges of the story. A server shows its latest price until terms are introduced, whose tag needs that
/// place. With `keeps_tally`, a leader keeps showing the votes that elected it.
pub fn with_story_badges(scene: Scene, session: &Session, vocabulary: Vocabulary, keeps_tally: bool) -> Scene {
    let sim = session.sim();
    let shows_prices = vocabulary < Vocabulary::Terms && !bids(session).is_empty();
    let badges_of = |id| {
        let ballot = Ballot::of(session, id, keeps_tally).filter(|_| vocabulary >= Vocabulary::Votes);
        let note = volatile_vote(session, id);
        Badges {
            voted_for: vote_in_open_election(sim, id).filter(|_| vocabulary >= Vocabulary::Terms && note.is_none()),
            value: shows_prices.then(|| values_in_log(sim, id).last().map_or_else(|| label!("story-empty"), price)),
            note,
            reserve: spare_or_archive(session, id),
            ..Badges::of_ballot(session, ballot)
        }
    };
    scene.with_badges(badges_of)
}

/// Writes the remaining time beside each node whose election timer is drawn. It is accurate only while the run is
/// paused.
pub fn add_remaining_times(scene: &mut Scene, session: &Session) {
    for (timer, badges) in scene.nodes_mut().filter_map(|node| Some((node.timer?, &mut node.badges))) {
        // Round to the nearest tenth of a second.
        let tenths = (timer.due_us.saturating_sub(session.playhead_us()) + 50_000) / 100_000;
        let seconds = format!("{}.{}", tenths / 10, tenths % 10);
        badges.note = Some(label!("story-time-left", seconds = seconds));
    }
}

/// Writes the highest committed bid beside the nodes for which the beat asks for it.
pub fn add_highest_bids(scene: &mut Scene, beat: &Beat, session: &Session) {
    for note in beat.notes.iter().filter(|note| note.fact == Fact::HighestBid) {
        let id = ReplicaId(note.node - 1);
        if let Some((badges, value)) = scene.badges_mut(id).zip(committed_values(session.sim(), id).last()) {
            badges.note = Some(label!("node-highest-bid", price = price(value)));
        }
    }
}
