//! The timeline of one node: its own events under its own numbers, and its own elections, since it last stopped.

use crate::app::common::view::rpc::Namer;
use crate::app::stage::timeline::view::events::TimelineEvent;
use crate::app::stage::timeline::view::names::short_name;
use crate::app::stage::timeline::view::reigns::LeaderTimeline;
use crate::app::stage::viewpoint::view::observations::{Observation, Observations};
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{Mark, MarkKind, StepTrace};

/// How many of the latest events are listed.
const EVENTS_MAX: usize = 30;

pub fn own_events(session: &Session, seen: &Observations) -> Vec<TimelineEvent> {
    let latest = (1..).zip(seen.events()).skip(seen.events().len().saturating_sub(EVENTS_MAX).max(seen.forgotten()));
    let event = |(number, it): (u64, &Observation)| TimelineEvent {
        step: it.step,
        number,
        at_us: it.at_us,
        name: short_name(session, &Namer::without_history(session), it.change, StepTrace::new(&it.lines, &[])),
        subject: None,
    };
    latest.map(event).collect()
}

pub fn own_leadership(session: &Session, node: ReplicaId) -> LeaderTimeline {
    let is_own =
        |mark: &&Mark| mark.replica == node && mark.step <= session.position() && mark.what != MarkKind::Broken;
    let mut marks: Vec<_> = session.marks().iter().filter(is_own).copied().collect();
    marks.drain(..marks.iter().rposition(|mark| mark.what == MarkKind::Stopped).unwrap_or(0));
    let (now_us, timeout_us) = (session.playhead_us(), session.base().protocol.longest_timeout_us());
    LeaderTimeline { known_us: now_us, ..LeaderTimeline::of_marks(session, &marks, now_us) }
        .fitted(timeout_us, now_us.saturating_add(timeout_us))
}
