//! Finds what has become of reads, which requests a client has retried, and which of them are committed twice.

use super::entries::{committed_entries, is_committed, requests};
use super::kinds::{LogEntry, Milestone, Read, ReadBasis, Retry};
use super::observation::{Event, ReadState};
use crate::explain::committed_entry;
use crate::raft::{ClientResponse, Payload, ReadWait, ReplicaId};
use crate::sim::{
    AppendedAt, ClientNote, ClientRequest, Property, Sim, TraceEvent, TraceEventKind, Writes, client_number,
};

/// How far back the log is searched for the first entry of a repeated increment.
const DUPLICATE_DISTANCE_MAX: u64 = 100;

fn holds_lease(sim: &Sim, node: ReplicaId) -> bool {
    let lease_end_us = sim.replica(node).and_then(|replica| replica.lease_end_us(&sim.settings().protocol));
    lease_end_us.is_some_and(|end_us| end_us > sim.clock(node).local_us(sim.now_us()))
}

/// `old_wait` is what the read was waiting for before the event.
fn read_result(event: &Event<'_>, old_wait: Option<(ReplicaId, ReadWait)>, new: ReadState) -> Option<Milestone> {
    let request = new.request;
    // A leader that is deposed also stops waiting.
    let confirmed_leader = match old_wait {
        Some((leader, ReadWait::Confirmation)) => event.after.nodes[leader.index()].led_term().map(|_| leader),
        _ => None,
    };
    match request.response {
        Some(ClientResponse::Done { value, .. }) => {
            let mut new_violations = event.sim.violations().iter().skip(event.before.violation_count);
            let is_stale = new_violations.any(|violation| {
                violation.property == Property::LinearizableReads && violation.replica == request.node
            });
            let basis = match old_wait {
                Some((_, ReadWait::Confirmation)) => ReadBasis::Confirmation,
                Some((_, ReadWait::ReadIndex)) => ReadBasis::ReadIndex,
                None if holds_lease(event.sim, request.node) => ReadBasis::Lease,
                None => ReadBasis::OwnState,
                _ => ReadBasis::Other,
            };
            Some(Milestone::ReadAnswered { request, value, basis, is_stale })
        }
        Some(ClientResponse::NotLeader { .. } | ClientResponse::Transferring { .. }) => {
            Some(Milestone::ReadRefused { request })
        }
        Some(_) => None,
        None => {
            let (held_by, wait) = new.wait?;
            if let Some(leader) = confirmed_leader {
                return Some(Milestone::ReadConfirmed { read: Read { request, held_by: leader } });
            }
            // A follower goes back to waiting for its read index while the leader's response is on its way.
            let has_advanced = old_wait.is_none_or(|(_, old_wait)| wait > old_wait);
            has_advanced.then_some(Milestone::ReadWaits { read: Read { request, held_by }, wait })
        }
    }
}

fn retry(sim: &Sim, event: &TraceEvent) -> Option<Milestone> {
    let TraceEventKind::Client(ClientNote::Asked { number, attempt: 1.., to }) = event.kind else { return None };
    let client = client_number(event.replica)?;
    let request = sim.clients().get(usize::from(client))?.requests().find(|request| request.number == number)?;
    let &ClientRequest { operation, key, value, is_doubtful: is_in_doubt, .. } = request;
    Some(Milestone::Retried(Retry { client, number, to, operation, key, value, is_in_doubt }))
}

/// The result of committing a write, if an earlier entry for the same request is committed too.
fn duplicate(sim: &Sim, write: LogEntry) -> Option<Milestone> {
    let is_committed_earlier = |place: &AppendedAt| place.offset < write.offset && is_committed(sim, place);
    let has_earlier_copy = || {
        (write.offset.saturating_sub(DUPLICATE_DISTANCE_MAX)..write.offset)
            .any(|offset| committed_entry(sim, offset).is_some_and(|entry| entry.payload == write.entry.payload))
    };
    match write.entry.payload {
        Payload::Set { .. } => {
            let is_this_entry = |place: &AppendedAt| place.offset == write.offset && place.epoch == write.entry.epoch;
            let request = requests(sim).find(|request| request.appended_at.iter().any(is_this_entry))?;
            request.appended_at.iter().any(is_committed_earlier).then_some(Milestone::AppliedTwice { write })
        }
        // Without a session, the entries of two clients can look alike.
        Payload::Add { session: 0, number, .. } => {
            let mut counters = sim.clients().iter().filter(|client| client.options().writes == Writes::Add);
            let is_from_one_client =
                counters.next()?.requests().any(|request| request.number == number) && counters.next().is_none();
            (is_from_one_client && has_earlier_copy()).then_some(Milestone::AppliedTwice { write })
        }
        // If a changed rule applies it again, that is a safety violation.
        Payload::Add { .. } => (sim.settings().protocol.changes().is_empty() && has_earlier_copy())
            .then_some(Milestone::DuplicateSkipped { write }),
        _ => None,
    }
}

pub(super) fn detect(event: &Event<'_>, milestones: &mut Vec<Milestone>) {
    let new_commits = committed_entries(event.sim, event.before.committed_end..event.after.committed_end);
    milestones.extend(new_commits.filter_map(|write| duplicate(event.sim, write)));
    for &new in &event.after.reads {
        let old = event.before.reads.iter().find(|old| old.request.ticket == new.request.ticket);
        if old != Some(&new) {
            milestones.extend(read_result(event, old.and_then(|old| old.wait), new));
        }
    }
    milestones.extend(event.trace.iter().filter_map(|trace_event| retry(event.sim, trace_event)));
}
