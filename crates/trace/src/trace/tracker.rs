//! Tracks the state of the nodes while a [`Replay`](super::Replay) steps through an imported log.

use super::calls::Calls;
use super::import::Trace;
use super::inferred_node::InferredNode;
use super::line::Event;
use super::rpc::Observer;
use super::state_checker::StateChecker;
use crate::raft::ReplicaId;

#[derive(Clone, Debug)]
pub(super) enum Tracker {
    /// The nodes print their own state.
    Printed(StateChecker),
    /// The log is a [recording](crate::trace#terms) of messages. The observer infers the state, which is copied to the
    /// nodes for display.
    Recorded(Observer, Vec<InferredNode>),
}

impl Tracker {
    pub(super) fn new(trace: &Trace, calls: &Calls) -> Self {
        let nodes = trace.names.len();
        if calls.is_recording() {
            Self::Recorded(Observer::new(nodes, &trace.events, calls), vec![InferredNode::default(); nodes])
        } else {
            Self::Printed(StateChecker::new(nodes))
        }
    }

    /// A copy without the history that only the checks need.
    pub(super) fn checkpoint(&self) -> Self {
        match self {
            Self::Printed(checker) => Self::Printed(StateChecker::resume(checker.inferred_nodes.clone())),
            Self::Recorded(..) => self.clone(),
        }
    }

    pub(super) fn inferred_nodes(&self) -> &[InferredNode] {
        match self {
            Self::Printed(checker) => &checker.inferred_nodes,
            Self::Recorded(_, inferred_nodes) => inferred_nodes,
        }
    }

    /// Applies the event with this index.
    pub(super) fn advance(&mut self, events: &[Event], calls: &Calls, position: usize) {
        let event = &events[position];
        match self {
            Self::Printed(checker) => _ = checker.check_event(event),
            Self::Recorded(observer, inferred_nodes) => {
                observer.observe(events, calls, position);
                observer.copy_state_to(event.node, &mut inferred_nodes[event.node.index()]);
            }
        }
    }

    /// Brings the logs up to date, which would take too long after every event.
    pub(super) fn refresh_logs(&mut self) {
        if let Self::Recorded(observer, inferred_nodes) = self {
            (0..)
                .map(ReplicaId)
                .zip(inferred_nodes)
                .for_each(|(id, inferred_node)| observer.copy_log_to(id, inferred_node));
        }
    }
}
