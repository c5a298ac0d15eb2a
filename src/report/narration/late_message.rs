//! Says why a message that the user has delivered changes nothing. A heartbeat of the current term is routine, and gets no
//! sentence.

use crate::raft::{Replica, ReplicaId, RoleKind, Traffic, Verdict};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Sim, TraceEventKind, command_of};
use crate::text::Sentence;
use crate::tr;

/// What a message can change at a running node, apart from its timers.
fn state(sim: &Sim, id: ReplicaId) -> Option<impl PartialEq + use<>> {
    let replica = sim.replica(id)?;
    let match_offsets: Vec<_> = Replica::peers(replica).unwrap_or_default().iter().map(|peer| peer.matched).collect();
    Some((replica.status(), replica.votes(), replica.log().last(), match_offsets))
}

/// `None` unless the last event was such a delivery.
#[must_use]
pub fn late_message(session: &Session) -> Option<Sentence> {
    let (sim, trace, phrases) = (session.sim(), session.last_step(), wording::phrases(session));
    command_of(trace)?;
    let (receiver, sender, message) = trace.iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { from, summary, is_wasted: false, .. } => Some((event.replica, from, summary)),
        _ => None,
    })?;
    let status = sim.replica(receiver)?.status();
    let is_between_nodes = sim.ids().any(|id| id == sender);
    if message.verdict == Verdict::Request
        || !is_between_nodes
        || session.is_open()
        || sim.has_unfinished_work(receiver)
    {
        return None;
    }
    let has_sent = trace.iter().any(|event| matches!(event.kind, TraceEventKind::Sent { .. }));
    let is_leader = status.role == RoleKind::Leader;
    let message_id = match (message.traffic(), message.verdict) {
        _ if message.epoch < status.epoch => "late-earlier-term",
        _ if has_sent => return None,
        (Traffic::Votes, _) if is_leader => "late-after-win",
        (Traffic::Votes, _) => "late-not-counted",
        (_, Verdict::Refused) if is_leader => "late-rejection",
        (Traffic::Heartbeats, _) => return None,
        _ => "late-response",
    };
    let before = session.after_step(session.position() - 1)?;
    let (node, term) = (language().who(receiver), phrases.term(message.epoch));
    (state(&before, receiver) == state(sim, receiver)).then(|| tr!(message_id, node = node, term = term).capital())
}
