//! Finds the elections that were won in an imported log. Each becomes a row of the [election table](super).

use super::history::History;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::trace::import::{Format, Trace};
use crate::trace::line::{Event, EventKind, Note};
use std::collections::BTreeSet;

/// A won election. `event` is the index of the first event that shows the winner as leader.
#[derive(Clone, Copy)]
pub(super) struct Victory {
    pub leader: ReplicaId,
    pub term: Option<u32>,
    pub event: usize,
    /// Whether the event is the election itself. Other lines name a leader some time after it was elected.
    pub is_exact: bool,
    /// Whether a slightly later line names a leader of an earlier term, which therefore has no row.
    pub follows_unlisted: bool,
}

/// The first event that shows each leadership, in the leader's own log or in a follower's.
pub(super) fn victories(trace: &Trace, history: &History<'_>) -> Vec<Victory> {
    let logs_roles: ReplicaSet = trace.events.iter().filter(|it| it.now.role.is_some()).map(|it| it.node).collect();
    let (mut all, mut seen, mut leading) = (Vec::<Victory>::new(), BTreeSet::new(), ReplicaSet::default());
    // `informed` pairs the event of a victory with each server to which Consul has announced it.
    let (mut highest, mut informed) = (None, BTreeSet::new());
    for (event, Event { node, now, what, .. }) in trace.events.iter().enumerate() {
        let (claims, led) = (now.role == Some(RoleKind::Leader), leading.contains(*node));
        match now.role {
            Some(RoleKind::Leader) => leading.insert(*node),
            Some(_) => leading.remove(*node),
            None => {}
        }
        // Other programs may print a new term beside the old leader.
        let is_reliable = |leader: &ReplicaId| {
            (trace.format.is_known_system() && now.term.is_some() || !logs_roles.contains(*leader))
                && (now.term.is_none() || now.term >= highest)
        };
        // A server that joins the cluster again is told of the current leader.
        if *what == EventKind::Start && !informed.is_empty() {
            informed.retain(|&(_, other): &(usize, ReplicaId)| other != *node);
        }
        if let (Format::Hashicorp, EventKind::Note(Note::Announced), Some(leader)) = (trace.format, what, now.leader) {
            // Gossip repeats the leader's own line on each server, with a delay.
            let is_recent = |it: &&Victory| history.is_near(it.event, event);
            let is_known = all.last().into_iter().chain(all.iter().rev().take_while(is_recent)).any(|it| {
                it.leader == leader && (history.is_near(it.event, event) || !informed.contains(&(it.event, *node)))
            });
            let is_logged = logs_roles.contains(leader) && history.covers(leader, event, event);
            if !is_known && !is_logged {
                all.push(Victory { leader, term: None, event, is_exact: false, follows_unlisted: false });
            }
            informed.extend(all.last().map(|it| (it.event, *node)));
            continue;
        }
        if let Some(named) = now.term.zip(now.leader)
            && trace.format.is_known_system()
            && *what != EventKind::Start
            && now.term < highest
            && !seen.contains(&named)
        {
            let later = all.iter_mut().rev().take_while(|it| it.term > now.term && history.is_near(it.event, event));
            later.last().into_iter().for_each(|it| it.follows_unlisted = true);
        }
        let Some(leader) = claims.then_some(*node).or(now.leader.filter(is_reliable)) else { continue };
        let is_new = match now.term {
            Some(term) => seen.insert((term, leader)),
            None if claims => !led,
            None => all.last().is_none_or(|last| last.leader != leader),
        };
        if is_new {
            highest = highest.max(now.term);
            let is_exact = claims && *what != EventKind::Note(Note::Announced);
            all.push(Victory { leader, term: now.term, event, is_exact, follows_unlisted: false });
        }
    }
    all
}
