//! Explains the end of a log whose servers keep reporting that they have no leader, but start no election. The result
//! is the last row of the [election table](super).

use super::cause::Explanation;
use super::election::{Cause, Interval};
use super::signs::ElectionEvidence;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::trace::activity::{Activity, activities};
use crate::trace::calls::Calls;
use crate::trace::import::Trace;
use crate::trace::line::{EventKind, Note};

/// The explanation, and the longest time without a leader on one server. `None` if the cluster may have a leader.
pub(super) fn explain(trace: &Trace, signs: &ElectionEvidence) -> Option<(Explanation, Interval)> {
    let all = trace.format.is_known_system().then(|| activities(trace, &Calls::default()))?;
    let nodes = || (0..).map(ReplicaId).zip(&all).filter(|(_, it)| it.has_lines);
    // A single line is part of any election or start.
    let wait = |it: &Activity| it.leaderless.filter(|it| it.count > 1 && it.events[0] >= signs.start);
    let waiting: ReplicaSet = nodes().filter(|(_, it)| wait(it).is_some()).map(|(node, _)| node).collect();
    let is_unanimous = nodes().all(|(node, it)| waiting.contains(node) || it.stopped.is_some());
    let is_blocking = waiting.intersection(signs.electorate.voters).len() as usize >= signs.electorate.blocking;
    let [from, to] =
        nodes().filter_map(|(_, it)| Some(wait(it)?.events)).min().filter(|_| is_unanimous || is_blocking)?;
    let cause = |node: ReplicaId| match all[node.index()].aborted.map(|event| &trace.events[event].what) {
        Some(&EventKind::Note(Note::ElectionAborted { has_peers })) => Some(Cause::ElectionAborted { node, has_peers }),
        _ => Some(Cause::RejectedCandidate(all[node.index()].rejected_candidate()?.0)),
    };
    let fallback = if signs.has_startup && signs.leader.is_none() { Cause::Startup } else { Cause::Unknown };
    let explanation = Explanation {
        event: trace.events.len() - 1,
        cause: waiting.iter().find_map(cause).unwrap_or(fallback),
        first_sign: Some(from),
        is_voluntary: false,
        detection: Some(from),
        missing_quorum: None,
    };
    Some((explanation, Interval { from, to }))
}
