//! Checks the state that each node prints, event by event, against the rules of the Raft paper.
//!
//! Only proven violations are reported. A value that was not printed is never used as evidence, and behaviour that the
//! paper leaves open is accepted.
//!
//! Each [`Event`] is one line: `what` says what happened, and `now` is the state that the line prints, in which `last`
//! is the last log index. An [`InferredNode`] accumulates what the lines so far reveal about one node.

use crate::assumed_voters::AssumedVoters;
use crate::detail::{Detail, Entry};
use crate::inferred_node::{InferredNode, PendingLogEffects};
use crate::line::{Event, EventKind, Kind, Message, Note, ReportedState};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The maximum number of violations that are listed.
pub(crate) const FAULTS_MAX: usize = 200;

/// The kind of a violation, with the values that prove it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FaultKind {
    /// The node voted for two candidates in one term.
    VotedTwice {
        term: u32,
        first: ReplicaId,
        second: ReplicaId,
    },
    /// The node voted for a candidate whose log is less up-to-date than its own.
    VotedForOlderLog {
        to: ReplicaId,
    },
    /// The node rejected a candidate whose log is at least as up-to-date as its own, although it had not voted in the
    /// term.
    KeptVote {
        term: u32,
        to: ReplicaId,
    },
    /// The node became leader without the votes of a majority.
    LedWithoutMajority {
        term: u32,
        have: u32,
        need: u32,
    },
    /// The node became leader of a term in which `first` was already the leader.
    SecondLeader {
        term: u32,
        first: ReplicaId,
    },
    /// The node's term decreased without a restart.
    TermFell {
        from: u32,
        to: u32,
    },
    /// The node received the higher term `told`, but did not adopt it.
    IgnoredTerm {
        told: u32,
        term: u32,
    },
    /// The node accepted entries from the leader of the stale term `old`.
    ObeyedOldLeader {
        old: u32,
        term: u32,
    },
    /// The node accepted entries although the consistency check at `index` should have failed.
    TookWithoutMatch {
        index: u64,
    },
    /// The node truncated its log although no entry conflicted.
    CutLog {
        from: u64,
        to: u64,
    },
    /// A follower's commit index exceeds `agrees`, the last index at which its log is known to match the leader's.
    CommittedTooFar {
        index: u64,
        agrees: u64,
    },
    /// A leader committed an entry of an earlier term by counting replicas (§5.4.2).
    CommittedOldTerm {
        index: u64,
    },
    /// A leader committed an entry that is not stored on a majority.
    CommittedWithoutMajority {
        index: u64,
        have: u32,
        need: u32,
    },
    /// A different entry had already been committed at this index.
    CommittedOther {
        index: u64,
    },
    /// The node restarted with a lower term. The next two variants report a lost vote and lost log entries.
    ForgotTerm {
        from: u32,
        to: u32,
    },
    ForgotVote {
        term: u32,
    },
    ForgotLog {
        from: u64,
        to: u64,
    },
    /// The node applied the entry at `index` instead of the one at `next`.
    AppliedOutOfOrder {
        index: u64,
        next: u64,
    },
    /// The node applied an entry beyond its commit index.
    AppliedTooEarly {
        index: u64,
        commit: u64,
    },
}

/// A violation, and the line that proves it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fault {
    pub line: u32,
    /// The index of the violating event in the trace.
    pub event: usize,
    pub node: ReplicaId,
    /// The rule that was violated.
    pub wrong: FaultKind,
}

/// Tracks the known state of all nodes, and checks each event against it.
#[derive(Clone, Debug, Default)]
pub struct StateChecker {
    pub inferred_nodes: Vec<InferredNode>,
    assumed_voters: AssumedVoters,
    /// The first leader of each term, and its voters.
    leaders_by_term: BTreeMap<u32, (ReplicaId, Option<ReplicaSet>)>,
    /// The terms of committed entries.
    committed_terms: BTreeMap<u64, u32>,
    /// Whether the trace shows the followers' responses, so that a leader's commit index can be checked.
    prints_responses: bool,
    /// Whether the trace shows candidates sending vote requests.
    prints_candidates: bool,
    /// The number of elections whose majority was checked.
    pub counted_elections: usize,
    /// The violations in the last event, and the values behind some of them.
    fault_kinds: Vec<FaultKind>,
    details: Vec<(FaultKind, Detail)>,
}

impl StateChecker {
    /// Creates a checker that has seen no event.
    #[must_use]
    pub(crate) fn new(node_count: usize, events: &[Event]) -> Self {
        let assumed_voters = AssumedVoters::new(node_count, events);
        Self { inferred_nodes: vec![InferredNode::default(); node_count], assumed_voters, ..Self::default() }
    }

    /// Continues from known node states. Rules that compare nodes are checked only against later events.
    pub(crate) fn resume(inferred_nodes: Vec<InferredNode>) -> Self {
        Self { inferred_nodes, ..Self::default() }
    }

    /// Processes the next event, and returns the violations that it proves.
    pub fn check_event(&mut self, event: &Event) -> &[FaultKind] {
        self.fault_kinds.clear();
        self.details.clear();
        self.assumed_voters.observe(event);
        let id = event.node;
        let inferred_node = &mut self.inferred_nodes[id.index()];
        // A process still logs while it closes its connections.
        if !matches!(
            event.what,
            EventKind::Note(Note::Unreachable(_) | Note::Reachable(_) | Note::ShuttingDown | Note::Pause { .. })
                | EventKind::Note(Note::ProbeFailed(_) | Note::NoLeader)
        ) {
            (inferred_node.is_down, inferred_node.unreached_by) = (false, ReplicaSet::default());
        }
        match &event.what {
            EventKind::Start => inferred_node.start(event.now.term),
            EventKind::Note(note) => self.apply_note(id, *note),
            EventKind::Stop => inferred_node.is_down = true,
            EventKind::Receive(message) => self.record_arrival(id, message),
            EventKind::Apply(_) | EventKind::Send(_) | EventKind::State => {}
        }
        let is_arrival = matches!(event.what, EventKind::Receive(_));
        self.check_state(id, &event.now, is_arrival);
        if let EventKind::Receive(message) = &event.what
            && (event.now.last.is_some() || event.now.log.is_some())
        {
            self.inferred_nodes[id.index()].update_log_on_arrival(message);
        }
        // A line that only says "candidate" marks the start of a campaign, so the log has all votes that follow. A dump
        // of the whole state may come at any time, and proves no such thing.
        let ReportedState { role, commit, last, log, .. } = &event.now;
        let is_state_dump = commit.is_some() || last.is_some() || log.is_some();
        if event.what == EventKind::State && *role == Some(RoleKind::Candidate) && !is_state_dump {
            self.inferred_nodes[id.index()].is_term_complete = true;
        }
        match &event.what {
            EventKind::Send(message) if message.is_answer => self.check_response(id, message, event.now.term),
            EventKind::Send(message) => self.record_request(id, message),
            EventKind::Apply(index) => self.check_apply(id, *index, event.now.commit),
            EventKind::Start | EventKind::Stop | EventKind::Receive(_) | EventKind::State | EventKind::Note(_) => {}
        }
        &self.fault_kinds
    }

    /// The values behind a violation in the last event.
    pub(crate) fn detail(&self, fault_kind: FaultKind) -> Detail {
        self.details.iter().find(|(kind, _)| *kind == fault_kind).map(|(_, detail)| detail.clone()).unwrap_or_default()
    }

    fn report(&mut self, fault_kind: FaultKind, detail: Detail) {
        self.fault_kinds.push(fault_kind);
        self.details.push((fault_kind, detail));
    }

    fn apply_note(&mut self, id: ReplicaId, note: Note) {
        let inferred_node = &mut self.inferred_nodes[id.index()];
        match note {
            Note::Gap => inferred_node.skip_gap(),
            Note::NewServer => *inferred_node = InferredNode::default(),
            Note::Initializing => inferred_node.is_initializing = true,
            Note::Tally(votes) => inferred_node.reported_vote_count = votes,
            Note::LostLeader(_) | Note::Timeout { .. } | Note::NoLeader | Note::ElectionAborted { .. } => {
                inferred_node.leader = None;
            }
            Note::LogLost { commit, last } if !inferred_node.has_lost_log => {
                inferred_node.has_lost_log = true;
                self.fault_kinds.push(FaultKind::ForgotLog { from: commit, to: last });
            }
            Note::Unreachable(peer) | Note::RequestFailed(peer, _) => {
                self.inferred_nodes[peer.index()].unreached_by.insert(id);
            }
            Note::Reachable(peer) => self.inferred_nodes[peer.index()].unreached_by = ReplicaSet::default(),
            Note::HigherTerm { from, term } => self.inferred_nodes[from.index()].record_persisted_term(term),
            _ => {}
        }
    }

    /// The voters among which a node needs a majority; `None` if they are unknown.
    fn voters(&self, id: ReplicaId) -> Option<ReplicaSet> {
        // If any node states its voters, a majority is checked only for nodes whose own voters are known.
        if self.inferred_nodes.iter().any(|inferred_node| inferred_node.voters.is_some()) {
            let inferred_node = &self.inferred_nodes[id.index()];
            return inferred_node.voters.filter(|voters| !voters.is_empty() && !inferred_node.has_stale_voters);
        }
        Some(self.assumed_voters.nodes)
    }

    /// Checks and records the state that a line reports for its node. The line of a message's arrival (`is_arrival`)
    /// may show the state before the node handles it, so the node need not have adopted the message's term yet.
    fn check_state(&mut self, id: ReplicaId, state: &ReportedState, is_arrival: bool) {
        let inferred_node = &mut self.inferred_nodes[id.index()];
        if state.voters.is_some() {
            (inferred_node.voters, inferred_node.has_stale_voters) = (state.voters, false);
        }
        if let Some(term) = state.term {
            match inferred_node.term {
                Some(previous_term) if term < previous_term && inferred_node.has_just_restarted => {
                    self.fault_kinds.push(FaultKind::ForgotTerm { from: previous_term, to: term });
                }
                Some(previous_term) if term < previous_term => {
                    self.fault_kinds.push(FaultKind::TermFell { from: previous_term, to: term });
                }
                _ if term < inferred_node.required_term && !is_arrival => {
                    self.fault_kinds.push(FaultKind::IgnoredTerm { told: inferred_node.required_term, term });
                }
                _ => {}
            }
            if !is_arrival {
                inferred_node.required_term = 0;
            }
            if inferred_node.term != Some(term) {
                inferred_node.enter_term(term);
            }
            inferred_node.is_after_gap = false;
            if inferred_node.has_just_restarted || state.role == Some(RoleKind::Leader) {
                inferred_node.durable_term = term;
            }
            // A member that has followed a leader has stored at least term 1. Recording term 0 has no effect.
            inferred_node.record_persisted_term(state.leader.map_or(0, |_| 1));
        }
        self.check_vote(id, state);
        self.check_role(id, state);
        self.check_log(id, state);
        if let Some(commit) = state.commit {
            self.check_commit(id, commit, state);
        }
        let inferred_node = &mut self.inferred_nodes[id.index()];
        // Only the first line with any state after a restart shows what was persisted.
        inferred_node.has_just_restarted &= *state == ReportedState::default();
    }

    /// Checks and records a printed `votedFor`, which must not change within a term, even across a restart.
    fn check_vote(&mut self, id: ReplicaId, state: &ReportedState) {
        let inferred_node = &mut self.inferred_nodes[id.index()];
        let Some(vote) = state.vote else { return };
        let Some(term) = state.term else {
            // It may have voted in the current term, so a later rejection can no longer be judged.
            inferred_node.term_adopted_from = None;
            return;
        };
        let earlier_vote =
            inferred_node.voted.filter(|&(vote_term, _)| vote_term == term).map(|(_, candidate)| candidate);
        match (earlier_vote, vote) {
            (Some(first), candidate) if inferred_node.has_just_restarted && candidate != Some(first) => {
                self.fault_kinds.push(FaultKind::ForgotVote { term });
            }
            (Some(first), Some(second)) if first != second => {
                self.fault_kinds.push(FaultKind::VotedTwice { term, first, second });
            }
            _ => {}
        }
        inferred_node.voted = vote.map(|candidate| (term, candidate)).or(inferred_node.voted);
    }

    /// Checks and records a printed role. A new leader must be the only one of its term, and have a majority.
    fn check_role(&mut self, id: ReplicaId, state: &ReportedState) {
        let inferred_node = &mut self.inferred_nodes[id.index()];
        let term = inferred_node.term.unwrap_or(0);
        if let Some(leader) = state.leader {
            inferred_node.leader = Some((term, leader));
        }
        let Some(role) = state.role else { return };
        let previous_role = inferred_node.role.replace(role);
        if role == RoleKind::Candidate && previous_role != Some(role) {
            inferred_node.term_adopted_from = None;
            // A candidate votes for itself.
            if state.term.is_some()
                && let Some((vote_term, first)) = inferred_node.voted.replace((term, id))
                && vote_term == term
                && first != id
            {
                self.fault_kinds.push(FaultKind::VotedTwice { term, first, second: id });
            }
        }
        if role != RoleKind::Leader || previous_role == Some(role) {
            return;
        }
        // This is its last index when it was elected. Any entry of its own term was appended later.
        let last_when_elected = match &state.log {
            Some(log) => Some(log.iter().filter(|&&entry_term| entry_term < term).count() as u64),
            None => inferred_node.last.filter(|&last| {
                inferred_node.prints_last_index && state.last.is_none_or(|printed_last| last <= printed_last)
            }),
        };
        let last_when_elected = last_when_elected.filter(|_| state.term.is_some());
        (inferred_node.last_index_when_elected, inferred_node.leader) = (last_when_elected, Some((term, id)));
        let (granted_by, tally, has_all_votes) = (
            inferred_node.granted,
            inferred_node.reported_vote_count,
            inferred_node.prints_votes && inferred_node.is_term_complete,
        );
        if state.term.is_none() {
            return;
        }
        let voters = self.voters(id);
        let (first, first_voters) = *self.leaders_by_term.entry(term).or_insert((id, voters));
        // Leaders without a common voter belong to separate clusters, for example before and after a restore.
        let is_other_cluster =
            voters.zip(first_voters).is_some_and(|(own_voters, other)| own_voters.intersection(other).is_empty());
        if first != id && !is_other_cluster {
            self.fault_kinds.push(FaultKind::SecondLeader { term, first });
        }
        if let Some(voters) = voters.filter(|_| has_all_votes) {
            self.counted_elections += 1;
            let mut granted_by = granted_by.intersection(voters);
            granted_by.insert(id);
            let (vote_count, majority) = (granted_by.intersection(voters).len().max(tally), voters.len() / 2 + 1);
            if vote_count < majority {
                self.fault_kinds.push(FaultKind::LedWithoutMajority { term, have: vote_count, need: majority });
            }
        }
    }

    /// Checks and records a printed log. It must keep acknowledged entries in a restart, and shrink only on a conflict.
    fn check_log(&mut self, id: ReplicaId, state: &ReportedState) {
        let inferred_node = &mut self.inferred_nodes[id.index()];
        let last_index = state.last.or_else(|| state.log.as_ref().map(|log| log.len() as u64));
        if let Some(last_index) = last_index {
            let PendingLogEffects { changes_nothing, may_truncate } = inferred_node.pending_effects;
            match inferred_node.last {
                _ if inferred_node.has_just_restarted && last_index < inferred_node.acknowledged_index => {
                    self.fault_kinds
                        .push(FaultKind::ForgotLog { from: inferred_node.acknowledged_index, to: last_index });
                }
                Some(previous_last_index) if last_index < previous_last_index && changes_nothing && !may_truncate => {
                    self.fault_kinds.push(FaultKind::CutLog { from: previous_last_index, to: last_index });
                }
                _ => {}
            }
            if inferred_node.last != Some(last_index) {
                inferred_node.acknowledged_index = inferred_node.acknowledged_index.min(last_index);
            }
            inferred_node.set_last_index(last_index);
        }
        inferred_node.set_log(state);
    }

    /// Checks and records a node's commit index.
    fn check_commit(&mut self, id: ReplicaId, index: u64, state: &ReportedState) {
        let voters = self.voters(id);
        let inferred_node = &mut self.inferred_nodes[id.index()];
        let old_commit = inferred_node.commit.replace(index);
        // A node must keep the entries that it reports as committed.
        inferred_node.acknowledged_index =
            inferred_node.acknowledged_index.max(index.min(inferred_node.last.unwrap_or(0)));
        let is_leader = inferred_node.role == Some(RoleKind::Leader);
        // A leader is responsible only for increases during its leadership, not for the index that it inherited.
        let previous_commit = if is_leader { inferred_node.commit_as_leader.replace(index) } else { old_commit };
        // Without a term, the line may belong to a different leadership.
        let Some(old_commit) = previous_commit.filter(|&old_commit| old_commit < index && state.term.is_some()) else {
            return;
        };
        if is_leader {
            let is_old_term_entry =
                inferred_node.last_index_when_elected.is_some_and(|last_when_elected| index <= last_when_elected);
            let detail = || Detail::Acknowledged {
                indexes: inferred_node.match_indexes.iter().map(|(&peer, &index)| (ReplicaId(peer), index)).collect(),
                entry_term: state.log.as_ref().and(inferred_node.log.get(&index).copied()),
            };
            if is_old_term_entry {
                self.fault_kinds.push(FaultKind::CommittedOldTerm { index });
                self.details.push((FaultKind::CommittedOldTerm { index }, detail()));
            }
            if let Some(voters) = voters {
                let stores_entry = |node: ReplicaId| {
                    node == id
                        || inferred_node.match_indexes.get(&node.0).is_some_and(|&match_index| match_index >= index)
                };
                let (holder_count, majority) =
                    (voters.iter().filter(|&node| stores_entry(node)).count(), voters.len() / 2 + 1);
                let holder_count = u32::try_from(holder_count).unwrap_or(u32::MAX);
                if holder_count < majority
                    && self.prints_responses
                    && inferred_node.is_term_complete
                    && !is_old_term_entry
                {
                    let fault_kind = FaultKind::CommittedWithoutMajority { index, have: holder_count, need: majority };
                    self.fault_kinds.push(fault_kind);
                    self.details.push((fault_kind, detail()));
                }
            }
        } else if let Some(match_bound) = inferred_node.match_bound
            && inferred_node.has_heard_leader
            && inferred_node.role == Some(RoleKind::Follower)
            && index > match_bound.max(old_commit)
        {
            self.fault_kinds.push(FaultKind::CommittedTooFar { index, agrees: match_bound });
        }
        // If the line prints the log, the newly committed entries must equal those committed before on any node.
        let new_commits = inferred_node.log.range(old_commit + 1..=index).filter(|_| state.log.is_some());
        let new_commits: Vec<(u64, u32)> = new_commits.map(|(&index, &term)| (index, term)).collect();
        for (index, term) in new_commits {
            let committed_term = *self.committed_terms.entry(index).or_insert(term);
            if committed_term != term {
                self.report(
                    FaultKind::CommittedOther { index },
                    Detail::Replaced { committed: committed_term, sent: term },
                );
            }
        }
    }

    /// Records a message that a node receives, so that its later response and state can be checked against it.
    fn record_arrival(&mut self, id: ReplicaId, message: &Message) {
        let term = message.term.unwrap_or(0);
        // A voter must have persisted its term and vote before its response can arrive.
        if message.kind == Kind::Vote && message.ok == Some(true) && message.from != id {
            let voter = &mut self.inferred_nodes[message.from.index()];
            voter.record_persisted_term(term);
            voter.durable_vote_term = voter.durable_vote_term.max(term);
        }
        let inferred_node = &mut self.inferred_nodes[id.index()];
        match (message.kind, message.is_answer) {
            (Kind::Vote, false) => {
                let is_newer_term =
                    message.term.zip(inferred_node.term).is_some_and(|(their_term, own_term)| their_term > own_term);
                if is_newer_term && !inferred_node.is_after_gap {
                    inferred_node.term_adopted_from = Some((term, message.from));
                }
                let last_entry = inferred_node.last_entry();
                inferred_node.vote_requests.insert(message.from.0, (message.clone(), last_entry));
            }
            (Kind::Vote, true) => {
                inferred_node.prints_votes = true;
                if message.ok == Some(true) && message.term.is_none_or(|term| inferred_node.term == Some(term)) {
                    inferred_node.granted.insert(message.from);
                }
            }
            (Kind::Append | Kind::Heartbeat | Kind::Snapshot, false) => inferred_node.receive_append(message),
            (Kind::Append, true) => {
                if let Some(index) =
                    message.index.filter(|_| message.ok == Some(true) && inferred_node.term == message.term)
                {
                    let match_index = inferred_node.match_indexes.entry(message.from.0).or_default();
                    *match_index = index.max(*match_index);
                    self.prints_responses = true;
                }
            }
            (Kind::PreVote | Kind::Heartbeat | Kind::Snapshot, _) => {}
        }
        // A node may ignore vote requests while it has an active leader.
        let must_adopt_term =
            if message.is_answer { inferred_node.record_response(message.from) } else { message.kind != Kind::Vote };
        if must_adopt_term && message.kind != Kind::PreVote {
            inferred_node.required_term = inferred_node.required_term.max(term);
        }
    }

    /// Records a request that a node sends. An append request shows which entries the leader has.
    fn record_request(&mut self, id: ReplicaId, message: &Message) {
        let inferred_node = &mut self.inferred_nodes[id.index()];
        let (unanswered_in_term, _) = inferred_node.unanswered_requests.entry(message.to.0).or_default();
        *unanswered_in_term += 1;
        if message.kind == Kind::Vote {
            // No response to this election has been logged yet, except in etcd, which logs its own vote first.
            inferred_node.prints_votes = inferred_node.granted.contains(id);
            self.prints_candidates = true;
        }
        if let (Kind::Append, Some(prev_index)) = (message.kind, message.index) {
            inferred_node.log.extend(message.log_term.filter(|_| prev_index > 0).map(|term| (prev_index, term)));
            inferred_node.log.extend((prev_index + 1..).zip(message.terms.iter().copied()));
        }
    }

    /// Checks a response that a node sends.
    fn check_response(&mut self, id: ReplicaId, message: &Message, term: Option<u32>) {
        // No election has term 0, so a response with it has left its term unset.
        let (to, term) = (message.to, message.term.filter(|&term| term > 0).or(term));
        match (message.kind, message.ok) {
            (Kind::Vote, Some(is_granted)) if to != id => self.check_vote_response(id, message, is_granted, term),
            (Kind::Append, Some(true)) => {
                let inferred_node = &mut self.inferred_nodes[id.index()];
                let Some((append_request, actual_content, _)) = inferred_node.append_requests.remove(&to.0) else {
                    return;
                };
                let stale_term =
                    append_request.term.zip(inferred_node.term).filter(|(their_term, own_term)| their_term < own_term);
                // Its log may have grown since it received the request.
                let mismatch = append_request
                    .index
                    .filter(|&index| inferred_node.has_entry(index, append_request.log_term) != Some(true))
                    .zip(actual_content);
                inferred_node.accept_entries(&append_request);
                inferred_node.pending_effects = PendingLogEffects::default();
                if let Some((stale_term, term)) = stale_term {
                    self.report(FaultKind::ObeyedOldLeader { old: stale_term, term }, Detail::request(&append_request));
                } else if let Some((index, actual_content)) = mismatch {
                    self.report(
                        FaultKind::TookWithoutMatch { index },
                        Detail::mismatch(&append_request, actual_content),
                    );
                }
            }
            // A rejected request has not truncated or extended the log, so its assumed effects are reverted.
            (Kind::Append, Some(false)) => {
                let inferred_node = &mut self.inferred_nodes[id.index()];
                inferred_node.pending_effects = PendingLogEffects::default();
                if let Some((append_request, _, earlier_bound)) = inferred_node.append_requests.remove(&to.0)
                    && append_request.term == inferred_node.term
                {
                    inferred_node.match_bound = earlier_bound;
                }
            }
            _ => {}
        }
    }

    /// Checks a granted or rejected vote against the node's earlier vote and the two logs (§5.2, §5.4.1).
    fn check_vote_response(&mut self, id: ReplicaId, message: &Message, is_granted: bool, term: Option<u32>) {
        let to = message.to;
        let inferred_node = &mut self.inferred_nodes[id.index()];
        // The node may have entered a later term than the last one that it printed.
        let Some(term) = term else {
            inferred_node.term_adopted_from = None;
            return;
        };
        let request = inferred_node
            .vote_requests
            .get(&to.0)
            .filter(|(request, _)| request.term.is_none_or(|request_term| request_term == term));
        let (request, entry_on_arrival) = request.cloned().unwrap_or_else(|| (message.clone(), None));
        let candidate_entry = request.log_term.zip(request.index);
        let is_behind = candidate_entry
            .zip(inferred_node.last_entry())
            .map(|(candidate_entry, own_entry)| candidate_entry < own_entry);
        let earlier_vote =
            inferred_node.voted.filter(|&(vote_term, _)| vote_term == term).map(|(_, candidate)| candidate);
        let to_entry = |(term, index)| Entry { term, index };
        let last_entries = candidate_entry.map(to_entry).zip(inferred_node.last_entry().map(to_entry));
        let detail = last_entries.map_or(Detail::None, |(candidate, voter)| Detail::LastEntries { candidate, voter });
        if !is_granted {
            // The node was free to vote if this very request brought it into the term, and it has not voted since. A
            // vote for itself can be ruled out only if the trace shows candidates.
            let is_free_to_vote = inferred_node.term_adopted_from == Some((term, to))
                && inferred_node.term == Some(term)
                && earlier_vote.is_none();
            if is_free_to_vote && self.prints_candidates && is_behind == Some(false) {
                self.report(FaultKind::KeptVote { term, to }, detail);
            }
            return;
        }
        if let Some(first) = earlier_vote.filter(|&first| first != to) {
            self.fault_kinds.push(FaultKind::VotedTwice { term, first, second: to });
        }
        // It may have decided before its log grew, and have printed its response later.
        let was_behind = candidate_entry
            .zip(entry_on_arrival)
            .is_none_or(|(candidate_entry, own_entry)| candidate_entry < own_entry);
        inferred_node.voted = Some((term, to));
        if is_behind == Some(true) && was_behind {
            self.report(FaultKind::VotedForOlderLog { to }, detail);
        }
    }

    fn check_apply(&mut self, id: ReplicaId, index: u64, commit: Option<u64>) {
        let inferred_node = &mut self.inferred_nodes[id.index()];
        match inferred_node.applied.map(|applied| applied + 1) {
            // Unless starts are printed, the node may have restarted.
            Some(expected_index)
                if expected_index != index && inferred_node.prints_starts && !inferred_node.may_skip_to(index) =>
            {
                self.fault_kinds.push(FaultKind::AppliedOutOfOrder { index, next: expected_index });
            }
            _ => {}
        }
        if let Some(commit) = commit.filter(|&commit| index > commit) {
            self.fault_kinds.push(FaultKind::AppliedTooEarly { index, commit });
        }
        inferred_node.applied = Some(index);
        inferred_node.snapshot_last_indexes.retain(|&snapshot| snapshot.is_none_or(|snapshot| snapshot >= index));
    }
}
