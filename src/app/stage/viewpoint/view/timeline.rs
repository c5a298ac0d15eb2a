//! The list of steps and the timeline in the [view of one node](crate::app::stage::viewpoint). They have only that
//! node's events and elections, and only those since it last stopped.

use crate::app::stage::steps::view::list::{ListedStep, STEPS_MAX};
use crate::app::stage::steps::view::names::{StepContents, joined, step_names};
use crate::app::stage::timeline::view::leader_timeline::LeaderTimeline;
use crate::app::stage::viewpoint::view::observations::{Observation, Observations};
use crate::milestone::{Entries, LogEntry, Milestone, merge};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::rpc::MessageNamer;
use crate::session::Session;
use crate::sim::{Mark, MarkKind};

/// What a node can tell of a result of one of its own events. It does not know what the other logs hold, whether an
/// entry comes from a retry, or whether another node has committed an entry before.
fn as_seen_by(node: ReplicaId, result: Milestone) -> Option<Milestone> {
    let plain =
        |entries: &Entries| -> Entries { entries.iter().map(|&entry| LogEntry { is_retry: false, ..entry }).collect() };
    let is_own = |nodes: ReplicaSet| nodes.contains(node);
    match result {
        Milestone::LogChanged { nodes, deleted, appended } if is_own(nodes) => {
            Some(Milestone::LogChanged { nodes, deleted: plain(&deleted), appended: plain(&appended) })
        }
        Milestone::Committed { entries, .. } | Milestone::CommitLearned { writes: entries, .. } => {
            let writes: Entries = plain(&entries).iter().copied().filter(LogEntry::is_write).collect();
            let nodes = ReplicaSet::only(node);
            (!writes.is_empty()).then_some(Milestone::CommitLearned { nodes, writes, informed: nodes })
        }
        Milestone::Defeated { nodes, .. } | Milestone::SnapshotTaken { nodes, .. } if is_own(nodes) => Some(result),
        Milestone::PreVoteWon { .. }
        | Milestone::Won { .. }
        | Milestone::SteppedDown { .. }
        | Milestone::ConfigurationInEffect { .. }
        | Milestone::Refused { .. }
        | Milestone::SnapshotSent { .. }
        | Milestone::SnapshotInstalled { .. } => Some(result),
        _ => None,
    }
}

/// The node's latest events, oldest first.
pub fn own_steps(session: &Session, observations: &Observations) -> Vec<ListedStep> {
    let namer = MessageNamer::without_history(session);
    let first_index = observations.events().len().saturating_sub(STEPS_MAX).max(observations.forgotten_count());
    let to_listed_step = |observation: &Observation| ListedStep {
        position: observation.step,
        name: observation.with_trace(session, observations.node, |trace| {
            let results = session.milestones_at(observation.step).into_iter();
            let results = merge(results.filter_map(|result| as_seen_by(observations.node, result)).collect());
            joined(step_names(session, &namer, trace, &StepContents { results, ..StepContents::default() }))
        }),
    };
    observations.events().iter().skip(first_index).map(to_listed_step).collect()
}

/// The node's candidacies and periods of leadership up to the present. Safety violations (`Broken`) are omitted,
/// because no single node observes them.
pub fn own_leadership(session: &Session, node: ReplicaId) -> LeaderTimeline {
    let is_observed_by_node =
        |mark: &&Mark| mark.replica == node && mark.step <= session.position() && mark.kind != MarkKind::Violation;
    let mut marks: Vec<_> = session.marks().iter().filter(is_observed_by_node).copied().collect();
    marks.drain(..marks.iter().rposition(|mark| mark.kind == MarkKind::Stopped).unwrap_or(0));
    let (now_us, timeout_us) = (session.playhead_us(), session.base().protocol.longest_timeout_us());
    LeaderTimeline { known_us: now_us, ..LeaderTimeline::of_marks(session, &marks, now_us) }
        .fitted(timeout_us, now_us.saturating_add(timeout_us))
}
