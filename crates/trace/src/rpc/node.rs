//! Tracks the facts that the logged messages so far prove about one node: bounds on its term, log and commit index.
//!
//! A *handler* is the node's processing of one request, which has a line for its start and one for its end. Handlers
//! can overlap, so the log is checked only while no other *writer*, an append or snapshot handler, is running. Events
//! are identified by their index in the trace.

use super::log::{AppendSlice, Conflict, KnownLog};
use crate::calls::stage_and_message;
use crate::detail::Entry;
use crate::inferred_node::{InferredNode, TRACKED_ENTRIES_MAX};
use crate::line::{Event, Kind, Message};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};
use std::collections::BTreeMap;

/// The maximum number of unfinished handlers that are tracked per node. A trace without responses would otherwise keep
/// them all.
const HANDLERS_MAX: usize = 1_000;

/// A term that a node has reached, and the event that proves it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TermLowerBound {
    pub term: u32,
    pub event: Option<usize>,
}

/// The node's known state when a handler started.
#[derive(Clone, Copy, Debug)]
pub(super) struct Handler {
    pub min_term: TermLowerBound,
    pub allowed_commit: u64,
    pub last_entry: Entry,
    /// The event that revealed `last_entry`.
    pub extended_by: Option<usize>,
    /// The node's count of started writers at that moment, or `None` if another writer was running. If the count is the
    /// same at the handler's end, no writer has overlapped it.
    writers_if_alone: Option<u64>,
}

/// A successful response to a leader's append request.
#[derive(Clone, Copy, Debug)]
pub(super) struct Acknowledgement {
    pub index: u64,
    /// The term of the entry at `index`, if the request states it.
    pub term: Option<u32>,
    pub event: usize,
}

/// The highest index that a leader may commit with these acknowledgements.
fn committable_index(acknowledgements: &BTreeMap<ReplicaId, Acknowledgement>, term: u32, node_count: usize) -> u64 {
    let follower_count_at =
        |index: u64| acknowledgements.values().filter(|acknowledgement| acknowledgement.index >= index).count();
    // An entry that every node stores is committed whatever its term (§5.4.2).
    let may_commit = |acknowledgement: &&Acknowledgement| {
        let may_be_own_term = acknowledgement.term.is_none_or(|entry_term| entry_term == term);
        follower_count_at(acknowledgement.index) >= if may_be_own_term { node_count / 2 } else { node_count - 1 }
    };
    acknowledgements.values().filter(may_commit).map(|acknowledgement| acknowledgement.index).max().unwrap_or(0)
}

#[derive(Clone, Debug)]
pub(super) struct ObservedNode {
    /// A lower bound on the node's term.
    pub min_term: TermLowerBound,
    /// The highest term of a request that it has accepted, which it must have persisted.
    durable_term: TermLowerBound,
    pub log: KnownLog,
    /// The latest term whose leader has changed `log`.
    log_term: u32,
    /// The latest term in which it may have led, or has received a leader's request.
    pub leader_term: u32,
    /// No legitimate commit index on this node is higher.
    pub allowed_commit: u64,
    /// The unfinished handlers, by the event that started them.
    pub handlers: BTreeMap<usize, Handler>,
    /// How many append and snapshot handlers have ever started, and how many of them have not finished.
    started_writers: u64,
    open_writers: u64,
    /// Its last successful response to an append request.
    pub last_success: Option<usize>,
    /// An accepted append request can end before the node's log does. This is the one with the lowest last entry: the
    /// event of its response, and that entry. See [`Self::possible_truncation`].
    shortest_append: Option<(usize, Entry)>,
    /// Its last restart, and its `durable_term` then.
    pub restart: Option<(usize, TermLowerBound)>,
    /// The term of its latest election, and the voters whose votes it has received in it.
    election_term: u32,
    votes: ReplicaSet,
    /// Its latest term as leader, and each follower's highest acknowledgement in it.
    pub led_term: u32,
    pub acknowledgements: BTreeMap<ReplicaId, Acknowledgement>,
    /// The same, without those that are only assumed because their lines may be missing.
    pub logged_acknowledgements: BTreeMap<ReplicaId, Acknowledgement>,
    /// The part of `allowed_commit` that needs no acknowledgement in that term.
    pub inherited_commit: u64,
    /// Whether a request of unknown extent may have been acknowledged, which allows any commit index.
    pub has_unbounded_acknowledgement: bool,
    /// Whether it has logged any event, so that its next start is a restart.
    pub has_run: bool,
    displayed: DisplayedState,
}

/// The state as of a node's last message. It is displayed, and proves nothing.
#[derive(Clone, Copy, Debug, Default)]
struct DisplayedState {
    is_down: bool,
    /// The term before its last crash, which a correct node has persisted.
    stored_term: u32,
    role: Option<RoleKind>,
    voted: Option<(u32, ReplicaId)>,
    leader: Option<(u32, ReplicaId)>,
    commit: Option<u64>,
}

const fn writes_log(message: &Message) -> bool {
    matches!(message.kind, Kind::Append | Kind::Heartbeat | Kind::Snapshot)
}

impl ObservedNode {
    pub(super) fn new(log: KnownLog) -> Self {
        Self {
            min_term: TermLowerBound::default(),
            durable_term: TermLowerBound::default(),
            log,
            log_term: 0,
            leader_term: 0,
            allowed_commit: 0,
            handlers: BTreeMap::new(),
            started_writers: 0,
            open_writers: 0,
            last_success: None,
            shortest_append: None,
            restart: None,
            election_term: 0,
            votes: ReplicaSet::default(),
            led_term: 0,
            acknowledgements: BTreeMap::new(),
            logged_acknowledgements: BTreeMap::new(),
            inherited_commit: 0,
            has_unbounded_acknowledgement: false,
            has_run: false,
            displayed: DisplayedState::default(),
        }
    }

    /// A common bug is to delete all entries after those in an append request, even without a conflict. Returns the
    /// node's response to a request at which that bug would have cut its log to `last_entry` or less.
    pub(super) fn possible_truncation(&self, last_entry: Entry) -> Option<usize> {
        let (event, append_end) = self.shortest_append?;
        (Some(event) > self.log.extended_by_event && append_end <= last_entry).then_some(event)
    }

    /// Whether no other handler that can change the log has overlapped this one.
    pub(super) fn is_only_log_writer(&self, handler: &Handler) -> bool {
        handler.writers_if_alone == Some(self.started_writers)
    }

    /// Whether its log cannot have changed since it started its election for a term.
    pub(super) const fn is_unchanged_since_campaign(&self, term: u32) -> bool {
        self.open_writers == 0 && self.leader_term < term && !self.displayed.is_down
    }

    fn raise_min_term(&mut self, term: u32, event: usize) {
        if term > self.min_term.term {
            (self.min_term, self.displayed.role) = (TermLowerBound { term, event: Some(event) }, None);
        }
    }

    /// Records that the node may lead this term, and may therefore append entries of its own.
    fn record_possible_leadership(&mut self, term: u32) {
        if term >= self.log_term {
            self.log.raise_bounds_to_term(term);
            (self.log_term, self.leader_term) = (term, self.leader_term.max(term));
        }
    }

    /// Records that the log has changed in an unknown way.
    fn record_unknown_log_change(&mut self, term: u32) {
        self.log.forget_from(0);
        self.log_term = self.log_term.max(term);
        self.leader_term = self.leader_term.max(self.log_term);
        self.log.raise_bounds_to_term(self.log_term);
    }

    /// Treats the outcome of an unfinished append handler as unknown.
    pub(super) fn mark_outcome_unknown(&mut self, start_event: usize) {
        self.open_writers -= u64::from(self.handlers.remove(&start_event).is_some());
    }

    /// A request was, or may have been, applied to the log, with an unknown outcome.
    fn record_possible_write(&mut self, request: &Message) {
        let term = request.term.unwrap_or(u32::MAX);
        match (request.kind, Entry::named_by(request), AppendSlice::of(request)) {
            (Kind::Snapshot, Some(last_entry), _) => self.log.receive_snapshot(last_entry),
            (Kind::Append, _, Some(slice)) if term >= self.log_term => {
                if !self.log.has(slice.last()) {
                    // The request may have replaced everything after its previous entry. That entry itself is certain
                    // to remain only if it matches.
                    self.log.forget_from(slice.previous.index + u64::from(self.log.has(slice.previous)));
                    self.log.raise_bounds_to(slice.last());
                }
            }
            _ => self.record_unknown_log_change(term),
        }
    }

    /// Keeps only what must survive a crash. Each unfinished handler may or may not have changed the log.
    pub(super) fn crash(&mut self, events: &[Event]) {
        let requests = std::mem::take(&mut self.handlers)
            .into_keys()
            .filter_map(|start_event| stage_and_message(&events[start_event]));
        let mut tracked_writers = 0;
        for (_, request) in requests.filter(|(_, request)| writes_log(request)) {
            self.record_possible_write(request);
            tracked_writers += 1;
        }
        // Some writers are not in `handlers`, so their requests are unknown.
        if std::mem::take(&mut self.open_writers) > tracked_writers {
            self.record_unknown_log_change(self.leader_term);
        }
        self.log.crash();
        let stored_term = self.displayed.stored_term.max(self.min_term.term);
        self.min_term = self.durable_term;
        self.displayed =
            DisplayedState { is_down: true, stored_term, voted: self.displayed.voted, ..DisplayedState::default() };
    }

    /// Records what a request proves about its sender.
    pub(super) fn send_request(&mut self, request: &Message, term: u32, event: usize, has_all_messages: bool) {
        self.raise_min_term(term, event);
        let is_current_term = term == self.min_term.term && !self.displayed.is_down;
        if request.kind == Kind::Vote {
            if let Some(last_entry) = Entry::named_by(request).filter(|_| self.is_unchanged_since_campaign(term)) {
                self.log.end_at(last_entry, event);
            }
            if !has_all_messages {
                // The responses may be missing, so it may win unnoticed.
                self.record_possible_leadership(term);
            }
            if is_current_term && self.displayed.role.is_none() {
                (self.displayed.role, self.displayed.voted) = (Some(RoleKind::Candidate), Some((term, request.from)));
            }
            return;
        }
        self.record_possible_leadership(term);
        if term > self.led_term {
            (self.led_term, self.acknowledgements) = (term, BTreeMap::new());
            (self.logged_acknowledgements, self.inherited_commit) = (BTreeMap::new(), self.allowed_commit);
        }
        let is_own_log = term == self.log_term && !self.displayed.is_down && request.kind == Kind::Append;
        if let Some(slice) = AppendSlice::of(request).filter(|_| is_own_log) {
            self.log.learn(slice, event);
        }
        if is_current_term {
            (self.displayed.role, self.displayed.leader) = (Some(RoleKind::Leader), Some((term, request.from)));
            self.displayed.commit = self.displayed.commit.max(request.commit);
        }
    }

    pub(super) fn start_handler(&mut self, request: &Message, event: usize) {
        let is_alone = self.open_writers == 0;
        if writes_log(request) {
            (self.started_writers, self.open_writers) = (self.started_writers + 1, self.open_writers + 1);
        }
        let handler = Handler {
            min_term: self.min_term,
            allowed_commit: self.allowed_commit,
            last_entry: self.log.last(),
            extended_by: self.log.extended_by_event,
            writers_if_alone: is_alone.then_some(self.started_writers),
        };
        if self.handlers.len() < HANDLERS_MAX {
            self.handlers.insert(event, handler);
        }
        self.record_leader_request(request);
    }

    /// Raises the bounds on term and commit index for a leader's request. A field that is not printed may have any
    /// value.
    fn record_leader_request(&mut self, request: &Message) {
        if writes_log(request) {
            let commit = if request.kind == Kind::Snapshot { request.index } else { request.commit };
            self.leader_term = self.leader_term.max(request.term.unwrap_or(u32::MAX));
            self.allowed_commit = self.allowed_commit.max(commit.unwrap_or(u64::MAX));
            self.inherited_commit = self.inherited_commit.max(commit.unwrap_or(u64::MAX));
        }
    }

    /// A request to it was lost, or the lines of its handler are missing.
    pub(super) fn record_possible_handling(&mut self, request: &Message) {
        if writes_log(request) && request.term >= Some(self.durable_term.term) {
            self.started_writers += 1;
            self.record_leader_request(request);
            self.record_possible_write(request);
        }
    }

    /// Records what the node's response proves about its term and log. `request` includes the handler's first event.
    pub(super) fn end_handler(&mut self, response: &Message, request: Option<(usize, &Message)>, event: usize) {
        let handler = request.and_then(|(start_event, _)| self.handlers.remove(&start_event));
        self.raise_min_term(response.term.unwrap_or(0), event);
        let (Some(handler), Some((_, request @ &Message { term: Some(term), .. }))) = (handler, request) else {
            if writes_log(response) {
                let highest_possible_term = response.term.filter(|&term| term > 0).unwrap_or(u32::MAX);
                self.record_unknown_log_change(self.leader_term.max(highest_possible_term));
            }
            return;
        };
        let is_only_writer = self.is_only_log_writer(&handler);
        self.open_writers -= u64::from(writes_log(request));
        // The term in a response may be unset, or the one from before the handler adopted the request's.
        if response.ok == Some(true) {
            self.raise_min_term(term, event);
            if term > self.durable_term.term {
                self.durable_term = TermLowerBound { term, event: Some(event) };
            }
        }
        let is_obeyed = response.ok == Some(true) || writes_log(request) && response.term == Some(term);
        if is_obeyed && term == self.min_term.term {
            self.displayed.role = Some(RoleKind::Follower);
            let peer = if writes_log(request) { &mut self.displayed.leader } else { &mut self.displayed.voted };
            *peer = Some((term, request.from));
        }
        // Neither a vote request nor a stale request that was not accepted changes the log.
        if !writes_log(request) || term < handler.min_term.term && response.ok != Some(true) {
            return;
        }
        match (request.kind, response.ok, AppendSlice::of(request)) {
            (Kind::Append, Some(true), Some(slice)) if term >= self.log_term => {
                let ends_within_log = self.log.has(slice.last()) && slice.last() < self.log.last();
                if ends_within_log && self.possible_truncation(slice.last()).is_none() {
                    self.shortest_append = Some((event, slice.last()));
                }
                self.log.accept(slice, event);
                (self.log_term, self.last_success) = (term, Some(event));
            }
            (Kind::Append, Some(false), _) => {
                // Some implementations delete conflicting entries when they reject the request. The log is therefore
                // forgotten from the request's previous entry on, or after that entry if it certainly matched.
                let keeps_previous =
                    is_only_writer && Entry::named_by(request).is_some_and(|previous| self.log.has(previous));
                let has_conflict =
                    AppendSlice::of(request).is_none_or(|slice| self.log.conflict(slice) != Conflict::None);
                if !keeps_previous || has_conflict {
                    self.log.forget_from(request.index.unwrap_or(0) + u64::from(keeps_previous));
                }
            }
            (Kind::Append, Some(true), _) => self.record_unknown_log_change(term),
            _ => self.record_possible_write(request),
        }
    }

    /// Counts a vote or an acknowledgement that the node receives. A response without a result may be a success.
    pub(super) fn receive_response(&mut self, response: &Message, request: &Message, event: usize, node_count: usize) {
        let Some(term) = request.term.filter(|_| response.ok != Some(false)) else { return };
        if request.kind == Kind::Vote {
            if term > self.election_term {
                (self.election_term, self.votes) = (term, ReplicaSet::only(request.from));
            }
            if term == self.election_term {
                self.votes.insert(response.from);
                if self.votes.len() as usize > node_count / 2 && term > self.log_term {
                    self.record_possible_leadership(term);
                    self.log.bounded_by_event = Some(event);
                }
            }
            return;
        }
        self.acknowledge(request, Some(response), event, node_count);
    }

    /// Its request or the response was lost, or their lines are missing.
    pub(super) fn record_possible_success(&mut self, request: &Message, event: usize, node_count: usize) {
        match request.term {
            Some(term) if request.kind == Kind::Vote => self.record_possible_leadership(term),
            _ => self.acknowledge(request, None, event, node_count),
        }
    }

    /// Records that a follower has the entries of a request, and raises `allowed_commit`. Without a `response`, the
    /// success is only assumed.
    fn acknowledge(&mut self, request: &Message, response: Option<&Message>, event: usize, node_count: usize) {
        let Some(term) = request.term.filter(|&term| term == self.led_term) else { return };
        // A request whose extent is not printed may have carried any entries.
        let entry_count = request.entries.or((request.kind == Kind::Snapshot).then_some(0));
        let last_sent_index =
            request.index.zip(entry_count).map_or(u64::MAX, |(index, entry_count)| index + u64::from(entry_count));
        let index = last_sent_index.max(response.and_then(|message| message.index).unwrap_or(0));
        let entry_term = AppendSlice::of(request).map(|slice| slice.last().term).filter(|_| index == last_sent_index);
        self.has_unbounded_acknowledgement |= index == u64::MAX;
        let insert_if_higher = |acknowledgements: &mut BTreeMap<ReplicaId, Acknowledgement>| {
            let is_higher = acknowledgements.get(&request.to).is_none_or(|earlier| earlier.index < index);
            if is_higher {
                acknowledgements.insert(request.to, Acknowledgement { index, term: entry_term, event });
            }
            is_higher
        };
        if response.is_some() {
            insert_if_higher(&mut self.logged_acknowledgements);
        }
        if insert_if_higher(&mut self.acknowledgements) {
            self.allowed_commit = self.allowed_commit.max(committable_index(&self.acknowledgements, term, node_count));
        }
    }

    /// Whether this leader has committed an entry of an earlier term by counting replicas (§5.4.2). `index` is the
    /// request's commit index.
    ///
    /// Only logged responses count for the majority. A missing one cannot justify the commit, since it would have moved
    /// the index on to an entry of the leader's own term. The exception is an entry that every follower may have.
    pub(super) fn commits_earlier_term(&self, request: &Message, index: u64, node_count: usize) -> bool {
        let (term, possible_acknowledgements) = (self.led_term, &self.acknowledgements);
        // Some leaders send no higher commit index than the follower can use.
        let may_be_capped = || {
            AppendSlice::of(request).is_none_or(|slice| slice.last().index == index)
                || possible_acknowledgements
                    .get(&request.to)
                    .is_some_and(|acknowledgement| acknowledgement.index == index)
        };
        index > self.inherited_commit
            && (request.term, self.log_term) == (Some(term), term)
            && self.log.term_at(index).is_some_and(|entry_term| entry_term < term)
            && index > committable_index(&self.logged_acknowledgements, term, node_count)
            && possible_acknowledgements.values().filter(|acknowledgement| acknowledgement.index >= index).count()
                < node_count - 1
            && !may_be_capped()
    }

    pub(super) fn start(&mut self, events: &[Event], event: usize) {
        self.crash(events);
        self.restart = self.has_run.then_some((event, self.min_term));
        (self.displayed.is_down, self.displayed.role) = (false, Some(RoleKind::Follower));
    }

    /// Copies its role, term, vote and commit index for display.
    pub(super) fn copy_state_to(&self, inferred_node: &mut InferredNode, has_all_messages: bool) {
        let DisplayedState { is_down, stored_term, role, voted, leader, commit } = self.displayed;
        (inferred_node.is_down, inferred_node.role, inferred_node.voted, inferred_node.leader, inferred_node.commit) =
            (is_down, role, voted, leader, commit);
        inferred_node.term = Some(self.min_term.term.max(stored_term)).filter(|&term| term > 0 || has_all_messages);
        inferred_node.granted =
            if self.election_term == self.min_term.term { self.votes } else { ReplicaSet::default() };
    }

    /// Copies the end of its known log for display.
    pub(super) fn copy_log_to(&self, inferred_node: &mut InferredNode) {
        let last_index = self.log.last().index;
        inferred_node.may_have_more = !self.log.knows_last_entry() || self.open_writers > 0;
        inferred_node.last = (last_index > 0 || !inferred_node.may_have_more).then_some(last_index);
        let indexes = last_index.saturating_sub(TRACKED_ENTRIES_MAX) + 1..=last_index;
        inferred_node.log = indexes.filter_map(|index| Some((index, self.log.term_at(index)?))).collect();
    }
}
