//! The rules for leaders (Figure 2): sending AppendEntries, handling the responses (§5.3), and committing (§5.4.2).
//!
//! The paper's rules come first. The functions below them contain pipelining and the handling of late responses. They
//! also contain the deviations that a user can select to see what breaks: a disabled [`Rule`] or a [`Variant`]. Both
//! are off by default.
//!
//! # Flow control
//!
//! Without pipelining, the leader has at most one request with entries in flight per follower. It sets
//! `Progress::is_waiting`, repeats the request with each heartbeat, and advances nextIndex on the response.
//!
//! With pipelining, the leader first *probes*: it sends one request at a time, until a success shows where the logs
//! match. It then *streams* (`Progress::is_streaming`): it sends entries without waiting, and advances nextIndex as it
//! sends them. A rejection returns it to probing.
//!
//! In [`Progress`], `next` is nextIndex, `matched` is matchIndex, and `sending` is a snapshot transfer in progress.

use super::arguments::{AppendEntriesResponse, OutgoingAppendEntries};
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
use crate::raft::log::Payload;
use crate::raft::voters::quorum_value;

/// With pipelining, a follower's unacknowledged entries are limited to about this many full AppendEntries requests.
const IN_FLIGHT_REQUESTS_MAX: u64 = 16;

/// A response to an AppendEntries that failed the consistency check.
#[derive(Clone, Copy)]
struct Rejection {
    follower: ReplicaId,
    prev_log_index: u64,
    /// The follower's backtracking hint.
    hint: EntryId,
    /// Whether the follower had acknowledged prevLogIndex before the request was sent.
    is_acknowledged: bool,
}

impl ClassicReplica {
    /// Appends a client's commands to the log (§5.3).
    pub(super) fn append_commands(&mut self, commands: impl IntoIterator<Item = Payload>, cx: &mut Cx<'_>) {
        let mut count = 0;
        for command in commands {
            self.log.append_batch(self.current_term, &[command]);
            count += 1;
        }
        cx.persist();
        applied!(rulebook::CLIENT_COMMAND, ["index" = self.last_index()], ["term" = self.current_term]);
        cx.note(Note::Took { index: self.last_index(), count });
        // A sole voter commits without any response.
        self.advance_commit(cx);
    }

    /// Sends heartbeats when they are due, and entries to each follower whose nextIndex is within the log.
    pub(super) fn replicate(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = self.leader_state() else { return };
        if self.timers.is_expired(HEARTBEAT, cx.now_us) {
            return self.send_heartbeats(cx);
        }
        // `lagging` is usually empty, so an idle leader's poll is cheap.
        for follower in self.receivers.intersection(leader.lagging()).iter() {
            self.send_new_entries(follower, cx);
        }
    }

    /// Sends AppendEntries to every follower, to prevent election timeouts (§5.2).
    fn send_heartbeats(&mut self, cx: &mut Cx<'_>) {
        applied!(rulebook::HEARTBEAT, ["term" = self.current_term], ["leaderCommit" = self.commit_index]);
        self.begin_round(cx);
        let mut heartbeats = 0;
        for follower in self.receivers.iter() {
            // The follower gets a request even if flow control allows no new entries. The request carries the entries
            // from nextIndex or the current snapshot chunk, so it also retries a lost request. It is empty only if
            // there is nothing to send.
            if !self.send_new_entries(follower, cx) {
                self.send_append_entries(follower, cx);
                heartbeats += 1;
            }
        }
        cx.arm(&mut self.timers, HEARTBEAT, u64::from(cx.settings.heartbeat_ms) * MICROS_PER_MILLI);
        if heartbeats > 0 {
            cx.note(Note::Heartbeats { told: heartbeats });
        }
    }

    /// Sends a follower the entries from its nextIndex, if any (§5.3), or a snapshot if they are compacted (§7).
    fn send_append_entries(&mut self, follower: ReplicaId, cx: &mut Cx<'_>) {
        let Some(progress) = self.role.progress_mut(follower) else { return };
        let Progress { next: next_index, matched: match_index, .. } = *progress;
        let prev_log_index = next_index - 1;
        if progress.sending.is_some() || prev_log_index < self.log.start().end_offset {
            return self.send_chunk(follower, cx);
        }

        // Only entries that the leader has synced to disk are sent. The entry at nextIndex has the offset
        // `prev_log_index`.
        let synced_count = u8::try_from(self.sync_limit.end.saturating_sub(prev_log_index)).unwrap_or(u8::MAX);
        let entries = self.log.read_at_most(prev_log_index, cx.settings.batch.min(synced_count));
        let count = entries.as_ref().map_or(0, |records| records.entries().len() as u64);
        if count > 0 {
            applied!(rulebook::SEND_ENTRIES, ["follower" = follower], ["nextIndex" = next_index]);
        }
        mark_in_flight(progress, follower, count, self.options);

        // `is_acknowledged` travels in the request, and the response repeats it. If it is set, a rejection proves that
        // the follower has lost entries. `Revision::Original` never sets it, and so does not repair such a loss.
        let is_acknowledged = prev_log_index <= match_index && self.options.revision() != Revision::Original;
        let request = OutgoingAppendEntries {
            term: self.current_term,
            prev_log: EntryId { term: self.term_at(prev_log_index).unwrap_or(0), index: prev_log_index },
            entries,
            leader_commit: self.commit_index,
            round: Round { number: self.extensions.round, is_acknowledged },
        };
        cx.send(follower, ClassicMessage::from(request));
    }

    pub(super) fn on_append_entries_response(&mut self, response: AppendEntriesResponse, cx: &mut Cx<'_>) {
        let AppendEntriesResponse { term, outcome, follower_id: follower, round } = response;
        if !self.accept_response(follower, term, round.number, cx) {
            return;
        }
        match outcome {
            AppendOutcome::Matches { index } => self.on_append_success(follower, index, cx),
            AppendOutcome::Refused { prev: prev_log_index, hint } => {
                let (hint, is_acknowledged) = (hint.into(), round.is_acknowledged);
                self.on_append_failure(Rejection { follower, prev_log_index, hint, is_acknowledged }, cx);
            }
            AppendOutcome::Stale => ignore_response(follower, cx),
        }
    }

    /// Updates the nextIndex and matchIndex of a follower that has acknowledged the entries up to `index` (§5.3).
    fn on_append_success(&mut self, follower: ReplicaId, index: u64, cx: &mut Cx<'_>) {
        let (last_index, log_start_index, options) = (self.last_index(), self.log_start_index(), self.options);
        let Some(progress) = self.role.progress_mut(follower) else { return };
        let Some(match_index) = higher_match_index(progress, follower, index, last_index, options, cx) else { return };
        resume_sending(progress, match_index, log_start_index, options);

        let next_index = progress.next.max(match_index + 1);
        (progress.matched, progress.next) = (match_index, next_index);
        applied!(
            *options.displayed_rule(&rulebook::MATCH_INDEX),
            ["follower" = follower],
            ["matchIndex" = match_index],
            ["nextIndex" = next_index]
        );
        cx.note(Note::Matched { by: follower, index: match_index });

        self.advance_commit(cx);
        // A membership change or a leadership transfer may be waiting for this follower to catch up.
        self.on_joiner_progress(follower, cx);
        self.send_timeout_now(cx);
    }

    /// Lowers nextIndex and retries (§5.3).
    fn on_append_failure(&mut self, rejection: Rejection, cx: &mut Cx<'_>) {
        let follower = rejection.follower;
        let hinted_index = self.hinted_prev_index(rejection.hint, cx.settings.backtracking);
        let Some(progress) = self.role.progress_mut(follower) else { return };
        let Some(prev_log_index) = retry_prev_index(progress, rejection, hinted_index, self.options, cx) else {
            return;
        };

        let next_index = prev_log_index + 1;
        applied!(
            *self.options.displayed_rule(&rulebook::NEXT_INDEX),
            ["follower" = follower],
            ["new" = next_index, "nextIndex" = progress.next]
        );
        (progress.next, progress.is_streaming, progress.is_waiting) = (next_index, false, false);
        cx.note(Note::Back { by: follower, next: next_index });
        self.send_append_entries(follower, cx);
    }

    /// Commits the highest index N that a majority stores, if that entry is from the current term (§5.3, §5.4.2).
    pub(super) fn advance_commit(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = self.leader_state().filter(|_| self.commit_index < self.last_index()) else { return };
        let index = self.majority_match_index(leader);
        let rule = self.options.displayed_rule(&rulebook::MAJORITY_MATCH);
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
        self.continue_change(cx);
        self.serve_reads(cx);
    }

    /// N in Figure 2: the highest index that a majority of the voters stores.
    fn majority_match_index(&self, leader: LeaderState<'_>) -> u64 {
        if self.options.enforces(Rule::RemovedDoesNotCount) || self.voters.contains(self.id) {
            return self.commit_quorum().agreed(|id| leader.match_index(id));
        }
        // `Rule::RemovedDoesNotCount` is disabled, so a leader that has removed itself still counts its own copy as
        // that of a voter.
        let mut indexes: Vec<u64> =
            self.voters.all().iter().chain([self.id]).map(|id| leader.match_index(id)).collect();
        quorum_value(self.voters.majority(), &mut indexes)
    }

    /// Whether an entry may be committed by counting its replicas, which requires that it is from the current term
    /// (§5.4.2).
    fn check_own_term(&self, leader: LeaderState<'_>, entry: EntryId) -> bool {
        check!(
            rulebook::OWN_TERM,
            entry.term == self.current_term,
            ["log[N].term" = entry.term, "currentTerm" = self.current_term]
        ) || !self.options.enforces(Rule::CountOwnTerm)
            || self.commits_because_on_all(leader, entry.index)
    }

    /// Whether `index` is committed because it is the last entry of the earlier terms, every node stores it, and no
    /// configuration is uncommitted. That requires [`Variant::CommitIfOnAll`]; Figure 2 has no such rule.
    fn commits_because_on_all(&self, leader: LeaderState<'_>, index: u64) -> bool {
        let (configuration_index, _) = self.members.latest();
        let commits = self.options.has_variant(Variant::CommitIfOnAll)
            && index + 1 == leader.first_index
            && configuration_index <= self.commit_index
            && leader.is_stored_on_all(index);
        if commits {
            applied!(*Variant::CommitIfOnAll.rule(), ["N" = index]);
        }
        commits
    }

    /// The prevLogIndex that a follower's hint suggests for the next attempt. [`retry_prev_index`] keeps it between
    /// matchIndex and the rejected index.
    fn hinted_prev_index(&self, hint: EntryId, backtracking: Backtracking) -> u64 {
        match backtracking {
            _ if self.options.has_variant(Variant::NextIndexFromStart) => 0,
            // The hint is the first index of the conflicting term, so retry just before it.
            Backtracking::TermHint if hint.term > 0 => hint.index.saturating_sub(1),
            Backtracking::OneByOne | Backtracking::TermHint => hint.index,
            Backtracking::TwoSidedHint => self.last_entry_within(hint).index,
        }
    }

    /// Sends as many new entries as flow control allows. Returns whether it sent anything.
    fn send_new_entries(&mut self, follower: ReplicaId, cx: &mut Cx<'_>) -> bool {
        let mut has_sent = false;
        while self.can_send_entries(follower, cx.settings) {
            self.send_append_entries(follower, cx);
            has_sent = true;
        }
        has_sent
    }

    /// Whether a follower lacks entries that can be sent without waiting for a response.
    fn can_send_entries(&self, follower: ReplicaId, settings: &ClassicSettings) -> bool {
        let Some(progress) = self.leader_state().and_then(|leader| leader.progress(follower)) else { return false };
        let Progress { next: next_index, matched: match_index, is_waiting, .. } = *progress;
        let window = IN_FLIGHT_REQUESTS_MAX * u64::from(settings.batch);
        next_index <= self.last_index().min(self.sync_limit.end)
            && progress.sending.is_none()
            && if is_pipelined(progress, self.options) { next_index - match_index <= window } else { !is_waiting }
    }

    /// Handles the parts that all responses from a follower share: the term, the contact that CheckQuorum counts, and
    /// the heartbeat number (`round`) that confirms leadership for reads. Returns false if the caller must ignore the
    /// response.
    pub(super) fn accept_response(&mut self, follower: ReplicaId, term: u32, round: u32, cx: &mut Cx<'_>) -> bool {
        // All servers: adopt a higher term, as a follower (§5.1).
        if term > self.current_term {
            self.become_follower(term, None, Cause::HigherTerm, cx);
            return false;
        }
        let Role::Leader { progress, heard, .. } = &mut self.role else {
            // This call only records the failed check for display.
            self.check_is_leader();
            cx.note(Note::Late { from: follower });
            return false;
        };
        if !check_response_term(term, self.current_term, self.options) {
            cx.note(Note::Late { from: follower });
            return false;
        }
        heard.insert(follower);
        let Some(progress) = progress.get_mut(follower) else { return false };
        progress.heard_us = Some(cx.now_us);
        if round > progress.round {
            progress.round = round;
            self.serve_reads(cx);
        }
        true
    }
}

/// Whether the leader uses a response from `term`. In Figure 2, it uses only the responses from its own term.
fn check_response_term(term: u32, current_term: u32, options: RuleOptions) -> bool {
    if term < current_term && options.has_variant(Variant::UseStaleResponses) {
        applied!(*Variant::UseStaleResponses.rule(), ["term" = term, "currentTerm" = current_term]);
        return true;
    }
    check!(rulebook::CURRENT_TERM, term >= current_term, ["term" = term, "currentTerm" = current_term])
}

/// Whether the leader is streaming to this follower, and so sends entries without waiting for responses.
const fn is_pipelined(progress: &Progress, options: RuleOptions) -> bool {
    progress.is_streaming && options.has_pipelining()
}

/// Records that a request with `count` entries is being sent. While the leader is streaming, nextIndex advances past
/// them.
fn mark_in_flight(progress: &mut Progress, follower: ReplicaId, count: u64, options: RuleOptions) {
    if is_pipelined(progress, options) {
        let next_index = progress.next + count;
        if count > 0 {
            applied!(rulebook::PIPELINE, ["follower" = follower], ["nextIndex" = next_index]);
        }
        progress.next = next_index;
    } else {
        // Without pipelining, the leader waits only for a request with entries, so that a heartbeat in flight does not
        // delay a new entry. With pipelining, this request is a probe, and the leader waits even if it is empty.
        progress.is_waiting = count > 0 || options.has_pipelining();
    }
}

/// The new matchIndex, if an acknowledgement of `index` raises it. For any other acknowledgement, this function updates
/// flow control, records the note and returns `None`.
fn higher_match_index(
    progress: &mut Progress,
    follower: ReplicaId,
    index: u64,
    last_index: u64,
    options: RuleOptions,
    cx: &mut Cx<'_>,
) -> Option<u64> {
    let Progress { next: next_index, matched: match_index, .. } = *progress;
    let index = if options.has_variant(Variant::MatchFromLogEnd) { last_index } else { index };
    if index > match_index {
        return Some(index.min(last_index));
    }
    // In Figure 2, a late response never lowers matchIndex.
    if options.has_variant(Variant::MatchCanDecrease) && index < match_index {
        applied!(
            *Variant::MatchCanDecrease.rule(),
            ["follower" = follower],
            ["new" = index, "matchIndex" = match_index]
        );
        progress.matched = index;
        cx.note(Note::Matched { by: follower, index });
        return None;
    }
    // The acknowledgement does not raise matchIndex, but it may answer a probe, so the leader stops waiting. If
    // nextIndex directly follows matchIndex, the leader knows where the logs match and can stream.
    if options.has_pipelining() && progress.sending.is_none() {
        progress.is_waiting = false;
        progress.is_streaming |= match_index + 1 == next_index;
    }
    ignore_response(follower, cx);
    None
}

/// Updates flow control for a new matchIndex, and ends a snapshot transfer that the follower no longer needs.
///
/// It must be called before nextIndex is updated.
fn resume_sending(progress: &mut Progress, match_index: u64, log_start_index: u64, options: RuleOptions) {
    // Without pipelining, the leader is waiting for the entry at nextIndex to be acknowledged. A response that
    // acknowledges less, such as that to an earlier heartbeat, does not end the wait.
    let ends_wait = options.has_pipelining() || match_index >= progress.next;
    // The transfer must continue if the follower is still behind the snapshot, and the entries that it needs next have
    // been compacted.
    let needs_snapshot = progress
        .sending
        .as_ref()
        .is_some_and(|transfer| match_index < transfer.snapshot.last_included().index && match_index < log_start_index);
    if !needs_snapshot {
        progress.sending = None;
        progress.is_streaming = true;
        progress.is_waiting &= !ends_wait;
    }
}

/// The prevLogIndex with which to retry after a rejection. If no retry is needed, this function records the note and
/// returns `None`.
fn retry_prev_index(
    progress: &mut Progress,
    rejection: Rejection,
    hinted_index: u64,
    options: RuleOptions,
    cx: &mut Cx<'_>,
) -> Option<u64> {
    let Rejection { follower, prev_log_index, is_acknowledged, .. } = rejection;
    let Progress { next: next_index, matched: match_index, .. } = *progress;
    if progress.sending.is_some() {
        // A snapshot transfer is in progress, and the leader sends no AppendEntries until it ends.
        ignore_response(follower, cx);
        None
    } else if prev_log_index > match_index {
        // The usual case: the follower has not acknowledged the rejected index.
        if is_pipelined(progress, options) {
            // A streamed request was lost or overtaken, so resend everything after matchIndex.
            Some(match_index)
        } else if prev_log_index + 1 == next_index {
            // The rejection belongs to the current attempt. Go back by at least one entry, but not past matchIndex.
            Some(hinted_index.min(prev_log_index - 1).max(match_index))
        } else {
            // The response belongs to an earlier attempt.
            ignore_response(follower, cx);
            None
        }
    } else if is_acknowledged {
        // The follower had acknowledged this index before the request was sent, so it has lost entries. The leader no
        // longer knows how much of its log matches.
        applied!(
            rulebook::LOST_ENTRIES,
            ["follower" = follower],
            ["prevLogIndex" = prev_log_index, "matchIndex" = match_index]
        );
        progress.matched = 0;
        Some(hinted_index.min(prev_log_index.saturating_sub(1)))
    } else {
        // The follower has acknowledged this index, and the rejection may be older than that acknowledgement, so the
        // leader does not lower nextIndex. With pipelining, the response still ends the wait for a probe.
        progress.is_waiting &= !options.has_pipelining();
        applied!(rulebook::NO_PROGRESS, ["follower" = follower]);
        cx.note(Note::Contradicts { by: follower, matched: match_index });
        None
    }
}

fn ignore_response(follower: ReplicaId, cx: &mut Cx<'_>) {
    applied!(rulebook::NO_PROGRESS, ["follower" = follower]);
    cx.note(Note::NothingNew { by: follower });
}
