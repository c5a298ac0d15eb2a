//! Finds signs that a cluster was without a leader, beyond the election table: a node never starts an election, keeps
//! rejecting a candidate, or campaigns while the leader logs nothing. The report shows each as a [`Hint`].

use crate::activity::Activity;
use crate::calls::Calls;
use crate::elections::listed_elections;
use crate::format::Format;
use crate::import::Trace;
use crate::violation::{Hint, Stall};
use raftwerk_engine::raft::{ReplicaId, RoleKind};
use std::collections::BTreeMap;

/// How long a node must be idle for a hint. It exceeds a generous election timeout of 3 s, but not the 5 s or so that
/// the tests of the MIT Raft lab wait for a leader.
const IDLE_MIN_US: u64 = 3_200_000;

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

/// For each leader, the longest time for which another node kept campaigning during one gap in the leader's log. If a
/// frozen leader resumes before it can be replaced, that outage has no election, and therefore no row in the table.
pub(crate) fn unheard_leader_hints(trace: &Trace, calls: &Calls) -> Vec<Hint> {
    let events = &trace.events;
    let elections = if trace.format.is_known_system() { listed_elections(trace, calls) } else { Vec::new() };
    // The first and the last campaign, by leader, gap and candidate.
    let mut campaigns = BTreeMap::new();
    for (index, election) in elections.iter().enumerate() {
        let Some(leader) = election.leader else { continue };
        let next_outage = elections.get(index + 1).map(|next| next.cause_event.unwrap_or(next.event));
        let end = election.unknown_from.or(next_outage).unwrap_or(events.len());
        for (position, event) in events[..end].iter().enumerate().skip(election.event) {
            if matches!(event.now.role, Some(RoleKind::Prospective | RoleKind::Candidate))
                && let Some(gap_start_us) = trace.silences.gap_start_us(leader, event.at_us)
            {
                let [_, last] = campaigns.entry((leader, gap_start_us, event.node)).or_insert([position; 2]);
                *last = position;
            }
        }
    }
    let length_us = |[first, last]: [usize; 2]| events[last].at_us.saturating_sub(events[first].at_us);
    let mut hints_by_leader = BTreeMap::<ReplicaId, Hint>::new();
    for ((leader, _, candidate), events) in campaigns.into_iter().filter(|&(_, span)| length_us(span) >= IDLE_MIN_US) {
        if hints_by_leader.get(&leader).is_none_or(|longest| length_us(longest.events) < length_us(events)) {
            hints_by_leader.insert(leader, Hint { node: leader, events, stall: Stall::UnheardLeader { candidate } });
        }
    }
    hints_by_leader.into_values().collect()
}
