//! Keeps the part of a cluster's state that milestones depend on. Copying the whole cluster for each event would be
//! much slower.

use super::kinds::LogEntry;
use super::open_writes::{OpenWrite, open_writes};
use crate::explain::durability::committed_end;
use crate::explain::{Campaign, is_same_entry, stored_log};
use crate::raft::{
    AnyNote, Log, ReadWait, Replica, ReplicaId, ReplicaSet, RoleKind, Status, Traffic, Verdict, Voters, Votes,
};
use crate::sim::{Sim, SubmittedRead, TraceEvent, TraceEventKind};
use std::sync::Arc;

fn winnable_campaign(status: Status, tally: Votes) -> Option<Campaign> {
    let can_win = tally.voters.is_majority(tally.voters.all().without(tally.refused));
    Campaign::in_role(status.role, status.epoch).filter(|_| can_win)
}

/// Whether one of a candidate's requests or an answer to it is in flight, or may be waiting for a slow disk.
fn awaits_votes(sim: &Sim, candidate: ReplicaId) -> bool {
    let is_in_flight = sim.flights().any(|(key, flight)| {
        let summary = flight.message.summary();
        let asker = if summary.verdict == Verdict::Request { key.from } else { key.to };
        asker == candidate && summary.traffic() == Traffic::Votes
    });
    is_in_flight || sim.ids().any(|id| sim.has_unfinished_work(id))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ReadState {
    pub request: SubmittedRead,
    /// The node that holds it up, and what that node waits for.
    pub wait: Option<(ReplicaId, ReadWait)>,
}

fn read_states(sim: &Sim) -> Vec<ReadState> {
    let state_of = |&request: &SubmittedRead| ReadState {
        request,
        wait: if request.response.is_none() { sim.read_wait(request) } else { None },
    };
    sim.reads().iter().map(state_of).collect()
}

#[derive(Clone, Debug)]
pub(super) struct NodeState {
    pub id: ReplicaId,
    pub is_running: bool,
    pub status: Status,
    /// Observations share it for as long as it does not change.
    pub log: Arc<Log>,
    /// The node knows that the entries before this offset are committed.
    pub known_commit_end: u64,
    pub snapshot_end: u64,
    pub voters: Voters,
    pub learners: ReplicaSet,
    /// Its election or pre-vote, if it can still win that as far as it knows.
    pub campaign: Option<Campaign>,
    /// The voters that have rejected it.
    pub rejecters: ReplicaSet,
    /// Whether a request or a vote of that campaign may still arrive.
    pub awaits_votes: bool,
    pub transfer_target: Option<ReplicaId>,
}

impl NodeState {
    fn of(sim: &Sim, id: ReplicaId, previous_log: Option<&Arc<Log>>) -> Option<Self> {
        let (status, log, replica) = (sim.status(id)?, stored_log(sim, id)?, sim.replica(id));
        let is_unchanged = |previous: &&Arc<Log>| previous.start() == log.start() && previous.last() == log.last();
        let tally = replica.map(Replica::votes).unwrap_or_default();
        let campaign = winnable_campaign(status, tally).filter(|_| replica.is_some());
        // A KRaft node forgets its high watermark when its role changes, but its state machine keeps what it has applied.
        let applied_end = replica.map_or(0, |replica| replica.listener().next_offset());
        Some(Self {
            id,
            is_running: replica.is_some(),
            status,
            log: previous_log.filter(is_unchanged).map_or_else(|| Arc::new(log.clone()), Arc::clone),
            known_commit_end: status.committed.unwrap_or(0).max(applied_end),
            snapshot_end: sim.latest_snapshot(id).map_or(0, |(end, _)| end.end_offset),
            voters: tally.voters,
            learners: replica.map(|replica| replica.learners()).unwrap_or_default(),
            campaign,
            rejecters: tally.refused,
            awaits_votes: campaign.is_some() && awaits_votes(sim, id),
            transfer_target: replica.and_then(|replica| replica.transfer_target()),
        })
    }

    /// The term that it leads, if any.
    pub fn led_term(&self) -> Option<u32> {
        (self.is_running && self.status.role == RoleKind::Leader).then_some(self.status.epoch)
    }

    pub fn holds(&self, write: &LogEntry) -> bool {
        self.log.get(write.offset).is_some_and(|entry| is_same_entry(entry, write.entry))
    }
}

/// A cluster between two events.
#[derive(Clone, Debug)]
pub(crate) struct Observation {
    pub(super) nodes: Vec<NodeState>,
    pub(super) committed_end: u64,
    pub(super) open_writes: Arc<[OpenWrite]>,
    pub(super) reads: Vec<ReadState>,
    pub(super) violation_count: usize,
}

/// One event, with the cluster before and after it.
pub(super) struct Event<'a> {
    pub before: &'a Observation,
    pub after: &'a Observation,
    /// The whole cluster after the event.
    pub sim: &'a Sim,
    pub trace: &'a [TraceEvent],
}

impl Event<'_> {
    /// The state of each node before and after the event. A node that has just been added is left out.
    pub fn nodes(&self) -> impl Iterator<Item = (&NodeState, &NodeState)> {
        self.before.nodes.iter().zip(&self.after.nodes)
    }

    pub fn notes_of(&self, node: ReplicaId) -> impl Iterator<Item = AnyNote> {
        self.trace.iter().filter_map(move |event| match event.kind {
            TraceEventKind::Note(note) if event.replica == node => Some(note),
            _ => None,
        })
    }
}

impl Observation {
    pub fn of(sim: &Sim) -> Self {
        Self::new(sim, None)
    }

    /// Reuses what has not changed since `previous`.
    pub(super) fn new(sim: &Sim, previous: Option<&Self>) -> Self {
        let previous_log = |id: ReplicaId| Some(&previous?.nodes.get(id.index())?.log);
        let nodes: Vec<_> = sim.ids().filter_map(|id| NodeState::of(sim, id, previous_log(id))).collect();
        let committed_end = committed_end(sim);
        let has_same_writes = |previous: &&Self| {
            // A write is not doomed while its client may retry it.
            let may_depend_on_client = !previous.open_writes.is_empty() && !sim.clients().is_empty();
            previous.committed_end == committed_end
                && !may_depend_on_client
                && nodes.iter().all(|node| previous_log(node.id).is_some_and(|log| Arc::ptr_eq(log, &node.log)))
        };
        let open_writes = match previous.filter(has_same_writes) {
            Some(previous) => Arc::clone(&previous.open_writes),
            None => open_writes(sim).into(),
        };
        let reads = read_states(sim);
        Self { nodes, committed_end, open_writes, reads, violation_count: sim.violations().len() }
    }

    pub(super) fn holders(&self, write: &LogEntry) -> ReplicaSet {
        self.nodes.iter().filter(|node| node.holds(write)).map(|node| node.id).collect()
    }
}
