//! Tracks the state of the nodes while a [`Replay`](crate::Replay) steps through an imported log.

use crate::calls::Calls;
use crate::import::Trace;
use crate::inferred_node::InferredNode;
use crate::line::Event;
use crate::rpc::Observer;
use crate::state_checker::StateChecker;
use raftwerk_engine::raft::ReplicaId;

#[derive(Clone, Debug)]
pub(crate) enum Tracker {
    /// The nodes print their own state.
    Printed(StateChecker),
    /// The log is a [recording](crate#terms) of messages. The observer infers the state, which is copied to the
    /// nodes for display.
    Recorded(Observer, Vec<InferredNode>),
}

impl Tracker {
    /// `calls` links the lines that belong to the same RPC.
    pub(crate) fn new(trace: &Trace, calls: &Calls) -> Self {
        let node_count = trace.names.len();
        if calls.has_only_messages() {
            Self::Recorded(Observer::new(node_count, &trace.events, calls), vec![InferredNode::default(); node_count])
        } else {
            Self::Printed(StateChecker::new(node_count, &trace.events))
        }
    }

    /// A copy without the history that only the checks need.
    pub(crate) fn checkpoint(&self) -> Self {
        match self {
            Self::Printed(checker) => Self::Printed(StateChecker::resume(checker.inferred_nodes.clone())),
            Self::Recorded(..) => self.clone(),
        }
    }

    pub(crate) fn inferred_nodes(&self) -> &[InferredNode] {
        match self {
            Self::Printed(checker) => &checker.inferred_nodes,
            Self::Recorded(_, inferred_nodes) => inferred_nodes,
        }
    }

    /// Applies `events[position]`. Violations are ignored, because a replay only needs the resulting state.
    pub(crate) fn advance(&mut self, events: &[Event], calls: &Calls, position: usize) {
        let event = &events[position];
        match self {
            Self::Printed(checker) => _ = checker.check_event(event),
            Self::Recorded(observer, inferred_nodes) => {
                observer.observe(events, calls, position);
                observer.copy_state_to(event.node, &mut inferred_nodes[event.node.index()]);
            }
        }
    }

    /// Copies the inferred Raft logs to the nodes. `advance` leaves this out, as it is too slow for every event.
    pub(crate) fn refresh_logs(&mut self) {
        if let Self::Recorded(observer, inferred_nodes) = self {
            for (id, inferred_node) in (0..).map(ReplicaId).zip(inferred_nodes) {
                observer.copy_log_to(id, inferred_node);
            }
        }
    }
}
