//! Collects the events of one node since the start of a run, for the [view that shows only what it
//! knows](crate::app::stage::viewpoint). The session's own traces do not suffice, because how far back they reach
//! depends on the other nodes.

use crate::app::common::view::observation::{is_event_of, observed_trace};
use crate::raft::{AnyKind, MessageSummary, ReplicaId};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, Placed, TraceEvent, TraceEventKind};

/// An event of the node.
#[derive(Clone, Debug)]
pub struct Observation {
    /// The position of the run after it. It counts the events of all nodes, so it is never shown.
    pub step: u64,
    pub at_us: u64,
    /// The sender and the content of the message that arrived.
    pub received_message: Option<(ReplicaId, MessageSummary<AnyKind>)>,
    /// Whether the node stops in it, and so forgets the earlier events.
    is_stop: bool,
}

#[derive(Clone, Debug)]
pub struct Observations {
    pub node: ReplicaId,
    /// The run and the actions from which `events` were read.
    base_run: Run,
    actions: Vec<Placed>,
    steps_read: u64,
    events: Vec<Observation>,
}

impl Observations {
    pub fn new(session: &Session, node: ReplicaId) -> Self {
        let mut observations =
            Self { node, base_run: session.base().clone(), actions: Vec::new(), steps_read: 0, events: Vec::new() };
        observations.catch_up(session, node);
        observations
    }

    /// Catches up with a session, and replays only the steps that are new.
    pub fn catch_up(&mut self, session: &Session, node: ReplicaId) {
        if node != self.node || *session.base() != self.base_run {
            return *self = Self::new(session, node);
        }
        // The recorded events stay valid up to the first action that differs, as after an undo or in another branch.
        let shared_count = self
            .actions
            .iter()
            .zip(session.commands())
            .take_while(|(old_action, new_action)| old_action == new_action)
            .count();
        let differing_actions = [self.actions.get(shared_count), session.commands().get(shared_count)];
        let differing_steps = differing_actions.into_iter().flatten().map(|action| action.step);
        let valid_until = differing_steps.fold(self.steps_read.min(session.position()), u64::min);
        self.events.truncate(self.events.partition_point(|event| event.step <= valid_until));
        if valid_until < session.position() {
            session.visit_traces(valid_until + 1, session.position(), &mut |step, trace| {
                self.events.extend(observation(step, trace, node));
            });
        }
        (self.steps_read, self.actions) = (session.position(), session.commands().to_vec());
    }

    /// Oldest first.
    pub fn events(&self) -> &[Observation] {
        &self.events
    }

    /// The number of events that preceded the node's last stop.
    pub fn forgotten_count(&self) -> usize {
        self.events.iter().rposition(|event| event.is_stop).unwrap_or(0)
    }

    /// The last message from another node since the last stop, and when it arrived.
    pub fn last_heard(&self, peer: ReplicaId) -> Option<(MessageSummary<AnyKind>, u64)> {
        self.events
            .iter()
            .rev()
            .take_while(|event| !event.is_stop)
            .filter_map(|event| Some((event.received_message?, event.at_us)))
            .find_map(|((sender, message), at_us)| (sender == peer).then_some((message, at_us)))
    }

    /// The node's part of the trace of its last event.
    pub fn last_trace(&self, session: &Session) -> Vec<TraceEvent> {
        self.events.last().map_or_else(Vec::new, |event| event.with_trace(session, self.node, |trace| trace.to_vec()))
    }
}

impl Observation {
    /// Passes the node's part of the event's trace to `read`.
    pub fn with_trace<T: Default>(&self, session: &Session, node: ReplicaId, read: impl Fn(&[TraceEvent]) -> T) -> T {
        let read_own_part = |trace: &[TraceEvent]| read(&observed_trace(trace, node));
        let mut result = session.trace_at(self.step).map(read_own_part);
        if result.is_none() {
            session.visit_traces(self.step, self.step, &mut |_, trace| result = Some(read_own_part(trace)));
        }
        result.unwrap_or_default()
    }
}

/// What a node observes of one step; `None` if the step is not its own.
fn observation(step: u64, trace: &[TraceEvent], node: ReplicaId) -> Option<Observation> {
    let node_trace = is_event_of(trace, node).then(|| observed_trace(trace, node))?;
    let received_message = node_trace.iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { from, summary, .. } => Some((from, summary)),
        _ => None,
    });
    let is_stop = node_trace.iter().any(|event| {
        matches!(
            event.kind,
            TraceEventKind::Command(Command::Crash { .. }) | TraceEventKind::Failed(..) | TraceEventKind::Ended(_)
        )
    });
    Some(Observation {
        step,
        at_us: node_trace[0].at_us,
        received_message: received_message.filter(|_| !is_stop),
        is_stop,
    })
}
