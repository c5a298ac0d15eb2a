//! Tracks the state of the nodes while a [`Replay`](super::Replay) steps through an imported log.

use super::calls::Calls;
use super::import::Trace;
use super::judge::StateChecker;
use super::line::Event;
use super::mind::InferredNode;
use super::rpc::Observer;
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
            Self::Printed(judge) => Self::Printed(StateChecker::resume(judge.minds.clone())),
            Self::Recorded(..) => self.clone(),
        }
    }

    pub(super) fn minds(&self) -> &[InferredNode] {
        match self {
            Self::Printed(judge) => &judge.minds,
            Self::Recorded(_, minds) => minds,
        }
    }

    /// Applies the event with this index.
    pub(super) fn advance(&mut self, events: &[Event], calls: &Calls, position: usize) {
        let event = &events[position];
        match self {
            Self::Printed(judge) => _ = judge.check_event(event),
            Self::Recorded(observer, minds) => {
                observer.observe(events, calls, position);
                observer.show(event.node, &mut minds[event.node.index()]);
            }
        }
    }

    /// Brings the logs up to date, which would take too long after every event.
    pub(super) fn show_logs(&mut self) {
        if let Self::Recorded(observer, minds) = self {
            (0..).map(ReplicaId).zip(minds).for_each(|(id, mind)| observer.show_log(id, mind));
        }
    }
}
