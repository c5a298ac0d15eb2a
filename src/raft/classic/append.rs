//! Log replication on a follower: the AppendEntries handler (§5.3).

use super::members::Configuration;
use super::message::{AppendOutcome, ClassicMessage};
use super::note::{Cause, Note};
use super::replica::{ClassicReplica, Cx};
use super::rule::Rule;
use super::rulebook;
use super::settings::Backtracking;
use super::snapshot::Place;
use super::state::Role;
use super::variant::Variant;
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::log::Entry;
use crate::raft::request::Fault;

impl ClassicReplica {
    /// Without the rule that the latest configuration in the log counts, another one may count now.
    pub(super) fn on_commit_moved(&mut self, cx: &mut Cx<'_>) {
        if !self.options.enforces(Rule::ConfigFromLog) {
            let before = self.voters;
            self.apply_configuration(cx);
            if self.voters != before {
                applied!(rulebook::LATEST_CONFIGURATION, ["voters" = self.voters.all()]);
            }
        }
    }

    /// Adopts leaderCommit, up to the last index at which the log is known to match the leader's.
    fn follow_commit(&mut self, leader_commit: u64, matched: u64, cx: &mut Cx<'_>) {
        let new = leader_commit.min(if self.options.has_variant(Variant::CommitToLogEnd) {
            self.last_index()
        } else {
            matched
        });
        if new > self.commit_index {
            applied!(
                *self.options.stated(&rulebook::FOLLOWER_COMMIT),
                ["leaderCommit" = leader_commit],
                ["new" = new, "commitIndex" = self.commit_index]
            );
            self.learn_commit(new, cx);
        }
    }

    /// In Figure 2, a request that fails the consistency check does not advance commitIndex.
    fn follow_commit_despite_mismatch(&mut self, leader_commit: u64, cx: &mut Cx<'_>) {
        let new = leader_commit.min(self.last_index());
        if self.options.has_variant(Variant::CommitBeforeCheck) && new > self.commit_index {
            applied!(
                *Variant::CommitBeforeCheck.rule(),
                ["leaderCommit" = leader_commit],
                ["new" = new, "commitIndex" = self.commit_index]
            );
            self.learn_commit(new, cx);
        }
    }

    /// A leader says that everything up to `to` is committed, and this server has it.
    pub(super) fn learn_commit(&mut self, to: u64, cx: &mut Cx<'_>) {
        if to > self.commit_index {
            self.commit_index = to;
            cx.note(Note::Committed { to, by_counting: false });
            cx.notify();
            self.on_commit_moved(cx);
        }
    }

    /// Hears from whoever leads `term`, and follows it. False if that term is over, which the answer says.
    pub(super) fn hear_leader(&mut self, from: ReplicaId, term: u32, count: u8, round: u32, cx: &mut Cx<'_>) -> bool {
        let leads = matches!(self.role, Role::Leader { .. });
        let is_rival = term == self.current_term && leads;
        let is_stale = !check!(
            rulebook::LEADER_TERM,
            term >= self.current_term,
            ["term" = term, "currentTerm" = self.current_term]
        );
        if is_stale && !leads && !self.options.enforces(Rule::RefuseOldTerm) {
            return true;
        }
        if is_rival {
            check!(rulebook::ONE_LEADER, false, ["leaderId" = from, "own" = self.id]);
        }
        if is_stale || is_rival {
            cx.note(if is_rival { Note::Rival { from, term } } else { Note::Stale { from, term } });
            let outcome = AppendOutcome::Stale;
            cx.send(from, ClassicMessage::Appended { term: self.current_term, count, outcome, round });
            return false;
        }
        if term > self.current_term {
            self.become_follower(term, Some(from), Cause::HigherTerm, cx);
        } else if self.leader() != Some(from) {
            self.become_follower(term, Some(from), Cause::LeaderSpoke, cx);
        }
        applied!(*self.options.stated(&rulebook::FOLLOW_LEADER), ["leaderId" = from]);
        if self.options.has_variant(Variant::ClearVoteOnAppend) && self.voted_for.take().is_some() {
            cx.persist();
        }
        self.heard_us = Some(cx.now_us);
        self.reset_election_timer(cx);
        true
    }

    pub(super) fn on_append(
        &mut self,
        from: ReplicaId,
        (term, round): (u32, u32),
        prev: Place,
        entries: &[Entry],
        commit: u64,
        cx: &mut Cx<'_>,
    ) {
        let count = u8::try_from(entries.len()).unwrap_or(u8::MAX);
        if !self.hear_leader(from, term, count, round, cx) {
            return;
        }
        let (prev_term, prev_index) = prev;
        let index = prev_index + entries.len() as u64;
        let base = self.log.start().end_offset;
        let outcome = if prev_index < base {
            // What a snapshot stands for is committed, and so it agrees.
            let known = usize::try_from(base - prev_index).unwrap_or(usize::MAX);
            let entries = entries.get(known..).unwrap_or_default();
            if !self.may_follow(base, entries) || !self.append(base, entries, cx) {
                return;
            }
            self.follow_commit(commit, index, cx);
            AppendOutcome::Matches { index: index.max(base) }
        } else if (check!(
            rulebook::CONSISTENCY,
            self.term_at(prev_index) == Some(prev_term),
            ["prevLogIndex" = prev_index],
            ["prevLogTerm" = prev_term, "own" = self.term_at(prev_index)]
        ) || !self.options.enforces(Rule::CheckPrev))
            && self.may_follow(prev_index.min(self.last_index()), entries)
        {
            if !self.append(prev_index.min(self.last_index()), entries, cx) {
                return;
            }
            self.follow_commit(commit, index.min(self.last_index()), cx);
            AppendOutcome::Matches { index }
        } else {
            self.follow_commit_despite_mismatch(commit, cx);
            cx.note(Note::Mismatch { prev, has: self.term_at(prev_index).unwrap_or(0) });
            AppendOutcome::Refused { prev: prev_index, hint: self.hint(prev, cx.settings.backtracking) }
        };
        if let AppendOutcome::Matches { index } = outcome {
            applied!(rulebook::ACKNOWLEDGE, ["index" = index]);
        }
        cx.send(from, ClassicMessage::Appended { term: self.current_term, count, outcome, round });
    }

    /// Whether entries can stand after the one at `prev`. Terms never fall within a log; that entries come that would make them
    /// fall takes a rule that is switched off.
    fn may_follow(&self, prev: u64, entries: &[Entry]) -> bool {
        let terms = entries.first().map(|first| first.epoch).zip(self.term_at(prev));
        terms.is_none_or(|(new, own)| new >= own || check!(rulebook::TERM_ORDER, false, ["term" = new, "own" = own]))
    }

    /// Appends what is new of `entries`, which follow the entry at `prev`. What it has already is left alone; the first that
    /// differs cuts the rest. False if that would cut what is committed, which only a lost disk makes possible.
    fn append(&mut self, prev: u64, entries: &[Entry], cx: &mut Cx<'_>) -> bool {
        let is_known =
            |&(offset, entry): &(u64, &Entry)| self.log.get(offset).is_some_and(|own| own.epoch == entry.epoch);
        let known = (prev..).zip(entries).take_while(is_known).count();
        let new = &entries[known..];
        let at = prev + known as u64;
        if !self.options.enforces(Rule::CutAtConflict)
            && new.is_empty()
            && at.max(self.commit_index) < self.last_index()
        {
            applied!(rulebook::CONFLICT, ["index" = at.max(self.commit_index) + 1]);
            self.truncate_log(at.max(self.commit_index), cx);
        }
        if new.is_empty() {
            cx.note(Note::InStep { last: self.last_index() });
            return true;
        }
        if at < self.commit_index {
            check!(rulebook::KEEP_COMMITTED, false, ["index" = at + 1, "commitIndex" = self.commit_index]);
            let fault = Fault::TruncationBelowHighWatermark { offset: at, high_watermark: self.commit_index };
            cx.fail(fault);
            return false;
        }
        let cut = self.log.end_offset().saturating_sub(at);
        if cut > 0 {
            applied!(rulebook::CONFLICT, ["index" = at + 1], ["term" = new[0].epoch, "own" = self.term_at(at + 1)]);
            self.truncate_log(at, cx);
        }
        if !self.options.enforces(Rule::EntriesOnDisk) {
            self.unsaved_from = Some(at);
        }
        applied!(rulebook::APPEND, ["index" = at + 1], ["entries" = new.len() as u64]);
        let members = self.members.latest();
        for entry in new {
            self.log.append_batch(entry.epoch, &[entry.payload]);
            if let Some(configuration) = Configuration::in_entry(entry.payload) {
                self.members.push(self.log.end_offset(), configuration);
            }
        }
        if self.members.latest() != members {
            applied!(rulebook::LATEST_CONFIGURATION, ["voters" = self.members.latest().1.voters]);
            self.apply_configuration(cx);
        }
        cx.persist();
        let count = u8::try_from(new.len()).unwrap_or(u8::MAX);
        if cut > 0 {
            cx.note(Note::Overwrote { from: at + 1, cut, count });
        } else {
            cx.note(Note::Appended { count, last: self.last_index() });
        }
        true
    }

    /// Deletes the entries after `last`, and the configurations that stand there.
    fn truncate_log(&mut self, last: u64, cx: &mut Cx<'_>) {
        self.log.truncate(last);
        if self.options.enforces(Rule::ConfigRollsBack) && self.members.latest().0 > last {
            self.members.truncate(last);
            applied!(rulebook::REVERT_CONFIGURATION, ["voters" = self.members.latest().1.voters]);
            self.apply_configuration(cx);
        }
    }

    /// What a follower says of its log where it differs from the leader's.
    fn hint(&self, (prev_term, prev): Place, how: Backtracking) -> Place {
        match how {
            Backtracking::OneByOne => (0, prev.saturating_sub(1)),
            Backtracking::TermHint => match self.term_at(prev) {
                None => (0, self.last_index()),
                // The first index of the term it has there.
                Some(term) => (term, self.log.end_offset_for_epoch(term - 1).end_offset + 1),
            },
            Backtracking::TwoSidedHint => self.last_not_above(prev.min(self.last_index()), prev_term),
        }
    }

    /// The last entry up to `index` whose term is not above `term`. What a snapshot stands for agrees.
    pub(super) fn last_not_above(&self, index: u64, term: u32) -> Place {
        let base = self.log.start();
        let place = (base.end_offset..=index).rev().find_map(|index| {
            let own = self.term_at(index)?;
            (own <= term).then_some((own, index))
        });
        place.unwrap_or((base.epoch, base.end_offset))
    }
}
