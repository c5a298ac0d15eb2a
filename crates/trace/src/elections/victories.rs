//! Finds the elections that were won in an imported log. Each becomes a row of the [election table](super).

use super::trace_index::TraceIndex;
use crate::format::Format;
use crate::import::Trace;
use crate::line::{Event, EventKind, Note};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};
use std::collections::BTreeSet;

/// A won election. `event` is the index of the first event that shows the winner as leader.
#[derive(Clone, Copy)]
pub(super) struct Victory {
    pub leader: ReplicaId,
    pub term: Option<u32>,
    pub event: usize,
    /// Whether the event is the election itself. Other lines name a leader some time after it was elected.
    pub is_exact: bool,
    /// Whether the previous leader has no row of its own. That happens if a lagging node names the leader of term 4
    /// only after the victory in term 5 has appeared.
    pub follows_unlisted: bool,
}

/// The first event that shows each leadership, in the leader's own log or in a follower's.
pub(super) fn victories(trace: &Trace, trace_index: &TraceIndex<'_>) -> Vec<Victory> {
    let nodes_logging_roles: ReplicaSet =
        trace.events.iter().filter(|event| event.now.role.is_some()).map(|event| event.node).collect();
    // A leadership is a term and its leader. A node counts as leading while its last logged role is leader.
    let (mut victories, mut seen_leaderships, mut leading_nodes) =
        (Vec::<Victory>::new(), BTreeSet::new(), ReplicaSet::default());
    // `announcements` pairs the event of a victory with each server to which Consul has announced it.
    let (mut highest_term, mut announcements) = (None, BTreeSet::new());
    for (event, Event { node, now: state, what: event_kind, .. }) in trace.events.iter().enumerate() {
        let (claims_leadership, was_leading) = (state.role == Some(RoleKind::Leader), leading_nodes.contains(*node));
        match state.role {
            Some(RoleKind::Leader) => leading_nodes.insert(*node),
            Some(_) => leading_nodes.remove(*node),
            None => {}
        }
        // Whether to believe a follower's line that names the leader. Its term must not be outdated. If the leader logs
        // its own role, the line must also state a term and come from a known system, because a user's own program may
        // print a new term beside the old leader.
        let is_reliable = |leader: &ReplicaId| {
            (trace.format.is_known_system() && state.term.is_some() || !nodes_logging_roles.contains(*leader))
                && (state.term.is_none() || state.term >= highest_term)
        };
        // A server that joins the cluster again is told of the current leader.
        if *event_kind == EventKind::Start && !announcements.is_empty() {
            announcements.retain(|&(_, other): &(usize, ReplicaId)| other != *node);
        }
        if let (Format::Hashicorp, EventKind::Note(Note::Announced), Some(leader)) =
            (trace.format, event_kind, state.leader)
        {
            // Consul gossips "New leader elected" to each server, with a delay. The announcement repeats a known
            // victory of that leader if that is recent, or is the last one and this server has not been told of it yet.
            let is_recent = |victory: &&Victory| trace_index.is_same_incident(victory.event, event);
            let repeats_known_victory =
                victories.last().into_iter().chain(victories.iter().rev().take_while(is_recent)).any(|victory| {
                    victory.leader == leader
                        && (trace_index.is_same_incident(victory.event, event)
                            || !announcements.contains(&(victory.event, *node)))
                });
            // If the leader's own log covers this moment, the victory is taken from there.
            let is_in_leaders_log = nodes_logging_roles.contains(leader) && trace_index.covers(leader, event, event);
            if !repeats_known_victory && !is_in_leaders_log {
                victories.push(Victory { leader, term: None, event, is_exact: false, follows_unlisted: false });
            }
            announcements.extend(victories.last().map(|victory| (victory.event, *node)));
            continue;
        }
        // A leader of an earlier term appears too late for a row, so its successor is marked instead.
        if let Some(leadership) = state.term.zip(state.leader)
            && trace.format.is_known_system()
            && *event_kind != EventKind::Start
            && state.term < highest_term
            && !seen_leaderships.contains(&leadership)
        {
            let later_victories = victories
                .iter_mut()
                .rev()
                .take_while(|victory| victory.term > state.term && trace_index.is_same_incident(victory.event, event));
            if let Some(successor) = later_victories.last() {
                successor.follows_unlisted = true;
            }
        }
        let Some(leader) = claims_leadership.then_some(*node).or(state.leader.filter(is_reliable)) else { continue };
        let is_new_leadership = match state.term {
            Some(term) => seen_leaderships.insert((term, leader)),
            None if claims_leadership => !was_leading,
            None => victories.last().is_none_or(|last| last.leader != leader),
        };
        if is_new_leadership {
            highest_term = highest_term.max(state.term);
            let is_exact = claims_leadership && *event_kind != EventKind::Note(Note::Announced);
            victories.push(Victory { leader, term: state.term, event, is_exact, follows_unlisted: false });
        }
    }
    victories
}
