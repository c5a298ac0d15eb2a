//! Fetch, KRaft's replacement for AppendEntries (KIP-595). This file has both the leader's and the follower's side.
//!
//! A follower asks for the records after the end of its log, which also acknowledges all earlier records. The leader
//! responds with records, with the point at which the logs diverge, or with the id of a snapshot to download. It
//! advances the *high watermark* (commit index) to the offset that a majority has reached. The [parent module](super)
//! defines Kafka's other terms.
//!
//! If the leader has nothing new, it *parks* the request. It responds when records are appended, when the high
//! watermark advances, when it resigns or becomes a follower, or when the maximum wait expires. After an expired wait,
//! it sends the empty response that it computed when the request arrived (KAFKA-15100).

use super::message::{Address, Body, ErrorCode, FetchOutcome, KRaftMessage};
use super::note::Note;
use super::parked::ParkedFetch;
use super::replica::{Cx, KRaftReplica, LONG_POLL};
use super::rulebook;
use super::state::Role;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{applied, check, is_recording, reevaluate};
use crate::raft::ids::ReplicaId;
use crate::raft::log::{Entry, Records};
use crate::raft::request::Fault;
use crate::raft::voters::quorum_value;

impl KRaftReplica {
    pub(super) fn send_fetch(&mut self, to: ReplicaId, cx: &mut Cx<'_>) {
        let (last_epoch, end) = self.log_position();
        let body = Body::FetchRequest {
            epoch: self.signed_epoch(),
            offset: signed(end),
            last_epoch: i32::try_from(last_epoch).unwrap_or(i32::MAX),
            high_watermark: self.high_watermark.map_or(-1, signed),
            max_wait_ms: i32::try_from(cx.settings.fetch_max_wait_ms).unwrap_or(i32::MAX),
        };
        self.send_request(to, body, cx);
    }

    /// Handles a Fetch request. Returns `None` if the request is parked.
    ///
    /// Follows `KafkaRaftClient.handleFetchRequest`.
    pub(super) fn on_fetch_request(
        &mut self,
        mut fetch: ParkedFetch,
        max_wait_ms: i32,
        cx: &mut Cx<'_>,
    ) -> Option<Body> {
        if max_wait_ms < 0 || fetch.offset < 0 || fetch.last_epoch < 0 || fetch.last_epoch > fetch.epoch {
            return Some(self.fetch_error(ErrorCode::InvalidRequest));
        }
        let old_high_watermark = self.high_watermark;
        let body = self.serve_fetch(&fetch, cx);
        let is_empty = matches!(
            body,
            Body::FetchResponse {
                header: super::ResponseHeader { error: ErrorCode::None, .. },
                outcome: FetchOutcome::Records(None),
                ..
            }
        );
        let own_high_watermark = self.high_watermark.map_or(-1, signed);
        // Park the request if the response would carry neither records nor a higher high watermark.
        let parks = is_empty && max_wait_ms > 0 && own_high_watermark <= fetch.high_watermark;
        if parks {
            let wait_us = u64::from(max_wait_ms.unsigned_abs()) * MICROS_PER_MILLI;
            fetch.until_us = cx.now_us.saturating_add(wait_us);
            fetch.arrival_high_watermark = own_high_watermark;
            applied!(
                rulebook::LONG_POLL,
                [FetchOffset = fetch.offset, LogEndOffset = self.log.end_offset()],
                ["maxWaitMs" = max_wait_ms]
            );
            cx.note(Note::Parked { from: fetch.from, offset: fetch.offset.unsigned_abs() });
        }
        // If this Fetch has advanced the high watermark, the followers that are already waiting must learn of it.
        if self.high_watermark != old_high_watermark {
            self.complete_parked(cx);
        }
        if parks {
            self.parked.push(fetch);
            self.arm_long_poll(cx);
            return None;
        }
        report_response(fetch.from, &body);
        Some(body)
    }

    pub(super) fn fetch_error(&self, error: ErrorCode) -> Body {
        Body::FetchResponse {
            header: self.response_header(error),
            high_watermark: -1,
            outcome: FetchOutcome::Records(None),
        }
    }

    /// Builds the response to a Fetch. If the follower's log matches the leader's, this also records the follower's
    /// progress, which may advance the high watermark.
    fn serve_fetch(&mut self, fetch: &ParkedFetch, cx: &mut Cx<'_>) -> Body {
        if let Err(error) = self.check_leader_request(fetch.from, fetch.epoch, cx) {
            return self.fetch_error(error);
        }
        let offset = fetch.offset.unsigned_abs();
        let last_epoch = fetch.last_epoch.unsigned_abs();
        if let Some(id) = self.needed_snapshot(offset, last_epoch) {
            cx.note(Note::ToldSnapshot { to: fetch.from, end_offset: id.end_offset });
            return Body::FetchResponse {
                header: self.response_header(ErrorCode::None),
                high_watermark: self.high_watermark.map_or(-1, signed),
                outcome: FetchOutcome::Snapshot(id),
            };
        }
        // The paper's consistency check: the leader's log must have the follower's last record, with the same epoch.
        let diverging = self.log.diverges(offset, last_epoch);
        check!(
            rulebook::CONSISTENCY,
            diverging.is_none(),
            ["replicaId" = fetch.from],
            [LastFetchedEpoch = last_epoch, Own = self.log.end_offset_for_epoch(last_epoch).epoch],
            [FetchOffset = offset, "epochEndOffset" = self.log.end_offset_for_epoch(last_epoch).end_offset]
        );
        if let Some(diverging) = diverging {
            cx.note(Note::ToldDiverging { to: fetch.from, epoch: diverging.epoch, end_offset: diverging.end_offset });
            return Body::FetchResponse {
                header: self.response_header(ErrorCode::None),
                high_watermark: self.high_watermark.map_or(-1, signed),
                outcome: FetchOutcome::Diverging(diverging),
            };
        }
        let records = self.read_fetchable(offset);
        // Records are sent in whole batches. If `offset` is inside a batch, the response starts at the beginning of
        // that batch, and the leader counts only the records before it as acknowledged.
        self.record_fetch(fetch.from, fetch.directory, self.log.batch_start(offset), cx);
        let count = records.as_ref().map_or(0, |records| records.entries().len());
        if count > 0 {
            let records = u8::try_from(count).unwrap_or(u8::MAX);
            cx.note(Note::Served { to: fetch.from, offset, records });
        }
        Body::FetchResponse {
            header: self.response_header(ErrorCode::None),
            high_watermark: self.high_watermark.map_or(-1, signed),
            outcome: FetchOutcome::Records(records),
        }
    }

    /// Reads records from the start of the batch that contains `offset`, but none that followers may not fetch yet
    /// because they are still being synced.
    #[inline]
    fn read_fetchable(&self, offset: u64) -> Option<Records> {
        if self.fetchable_end() >= self.log.end_offset() {
            return self.log.read(offset);
        }
        let start = self.log.get(offset).map(|_| self.log.batch_start(offset))?;
        self.log.read_at_most(start, u8::try_from(self.fetchable_end().saturating_sub(start)).unwrap_or(u8::MAX))
    }

    /// Advances the high watermark to the offset that a majority has reached, provided that this majority has the first
    /// record of the leader's epoch (KAFKA-12619).
    ///
    /// Follows `LeaderState.maybeUpdateHighWatermark`.
    pub(super) fn update_high_watermark(&mut self, cx: &mut Cx<'_>) {
        // If the whole log is committed, nothing can change. Continue only if the checks are being recorded for
        // display.
        if self.high_watermark == Some(self.log.end_offset()) && !is_recording() {
            return;
        }
        let Role::Leader { epoch_start, followers, .. } = &self.role else {
            return;
        };
        // A Fetch counts only if it came from the disk that the voter set lists, and the leader's own records count
        // only once they are synced. An unknown end offset counts as 0, which cannot commit any record.
        let acknowledged_end = |id: ReplicaId| {
            let follower = followers.get(id).filter(|follower| self.is_voter_key(id, follower.directory));
            let end = follower.and_then(|follower| follower.end_offset).unwrap_or(0);
            if id == self.id { end.min(self.sync_limit.end) } else { end }
        };
        let majority_end = if cx.settings.rules.only_voters {
            self.voters.agreed(acknowledged_end)
        } else {
            // The user has disabled the rule `only_voters`. Observers (non-voters) then count as voters, but the size
            // of a majority is unchanged.
            let mut ends: Vec<u64> = followers.iter().map(|(_, follower)| follower.end_offset.unwrap_or(0)).collect();
            quorum_value(self.voters.majority(), &mut ends).min(self.sync_limit.end)
        };
        // Records of earlier epochs are committed only together with one of the leader's own epoch (§5.4.2).
        if !check!(
            rulebook::OWN_EPOCH,
            majority_end > *epoch_start,
            [MajorityOffset = majority_end, "epochStartOffset" = *epoch_start]
        ) && cx.settings.rules.own_epoch
        {
            if majority_end > 0 && self.high_watermark.is_none() {
                cx.note(Note::HighWatermarkWaits { majority: majority_end, epoch_start: *epoch_start });
            }
            return;
        }
        // This check is only recorded for display. The `match` below acts on the same condition.
        if let Some(current) = self.high_watermark.filter(|&current| current < self.log.end_offset()) {
            check!(
                rulebook::MAJORITY_OFFSET,
                majority_end > current,
                [MajorityOffset = majority_end, HighWatermark = current]
            );
        }
        match self.high_watermark {
            Some(current) if majority_end <= current => {
                if current < self.log.end_offset() {
                    let have = self.voters.all().iter().filter(|&id| acknowledged_end(id) > current).map(|_| 1).sum();
                    let need = u8::try_from(self.voters.majority()).unwrap_or(u8::MAX);
                    cx.note(Note::HighWatermarkStays { at: current, have, need });
                }
            }
            _ => {
                applied!(rulebook::HIGH_WATERMARK, [HighWatermark = majority_end]);
                self.high_watermark = Some(majority_end);
                self.max_high_watermark = self.max_high_watermark.max(majority_end);
                cx.notify();
                cx.note(Note::HighWatermark { to: majority_end });
                self.commit_change(majority_end, cx);
            }
        }
    }

    /// Arms the long-poll timer for the earliest deadline of the parked requests, or disarms it if there are none.
    fn arm_long_poll(&mut self, cx: &mut Cx<'_>) {
        match self.parked.iter().map(|fetch| fetch.until_us).min() {
            None => cx.disarm(&mut self.timers, LONG_POLL),
            Some(until_us) if until_us == self.timers.deadline_us(LONG_POLL) => {}
            Some(until_us) => cx.arm(&mut self.timers, LONG_POLL, until_us.saturating_sub(cx.now_us)),
        }
    }

    fn respond_to_parked(&mut self, fetch: &ParkedFetch, body: Body, cx: &mut Cx<'_>) {
        cx.send(fetch.from, KRaftMessage { address: Address::default(), correlation: fetch.correlation, body });
    }

    /// Responds to each parked Fetch whose maximum wait has expired. The response has no records, and has the epoch and
    /// high watermark from the time at which the request was parked.
    #[inline]
    pub(super) fn expire_parked(&mut self, cx: &mut Cx<'_>) {
        if self.timers.is_expired(LONG_POLL, cx.now_us) {
            self.respond_to_expired(cx);
        }
    }

    fn respond_to_expired(&mut self, cx: &mut Cx<'_>) {
        // If the user fired the timer early, the earliest deadline counts as expired.
        let cutoff_us = self.parked.iter().map(|fetch| fetch.until_us).min().unwrap_or(cx.now_us).max(cx.now_us);
        let mut index = 0;
        while index < self.parked.len() {
            if self.parked[index].until_us <= cutoff_us {
                let fetch = self.parked.remove(index);
                let body = Body::FetchResponse {
                    // This replica was the leader of the request's epoch when it parked the request.
                    header: super::ResponseHeader { error: ErrorCode::None, leader: Some(self.id), epoch: fetch.epoch },
                    high_watermark: fetch.arrival_high_watermark,
                    outcome: FetchOutcome::Records(None),
                };
                applied!(rulebook::LONG_POLL_END, ["replicaId" = fetch.from]);
                cx.note(Note::WaitOver { to: fetch.from });
                self.respond_to_parked(&fetch, body, cx);
            } else {
                index += 1;
            }
        }
        cx.disarm(&mut self.timers, LONG_POLL);
        self.arm_long_poll(cx);
    }

    /// Re-evaluates and responds to every parked Fetch, after an append or an advance of the high watermark.
    pub(super) fn complete_parked(&mut self, cx: &mut Cx<'_>) {
        while !self.parked.is_empty() {
            let fetch = self.parked.remove(0);
            let body = reevaluate(|| self.serve_fetch(&fetch, cx));
            report_response(fetch.from, &body);
            self.respond_to_parked(&fetch, body, cx);
        }
        self.arm_long_poll(cx);
    }

    /// Fails every parked Fetch immediately, because this replica is no longer the leader (KAFKA-10677).
    pub(super) fn fail_parked(&mut self, cx: &mut Cx<'_>) {
        while !self.parked.is_empty() {
            let fetch = self.parked.remove(0);
            applied!(rulebook::ABORT_REQUESTS);
            let body = self.fetch_error(ErrorCode::NotLeaderOrFollower);
            self.respond_to_parked(&fetch, body, cx);
        }
        self.arm_long_poll(cx);
    }

    /// Truncates the log, starts a snapshot transfer or appends records, as the response directs. Always returns true,
    /// which tells the caller that no retry backoff is needed.
    ///
    /// Follows `KafkaRaftClient.handleFetchResponse`.
    pub(super) fn on_fetch_response(
        &mut self,
        from: ReplicaId,
        high_watermark: i64,
        outcome: FetchOutcome,
        cx: &mut Cx<'_>,
    ) -> bool {
        if !matches!(self.role, Role::Follower { .. }) {
            cx.note(Note::LateAnswer { from });
            return true;
        }
        match outcome {
            FetchOutcome::Diverging(diverging) => {
                let new_end = self.log.truncation_point(diverging);
                // Committed records must never be truncated. They include those before the log start offset, which are
                // in a snapshot.
                let committed = self.max_high_watermark.max(self.log.start().end_offset);
                if diverging.end_offset < committed || new_end < committed {
                    check!(
                        rulebook::KEEP_COMMITTED,
                        false,
                        [Offset = new_end.min(diverging.end_offset), "committedOffset" = committed]
                    );
                    cx.fail(Fault::TruncationBelowHighWatermark { offset: new_end, high_watermark: committed });
                    return true;
                }
                applied!(rulebook::TRUNCATE, [Offset = new_end, LogEndOffset = self.log.end_offset()]);
                self.log.truncate(new_end);
                self.flushed = self.flushed.min(new_end);
                self.truncate_voters(self.log.end_offset(), cx);
                cx.note(Note::Truncated { end_offset: new_end });
            }
            // While a follower's sync is in progress, the simulator can lower the offset in its Fetch to the end of the
            // synced records. The leader may respond with a snapshot that the follower's whole log already covers, and
            // the follower ignores that offer. `is_background` is `Some` only in runs in which syncs take time.
            FetchOutcome::Snapshot(id)
                if self.sync_limit.is_background.is_some() && (id.epoch, id.end_offset) <= self.log_position() => {}
            FetchOutcome::Snapshot(id) => self.begin_download(id, cx),
            FetchOutcome::Records(records) => {
                let (mut count, old_end) = (0_u8, self.log.end_offset());
                // Append the records only if they continue the log exactly at its end.
                if let Some(records) = records
                    && records.base() == self.log.end_offset()
                {
                    // Stop before the first batch whose epoch is higher than this replica's (KAFKA-18723). Also stop
                    // before an epoch lower than the last record's, which can arrive only if the user has disabled a
                    // safety rule.
                    let last_epoch =
                        old_end.checked_sub(1).and_then(|last| self.log.get(last)).map_or(0, |last| last.epoch);
                    let has_valid_epoch = |entry: &&Entry| (last_epoch..=self.epoch).contains(&entry.epoch);
                    let usable = records.entries().iter().take_while(has_valid_epoch).count();
                    self.log.append_entries(&records.entries()[..usable]);
                    count = u8::try_from(usable).unwrap_or(u8::MAX);
                }
                // A voter must flush now, because its next Fetch acknowledges these records.
                if self.is_voter() || cx.settings.observers_flush {
                    self.flushed = self.log.end_offset();
                }
                let end_offset = self.log.end_offset();
                if count > 0 {
                    applied!(rulebook::APPEND, [Records = count], [LogEndOffset = end_offset]);
                }
                self.read_voters(old_end, cx);
                cx.note(if count == 0 { Note::UpToDate { end_offset } } else { Note::Appended { count, end_offset } });
                // Adopt the leader's high watermark, up to the end of this log. It is -1 if the leader has none yet.
                if let Ok(leader_high_watermark) = u64::try_from(high_watermark) {
                    let to = leader_high_watermark.min(end_offset);
                    if let Some(from) = self.high_watermark.filter(|&current| to < current) {
                        cx.fail(Fault::HighWatermarkDecrease { from, to });
                        return true;
                    }
                    if self.high_watermark.is_none_or(|current| to > current) {
                        applied!(
                            rulebook::FOLLOWER_WATERMARK,
                            [HighWatermark = leader_high_watermark, LogEndOffset = end_offset]
                        );
                        self.high_watermark = Some(to);
                        self.max_high_watermark = self.max_high_watermark.max(to);
                        cx.notify();
                        cx.note(Note::HighWatermark { to });
                    }
                }
            }
        }
        self.reset_fetch_timer(cx);
        true
    }
}

/// Records a successful Fetch response as an applied rule, for display. Any other response is already explained by the
/// check that failed.
fn report_response(to: ReplicaId, body: &Body) {
    if let Body::FetchResponse { header, high_watermark, outcome: FetchOutcome::Records(records) } = body
        && header.error == ErrorCode::None
    {
        applied!(
            rulebook::SERVE_FETCH,
            ["replicaId" = to],
            [Records = records.as_ref().map_or(0, |records| records.entries().len() as u64)],
            [HighWatermark = *high_watermark]
        );
    }
}

/// Converts an offset to the signed type of Kafka's schemas.
fn signed(offset: u64) -> i64 {
    i64::try_from(offset).unwrap_or(i64::MAX)
}
