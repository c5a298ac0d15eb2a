//! Log replication on the leader: sending AppendEntries, handling the responses (§5.3), and committing (§5.4.2).
//!
//! The leader has one request with entries in flight per follower, and repeats it with each heartbeat. With pipelining,
//! it sends further entries without waiting once it knows where the logs match.

use super::entry_id::EntryId;
use super::leader_state::LeaderState;
use super::message::{AppendOutcome, ClassicMessage, Round};
use super::note::{Cause, Note};
use super::options::{Revision, RuleOptions};
use super::replica::{ClassicReplica, Cx, HEARTBEAT};
use super::rule::Rule;
use super::rulebook;
use super::settings::{Backtracking, ClassicSettings};
use super::state::{Progress, Role};
use super::variant::Variant;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::voters::reached_by;

/// With pipelining, the most unacknowledged AppendEntries with entries per follower.
const WINDOW: u64 = 16;

const fn is_pipelined(progress: &Progress, options: RuleOptions) -> bool {
    progress.is_streaming && options.has_pipelining()
}

/// Whether a leader uses a response that was sent in `term`: only if that is its own.
fn accepts_response(term: u32, current: u32, options: RuleOptions) -> bool {
    if term < current && options.has_variant(Variant::UseStaleResponses) {
        applied!(*Variant::UseStaleResponses.rule(), ["term" = term, "currentTerm" = current]);
        return true;
    }
    check!(rulebook::CURRENT_TERM, term >= current, ["term" = term, "currentTerm" = current])
}

/// In Figure 2, a late response never lowers matchIndex. Returns whether this one did.
fn lower_match(progress: &mut Progress, follower: ReplicaId, index: u64, options: RuleOptions) -> bool {
    let is_lowered = options.has_variant(Variant::MatchCanDecrease) && index < progress.matched;
    if is_lowered {
        applied!(
            *Variant::MatchCanDecrease.rule(),
            ["follower" = follower],
            ["new" = index, "matchIndex" = progress.matched]
        );
        progress.matched = index;
    }
    is_lowered
}

impl ClassicReplica {
    /// Sends entries to the followers that lack some, and heartbeats when they are due.
    pub(super) fn replicate(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = self.leader_state() else { return };
        // Usually no follower lacks an entry.
        let lagging = leader.lagging();
        let is_beat = self.timers.is_expired(HEARTBEAT, cx.now_us);
        if is_beat {
            applied!(rulebook::HEARTBEAT, ["term" = self.current_term], ["leaderCommit" = self.commit_index]);
            self.begin_round(cx);
        }
        let mut told = 0;
        let peers = if is_beat { self.receivers } else { self.receivers.intersection(lagging) };
        for peer in peers.iter() {
            let mut has_sent = false;
            while self.has_more_for(peer, cx.settings) {
                self.send_append(peer, cx);
                has_sent = true;
            }
            if is_beat && !has_sent {
                self.send_append(peer, cx);
                told += 1;
            }
        }
        if is_beat {
            cx.arm(&mut self.timers, HEARTBEAT, u64::from(cx.settings.heartbeat_ms) * MICROS_PER_MILLI);
            if told > 0 {
                cx.note(Note::Heartbeats { told });
            }
        }
    }

    /// Whether entries can be sent to a follower without waiting for a response.
    fn has_more_for(&self, peer: ReplicaId, settings: &ClassicSettings) -> bool {
        let window = WINDOW * u64::from(settings.batch);
        let Some(it) = self.leader_state().and_then(|leader| leader.progress(peer)) else { return false };
        let may_send = || if is_pipelined(it, self.options) { it.next - it.matched <= window } else { !it.is_waiting };
        it.next <= self.last_index().min(self.sync_limit.end) && it.sending.is_none() && may_send()
    }

    /// Sends a follower its next entries, if any, or a snapshot if they are no longer in the log.
    fn send_append(&mut self, peer: ReplicaId, cx: &mut Cx<'_>) {
        let Some(it) = self.role.progress_mut(peer) else { return };
        let prev_index = it.next - 1;
        if it.sending.is_some() || prev_index < self.log.start().end_offset {
            self.send_chunk(peer, cx);
            return;
        }
        let synced = u8::try_from(self.sync_limit.end.saturating_sub(prev_index)).unwrap_or(u8::MAX);
        let records = self.log.read_at_most(prev_index, cx.settings.batch.min(synced));
        let count = records.as_ref().map_or(0, |records| records.entries().len() as u64);
        if count > 0 {
            applied!(rulebook::SEND_ENTRIES, ["follower" = peer], ["nextIndex" = it.next]);
        }
        if is_pipelined(it, self.options) {
            if count > 0 {
                applied!(rulebook::PIPELINE, ["follower" = peer], ["nextIndex" = it.next + count]);
            }
            it.next += count;
        } else {
            // In Figure 2, a heartbeat in flight does not delay a new entry.
            it.is_waiting = count > 0 || self.options.has_pipelining();
        }
        let is_acknowledged = prev_index <= it.matched && self.options.revision() != Revision::Original;
        let round = Round { number: self.duties.round, is_acknowledged }.into();
        let (term, commit) = (self.current_term, self.commit_index);
        let prev_term = self.term_at(prev_index).unwrap_or(0);
        cx.send(peer, ClassicMessage::AppendEntries { term, prev_term, prev_index, records, commit, round });
    }

    /// Commits the highest index N that a majority stores, if that entry is from the current term (§5.3, §5.4.2).
    pub(super) fn advance_commit(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = self.leader_state().filter(|_| self.commit_index < self.last_index()) else { return };
        let index = self.majority_match_index(leader);
        let rule = self.options.stated(&rulebook::MAJORITY_MATCH);
        if !check!(*rule, index > self.commit_index, ["N" = index, "commitIndex" = self.commit_index]) {
            return;
        }
        let term = self.term_at(index);
        if !term.is_some_and(|term| self.check_own_term(leader, EntryId { term, index })) {
            return cx.note(Note::OlderTerm { index, term: term.unwrap_or(0), current: self.current_term });
        }
        applied!(rulebook::COMMIT, ["commitIndex" = index]);
        self.commit_index = index;
        cx.note(Note::Committed { to: index, by_counting: true });
        cx.notify();
        self.apply_committed_configuration(cx);
        self.follow_up_change(cx);
        self.serve_reads(cx);
    }

    fn majority_match_index(&self, leader: LeaderState<'_>) -> u64 {
        if self.options.enforces(Rule::RemovedDoesNotCount) || self.voters.contains(self.id) {
            return self.committers().agreed(|id| leader.match_index(id));
        }
        // The removed leader counts its own copy as that of a voter.
        let mut indexes: Vec<u64> =
            self.voters.all().iter().chain([self.id]).map(|id| leader.match_index(id)).collect();
        reached_by(self.voters.majority(), &mut indexes)
    }

    /// Whether an entry may be committed by counting its replicas.
    fn check_own_term(&self, leader: LeaderState<'_>, entry: EntryId) -> bool {
        check!(
            rulebook::OWN_TERM,
            entry.term == self.current_term,
            ["log[N].term" = entry.term, "currentTerm" = self.current_term]
        ) || !self.options.enforces(Rule::CountOwnTerm)
            || self.commits_because_on_all(leader, entry.index)
    }

    /// Whether the entries of earlier terms commit because every node stores them all. Figure 2 has no such rule.
    fn commits_because_on_all(&self, leader: LeaderState<'_>, index: u64) -> bool {
        let (configuration_index, _) = self.members.latest();
        let commits = self.options.has_variant(Variant::CommitIfOnAll)
            && index + 1 == leader.first_index
            && configuration_index <= self.commit_index
            && leader.is_on_all(index);
        if commits {
            applied!(*Variant::CommitIfOnAll.rule(), ["N" = index]);
        }
        commits
    }

    /// The prevLogIndex of the next attempt, given a follower's hint.
    fn hinted_prev_index(&self, hint: EntryId, backtracking: Backtracking) -> u64 {
        match backtracking {
            _ if self.options.has_variant(Variant::NextIndexFromStart) => 0,
            Backtracking::TermHint if hint.term > 0 => hint.index.saturating_sub(1),
            Backtracking::OneByOne | Backtracking::TermHint => hint.index,
            Backtracking::TwoSidedHint => self.last_entry_within(hint).index,
        }
    }

    /// Handles the term and the round of any response from a follower. False if the rest must be ignored.
    pub(super) fn hear_follower(&mut self, from: ReplicaId, term: u32, round: u32, cx: &mut Cx<'_>) -> bool {
        if term > self.current_term {
            self.become_follower(term, None, Cause::HigherTerm, cx);
            return false;
        }
        let Role::Leader { progress, heard, .. } = &mut self.role else {
            self.check_leading();
            cx.note(Note::Late { from });
            return false;
        };
        if !accepts_response(term, self.current_term, self.options) {
            cx.note(Note::Late { from });
            return false;
        }
        heard.insert(from);
        let Some(it) = progress.get_mut(from) else { return false };
        it.heard_us = Some(cx.now_us);
        if round > it.round {
            it.round = round;
            self.serve_reads(cx);
        }
        true
    }

    /// `is_acknowledged` says that the follower had acknowledged the request's prevLogIndex before it was sent.
    pub(super) fn on_appended(
        &mut self,
        from: ReplicaId,
        outcome: AppendOutcome,
        is_acknowledged: bool,
        cx: &mut Cx<'_>,
    ) {
        match outcome {
            AppendOutcome::Matches { index } => self.on_match(from, index, cx),
            AppendOutcome::Refused { prev, hint } => self.on_mismatch(from, prev, hint.into(), is_acknowledged, cx),
            AppendOutcome::Stale => ignore_response(from, cx),
        }
    }

    fn on_match(&mut self, from: ReplicaId, index: u64, cx: &mut Cx<'_>) {
        let (last, base) = (self.last_index(), self.log.start().end_offset);
        let has_pipelining = self.options.has_pipelining();
        let Some(it) = self.role.progress_mut(from) else { return };
        let index = if self.options.has_variant(Variant::MatchFromLogEnd) { last } else { index };
        if lower_match(it, from, index, self.options) {
            cx.note(Note::Matched { by: from, index });
            return;
        }
        if index <= it.matched {
            if has_pipelining && it.sending.is_none() {
                it.is_waiting = false;
                it.is_streaming |= it.matched + 1 == it.next;
            }
            ignore_response(from, cx);
            return;
        }
        let index = index.min(last);
        // A response to an earlier heartbeat leaves the request with entries in flight.
        let is_awaited = has_pipelining || index >= it.next;
        (it.matched, it.next) = (index, it.next.max(index + 1));
        if it.sending.as_ref().is_none_or(|sending| sending.snapshot.last_included().index <= index || base <= index) {
            it.sending = None;
            (it.is_streaming, it.is_waiting) = (true, it.is_waiting && !is_awaited);
        }
        applied!(
            *self.options.stated(&rulebook::MATCH_INDEX),
            ["follower" = from],
            ["matchIndex" = index],
            ["nextIndex" = it.next]
        );
        cx.note(Note::Matched { by: from, index });
        self.advance_commit(cx);
        self.on_joiner_progress(from, cx);
        self.send_timeout_now(cx);
    }

    /// A follower rejected the request whose prevLogIndex was `prev`.
    fn on_mismatch(&mut self, from: ReplicaId, prev: u64, hint: EntryId, is_acknowledged: bool, cx: &mut Cx<'_>) {
        let hinted = self.hinted_prev_index(hint, cx.settings.backtracking);
        let Some(it) = self.role.progress_mut(from) else { return };
        if it.sending.is_some() {
            // Only the snapshot's responses matter until it has arrived.
            ignore_response(from, cx);
            return;
        }
        let retry_after = if prev > it.matched {
            if is_pipelined(it, self.options) {
                it.matched
            } else if prev + 1 == it.next {
                hinted.min(prev - 1).max(it.matched)
            } else {
                // The response belongs to an earlier attempt.
                ignore_response(from, cx);
                return;
            }
        } else if is_acknowledged {
            applied!(rulebook::LOST_ENTRIES, ["follower" = from], ["prevLogIndex" = prev, "matchIndex" = it.matched]);
            it.matched = 0;
            hinted.min(prev.saturating_sub(1))
        } else {
            // The rejection may be older than the acknowledgement.
            it.is_waiting &= !self.options.has_pipelining();
            applied!(rulebook::NO_PROGRESS, ["follower" = from]);
            cx.note(Note::Contradicts { by: from, matched: it.matched });
            return;
        };
        let next = retry_after + 1;
        applied!(
            *self.options.stated(&rulebook::NEXT_INDEX),
            ["follower" = from],
            ["new" = next, "nextIndex" = it.next]
        );
        (it.next, it.is_streaming, it.is_waiting) = (next, false, false);
        cx.note(Note::Back { by: from, next });
        self.send_append(from, cx);
    }
}

fn ignore_response(from: ReplicaId, cx: &mut Cx<'_>) {
    applied!(rulebook::NO_PROGRESS, ["follower" = from]);
    cx.note(Note::NothingNew { by: from });
}
