//! The rules for leaders (Figure 2): sending AppendEntries, handling the responses (§5.3), and committing (§5.4.2).
//!
//! The paper's rules come first. The functions below them contain the deviations that a user can select to see what
//! breaks: a disabled [`Rule`] or a [`Variant`]. Both are off by default.
//!
//! [`Progress`] updates a follower's nextIndex and matchIndex, and handles flow control and late responses.

use super::arguments::{AppendEntries, AppendEntriesResponse, AppendOutcome};
use super::entry_id::EntryId;
use super::leader_state::LeaderState;
use super::message::ClassicMessage;
use super::note::{Cause, Note};
use super::options::{Revision, RuleOptions};
use super::progress::{Progress, Rejection, Update};
use super::replica::{ClassicReplica, Cx, HEARTBEAT};
use super::rulebook;
use super::settings::{Backtracking, ClassicSettings};
use super::state::Role;
use super::variant::Variant;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::log::Payload;
use crate::raft::rule::Rule;
use crate::raft::voters::quorum_value;

/// With pipelining, a follower's unacknowledged entries are limited to about this many full AppendEntries requests.
const IN_FLIGHT_REQUESTS_MAX: u64 = 16;

impl ClassicReplica {
    /// Appends a client's commands to the log (§5.3).
    pub(super) fn append_commands(&mut self, commands: impl IntoIterator<Item = Payload>, cx: &mut Cx<'_>) {
        let mut count = 0;
        for command in commands {
            self.log.append_batch(self.current_term, &[command]);
            count += 1;
        }
        cx.persist();
        applied!(rulebook::CLIENT_COMMAND, [Index = self.last_index()], [Term = self.current_term]);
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
        applied!(rulebook::HEARTBEAT, [Term = self.current_term], [LeaderCommit = self.commit_index]);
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
        let Progress { next_index, match_index, .. } = *progress;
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
            applied!(rulebook::SEND_ENTRIES, [Follower = follower], ["nextIndex" = next_index]);
        }
        progress.mark_in_flight(follower, count, self.options);

        // `Revision::Original` never sets this flag, and so does not repair a follower that has lost entries.
        let is_prev_acknowledged = prev_log_index <= match_index && self.options.revision() != Revision::Original;
        let request = AppendEntries {
            term: self.current_term,
            prev_log: EntryId { term: self.term_at(prev_log_index).unwrap_or(0), index: prev_log_index },
            entries,
            leader_commit: self.commit_index,
            round: self.extensions.round,
            is_prev_acknowledged,
        };
        cx.send(follower, ClassicMessage::AppendEntries(request));
    }

    pub(super) fn on_append_entries_response(
        &mut self,
        follower: ReplicaId,
        response: AppendEntriesResponse,
        cx: &mut Cx<'_>,
    ) {
        let AppendEntriesResponse { term, outcome, round, is_prev_acknowledged, .. } = response;
        if !self.accept_response(follower, term, round, cx) {
            return;
        }
        let (last_index, log_start_index, options) = (self.last_index(), self.log_start_index(), self.options);
        let update = match outcome {
            AppendOutcome::Matches { index } => {
                let Some(progress) = self.role.progress_mut(follower) else { return };
                progress.record_success(follower, index, last_index, log_start_index, options)
            }
            AppendOutcome::Refused { prev_log_index, hint } => {
                let hinted_index = self.hinted_prev_index(hint, cx.settings.backtracking);
                let rejection = Rejection { follower, prev_log_index, hinted_index, is_prev_acknowledged };
                let Some(progress) = self.role.progress_mut(follower) else { return };
                progress.record_rejection(rejection, options)
            }
            AppendOutcome::Stale => Update::NothingNew,
        };
        self.on_progress_update(follower, update, cx);
    }

    /// Commits what it can after a success, and retries after a rejection (§5.3).
    fn on_progress_update(&mut self, follower: ReplicaId, update: Update, cx: &mut Cx<'_>) {
        match update {
            Update::MatchRaised(index) => {
                cx.note(Note::Matched { by: follower, index });
                self.advance_commit(cx);
                // A membership change or a leadership transfer may be waiting for this follower to catch up.
                self.on_joiner_progress(follower, cx);
                self.send_timeout_now(cx);
            }
            Update::Retry(next_index) => {
                cx.note(Note::Back { by: follower, next: next_index });
                self.send_append_entries(follower, cx);
            }
            Update::MatchLowered(index) => cx.note(Note::Matched { by: follower, index }),
            Update::Contradicted(match_index) => {
                applied!(rulebook::NO_PROGRESS, [Follower = follower]);
                cx.note(Note::Contradicts { by: follower, matched: match_index });
            }
            Update::NothingNew => {
                applied!(rulebook::NO_PROGRESS, [Follower = follower]);
                cx.note(Note::NothingNew { by: follower });
            }
        }
    }

    /// Commits the highest index N that a majority stores, if that entry is from the current term (§5.3, §5.4.2).
    pub(super) fn advance_commit(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = self.leader_state().filter(|_| self.commit_index < self.last_index()) else { return };
        let index = self.majority_match_index(leader);
        let rule = self.options.displayed_rule(&rulebook::MAJORITY_MATCH);
        if !check!(*rule, index > self.commit_index, [N = index, CommitIndex = self.commit_index]) {
            return;
        }
        let term = self.term_at(index);
        if !term.is_some_and(|term| self.check_own_term(leader, EntryId { term, index })) {
            return cx.note(Note::OlderTerm { index, term: term.unwrap_or(0), current: self.current_term });
        }
        applied!(rulebook::COMMIT, [CommitIndex = index]);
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
            applied!(*Variant::CommitIfOnAll.rule(), [N = index]);
        }
        commits
    }

    /// The prevLogIndex that a follower's hint suggests for the next attempt. [`Progress::record_rejection`] keeps it
    /// between matchIndex and the rejected index.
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
        let Progress { next_index, match_index, is_waiting, .. } = *progress;
        let window = IN_FLIGHT_REQUESTS_MAX * u64::from(settings.batch);
        next_index <= self.last_index().min(self.sync_limit.end)
            && progress.sending.is_none()
            && if progress.is_pipelined(self.options) { next_index - match_index <= window } else { !is_waiting }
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
        if progress.record_response(round, cx.now_us) {
            self.serve_reads(cx);
        }
        true
    }
}

/// Whether the leader uses a response from `term`. In Figure 2, it uses only the responses from its own term.
fn check_response_term(term: u32, current_term: u32, options: RuleOptions) -> bool {
    if term < current_term && options.has_variant(Variant::UseStaleResponses) {
        applied!(*Variant::UseStaleResponses.rule(), [Term = term, "currentTerm" = current_term]);
        return true;
    }
    check!(rulebook::CURRENT_TERM, term >= current_term, [Term = term, "currentTerm" = current_term])
}
