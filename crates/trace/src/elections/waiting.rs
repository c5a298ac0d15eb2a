//! Explains the end of a log whose servers keep reporting that they have no leader, but start no election. The result
//! is the last row of the [election table](super).

use super::cause::Explanation;
use super::election::{Cause, Interval, Standing};
use super::evidence::ElectionEvidence;
use super::trace_index::TraceIndex;
use crate::activity::{Activity, activities};
use crate::calls::Calls;
use crate::import::Trace;
use crate::line::{EventKind, Note};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet};

/// Returns the explanation, the leaderless period of the server that began to wait first, and the standing.
/// `evidence` covers the end of the log. The result is `None` if the cluster may have a leader.
pub(super) fn explain(
    trace: &Trace,
    trace_index: &TraceIndex<'_>,
    evidence: &ElectionEvidence,
) -> Option<(Explanation, Interval, Standing)> {
    let node_activities = trace.format.is_known_system().then(|| activities(trace, &Calls::default()))?;
    let nodes_with_lines = || {
        let nodes = (0..).map(ReplicaId).zip(&node_activities);
        nodes.filter(|&(node, activity)| activity.has_lines && !evidence.removed_nodes.contains(node))
    };
    // A node's repeated reports that it has no leader. A single report is normal in any election or start.
    let leaderless_reports = |activity: &Activity| {
        activity.leaderless.filter(|repetitions| repetitions.count > 1 && repetitions.events[0] >= evidence.start)
    };
    let waiting_nodes: ReplicaSet = nodes_with_lines()
        .filter(|(_, activity)| leaderless_reports(activity).is_some())
        .map(|(node, _)| node)
        .collect();
    let [first_report, last_report] =
        nodes_with_lines().filter_map(|(_, activity)| Some(leaderless_reports(activity)?.events)).min()?;
    // There may be no leader if all servers that are still heard from wait, or so many voters that the others are no
    // majority.
    let are_all_waiting = nodes_with_lines().all(|(node, activity)| {
        waiting_nodes.contains(node) || activity.stopped.is_some() || !trace_index.is_heard_to_end(node, first_report)
    });
    let blocks_majority =
        waiting_nodes.intersection(evidence.electorate.voters).len() as usize >= evidence.electorate.blocking_size;
    if !are_all_waiting && !blocks_majority {
        return None;
    }
    let cause_at_node = |node: ReplicaId| match node_activities[node.index()]
        .aborted
        .map(|event| &trace.events[event].what)
    {
        Some(&EventKind::Note(Note::ElectionAborted { has_peers })) => Some(Cause::ElectionAborted { node, has_peers }),
        _ => node_activities[node.index()].rejected_candidate().map(|(id, _)| Cause::RejectedCandidate(id)),
    };
    let fallback_cause =
        if evidence.has_startup && evidence.leader.is_none() { Cause::Startup } else { Cause::Unknown };
    let explanation = Explanation {
        event: trace.events.len() - 1,
        cause: waiting_nodes.iter().find_map(cause_at_node).unwrap_or(fallback_cause),
        first_sign: Some(first_report),
        is_voluntary: false,
        detection: Some(first_report),
        missing_quorum: None,
    };
    let periods = || waiting_nodes.iter().filter_map(|node| Some(node_activities[node.index()].leaderless?.events));
    let wait_together = periods().map(|[first, _]| first).max() < periods().map(|[_, last]| last).min();
    // A quiet follower may have found a leader between its reports.
    let is_proven = blocks_majority && wait_together && trace_index.followers_log_leaders;
    let standing = if is_proven { Standing::Established } else { Standing::open() };
    Some((explanation, Interval { from: first_report, to: last_report }, standing))
}
