//! The narration of one node's situation and last event, limited to what that node knows.

use crate::app::stage::viewpoint::view::observations::Observations;
use crate::raft::{Replica, ReplicaId, RoleKind};
use crate::report::narration::summary::Narration;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// The lesson on what a node cannot know.
const LESSON: &str = "what-a-node-knows";

fn headline(session: &Session, id: ReplicaId) -> Sentence {
    let node_name = language().who(id);
    let Some(status) = session.sim().replica(id).map(Replica::status) else {
        return tr!("viewpoint-down", node = node_name);
    };
    let term_name = wording::phrases(session).term(status.epoch);
    match (status.role, status.leader.filter(|&leader| leader != id)) {
        (RoleKind::Leader, _) => tr!("viewpoint-leads", node = node_name, term = term_name),
        (RoleKind::Candidate, _) => tr!("viewpoint-candidate", node = node_name, term = term_name),
        (RoleKind::Prospective, _) => tr!("viewpoint-prospective", node = node_name),
        (_, Some(leader)) => {
            tr!("viewpoint-follows", node = node_name, leader = language().who(leader), term = term_name)
        }
        (_, None) => tr!("viewpoint-no-leader", node = node_name, term = term_name),
    }
}

pub fn own_narration(session: &Session, observations: &Observations) -> Narration {
    let event_sentence = match observations.events() {
        [] => tr!("viewpoint-start"),
        [.., last] => last.with_trace(session, observations.node, |trace| {
            wording::describe(session, trace, /* is_unfinished */ false)
        }),
    };
    Narration {
        headline: headline(session, observations.node).capital(),
        lesson: Some(LESSON),
        full: event_sentence.clone(),
        brief: event_sentence,
        ..Narration::default()
    }
}
