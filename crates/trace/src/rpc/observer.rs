//! Infers the state of all nodes from their logged messages, by passing each event to its [`ObservedNode`].
//!
//! It also establishes how much of the traffic the trace shows. Where lines may be missing, a node's log counts as
//! unknown, so that no violation is reported on incomplete evidence.

use super::log::KnownLog;
use super::node::ObservedNode;
use crate::calls::{CallStage, Calls, stage_and_message};
use crate::inferred_node::InferredNode;
use crate::line::{Event, EventKind, Kind, Message, Note};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet};

/// How long a request may be in flight. The simulated network of the MIT Raft lab delays it far less.
const IN_FLIGHT_US: u64 = 500_000;

/// The state of all nodes, as far as the messages so far prove it.
#[derive(Clone, Debug)]
pub(crate) struct Observer {
    pub(super) nodes: Vec<ObservedNode>,
    /// For each node, the first event from which the trace shows its handlers. Before that, its log can change
    /// unnoticed.
    handlers_visible_from: Vec<usize>,
    /// The number of events before the first sign of a missing line. After it, nothing is inferred from absence.
    pub(super) intact_count: usize,
    /// The event of the last request, if the RPC ids are [line numbers](crate::numbering). Such ids reveal any
    /// missing line before that request, but none after it.
    last_numbered_request: Option<usize>,
    /// Whether the trace has all messages so far of a cluster with fixed members, from its first start.
    pub(super) is_complete: bool,
}

/// Whether the nodes start, and the first message is the vote request of a cluster's first election.
fn starts_at_beginning(events: &[Event]) -> bool {
    let mut messages =
        events.iter().enumerate().filter_map(|(position, event)| Some((position, stage_and_message(event)?)));
    let Some((first_message_position, (_, message))) = messages.next() else { return false };
    // The candidate's log is empty. Its term is 1, or 2 in a program whose nodes start in term 1.
    let is_first_election = matches!(message.kind, Kind::Vote | Kind::PreVote)
        && message.index == Some(0)
        && message.term.is_some_and(|term| term <= 2);
    is_first_election && events[..first_message_position].iter().any(|event| event.what == EventKind::Start)
}

/// The number of events before the first missing line, message without an RPC id, or request without a term.
fn intact_count(events: &[Event], calls: &Calls) -> usize {
    let is_damaged = |(position, event): (usize, &Event)| {
        calls.missing_from().is_some_and(|line| event.line >= line)
            || stage_and_message(event)
                .is_some_and(|(_, message)| !calls.has_id(position) || !message.is_answer && message.term.is_none())
    };
    events.iter().enumerate().position(is_damaged).unwrap_or(events.len())
}

impl Observer {
    /// Scans the whole trace to find out how complete it is. A complete RPC has four lines, one for each [`CallStage`]:
    /// the request, the start and the end of its handler, and the arrival of the response.
    pub(crate) fn new(node_count: usize, events: &[Event], calls: &Calls) -> Self {
        let (mut lines_by_stage, mut logging_nodes) = ([0_usize; 4], ReplicaSet::default());
        let (intact_count, lacks_start) = (intact_count(events, calls), calls.numbering().lacks_start);
        let (mut has_all_lines, mut skips_handlers) = (starts_at_beginning(events) && !lacks_start, false);
        let is_request = |event: &Event| matches!(stage_and_message(event), Some((CallStage::Request, _)));
        let mut handlers_visible_from =
            vec![events.iter().position(is_request).filter(|_| lacks_start).unwrap_or(0); node_count];
        for (position, event) in events[..intact_count].iter().enumerate() {
            logging_nodes.insert(event.node);
            // A line that lists the voters suggests that the membership can change.
            has_all_lines &= event.what != EventKind::Note(Note::Gap) && event.now.voters.is_none();
            let Some((call_stage, _)) = stage_and_message(event) else { continue };
            let (previous_stage, _) =
                calls.previous(position).and_then(|previous| stage_and_message(&events[previous])).unzip();
            lines_by_stage[call_stage as usize] += 1;
            // A line must follow the preceding stage of its call. The start of a handler is exempt, because the request
            // of a killed node is handled although its line was dropped.
            let follows_previous_stage = call_stage <= CallStage::HandlerStart
                || previous_stage.is_some_and(|stage| stage as u8 + 1 == call_stage as u8);
            has_all_lines &= follows_previous_stage;
            if call_stage == CallStage::HandlerEnd && !follows_previous_stage {
                handlers_visible_from[event.node.index()] = handlers_visible_from[event.node.index()].max(position + 1);
            }
            skips_handlers |= call_stage == CallStage::Response && previous_stage == Some(CallStage::Request);
        }
        // If the log does not show all handlers, no node's log is ever known.
        if skips_handlers || lines_by_stage[CallStage::HandlerStart as usize] == 0 {
            handlers_visible_from.fill(usize::MAX);
        }
        let is_complete = has_all_lines && !lines_by_stage.contains(&0) && logging_nodes.len() as usize == node_count;
        let last_numbered_request = events.iter().rposition(is_request).filter(|_| calls.numbering().counts_lines);
        let initial_log = if is_complete { KnownLog::empty() } else { KnownLog::UNKNOWN };
        Self {
            nodes: vec![ObservedNode::new(initial_log); node_count],
            handlers_visible_from,
            intact_count,
            last_numbered_request,
            is_complete,
        }
    }

    /// Applies the event with this index. Events must be observed in order.
    pub(crate) fn observe(&mut self, events: &[Event], calls: &Calls, position: usize) {
        self.apply_event(events, calls, position);
        if Some(position) == self.last_numbered_request {
            self.allow_unseen_handlers(events, calls, position);
        }
        let next_position = position + 1;
        if next_position == self.intact_count && next_position < events.len() {
            self.is_complete = false;
            self.nodes.iter_mut().for_each(|node| node.log = KnownLog::UNKNOWN);
        } else if next_position > self.intact_count {
            self.nodes[events[position].node.index()].log = KnownLog::UNKNOWN;
        }
    }

    /// Assumes that the requests still in flight at `end_position` may have been handled in lines that are missing.
    fn allow_unseen_handlers(&mut self, events: &[Event], calls: &Calls, end_position: usize) {
        let recent_positions = (0..=end_position)
            .rev()
            .take_while(|&position| events[position].at_us + IN_FLIGHT_US >= events[end_position].at_us);
        for position in recent_positions.filter(|&position| !calls.is_continued(position) && !calls.is_cut(position)) {
            if let Some((CallStage::Request, request)) = stage_and_message(&events[position]) {
                self.nodes[request.to.index()].record_possible_handling(request);
            }
        }
    }

    /// If this is the last line of an unfinished call, the call may still have succeeded in lines that are missing.
    /// Returns its request then. That is ruled out if the ids would reveal missing lines, if the request was sent on a
    /// disabled link, or if it was rejected.
    pub(super) fn unfinished_request<'a>(
        &self,
        events: &'a [Event],
        calls: &Calls,
        position: usize,
    ) -> Option<&'a Message> {
        if calls.numbering().counts_lines || calls.is_continued(position) || position >= self.intact_count {
            return None;
        }
        match stage_and_message(&events[position])? {
            (CallStage::Request, _) if calls.is_cut(position) => None,
            (CallStage::Request | CallStage::HandlerStart, request) => Some(request),
            (CallStage::HandlerEnd, response) if response.ok != Some(false) => Some(calls.request(events, position)?.1),
            (CallStage::HandlerEnd | CallStage::Response, _) => None,
        }
    }

    /// Passes an event to its node, and accounts for the unseen rest of an unfinished call.
    fn apply_event(&mut self, events: &[Event], calls: &Calls, position: usize) {
        let (event, node_count) = (&events[position], self.nodes.len());
        let node = &mut self.nodes[event.node.index()];
        match &event.what {
            EventKind::Start => node.start(events, position),
            EventKind::Stop => node.crash(events),
            EventKind::Note(Note::Gap) => *node = ObservedNode::new(KnownLog::UNKNOWN),
            _ => {}
        }
        node.has_run = true;
        // A pre-vote changes no state, and its term may be one that no node has reached.
        let Some((stage, message)) =
            stage_and_message(event).filter(|(_, message)| message.kind != Kind::PreVote && message.from != message.to)
        else {
            return;
        };
        match (stage, message.term, calls.request(events, position)) {
            (CallStage::Request, Some(term), _) => node.send_request(message, term, position, self.is_complete),
            (CallStage::HandlerStart, ..) => node.start_handler(message, position),
            (CallStage::HandlerEnd, _, request) => node.end_handler(message, request, position),
            (CallStage::Response, _, Some((_, request))) => {
                node.receive_response(message, request, position, node_count);
            }
            (CallStage::Request | CallStage::Response, ..) => {}
        }
        if position < self.handlers_visible_from[event.node.index()] {
            node.log = KnownLog::UNKNOWN;
        }
        if let Some(request) = self.unfinished_request(events, calls, position) {
            self.nodes[request.from.index()].record_possible_success(request, position, node_count);
            if stage == CallStage::Request {
                self.nodes[request.to.index()].record_possible_handling(request);
            }
        }
    }

    pub(crate) fn copy_state_to(&self, id: ReplicaId, inferred_node: &mut InferredNode) {
        self.nodes[id.index()].copy_state_to(inferred_node, self.is_complete);
    }

    pub(crate) fn copy_log_to(&self, id: ReplicaId, inferred_node: &mut InferredNode) {
        self.nodes[id.index()].copy_log_to(inferred_node);
    }
}
