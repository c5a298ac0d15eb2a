//! What a leader knows about one follower's log, and how requests and responses change that (§5.3).
//!
//! # Flow control
//!
//! Without pipelining, the leader has at most one request with entries in flight per follower. It sets
//! `Progress::is_waiting`, repeats the request with each heartbeat, and advances nextIndex on the response.
//!
//! With pipelining, the leader first *probes*: it sends one request at a time, until a success shows where the logs
//! match. It then *streams* (`Progress::is_streaming`): it sends entries without waiting, and advances nextIndex as it
//! sends them. A rejection returns it to probing.

use super::entry_id::EntryId;
use super::options::RuleOptions;
use super::rulebook;
use super::snapshot::{Snapshot, SnapshotTransfer};
use super::variant::Variant;
use crate::raft::checks::applied;
use crate::raft::ids::ReplicaId;
use std::sync::Arc;

/// A response to an AppendEntries that failed the consistency check.
#[derive(Clone, Copy)]
pub(super) struct Rejection {
    pub follower: ReplicaId,
    pub prev_log_index: u64,
    /// The prevLogIndex that the follower's backtracking hint suggests for the next attempt.
    pub hinted_index: u64,
    /// Whether the follower had acknowledged prevLogIndex before the request was sent.
    pub is_prev_acknowledged: bool,
}

/// What a response has done to a follower's [`Progress`], which decides what the leader does next.
pub(super) enum Update {
    /// matchIndex has risen to this index, so the leader may be able to commit.
    MatchRaised(u64),
    /// A late response has lowered matchIndex to this index, which requires [`Variant::MatchCanDecrease`].
    MatchLowered(u64),
    /// The leader must send the entries from this nextIndex.
    Retry(u64),
    /// The follower has rejected an index up to this matchIndex. The rejection may be out of date.
    Contradicted(u64),
    NothingNew,
}

/// A leader's replication state for one follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// nextIndex: the next entry to send.
    pub next_index: u64,
    /// matchIndex: the highest index that is known to match the leader's log; 0 while unknown.
    pub match_index: u64,
    /// Whether the leader knows where the logs match. With pipelining, it then sends entries without waiting for
    /// responses. Until then it *probes*, with one request at a time.
    pub is_streaming: bool,
    /// Whether the leader awaits a response before it sends more entries. It has no effect while the leader is
    /// pipelining entries to this follower.
    pub is_waiting: bool,
    /// When the follower last responded, in local microseconds.
    pub heard_us: Option<u64>,
    /// The highest *heartbeat round* that the follower has responded to. The leader numbers the heartbeats with which
    /// it confirms its leadership for reads, and each response repeats the number.
    pub round: u32,
    /// The snapshot transfer in progress. The leader sends the follower no AppendEntries until it ends.
    pub sending: Option<SnapshotTransfer>,
}

impl Progress {
    /// The initial progress of a follower whose log the leader knows nothing about: matchIndex is 0.
    #[must_use]
    pub const fn unknown(next_index: u64) -> Self {
        // Every log matches at index 0, so no probing is needed.
        let is_streaming = next_index == 1;
        Self { next_index, match_index: 0, is_streaming, is_waiting: false, heard_us: None, round: 0, sending: None }
    }

    /// Records that the follower has responded in heartbeat round `round`. Returns whether that round is new.
    pub(super) fn record_response(&mut self, round: u32, now_us: u64) -> bool {
        let is_new_round = round > self.round;
        (self.heard_us, self.round) = (Some(now_us), self.round.max(round));
        is_new_round
    }

    /// Whether the leader is streaming to this follower, and so sends entries without waiting for responses.
    pub(super) const fn is_pipelined(&self, options: RuleOptions) -> bool {
        self.is_streaming && options.has_pipelining()
    }

    /// Records that a request with `count` entries is being sent. While the leader is streaming, nextIndex advances
    /// past them.
    pub(super) fn mark_in_flight(&mut self, follower: ReplicaId, count: u64, options: RuleOptions) {
        if self.is_pipelined(options) {
            let next_index = self.next_index + count;
            if count > 0 {
                applied!(rulebook::PIPELINE, [Follower = follower], ["nextIndex" = next_index]);
            }
            self.next_index = next_index;
        } else {
            // Without pipelining, the leader waits only for a request with entries, so that a heartbeat in flight does
            // not delay a new entry. With pipelining, this request is a probe, and the leader waits even if it is
            // empty.
            self.is_waiting = count > 0 || options.has_pipelining();
        }
    }

    /// Raises matchIndex and nextIndex after the follower has acknowledged the entries up to `index` (§5.3).
    /// `last_index` and `log_start_index` are those of the leader's log.
    pub(super) fn record_success(
        &mut self,
        follower: ReplicaId,
        index: u64,
        last_index: u64,
        log_start_index: u64,
        options: RuleOptions,
    ) -> Update {
        let Self { next_index, match_index, .. } = *self;
        let index = if options.has_variant(Variant::MatchFromLogEnd) { last_index } else { index };
        if index > match_index {
            let match_index = index.min(last_index);
            self.resume_sending(match_index, log_start_index, options);
            (self.match_index, self.next_index) = (match_index, next_index.max(match_index + 1));
            applied!(
                *options.displayed_rule(&rulebook::MATCH_INDEX),
                [Follower = follower],
                [MatchIndex = match_index],
                ["nextIndex" = self.next_index]
            );
            return Update::MatchRaised(match_index);
        }
        // In Figure 2, a late response never lowers matchIndex.
        if options.has_variant(Variant::MatchCanDecrease) && index < match_index {
            applied!(*Variant::MatchCanDecrease.rule(), [Follower = follower], [New = index, MatchIndex = match_index]);
            self.match_index = index;
            return Update::MatchLowered(index);
        }
        // The acknowledgement does not raise matchIndex, but it may answer a probe, so the leader stops waiting. If
        // nextIndex directly follows matchIndex, the leader knows where the logs match and can stream.
        if options.has_pipelining() && self.sending.is_none() {
            self.is_waiting = false;
            self.is_streaming |= match_index + 1 == next_index;
        }
        Update::NothingNew
    }

    /// Updates flow control for a new matchIndex, and ends a snapshot transfer that the follower no longer needs.
    ///
    /// It must be called before nextIndex is updated.
    fn resume_sending(&mut self, match_index: u64, log_start_index: u64, options: RuleOptions) {
        // Without pipelining, the leader is waiting for the entry at nextIndex to be acknowledged. A response that
        // acknowledges less, such as that to an earlier heartbeat, does not end the wait.
        let ends_wait = options.has_pipelining() || match_index >= self.next_index;
        // The transfer must continue if the follower is still behind the snapshot, and the entries that it needs next
        // have been compacted.
        let needs_snapshot = self.sending.as_ref().is_some_and(|transfer| {
            match_index < transfer.snapshot.last_included.index && match_index < log_start_index
        });
        if !needs_snapshot {
            self.sending = None;
            self.is_streaming = true;
            self.is_waiting &= !ends_wait;
        }
    }

    /// Lowers nextIndex after a failed consistency check (§5.3), unless the rejection is out of date.
    pub(super) fn record_rejection(&mut self, rejection: Rejection, options: RuleOptions) -> Update {
        let Rejection { follower, prev_log_index, hinted_index, is_prev_acknowledged } = rejection;
        let Self { next_index, match_index, .. } = *self;
        let new_prev_log_index = if self.sending.is_some() {
            // A snapshot transfer is in progress, and the leader sends no AppendEntries until it ends.
            return Update::NothingNew;
        } else if prev_log_index > match_index {
            // The usual case: the follower has not acknowledged the rejected index.
            if self.is_pipelined(options) {
                // A streamed request was lost or overtaken, so resend everything after matchIndex.
                match_index
            } else if prev_log_index + 1 == next_index {
                // The rejection belongs to the current attempt. Go back by at least one entry, but not past matchIndex.
                hinted_index.min(prev_log_index - 1).max(match_index)
            } else {
                // The response belongs to an earlier attempt.
                return Update::NothingNew;
            }
        } else if is_prev_acknowledged {
            // The follower had acknowledged this index before the request was sent, so it has lost entries. The leader
            // no longer knows how much of its log matches.
            applied!(
                rulebook::LOST_ENTRIES,
                [Follower = follower],
                [PrevLogIndex = prev_log_index, MatchIndex = match_index]
            );
            self.match_index = 0;
            hinted_index.min(prev_log_index.saturating_sub(1))
        } else {
            // The follower has acknowledged this index, and the rejection may be older than that acknowledgement, so
            // the leader does not lower nextIndex. With pipelining, the response still ends the wait for a probe.
            self.is_waiting &= !options.has_pipelining();
            return Update::Contradicted(match_index);
        };
        (self.next_index, self.is_streaming, self.is_waiting) = (new_prev_log_index + 1, false, false);
        applied!(
            *options.displayed_rule(&rulebook::NEXT_INDEX),
            [Follower = follower],
            [New = self.next_index, "nextIndex" = next_index]
        );
        Update::Retry(self.next_index)
    }

    /// Starts to transfer `latest`, unless a transfer is in progress. Returns the snapshot and the chunk to send.
    pub(super) fn ensure_transfer(&mut self, latest: &Arc<Snapshot>) -> SnapshotTransfer {
        // The follower gets no entries until the transfer has ended.
        (self.is_streaming, self.is_waiting) = (false, true);
        self.sending.get_or_insert_with(|| SnapshotTransfer { snapshot: Arc::clone(latest), chunk: 0 }).clone()
    }

    /// Moves the transfer on to the chunk after the `stored` ones, if the follower has responded to the chunk that was
    /// sent last. Returns whether it has.
    pub(super) fn advance_transfer(&mut self, last_included: EntryId, chunk: u8, stored: u8) -> bool {
        let Some(transfer) = &mut self.sending else { return false };
        let is_current = transfer.snapshot.last_included == last_included && transfer.chunk == chunk;
        if is_current {
            transfer.chunk = stored;
        }
        is_current
    }
}
