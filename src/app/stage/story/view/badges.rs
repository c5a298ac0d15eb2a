//! The marks on the nodes in the story. Each appears with the idea that it shows.

use crate::app::common::view::wording::language;
use crate::app::stage::cluster::view::badges::{Badges, counted_votes, open_vote};
use crate::label;
use crate::lesson::story::{Vocabulary, values};
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::Sim;

/// The last value that a node has stored.
pub fn stored_value(sim: &Sim, id: ReplicaId) -> Option<String> {
    values(sim, id).last().map(|value| language().write(0, value))
}

/// By node id. Each server shows its value until the story turns to elections.
pub fn story_badges(session: &Session, vocabulary: Vocabulary, keeps_tally: bool) -> Vec<Badges> {
    let sim = session.sim();
    let badges = |id| {
        let votes = (vocabulary >= Vocabulary::Votes).then(|| counted_votes(session, id, keeps_tally));
        let value = || stored_value(sim, id).unwrap_or_else(|| label!("story-empty"));
        Badges {
            vote: open_vote(sim, id).filter(|_| vocabulary >= Vocabulary::Terms),
            value: (vocabulary < Vocabulary::Roles).then(value),
            ..Badges::of_votes(session, votes.unwrap_or_default())
        }
    };
    sim.ids().map(badges).collect()
}
