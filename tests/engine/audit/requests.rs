//! The list of open requests has exactly those that the nodes' logs, their timers and the run's history show.

use super::facts::{id, is_same, leaders, log, may_defer_change, status};
use super::report::Report;
use super::results::write_name;
use raftwerk::executor::NEVER;
use raftwerk::internal::requests::{Request, open_requests};
use raftwerk::raft::{Family, Payload, ReplicaSet, Timer, TimerKind};
use raftwerk::session::Session;
use raftwerk::sim::{Command, Sim, TraceEventKind};
use std::collections::BTreeSet;

const KINDS: [&str; 4] = ["an open write", "an open read", "an open membership change", "an open transfer"];

/// A kind of request, its node, and the offset of a write or the ticket of a read.
type Open = (&'static str, u8, u64);

/// Follows a run to learn which reads have died with their nodes.
#[derive(Default)]
pub struct Requests {
    dead_tickets: BTreeSet<u32>,
}

fn is_armed(sim: &Sim, node: u8, kind: TimerKind) -> bool {
    sim.timers(id(node)).is_some_and(|(timers, _)| timers.get(Timer::new(kind)).at_us != NEVER)
}

/// The voters, the old voters and the learners.
fn members(payload: Payload) -> Option<[ReplicaSet; 3]> {
    match payload {
        Payload::Members { voters, old, learners } => Some([voters, old, learners]),
        Payload::Voters { members, .. } => Some([members, ReplicaSet::default(), ReplicaSet::default()]),
        _ => None,
    }
}

fn at_leader(session: &Session, leader: u8) -> Vec<Open> {
    let (sim, log) = (session.sim(), log(session.sim(), leader));
    let known_end = status(sim, leader).and_then(|status| status.committed).unwrap_or(0);
    let entries = (known_end..log.end_offset()).filter_map(|offset| Some((offset, log.get(offset)?)));
    let uncommitted: Vec<_> =
        entries.filter(|&(offset, entry)| !is_same(sim.ever_committed(offset), Some(entry))).collect();
    let writes = uncommitted.iter().filter(|&&(_, entry)| write_name(entry).is_some());
    let mut open: Vec<Open> = writes.map(|&(offset, _)| (KINDS[0], leader, offset)).collect();

    let configuration = uncommitted.iter().rev().find_map(|&(offset, entry)| Some((offset, members(entry.payload)?)));
    let changes_members = configuration.is_some_and(|(offset, new)| {
        let initial =
            [sim.settings().protocol.voters(sim.replicas()).all(), ReplicaSet::default(), ReplicaSet::default()];
        new != (0..offset).rev().find_map(|earlier| members(sim.ever_committed(earlier)?.payload)).unwrap_or(initial)
    });
    // A KRaft leader has the same timer for any change, but only an addition waits before its record is appended.
    let has_record =
        (known_end..log.end_offset()).any(|offset| log.get(offset).and_then(|entry| members(entry.payload)).is_some());
    let awaits_new_voter = is_armed(sim, leader, TimerKind::VoterChange) && !has_record;
    if changes_members || awaits_new_voter || is_armed(sim, leader, TimerKind::CatchUp) {
        open.push((KINDS[2], leader, 0));
    }
    open.extend(is_armed(sim, leader, TimerKind::Transfer).then_some((KINDS[3], leader, 0)));
    open
}

impl Requests {
    /// Call this after each step.
    pub fn audit(&mut self, session: &Session, report: &mut Report) {
        let sim = session.sim();
        let is_reset = |node| {
            sim.replica(node).is_none()
                || sim.last_step().iter().any(
                    |event| matches!(event.kind, TraceEventKind::Command(Command::Edit { replica, .. }) if replica == node),
                )
        };
        self.dead_tickets.extend(sim.reads().iter().filter(|read| is_reset(read.node)).map(|read| read.ticket));
        // KRaft serves no reads.
        let serves_reads = sim.settings().protocol.family() == Family::Classic;
        let reads = sim
            .reads()
            .iter()
            .filter(|read| serves_reads && read.response.is_none() && !self.dead_tickets.contains(&read.ticket));
        let mut expected: BTreeSet<Open> = reads.map(|read| (KINDS[1], read.node.0 + 1, read.ticket.into())).collect();
        expected.extend(leaders(sim).into_iter().flat_map(|leader| at_leader(session, leader)));

        let listed = open_requests(sim).into_iter().map(|open| match open.request {
            Request::Write(write) => (KINDS[0], open.node.0 + 1, write.offset),
            Request::Read(read) => (KINDS[1], open.node.0 + 1, read.ticket.into()),
            Request::Membership { .. } => (KINDS[2], open.node.0 + 1, 0),
            Request::Transfer { .. } => (KINDS[3], open.node.0 + 1, 0),
        });
        let listed: BTreeSet<Open> = listed.collect();
        listed.iter().for_each(|open| report.reach(open.0, || format!("{open:?}")));
        // A paused or busy node has not accepted a read that is still in its queue.
        let is_queued = |&(kind, node, _): &Open| {
            kind == KINDS[1] && (sim.is_paused(id(node)) || sim.has_unfinished_work(id(node)) || session.is_open())
        };
        for open in expected.difference(&listed).filter(|open| !is_queued(open)) {
            report.fault(session, format!("not listed: {}", open.0), || format!("{open:?}"));
        }
        let is_deferred = |&(kind, node, _): &Open| kind == KINDS[2] && may_defer_change(session, node);
        for open in listed.difference(&expected).filter(|open| !is_deferred(open)) {
            report.fault(session, format!("wrongly listed: {}", open.0), || format!("{open:?}"));
        }
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    KINDS.into_iter().map(str::to_owned)
}
