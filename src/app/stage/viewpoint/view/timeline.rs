//! The list of steps and the timeline in the [view of one node](crate::app::stage::viewpoint). They have only that
//! node's events and elections, and only those since it last stopped.

use crate::app::common::view::rpc::MessageNamer;
use crate::app::stage::steps::view::list::{ListedStep, STEPS_MAX};
use crate::app::stage::steps::view::names::step_name;
use crate::app::stage::timeline::view::leader_timeline::LeaderTimeline;
use crate::app::stage::viewpoint::view::observations::{Observation, Observations};
use crate::explain::change;
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{Mark, MarkKind};

/// The node's latest events, oldest first.
pub fn own_steps(session: &Session, observations: &Observations) -> Vec<ListedStep> {
    let namer = MessageNamer::without_history(session);
    let first_index = observations.events().len().saturating_sub(STEPS_MAX).max(observations.forgotten_count());
    // One node cannot know whether an entry was committed before, so each commit counts as the first.
    let to_listed_step = |observation: &Observation| ListedStep {
        position: observation.step,
        name: observation.with_trace(session, observations.node, |trace| {
            step_name(session, &namer, trace, /* facts */ None, |events| change(events, /* is_commit */ true))
        }),
    };
    observations.events().iter().skip(first_index).map(to_listed_step).collect()
}

/// The node's candidacies and periods of leadership up to the present. Safety violations (`Broken`) are omitted,
/// because no single node observes them.
pub fn own_leadership(session: &Session, node: ReplicaId) -> LeaderTimeline {
    let is_observed_by_node =
        |mark: &&Mark| mark.replica == node && mark.step <= session.position() && mark.what != MarkKind::Broken;
    let mut marks: Vec<_> = session.marks().iter().filter(is_observed_by_node).copied().collect();
    marks.drain(..marks.iter().rposition(|mark| mark.what == MarkKind::Stopped).unwrap_or(0));
    let (now_us, timeout_us) = (session.playhead_us(), session.base().protocol.longest_timeout_us());
    LeaderTimeline { known_us: now_us, ..LeaderTimeline::of_marks(session, &marks, now_us) }
        .fitted(timeout_us, now_us.saturating_add(timeout_us))
}
