//! The state of one node, as far as a *trace*, an imported log file, has shown it. Below, "log" means the Raft log.
//!
//! [`StateChecker`](crate::state_checker::StateChecker) updates an [`InferredNode`] with each of the node's lines, and
//! checks the next line against it. The replay displays the public fields; the others are evidence for the checks.

use crate::detail::ActualContent;
use crate::line::{Kind, Message, ReportedState};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};
use std::collections::{BTreeMap, BTreeSet};

/// The number of entries at the end of a log whose terms are kept.
pub(crate) const TRACKED_ENTRIES_MAX: u64 = 200;

/// The possible effects of the leaders' requests that a node has received since its log was last printed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PendingLogEffects {
    /// Whether some request may make the node truncate its log.
    pub may_truncate: bool,
    /// Whether some request must leave the log as it is, such as a duplicate. If the log shrinks after only such
    /// requests, the node has truncated it wrongly.
    pub changes_nothing: bool,
}

/// The known state of a node. A value that the trace has not shown is `None`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InferredNode {
    pub is_down: bool,
    pub role: Option<RoleKind>,
    pub term: Option<u32>,
    /// The term and the candidate of the node's last vote.
    pub voted: Option<(u32, ReplicaId)>,
    /// The term and the id of the last leader that the node knows.
    pub leader: Option<(u32, ReplicaId)>,
    pub commit: Option<u64>,
    /// The index of the node's last log entry.
    pub last: Option<u64>,
    /// The terms of the known log entries, by index.
    pub log: BTreeMap<u64, u32>,
    pub applied: Option<u64>,
    /// The voters, if the node has stated them.
    pub voters: Option<ReplicaSet>,
    /// The nodes whose votes it has received in its current term, according to the trace.
    pub granted: ReplicaSet,
    /// Whether the node's lines state its last index, and its whole log. Otherwise `last` and `log` are inferred, and
    /// are displayed but not used as evidence.
    pub(crate) prints_last_index: bool,
    pub(crate) prints_log: bool,
    /// The term of its last entry, if the latest line about its log stated it.
    pub(crate) printed_last_term: Option<u32>,
    /// Whether a start of the node was printed, which implies that restarts are printed too.
    pub(crate) prints_starts: bool,
    /// Whether the node has restarted and has not reported any state since.
    pub(crate) has_just_restarted: bool,
    /// The current term and the candidate whose request made the node adopt it. The node cannot have voted for another
    /// candidate in that term.
    pub(crate) term_adopted_from: Option<(u32, ReplicaId)>,
    /// Whether the trace shows the responses to the vote requests of its current election.
    pub(crate) prints_votes: bool,
    /// The last vote request from each candidate, with the term and index of this node's last entry when it arrived.
    pub(crate) vote_requests: BTreeMap<u8, (Message, Option<(u32, u64)>)>,
    /// By leader id: its last request; what the log had instead of that request's previous entry, if they did not
    /// match; and the earlier `match_bound`, which is restored if the node rejects the request.
    pub(crate) append_requests: BTreeMap<u8, (Message, Option<ActualContent>, Option<u64>)>,
    /// The last indexes of the snapshots that it has received, unless it has applied a later entry. `None` stands for a
    /// snapshot that may end anywhere.
    pub(crate) snapshot_last_indexes: BTreeSet<Option<u64>>,
    /// Whether `last` is only a lower bound.
    pub may_have_more: bool,
    pub(crate) pending_effects: PendingLogEffects,
    /// The highest index up to which its log may match that of the current term's leader; `None` if unknown.
    pub(crate) match_bound: Option<u64>,
    /// Whether it has received entries or a heartbeat from that leader.
    pub(crate) has_heard_leader: bool,
    /// The highest index that it has acknowledged to a leader or reported as committed.
    pub(crate) acknowledged_index: u64,
    /// For each peer, the number of unanswered requests that were sent in the current term, and in earlier terms.
    pub(crate) unanswered_requests: BTreeMap<u8, (u32, u32)>,
    /// The highest term in a message that it must not ignore.
    pub(crate) required_term: u32,
    /// For a leader: its last index when it was elected, and each follower's matchIndex.
    pub(crate) last_index_when_elected: Option<u64>,
    pub(crate) match_indexes: BTreeMap<u8, u64>,
    /// The last commit index that it has printed as leader of the current term.
    pub(crate) commit_as_leader: Option<u64>,
    /// Whether the trace covers its current term from the start, so that no vote for it can be missing.
    pub(crate) is_term_complete: bool,
    /// Whether it has stated no term since a gap in the trace.
    pub(crate) is_after_gap: bool,
    pub(crate) reported_vote_count: u32,
    /// Whether its voters may have changed in a gap of the trace.
    pub(crate) has_stale_voters: bool,
    /// The highest term that it has provably persisted, and the same for a vote.
    pub(crate) durable_term: u32,
    pub(crate) durable_vote_term: u32,
    /// Whether it is restarting and may have logged a term or vote that it had not yet persisted.
    pub(crate) is_initializing: bool,
    /// Whether it has reported a lost log. A crash loop repeats that report.
    pub(crate) has_lost_log: bool,
    /// The peers that have failed to reach it since its last line.
    pub(crate) unreached_by: ReplicaSet,
}

impl InferredNode {
    /// The term and index of the node's last entry, if it has printed them.
    pub(crate) fn last_entry(&self) -> Option<(u32, u64)> {
        let last_index = self.last.filter(|_| self.prints_last_index)?;
        let term = if last_index == 0 { Some(0) } else { self.printed_last_term };
        Some((term?, last_index))
    }

    /// Handles a start. Volatile state is reset, and persistent state is expected to survive.
    pub(crate) fn start(&mut self, stored_term: Option<u32>) {
        // A term or vote that was logged but not provably persisted may be lost in a crash without any violation.
        if self.is_initializing && stored_term >= Some(self.durable_term) {
            self.term = self.term.min(stored_term);
            self.voted = self.voted.filter(|&(term, _)| term <= self.durable_vote_term);
        }
        let Self { last, acknowledged_index, prints_last_index, prints_log, .. } = *self;
        let (has_just_restarted, match_bound, log) = (self.term.is_some(), Some(0), std::mem::take(&mut self.log));
        *self = Self {
            has_just_restarted,
            match_bound,
            prints_starts: true,
            last,
            log,
            acknowledged_index,
            prints_last_index,
            prints_log,
            ..self.persistent_state()
        };
    }

    pub(crate) fn record_persisted_term(&mut self, term: u32) {
        self.durable_term = self.durable_term.max(term);
    }

    /// Returns the state that survives both a restart and a gap in the trace.
    fn persistent_state(&self) -> Self {
        let Self { term, voted, voters, has_stale_voters, durable_term, durable_vote_term, has_lost_log, .. } = *self;
        Self { term, voted, voters, has_stale_voters, durable_term, durable_vote_term, has_lost_log, ..Self::default() }
    }

    /// Forgets everything that missing lines could have changed unnoticed.
    pub(crate) fn skip_gap(&mut self) {
        *self = Self {
            role: self.role,
            leader: self.leader,
            has_stale_voters: true,
            is_after_gap: true,
            ..self.persistent_state()
        };
    }

    /// Adopts a term, and resets the state that belongs to the previous one.
    pub(crate) fn enter_term(&mut self, term: u32) {
        // Messages that it received in this term before the trace began are unknown.
        self.is_term_complete = self.term.is_some() && !self.is_after_gap;
        let match_bound = self.is_term_complete.then_some(0);
        self.reported_vote_count = 0;
        self.term = Some(term);
        self.role = self.role.map(|_| RoleKind::Follower);
        self.granted = ReplicaSet::default();
        (self.last_index_when_elected, self.commit_as_leader, self.match_bound, self.prints_votes) =
            (None, None, match_bound, false);
        self.match_indexes.clear();
        self.has_heard_leader = false;
        self.unanswered_requests
            .values_mut()
            .for_each(|(current_count, stale_count)| *stale_count += std::mem::take(current_count));
    }

    /// Records a response from a peer, and returns whether it certainly answers a request of the current term. A node
    /// may drop a stale response, whatever term it carries.
    pub(crate) fn record_response(&mut self, from: ReplicaId) -> bool {
        let (current_count, stale_count) = self.unanswered_requests.entry(from.0).or_default();
        let is_current_term = *stale_count == 0 && *current_count > 0;
        let count = if is_current_term { current_count } else { stale_count };
        *count = count.saturating_sub(1);
        is_current_term
    }

    /// Sets the last index, and forgets the entries beyond it or too far before it.
    pub(crate) fn set_last_index(&mut self, last_index: u64) {
        if self.last.replace(last_index) != Some(last_index) {
            self.pending_effects = PendingLogEffects::default();
        }
        // `split_off` returns the upper part: the first call keeps it, and the second discards it.
        self.log = self.log.split_off(&last_index.saturating_sub(TRACKED_ENTRIES_MAX));
        self.log.split_off(&last_index.saturating_add(1));
    }

    /// Whether the log contains the entry with this index and term; `None` if unknown.
    pub(crate) fn has_entry(&self, index: u64, term: Option<u32>) -> Option<bool> {
        if index == 0 {
            return Some(true);
        }
        if self.last.filter(|_| self.prints_last_index)? < index {
            return Some(false);
        }
        Some(*self.log.get(&index).filter(|_| self.prints_log)? == term?)
    }

    /// Returns the evidence that the printed log lacks a request's previous entry, if it certainly does.
    fn previous_entry_mismatch(&self, request: &Message) -> Option<ActualContent> {
        let index = request.index.filter(|&index| self.has_entry(index, request.log_term) == Some(false))?;
        let early_end = self.last.filter(|&last_index| last_index < index).map(ActualContent::Ends);
        early_end.or_else(|| self.log.get(&index).copied().map(ActualContent::Term))
    }

    /// Updates what was recorded about the node's log when this request arrived. It is needed if the line of the
    /// arrival also prints the log, which may have changed since the node's previous line.
    pub(crate) fn update_log_on_arrival(&mut self, request: &Message) {
        let (actual_content, last_entry) = (self.previous_entry_mismatch(request), self.last_entry());
        let from = request.from.0;
        match (request.kind, self.append_requests.get_mut(&from), self.vote_requests.get_mut(&from)) {
            _ if request.is_answer => {}
            (Kind::Append, Some((_, mismatch, _)), _) if request.entries.is_some() => *mismatch = actual_content,
            (Kind::Vote, _, Some((_, own_last_entry))) => *own_last_entry = last_entry,
            _ => {}
        }
    }

    /// Whether a snapshot explains that it applies this index next. Some programs print the snapshot's own index.
    pub(crate) fn may_skip_to(&self, index: u64) -> bool {
        let explains = |snapshot_index: &Option<u64>| {
            snapshot_index.is_none_or(|snapshot_index| (snapshot_index..=snapshot_index + 1).contains(&index))
        };
        self.snapshot_last_indexes.iter().any(|snapshot_index| {
            explains(snapshot_index) && (self.applied < Some(index) || *snapshot_index == Some(index))
        })
    }

    /// Records the arrival of a leader's entries, heartbeat or snapshot.
    pub(crate) fn receive_append(&mut self, message: &Message) {
        if message.kind == Kind::Snapshot {
            self.snapshot_last_indexes.insert(message.index);
            if self.snapshot_last_indexes.len() as u64 > TRACKED_ENTRIES_MAX {
                // To bound the memory, treat them all as one snapshot that may end anywhere.
                self.snapshot_last_indexes = BTreeSet::from([None]);
            }
        }
        let has_previous = message.index.and_then(|index| self.has_entry(index, message.log_term));
        let (Kind::Append, Some(prev_index), Some(entry_count)) = (message.kind, message.index, message.entries) else {
            // The effect of this message on the log is unknown.
            (self.pending_effects.may_truncate, self.match_bound) = (true, None);
            self.append_requests.insert(message.from.0, (message.clone(), None, None));
            return;
        };
        let last_new_index = prev_index + u64::from(entry_count);
        let is_known = |(index, term): (u64, &u32)| self.log.get(&index) == Some(term);
        let has_all_entries = self.prints_log
            && message.terms.len() == entry_count as usize
            && (prev_index + 1..).zip(&message.terms).all(is_known);
        let is_stale = message.term.zip(self.term).is_some_and(|(message_term, own_term)| message_term < own_term);
        let changes_nothing = is_stale
            || has_previous == Some(true) && has_all_entries
            || self.last.is_some_and(|last_index| prev_index > last_index);
        self.pending_effects.may_truncate |= !changes_nothing;
        self.pending_effects.changes_nothing |= changes_nothing;
        let earlier_bound = self.match_bound;
        if !is_stale {
            // The entries count as accepted until the node rejects them.
            self.match_bound = self.match_bound.map(|match_bound| match_bound.max(last_new_index));
            self.has_heard_leader = true;
        }
        self.append_requests
            .insert(message.from.0, (message.clone(), self.previous_entry_mismatch(message), earlier_bound));
    }

    /// Appends the entries of a request that the node has accepted.
    pub(crate) fn accept_entries(&mut self, message: &Message) {
        let (Some(prev_index), Some(entry_count)) = (message.index, message.entries) else { return };
        let last_new_index = prev_index + u64::from(entry_count);
        self.acknowledged_index = self.acknowledged_index.max(last_new_index);
        if let Some(term) = message.log_term.filter(|_| prev_index > 0) {
            self.log.insert(prev_index, term);
        }
        let differs = |(index, term): (u64, &u32)| self.log.get(&index).is_some_and(|own_term| own_term != term);
        let has_conflict = (prev_index + 1..).zip(&message.terms).any(differs);
        let knows_all_terms = message.terms.len() == entry_count as usize;
        match self.last {
            Some(last_index) if last_index > last_new_index && !has_conflict && knows_all_terms => {}
            // Without the new entries' terms, it is unknown whether a conflict has removed the rest of the log.
            Some(last_index) if last_index > last_new_index && !has_conflict => self.last = None,
            _ if entry_count > 0 => self.set_last_index(last_new_index),
            _ => {}
        }
        self.log.extend((prev_index + 1..).zip(message.terms.iter().copied()));
    }

    /// Records the log that a line reports.
    pub(crate) fn set_log(&mut self, state: &ReportedState) {
        if state.last.is_some() || state.log.is_some() {
            (self.prints_last_index, self.prints_log) = (true, state.log.is_some());
            self.printed_last_term = state.last_term.or_else(|| state.log.as_ref()?.last().copied());
        }
        if let Some(terms) = &state.log {
            let last_index = terms.len() as u64;
            self.log = (1..).zip(terms.iter().copied()).collect();
            self.set_last_index(last_index);
        }
        if let (Some(last_index), Some(term)) = (self.last, state.last_term) {
            self.log.insert(last_index, term);
        }
    }
}
