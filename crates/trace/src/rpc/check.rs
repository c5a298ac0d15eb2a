//! Checks the Raft rules whose violation can be proved from logged messages alone.
//!
//! Each event is compared with what the [`Observer`] has inferred from the earlier ones. Events are identified by their
//! index in the trace, and each violation lists those that prove it.
//!
//! An observed node's `min_term` is the lowest term that it can be in. Behaviour that is suspicious, but not provably
//! unsafe, is reported as a [`Hint`].

use super::hints::accepts_heartbeats;
use super::log::{AppendSlice, Conflict};
use super::node::ObservedNode;
use super::observer::Observer;
use super::term_upper_bound::TermUpperBound;
use crate::assumed_voters::AssumedVoters;
use crate::calls::{CallStage, Calls, stage_and_message};
use crate::detail::{Detail, Entry};
use crate::line::{Event, Kind, Message};
use crate::state_checker::{Fault, FaultKind};
use crate::violation::{Hint, Stall, Suspect, Violation};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

/// An entry that a leader has sent, and then declared committed.
#[derive(Clone, Copy)]
struct CommittedEntry {
    term: u32,
    leader_term: u32,
    /// The requests that show the entry's term and the commit index.
    events: [usize; 2],
}

/// By index, the term of an entry and the request that shows it.
type SentEntries = BTreeMap<u64, (u32, usize)>;

/// The coverage of the checks, and the harmless departures from Figure 2 that they found.
pub(crate) struct CheckSummary {
    /// Whether there is no sign of a missing line.
    pub is_intact: bool,
    /// Whether the trace also starts with the cluster, so that commits were checked.
    pub is_complete: bool,
    /// Whether every append request that may have succeeded states its last index. Otherwise any commit index might be
    /// justified.
    pub bounds_acknowledgements: bool,
    /// The number of elections whose majority was checked.
    pub counted_elections: usize,
    pub hints: Vec<Hint>,
}

/// The messages that a node has sent and received in one term.
#[derive(Default)]
struct Candidacy {
    first_vote_request: Option<usize>,
    first_received_event: Option<usize>,
    /// The granted votes that it has received, and the voters whose decision is unknown.
    grant_events: Vec<usize>,
    undecided_voters: ReplicaSet,
}

struct Checker<'a> {
    events: &'a [Event],
    calls: &'a Calls,
    observer: Observer,
    assumed_voters: AssumedVoters,
    /// The index of the event that is being checked.
    position: usize,
    /// The first leader of each term, and the first candidate of each voter and term, with their events.
    leaders: BTreeMap<u32, (ReplicaId, usize)>,
    votes: BTreeMap<(ReplicaId, u32), (ReplicaId, usize)>,
    candidacies: BTreeMap<(ReplicaId, u32), Candidacy>,
    /// For each node, the highest term in a message that it has received.
    received_terms: Vec<u32>,
    /// For each node and term, its last response to a request of that term.
    last_responses: BTreeMap<(ReplicaId, u32), usize>,
    /// An upper bound on each node's term. They are computed on demand.
    term_upper_bounds: Option<Vec<TermUpperBound>>,
    counted_elections: usize,
    /// Whether any heartbeat of the trace is accepted. It is computed on demand.
    accepts_heartbeats: Option<bool>,
    hints: Vec<Hint>,
    /// For each node, its latest term as leader and the entries that it has sent in it but not committed.
    uncommitted_entries: Vec<(u32, SentEntries)>,
    committed_entries: BTreeMap<u64, CommittedEntry>,
    /// The rule, node and term of each reported violation, so that repetitions are left out.
    reported_violations: BTreeSet<(&'static str, ReplicaId, u32)>,
    on_violation: &'a mut dyn FnMut(Violation),
}

/// Reports every violation, in order. If the log has no RPC ids (`calls` is empty), responses cannot be paired with
/// requests, so only the requests of different leaders are compared.
pub(crate) fn check(
    node_count: usize,
    events: &[Event],
    calls: &Calls,
    on_violation: &mut dyn FnMut(Violation),
) -> CheckSummary {
    let mut checker = Checker {
        events,
        calls,
        observer: Observer::new(node_count, events, calls),
        assumed_voters: AssumedVoters::new(node_count, events),
        position: 0,
        leaders: BTreeMap::new(),
        votes: BTreeMap::new(),
        candidacies: BTreeMap::new(),
        received_terms: vec![0; node_count],
        last_responses: BTreeMap::new(),
        term_upper_bounds: None,
        counted_elections: 0,
        accepts_heartbeats: None,
        hints: Vec::new(),
        uncommitted_entries: vec![(0, BTreeMap::new()); node_count],
        committed_entries: BTreeMap::new(),
        reported_violations: BTreeSet::new(),
        on_violation,
    };
    for (position, event) in events.iter().enumerate() {
        checker.position = position;
        checker.assumed_voters.observe(event);
        checker.check_event();
        if !calls.is_empty() {
            checker.observer.observe(events, calls, position);
        }
    }
    let Checker { observer, counted_elections, hints, .. } = checker;
    CheckSummary {
        is_intact: observer.intact_count == events.len(),
        is_complete: observer.is_complete,
        bounds_acknowledgements: observer.nodes.iter().all(|node| !node.has_unbounded_acknowledgement),
        counted_elections,
        hints,
    }
}

/// Whether the request shows an entry of the leader's own term at this index or before it.
fn sends_own_entry(request: &Message, index: u64) -> bool {
    let terms = request.log_term.into_iter().chain(request.terms.iter().copied());
    let mut entries = (request.index.unwrap_or(0)..=index).zip(terms);
    entries.any(|(_, term)| Some(term) == request.term)
}

impl Checker<'_> {
    /// The node of the current event.
    fn node_id(&self) -> ReplicaId {
        self.events[self.position].node
    }

    fn node(&self) -> &ObservedNode {
        &self.observer.nodes[self.node_id().index()]
    }

    /// Checks the current event. An RPC has four lines, or *stages*: the request is sent, the receiver's handler
    /// starts, the handler ends with a response, and that response arrives.
    fn check_event(&mut self) {
        let Some((stage, message)) =
            stage_and_message(&self.events[self.position]).filter(|(_, message)| message.from != message.to)
        else {
            return;
        };
        self.track_candidacy(stage, message);
        let (handler_start, request) = match stage {
            CallStage::Request => (self.position, message),
            CallStage::HandlerStart => return,
            CallStage::HandlerEnd | CallStage::Response => {
                let Some(request) = self.calls.request(self.events, self.position) else { return };
                request
            }
        };
        let Some(term) = request.term else { return };
        match (stage, request.kind) {
            (_, Kind::PreVote) => {}
            (CallStage::Request, Kind::Vote) if self.calls.is_empty() => {}
            (CallStage::Request, Kind::Vote) => self.check_campaign(request, term),
            (CallStage::Request, _) => {
                self.check_leader(request, term);
                self.check_commit(request, term);
                self.check_entries(request, term);
            }
            (CallStage::HandlerEnd, _) => {
                self.check_handler(handler_start, request, term, message);
                self.last_responses.insert((self.node_id(), term), self.position);
            }
            (_, Kind::Vote) => {
                let candidacy = self.candidacies.entry((message.to, term)).or_default();
                match message.ok {
                    Some(true) => candidacy.grant_events.push(self.position),
                    Some(false) => {}
                    None => candidacy.undecided_voters.insert(message.from),
                }
            }
            _ => {}
        }
    }

    fn track_candidacy(&mut self, stage: CallStage, message: &Message) {
        let (id, position) = (self.node_id(), self.position);
        match (stage, message.kind, message.term) {
            (_, Kind::PreVote, _) => return,
            (CallStage::Request, Kind::Vote, Some(term)) => {
                self.candidacies.entry((id, term)).or_default().first_vote_request.get_or_insert(position);
            }
            (CallStage::HandlerStart | CallStage::Response, _, Some(term))
                if term > self.received_terms[id.index()] =>
            {
                self.received_terms[id.index()] = term;
                self.candidacies.entry((id, term)).or_default().first_received_event = Some(position);
            }
            _ => {}
        }
        if message.kind == Kind::Vote
            && let Some(&Message { from, to, term: Some(term), .. }) =
                self.observer.unfinished_request(self.events, self.calls, position)
        {
            self.candidacies.entry((from, term)).or_default().undecided_voters.insert(to);
        }
    }

    fn report_violation(&mut self, term: u32, fault_kind: FaultKind, detail: Detail, evidence: &[Option<usize>]) {
        self.report_with_suspect(term, fault_kind, detail, None, evidence);
    }

    /// Reports a violation in the current event, once per rule, node and term. `suspect` is its likely cause.
    fn report_with_suspect(
        &mut self,
        term: u32,
        fault_kind: FaultKind,
        detail: Detail,
        suspect: Option<Suspect>,
        evidence: &[Option<usize>],
    ) {
        let (event, node) = (self.position, self.node_id());
        let fault = Fault { line: self.events[event].line, event, node, wrong: fault_kind };
        let evidence: BTreeSet<usize> = evidence.iter().flatten().copied().chain([event]).collect();
        let violation =
            Violation { fault, term: Some(term), detail, evidence: evidence.into_iter().collect(), suspect };
        if self.reported_violations.insert((violation.code(), node, term)) {
            (self.on_violation)(violation);
        }
    }

    /// The node's last restart, if it followed this event.
    fn restart_since(&self, event: Option<usize>) -> Option<usize> {
        self.node().restart.map(|(restart, _)| restart).filter(|&restart| event.is_some_and(|since| since < restart))
    }

    fn request_of(&self, response: Option<usize>) -> Option<usize> {
        self.calls.request(self.events, response?).map(|(position, _)| position)
    }

    /// Records the node's vote, and checks that it has voted for no other candidate in the term.
    fn check_vote(&mut self, term: u32, candidate: ReplicaId) {
        let (first_candidate, first_vote_event) =
            *self.votes.entry((self.node_id(), term)).or_insert((candidate, self.position));
        if first_candidate != candidate {
            let evidence = [Some(first_vote_event), self.restart_since(Some(first_vote_event))];
            self.report_violation(
                term,
                FaultKind::VotedTwice { term, first: first_candidate, second: candidate },
                Detail::None,
                &evidence,
            );
        }
    }

    /// Reports that the node lacks an entry that it had: its log now ends at `new_last_index` or before it.
    fn report_lost_entries(&mut self, term: u32, new_last_index: u64, detail: Detail, handler_start: Option<usize>) {
        let node = self.node();
        let (known_last_index, last_success, extending_event) =
            (node.log.last().index, node.last_success, node.log.extended_by_event);
        let restart = self.restart_since(last_success.max(extending_event));
        let fault_kind = match restart {
            Some(_) => FaultKind::ForgotLog { from: known_last_index, to: new_last_index },
            None => FaultKind::CutLog { from: known_last_index, to: new_last_index },
        };
        let last_entry = match detail {
            Detail::Advertised { sent: advertised_entry, .. } => advertised_entry,
            // A rejection does not show the term of the last entry, so any term is allowed.
            _ => Entry { term: u32::MAX, index: new_last_index },
        };
        let truncation = node.possible_truncation(last_entry).filter(|_| restart.is_none());
        // If neither a restart nor a truncation explains the loss, the vote request probably has wrong fields.
        let is_misstated = matches!(detail, Detail::Advertised { .. }) && restart.or(truncation).is_none();
        let last_responses = [extending_event, last_success, truncation];
        let evidence = [
            &last_responses[..],
            &last_responses.map(|handler_end| self.request_of(handler_end)),
            &[restart, handler_start],
        ]
        .concat();
        self.report_with_suspect(term, fault_kind, detail, is_misstated.then_some(Suspect::RequestFields), &evidence);
        let id = self.node_id();
        self.observer.nodes[id.index()].log.forget_from(0);
    }

    /// Checks that a vote request shows no loss of the candidate's term, vote or entries.
    fn check_campaign(&mut self, request: &Message, term: u32) {
        // A disconnected request may come from an instance that has been killed and can no longer persist its vote.
        if !self.calls.is_cut(self.position) {
            if let Some((restart, min_term)) = self.node().restart.filter(|(_, min_term)| term <= min_term.term) {
                let fault_kind = FaultKind::ForgotTerm { from: min_term.term, to: term };
                self.report_violation(term, fault_kind, Detail::Request(Kind::Vote), &[min_term.event, Some(restart)]);
            }
            self.check_vote(term, request.from);
        }
        let known_last_entry = self.node().log.last();
        if let Some(advertised_entry) =
            Entry::named_by(request).filter(|&advertised_entry| advertised_entry < known_last_entry)
            && self.node().is_unchanged_since_campaign(term)
        {
            self.report_lost_entries(
                term,
                advertised_entry.index,
                Detail::Advertised { sent: advertised_entry, known: known_last_entry },
                None,
            );
        }
    }

    /// Checks a response against the node's term and log when its handler started.
    fn check_handler(&mut self, handler_start: usize, request: &Message, term: u32, response: &Message) {
        if request.kind == Kind::Vote && response.ok == Some(true) {
            self.check_vote(term, request.from);
        }
        let node = self.node();
        let Some(&handler) = node.handlers.get(&handler_start) else { return };
        if response.ok == Some(true) && term < handler.min_term.term {
            let fault_kind = FaultKind::ObeyedOldLeader { old: term, term: handler.min_term.term };
            let evidence = [handler.min_term.event, self.restart_since(handler.min_term.event), Some(handler_start)];
            return self.report_violation(term, fault_kind, Detail::request(request), &evidence);
        }
        // The request names the candidate's last entry, or the entry before the new ones. It can be compared with the
        // log only if no concurrent handler or missing line may have changed the log.
        let Some(named_entry) = Entry::named_by(request)
            .filter(|_| node.is_only_log_writer(&handler) && self.position < self.observer.intact_count)
        else {
            return;
        };
        let last_success = node.last_success;
        match (request.kind, response.ok) {
            // A leader of this term may have extended the voter's log since it first granted this vote. So check the
            // vote only if the node has not heard from such a leader.
            (Kind::Vote, Some(true)) if named_entry < handler.last_entry && node.leader_term < term => {
                let detail = Detail::LastEntries { candidate: named_entry, voter: handler.last_entry };
                let restart = self.restart_since(last_success.max(handler.extended_by));
                let truncation = node.possible_truncation(named_entry);
                let evidence = [
                    handler.extended_by,
                    self.request_of(truncation),
                    truncation,
                    last_success,
                    restart,
                    Some(handler_start),
                ];
                let fault_kind = FaultKind::VotedForOlderLog { to: request.from };
                self.report_with_suspect(term, fault_kind, detail, truncation.map(|_| Suspect::Truncation), &evidence);
            }
            (Kind::Append, Some(true)) => {
                let Some(actual_content) = node.log.lacks(named_entry) else { return };
                let detail = Detail::mismatch(request, actual_content);
                let evidence = [last_success, node.log.bounded_by_event, Some(handler_start)];
                let fault_kind = FaultKind::TookWithoutMatch { index: named_entry.index };
                self.report_violation(term, fault_kind, detail, &evidence);
                // This success does not show that the node has the entries.
                let id = self.node_id();
                self.observer.nodes[id.index()].mark_outcome_unknown(handler_start);
            }
            (Kind::Append, Some(false)) => {
                let states_term = response.term == Some(term);
                // Some implementations reject the first request of a term, so the node must have adopted the term
                // before. If its responses state no term, `min_term` does not show that, but an earlier response in
                // this term does.
                let earlier_response = self
                    .last_responses
                    .get(&(self.node_id(), term))
                    .filter(|&&handler_end| handler_end < handler_start && !states_term)
                    .copied();
                let has_adopted_term = handler.min_term.term == term
                    || earlier_response.is_some() && self.restart_since(earlier_response).is_none();
                let may_be_current = has_adopted_term && node.min_term.term <= term && response.term <= Some(term);
                // A committed entry may have been compacted. An excerpt may lack the commits of earlier leaders.
                let is_uncommitted = named_entry.index >= handler.allowed_commit.max(1)
                    && (self.observer.is_complete || named_entry.term == term);
                if !(may_be_current && is_uncommitted && node.log.has(named_entry)) {
                    return;
                }
                if states_term || self.has_no_higher_term(term) {
                    self.check_rejection(handler_start, request, term, named_entry);
                } else {
                    self.add_hint(handler_start, Stall::RejectedWithoutTerm);
                }
            }
            _ => {}
        }
    }

    /// The node has rejected a request whose previous entry it had. That shows a loss, unless it had another reason.
    fn check_rejection(&mut self, handler_start: usize, request: &Message, term: u32, previous_entry: Entry) {
        let conflict = AppendSlice::of(request).map_or(Conflict::Possible, |slice| self.node().log.conflict(slice));
        let stall = match conflict {
            Conflict::Possible => return,
            Conflict::At(index) => Stall::RejectedConflict { index },
            Conflict::None if request.entries == Some(0) && !self.accepts_heartbeats() => Stall::RejectedHeartbeats,
            Conflict::None => {
                let new_last_index = previous_entry.index - 1;
                return self.report_lost_entries(
                    term,
                    new_last_index,
                    Detail::Rejected(previous_entry),
                    Some(handler_start),
                );
            }
        };
        self.add_hint(handler_start, stall);
    }

    fn has_no_higher_term(&mut self, term: u32) -> bool {
        let node_index = self.node_id().index();
        let received_term = self.observer.is_complete.then_some(self.received_terms[node_index]);
        let term_upper_bounds = self
            .term_upper_bounds
            .get_or_insert_with(|| TermUpperBound::for_each_node(self.received_terms.len(), self.events, self.calls));
        term_upper_bounds[node_index].is_at_most(term, self.position, received_term)
    }

    /// Keeps the first hint of each kind.
    fn add_hint(&mut self, handler_start: usize, stall: Stall) {
        if self.hints.iter().all(|hint| discriminant(&hint.stall) != discriminant(&stall)) {
            self.hints.push(Hint { node: self.node_id(), events: [handler_start, self.position], stall });
        }
    }

    fn accepts_heartbeats(&mut self) -> bool {
        *self.accepts_heartbeats.get_or_insert_with(|| accepts_heartbeats(self.events, self.calls))
    }

    /// If a node acts as leader of a term in which it never campaigned, it is probably a deposed leader that adopted
    /// the term without stepping down. Returns that suspicion, and the event from which it learned the term.
    fn term_adoption(&self, node: ReplicaId, term: u32) -> Option<(Suspect, usize)> {
        let candidacy =
            self.candidacies.get(&(node, term)).filter(|candidacy| candidacy.first_vote_request.is_none())?;
        Some((Suspect::DeposedLeader(node), candidacy.first_received_event.filter(|_| self.observer.is_complete)?))
    }

    /// Checks that the sender of an append or a snapshot is the only leader of its term, and was elected.
    fn check_leader(&mut self, request: &Message, term: u32) {
        let (first_leader, event) = *self.leaders.entry(term).or_insert((request.from, self.position));
        if first_leader != request.from {
            let (suspect, adoption_event) =
                self.term_adoption(request.from, term).or(self.term_adoption(first_leader, term)).unzip();
            let (fault_kind, detail) =
                (FaultKind::SecondLeader { term, first: first_leader }, Detail::Request(request.kind));
            self.report_with_suspect(term, fault_kind, detail, suspect, &[Some(event), adoption_event]);
        }
        if self.observer.is_complete && term > self.node().led_term {
            self.check_majority(request, term);
        }
    }

    /// Checks that a new leader has received the votes of a majority, unless unknown responses could complete it.
    fn check_majority(&mut self, request: &Message, term: u32) {
        let (id, no_candidacy) = (request.from, Candidacy::default());
        let Candidacy { first_vote_request, grant_events, undecided_voters, .. } =
            self.candidacies.get(&(id, term)).unwrap_or(&no_candidacy);
        let voters: ReplicaSet =
            grant_events.iter().filter_map(|&grant| self.events[grant].what.peer().copied()).collect();
        let (vote_count, majority) = (voters.len() + 1, self.majority());
        if vote_count < majority && voters.union(*undecided_voters).len() + 1 >= majority {
            return;
        }
        self.counted_elections += 1;
        if vote_count >= majority {
            return;
        }
        let (deposed_suspect, adoption_event) = self.term_adoption(id, term).unzip();
        // It may have counted votes from its earlier elections that arrived during this one.
        let earlier_grants =
            self.candidacies.range((id, 0)..(id, term)).flat_map(|(_, candidacy)| &candidacy.grant_events);
        let late_grants: Vec<_> = earlier_grants
            .filter(|&&grant| first_vote_request.or(adoption_event).is_some_and(|since| grant > since))
            .collect();
        let suspect = deposed_suspect.or((!late_grants.is_empty()).then_some(Suspect::EarlierGrants));
        let evidence: Vec<_> = grant_events
            .iter()
            .chain(late_grants)
            .map(|&grant| Some(grant))
            .chain([*first_vote_request, adoption_event])
            .collect();
        let fault_kind = FaultKind::LedWithoutMajority { term, have: vote_count, need: majority };
        self.report_with_suspect(term, fault_kind, Detail::Request(request.kind), suspect, &evidence);
    }

    fn majority(&self) -> u32 {
        self.assumed_voters.nodes.len() / 2 + 1
    }

    /// Checks that the followers' acknowledgements justify the request's `leaderCommit` (§5.3, §5.4.2).
    fn check_commit(&mut self, request: &Message, term: u32) {
        let node = self.node();
        let is_checkable = self.observer.is_complete && term >= node.led_term;
        let Some(commit_index) = request.commit.filter(|_| is_checkable) else { return };
        let is_too_high = commit_index > node.allowed_commit;
        if !is_too_high && !node.commits_earlier_term(request, commit_index, self.observer.nodes.len()) {
            return;
        }
        // `acknowledgements` includes responses whose lines may be missing, and `delivered` only the logged ones.
        let acknowledgements = if is_too_high { &node.acknowledgements } else { &node.logged_acknowledgements };
        let term_acknowledgements = || acknowledgements.iter().filter(|_| node.led_term == term);
        // The count starts at 1 for the leader itself.
        let replica_count = term_acknowledgements()
            .filter(|(_, acknowledgement)| acknowledgement.index >= commit_index)
            .fold(1, |count, _| count + 1);
        let fault_kind = match self.majority() {
            majority if replica_count < majority && is_too_high => {
                FaultKind::CommittedWithoutMajority { index: commit_index, have: replica_count, need: majority }
            }
            _ => FaultKind::CommittedOldTerm { index: commit_index },
        };
        let detail = Detail::Acknowledged {
            indexes: term_acknowledgements()
                .map(|(&follower, acknowledgement)| (follower, acknowledgement.index))
                .collect(),
            entry_term: node.log.term_at(commit_index).filter(|_| node.min_term.term == term),
        };
        // Before its first append as leader, it can only have got the commit index as a follower.
        let inheriting_event =
            node.last_success.filter(|_| term > node.led_term && !sends_own_entry(request, commit_index));
        let evidence = term_acknowledgements()
            .map(|(_, acknowledgement)| Some(acknowledgement.event))
            .chain([self.request_of(inheriting_event), inheriting_event]);
        let evidence: Vec<_> = evidence.collect();
        self.report_with_suspect(
            term,
            fault_kind,
            detail,
            inheriting_event.map(|_| Suspect::FollowerCommit),
            &evidence,
        );
        // Later leaders inherit this commit index through no fault of their own, and so does this node.
        let id = self.node_id();
        let node = &mut self.observer.nodes[id.index()];
        (node.allowed_commit, node.inherited_commit) = (node.allowed_commit.max(commit_index), commit_index);
    }

    /// Compares the entries that a request names with those that earlier leaders have committed.
    fn check_entries(&mut self, request: &Message, leader_term: u32) {
        let Some(previous_index) = request.index else { return };
        let named_entry = request.log_term.filter(|_| previous_index > 0).map(|term| (previous_index, term));
        let entries = || named_entry.into_iter().chain((previous_index + 1..).zip(request.terms.iter().copied()));
        let replaced_entry = entries().find_map(|(index, sent_term)| {
            let committed_entry = *self.committed_entries.get(&index)?;
            (committed_entry.term != sent_term && committed_entry.leader_term < leader_term).then_some((
                index,
                sent_term,
                committed_entry,
            ))
        });
        if let Some((index, sent_term, committed_entry)) = replaced_entry {
            let detail = Detail::Replaced { committed: committed_entry.term, sent: sent_term };
            let evidence = committed_entry.events.map(Some);
            self.report_violation(leader_term, FaultKind::CommittedOther { index }, detail, &evidence);
        }
        // Remember the entries that this leader sends, and move them to `committed_entries` once its commit index
        // covers them.
        let (term, uncommitted_entries) = &mut self.uncommitted_entries[request.from.index()];
        if leader_term > *term {
            (*term, *uncommitted_entries) = (leader_term, BTreeMap::new());
        }
        if leader_term < *term {
            return;
        }
        for (index, term) in entries().filter(|(index, _)| !self.committed_entries.contains_key(index)) {
            uncommitted_entries.insert(index, (term, self.position));
        }
        while let Some(oldest_entry) =
            uncommitted_entries.first_entry().filter(|oldest_entry| Some(*oldest_entry.key()) <= request.commit)
        {
            let (index, (term, event)) = oldest_entry.remove_entry();
            self.committed_entries.entry(index).or_insert(CommittedEntry {
                term,
                leader_term,
                events: [event, self.position],
            });
        }
    }
}
