//! Finds signs that a cluster was without a leader, beyond the election table: a node never starts an election, or
//! keeps rejecting a candidate. The report shows each as a [`Hint`].

use crate::activity::Activity;
use crate::calls::Calls;
use crate::elections::listed_elections;
use crate::format::Format;
use crate::import::Trace;
use crate::violation::{Hint, Stall};
use raftwerk_engine::raft::ReplicaId;

/// How long a node must be idle for a hint. It exceeds a generous election timeout of 3 s, but not the 5 s or so that
/// the tests of the MIT Raft lab wait for a leader.
pub(crate) const IDLE_MIN_US: u64 = 3_200_000;

/// The nodes of a complete [recording](crate#terms) whose election timer should have expired long before its
/// end.
pub(crate) fn idle_node_hints(trace: &Trace, calls: &Calls, activities: &[Activity]) -> Vec<Hint> {
    let events = &trace.events;
    let hint = |(node, activity): (ReplicaId, &Activity)| {
        // The test stops all nodes when it ends, which does not count as a crash.
        let is_running = activity.stopped.is_none_or(|stop_event| calls.is_teardown(events, stop_event));
        let reset_event = activity.timer_reset.filter(|_| is_running && !activity.is_leading)?;
        let idle_us = calls.until_end_us(events, reset_event);
        let stall = Stall::NoElection { idle_us };
        (idle_us >= IDLE_MIN_US).then_some(Hint { node, events: [reset_event, events.len() - 1], stall })
    };
    let hints: Vec<_> = (0..).map(ReplicaId).zip(activities).filter_map(hint).collect();
    // If only a minority is idle and the others had a leader recently, the idle nodes did not cause the failure.
    let is_minority = !hints.is_empty() && 2 * hints.len() < activities.len();
    // If the log ends without a leader, the last row of the election table has the event at which it was lost.
    let outage_start =
        || listed_elections(trace, calls).pop().filter(|election| election.leader.is_none())?.cause_event;
    let has_recent_leader =
        || outage_start().is_none_or(|start_event| calls.until_end_us(events, start_event) < IDLE_MIN_US / 2);
    if is_minority && has_recent_leader() { Vec::new() } else { hints }
}

/// For each etcd or Kafka server without a leader, the candidate that it keeps rejecting. The rejections of
/// hashicorp/raft are counted by [`problem_reports`](crate::problem_reports).
pub(crate) fn rejected_candidate_hints(format: Format, activities: &[Activity]) -> Vec<Hint> {
    let hint = |(node, activity): (ReplicaId, &Activity)| {
        let (candidate, rejections) =
            activity.rejected_candidate().filter(|_| matches!(format, Format::Etcd | Format::Kafka))?;
        Some(Hint {
            node,
            events: rejections.events,
            stall: Stall::RejectedCandidate { candidate, count: rejections.count },
        })
    };
    (0..).map(ReplicaId).zip(activities).filter_map(hint).collect()
}
