//! Computes an upper bound on each node's term from its messages. If a node rejects a request without stating its own
//! term, the bound can prove that a stale term was not the reason.
//!
//! A node may increment its term long before its vote request appears, so the bounds use the whole trace.

use crate::calls::{CallStage, Calls, stage_and_message};
use crate::line::{Event, EventKind, Kind, Message};
use std::collections::BTreeMap;

#[derive(Clone, Default)]
pub(super) struct TermUpperBound {
    /// For each term, the index of the event at which the node began to handle the last request of that term that it
    /// accepted.
    last_acceptance_by_term: BTreeMap<u32, usize>,
    /// The highest term of its own requests and of their responses. A response without a term counts as the highest
    /// term of the whole trace.
    highest_call_term: u32,
    /// A node that crashes may have persisted a term that no message shows.
    has_crashed: bool,
}

impl TermUpperBound {
    pub(super) fn for_each_node(node_count: usize, events: &[Event], calls: &Calls) -> Vec<Self> {
        let (mut bounds, mut has_run) = (vec![Self::default(); node_count], vec![false; node_count]);
        let highest_term =
            events.iter().filter_map(stage_and_message).filter_map(|(_, message)| message.term).max().unwrap_or(0);
        for (event_index, event) in events.iter().enumerate() {
            let bound = &mut bounds[event.node.index()];
            let is_restart = has_run[event.node.index()] && event.what == EventKind::Start;
            has_run[event.node.index()] = true;
            // The test stops all nodes when it ends, which does not count as a crash.
            bound.has_crashed |= is_restart || event.what == EventKind::Stop && !calls.is_teardown(events, event_index);
            match stage_and_message(event) {
                Some((CallStage::Request, request)) => {
                    bound.highest_call_term = bound.highest_call_term.max(request.term.unwrap_or(u32::MAX));
                }
                Some((CallStage::Response, response)) => {
                    bound.highest_call_term =
                        bound.highest_call_term.max(response.term.filter(|&term| term > 0).unwrap_or(highest_term));
                }
                Some((CallStage::HandlerEnd, Message { kind, ok: Some(true), .. })) if *kind != Kind::PreVote => {
                    if let Some((handler_start, &Message { term: Some(term), .. })) = calls.request(events, event_index)
                    {
                        bound.last_acceptance_by_term.insert(term, handler_start);
                    }
                }
                _ => {}
            }
        }
        bounds
    }

    /// Whether the node's term was at most `term` at an event. There are two proofs: it later accepted a request of
    /// that term, or it had no way to reach a higher one.
    ///
    /// `received_term` is the highest term that it had received by then, if the trace has all messages.
    pub(super) fn is_at_most(&self, term: u32, event_index: usize, received_term: Option<u32>) -> bool {
        self.last_acceptance_by_term.get(&term).is_some_and(|&handler_start| handler_start > event_index)
            || received_term.is_some_and(|received_term| received_term.max(self.highest_call_term) <= term)
                && !self.has_crashed
    }
}
