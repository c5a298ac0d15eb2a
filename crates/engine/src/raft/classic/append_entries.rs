//! The receiver of AppendEntries (Figure 2, §5.3).
//!
//! [`on_append_entries`](ClassicReplica::on_append_entries) has the paper's steps. The functions below it record each
//! check for display, with `check!` and `applied!`. They also contain the deviations that a user can select to see what
//! breaks: a disabled [`Rule`] or a [`Variant`]. Both are off by default.

use super::arguments::{AppendEntries, AppendEntriesResponse, AppendOutcome};
use super::entry_id::EntryId;
use super::members::Configuration;
use super::message::ClassicMessage;
use super::note::{Cause, Note};
use super::replica::{ClassicReplica, Cx};
use super::rulebook;
use super::settings::Backtracking;
use super::variant::Variant;
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::log::Entry;
use crate::raft::request::Fault;
use crate::raft::rule::Rule;

/// A suffix of the entries in a request.
#[derive(Clone, Copy)]
struct Suffix<'a> {
    /// The index of the entry that precedes the suffix.
    prev_index: u64,
    entries: &'a [Entry],
}

impl ClassicReplica {
    pub(super) fn on_append_entries(&mut self, leader_id: ReplicaId, request: &AppendEntries, cx: &mut Cx<'_>) {
        let AppendEntries { term, prev_log, leader_commit, .. } = *request;

        // 1. term must be at least currentTerm (§5.1).
        if !self.check_leader_term(term, leader_id, cx) {
            return self.respond_to_append(leader_id, request, AppendOutcome::Stale, cx);
        }
        // All servers: adopt a higher term. Candidates: become a follower. Followers: reset the election timer (§5.2).
        self.follow_leader(term, leader_id, cx);

        // 2. The log must have an entry with prevLogTerm at prevLogIndex (§5.3).
        if !self.check_consistency(request) {
            return self.reject_mismatch(leader_id, request, cx);
        }

        // 3. Truncate the log at the first entry that conflicts with a new one (§5.3).
        let new = self.missing_entries(request);
        let Some(deleted) = self.delete_conflicting_entries(new, cx) else { return };

        // 4. Append the entries that the log lacks.
        self.append_new_entries(new, deleted, cx);

        // 5. Advance commitIndex to leaderCommit, but not past the last entry of this request.
        let last_new_index = prev_log.index + request.entries().len() as u64;
        self.follow_leader_commit(leader_commit, last_new_index, cx);

        self.acknowledge(leader_id, request, last_new_index, cx);
    }

    /// Step 1: returns true if a request from the leader of `term` is to be processed, and false if it is rejected.
    pub(super) fn check_leader_term(&self, term: u32, from: ReplicaId, cx: &mut Cx<'_>) -> bool {
        // A leader rejects a stale request even if `Rule::RefuseOldTerm` is disabled, because a leader never overwrites
        // its own log.
        if !check!(rulebook::LEADER_TERM, term >= self.current_term, [Term = term, "currentTerm" = self.current_term])
            && (self.options.enforces(Rule::RefuseOldTerm) || self.is_leader())
        {
            cx.note(Note::Stale { from, term });
            return false;
        }
        // Only a violation of Election Safety gives a term two leaders.
        if term == self.current_term && self.is_leader() {
            check!(rulebook::ONE_LEADER, false, [LeaderId = from, Own = self.id]);
            cx.note(Note::Rival { from, term });
            return false;
        }
        true
    }

    /// Accepts the sender as the leader of `term`: becomes its follower, records the contact and resets the election
    /// timer.
    pub(super) fn follow_leader(&mut self, term: u32, leader_id: ReplicaId, cx: &mut Cx<'_>) {
        if term < self.current_term {
            // A stale request gets this far only if the user has disabled the rule of step 1.
            return;
        }
        if term > self.current_term {
            self.become_follower(term, Some(leader_id), Cause::HigherTerm, cx);
        } else if self.leader() != Some(leader_id) {
            self.become_follower(term, Some(leader_id), Cause::LeaderSpoke, cx);
        }
        applied!(*self.options.displayed_rule(&rulebook::FOLLOW_LEADER), [LeaderId = leader_id]);
        if self.options.has_variant(Variant::ClearVoteOnAppend) && self.voted_for.take().is_some() {
            cx.persist();
        }
        (self.leader_contact_us, self.is_contact_assumed) = (Some(cx.now_us), false);
        if !self.options.has_variant(Variant::NoResetOnAppend)
            && !self.options.has_variant(Variant::NoResetOnRejectedAppend)
        {
            self.reset_election_timer(cx);
        }
    }

    /// Resets the election timer after a request was accepted, but only under [`Variant::NoResetOnRejectedAppend`]. In
    /// Figure 2, [`follow_leader`](Self::follow_leader) has already reset it, before the consistency check.
    pub(super) fn reset_timer_on_acceptance(&mut self, term: u32, cx: &mut Cx<'_>) {
        if self.options.has_variant(Variant::NoResetOnRejectedAppend) && term == self.current_term {
            self.reset_election_timer(cx);
        }
    }

    /// Step 2: whether the log matches prevLogIndex and prevLogTerm. Entries that a snapshot has replaced are
    /// committed, so they match those of the leader (§7).
    fn check_consistency(&self, request: &AppendEntries) -> bool {
        let EntryId { term, index } = request.prev_log;
        let matches = index < self.log_start_index()
            || check!(
                rulebook::CONSISTENCY,
                self.term_at(index) == Some(term),
                [PrevLogIndex = index],
                [PrevLogTerm = term, Own = self.term_at(index)]
            );
        (matches || !self.options.enforces(Rule::CheckPrev))
            && self.check_term_order(self.entries_after_snapshot(request))
    }

    /// Whether appending the suffix keeps the log's terms from decreasing. This can fail only if a rule is disabled or
    /// changed.
    fn check_term_order(&self, suffix: Suffix<'_>) -> bool {
        let Some(first) = suffix.entries.first() else { return true };
        self.term_at(suffix.prev_index).is_none_or(|own| {
            first.epoch >= own || check!(rulebook::TERM_ORDER, false, [Term = first.epoch, Own = own])
        })
    }

    /// The entries of a request, without those that this node has already compacted into its snapshot.
    fn entries_after_snapshot<'a>(&self, request: &'a AppendEntries) -> Suffix<'a> {
        let (prev_index, start) = (request.prev_log.index, self.log_start_index());
        let replaced = usize::try_from(start.saturating_sub(prev_index)).unwrap_or(usize::MAX);
        Suffix {
            // Without the consistency check, prevLogIndex can be past the end of the log.
            prev_index: prev_index.max(start).min(self.last_index()),
            entries: request.entries().get(replaced..).unwrap_or_default(),
        }
    }

    /// The entries of a request, starting at the first one that the log does not have.
    fn missing_entries<'a>(&self, request: &'a AppendEntries) -> Suffix<'a> {
        let Suffix { prev_index, entries } = self.entries_after_snapshot(request);
        let is_stored = |&(index, entry): &(u64, &Entry)| self.term_at(index) == Some(entry.epoch);
        let stored = (prev_index + 1..).zip(entries).take_while(is_stored).count();
        Suffix { prev_index: prev_index + stored as u64, entries: &entries[stored..] }
    }

    /// Step 3: `new` starts at the first entry that the log lacks, so any entry at that index conflicts with it.
    /// Deletes that entry and all later ones, and returns their number. If one of them is committed, the node stops
    /// with a fault and this returns `None`. That can happen only after a disk loss or with a changed rule.
    fn delete_conflicting_entries(&mut self, new: Suffix<'_>, cx: &mut Cx<'_>) -> Option<u64> {
        let Some(first) = new.entries.first() else {
            self.truncate_without_conflict(new.prev_index, cx);
            return Some(0);
        };
        let index = new.prev_index + 1;
        if index <= self.commit_index {
            check!(rulebook::KEEP_COMMITTED, false, [Index = index, CommitIndex = self.commit_index]);
            cx.fail(Fault::TruncationBelowHighWatermark { offset: new.prev_index, high_watermark: self.commit_index });
            return None;
        }
        let conflicting = self.last_index() - new.prev_index;
        if conflicting > 0 {
            applied!(rulebook::CONFLICT, [Index = index], [Term = first.epoch, Own = self.term_at(index)]);
            self.truncate_log(new.prev_index, cx);
        }
        Some(conflicting)
    }

    /// Deletes the uncommitted entries after `last_new_index`, but only if [`Rule::CutAtConflict`] is disabled. In
    /// Figure 2, a request without a conflict deletes nothing, because it may have been delayed.
    fn truncate_without_conflict(&mut self, last_new_index: u64, cx: &mut Cx<'_>) {
        let last = last_new_index.max(self.commit_index);
        if !self.options.enforces(Rule::CutAtConflict) && last < self.last_index() {
            applied!(rulebook::CONFLICT, [Index = last + 1]);
            self.truncate_log(last, cx);
        }
    }

    /// Deletes the entries after index `last`. If they include a configuration, the node reverts to the latest one that
    /// remains.
    fn truncate_log(&mut self, last: u64, cx: &mut Cx<'_>) {
        self.log.truncate(last);
        let (latest_index, _) = self.members.latest();
        if self.options.enforces(Rule::ConfigRollsBack) && latest_index > last {
            self.members.truncate(last);
            applied!(rulebook::REVERT_CONFIGURATION, ["voters" = self.members.latest_configuration().voters]);
            self.apply_configuration(cx);
        }
    }

    /// Step 4: appends and persists the entries, and adopts the latest configuration among them. `deleted` is the
    /// number of entries that step 3 removed, which only the note needs.
    fn append_new_entries(&mut self, new: Suffix<'_>, deleted: u64, cx: &mut Cx<'_>) {
        if new.entries.is_empty() {
            return cx.note(Note::InStep { last: self.last_index() });
        }
        if !self.options.enforces(Rule::EntriesOnDisk) {
            self.unsaved_from = Some(new.prev_index);
        }
        let first_index = new.prev_index + 1;
        applied!(rulebook::APPEND, [Index = first_index], [Entries = new.entries.len() as u64]);
        let previous_configuration = self.members.latest();
        for entry in new.entries {
            self.log.append_batch(entry.epoch, &[entry.payload]);
            if let Some(configuration) = Configuration::in_entry(entry.payload) {
                self.members.push(self.last_index(), configuration);
            }
        }
        if self.members.latest() != previous_configuration {
            applied!(rulebook::LATEST_CONFIGURATION, ["voters" = self.members.latest_configuration().voters]);
            self.apply_configuration(cx);
        }
        cx.persist();
        let count = u8::try_from(new.entries.len()).unwrap_or(u8::MAX);
        cx.note(match deleted {
            0 => Note::Appended { count, last: self.last_index() },
            _ => Note::Overwrote { from: first_index, cut: deleted, count },
        });
    }

    /// Step 5: sets commitIndex to min(leaderCommit, index of the last new entry), if that is higher.
    fn follow_leader_commit(&mut self, leader_commit: u64, last_new_index: u64, cx: &mut Cx<'_>) {
        let limit = if self.options.has_variant(Variant::CommitToLogEnd) { u64::MAX } else { last_new_index };
        let new = leader_commit.min(limit).min(self.last_index());
        if new > self.commit_index {
            applied!(
                *self.options.displayed_rule(&rulebook::FOLLOWER_COMMIT),
                [LeaderCommit = leader_commit],
                [New = new, CommitIndex = self.commit_index]
            );
            self.learn_commit(new, cx);
        }
    }

    /// Advances commitIndex to an index that the leader has reported as committed.
    pub(super) fn learn_commit(&mut self, index: u64, cx: &mut Cx<'_>) {
        if index > self.commit_index {
            self.commit_index = index;
            cx.note(Note::Committed { to: index, by_counting: false });
            cx.notify();
            self.apply_committed_configuration(cx);
        }
    }

    /// Responds with success, and with the index up to which the log is now known to match the leader's.
    fn acknowledge(&mut self, leader_id: ReplicaId, request: &AppendEntries, last_new_index: u64, cx: &mut Cx<'_>) {
        self.reset_timer_on_acceptance(request.term, cx);
        // Compacted entries are committed, so they match even if the request ends before them.
        let index = last_new_index.max(self.log_start_index());
        applied!(rulebook::ACKNOWLEDGE, [Index = index]);
        self.respond_to_append(leader_id, request, AppendOutcome::Matches { index }, cx);
    }

    fn reject_mismatch(&mut self, leader_id: ReplicaId, request: &AppendEntries, cx: &mut Cx<'_>) {
        let prev_log = request.prev_log;
        if prev_log.index < self.log_start_index() {
            // The compacted entries always match, so only `check_term_order` can have failed: the request contradicts
            // the snapshot. No retry could succeed, so the node does not respond.
            return;
        }
        self.commit_despite_mismatch(request.leader_commit, cx);
        cx.note(Note::Mismatch { prev: prev_log, has: self.term_at(prev_log.index).unwrap_or(0) });
        let hint = self.backtracking_hint(prev_log, cx.settings.backtracking);
        self.respond_to_append(leader_id, request, AppendOutcome::Refused { prev_log_index: prev_log.index, hint }, cx);
    }

    /// Advances commitIndex after a failed consistency check, but only under [`Variant::CommitBeforeCheck`]. Figure 2
    /// does not.
    fn commit_despite_mismatch(&mut self, leader_commit: u64, cx: &mut Cx<'_>) {
        let new = leader_commit.min(self.last_index());
        if self.options.has_variant(Variant::CommitBeforeCheck) && new > self.commit_index {
            applied!(
                *Variant::CommitBeforeCheck.rule(),
                [LeaderCommit = leader_commit],
                [New = new, CommitIndex = self.commit_index]
            );
            self.learn_commit(new, cx);
        }
    }

    /// The hint in a rejection, from which the leader chooses its next prevLogIndex (§5.3). Term 0 means that only the
    /// index is given.
    fn backtracking_hint(&self, prev_log: EntryId, backtracking: Backtracking) -> EntryId {
        match backtracking {
            Backtracking::OneByOne => EntryId { term: 0, index: prev_log.index.saturating_sub(1) },
            Backtracking::TermHint => match self.term_at(prev_log.index) {
                // The log is too short, so the leader continues after its last entry.
                None => EntryId { term: 0, index: self.last_index() },
                // The hint is the first index of the conflicting term, which directly follows all earlier terms.
                Some(term) => {
                    EntryId { term, index: self.log.end_offset_for_epoch(term.saturating_sub(1)).end_offset + 1 }
                }
            },
            Backtracking::TwoSidedHint => self.last_entry_within(prev_log),
        }
    }

    fn respond_to_append(
        &self,
        leader_id: ReplicaId,
        request: &AppendEntries,
        outcome: AppendOutcome,
        cx: &mut Cx<'_>,
    ) {
        let response = AppendEntriesResponse {
            term: self.current_term,
            outcome,
            entry_count: u8::try_from(request.entries().len()).unwrap_or(u8::MAX),
            round: request.round,
            is_prev_acknowledged: request.is_prev_acknowledged,
        };
        cx.send(leader_id, ClassicMessage::AppendEntriesResponse(response));
    }
}
