//! The write path of a KRaft leader.
//!
//! A client's records (log entries) first enter the *accumulator*, a buffer that groups them into batches. The leader
//! *drains* it into the log when a batch is complete, or when the records have waited for the *linger* time. Followers
//! then fetch them.
//!
//! The [parent module](super) defines Kafka's terms, such as *epoch* (term) and *high watermark* (commit index).

use super::note::Note;
use super::replica::{Cx, KRaftReplica, LINGER};
use super::rulebook;
use super::state::Role;
use crate::executor::{MICROS_PER_MILLI, NEVER};
use crate::raft::checks::applied;
use crate::raft::log::{BATCH_ENTRIES, Payload};
use crate::raft::request::AppendError;

impl KRaftReplica {
    /// Adds `count` client records to the accumulator, and returns the offset of the last one. The records set `key` to
    /// `value`, `value + 1` and so on. Combines Kafka's `prepareAppend` and `schedulePreparedAppend`.
    pub(super) fn prepare_append(
        &mut self,
        epoch: u32,
        key: u16,
        value: u64,
        count: u8,
        cx: &mut Cx<'_>,
    ) -> Result<u64, AppendError> {
        // This call only records the check for display. The conditions below decide which error is returned.
        self.check_is_leader(i32::try_from(epoch).unwrap_or(i32::MAX));
        let Role::Leader { is_first_record_due, .. } = &self.role else {
            return Err(AppendError::NotLeader { epoch });
        };
        // The order of these checks is Kafka's.
        if count == 0 {
            return Err(AppendError::Nothing);
        }
        if epoch < self.epoch {
            return Err(AppendError::NotLeader { epoch });
        }
        if epoch > self.epoch {
            return Err(AppendError::Ahead { epoch });
        }
        if self.accumulator.is_full(*is_first_record_due) {
            return Err(AppendError::Full);
        }
        if usize::from(count) > BATCH_ENTRIES {
            return Err(AppendError::TooLarge { count });
        }
        let offset = self.next_prepared_offset() + u64::from(count) - 1;
        let payloads = (0..count).map(|position| Payload::Set { key, value: value.wrapping_add(position.into()) });
        self.accumulator.append(epoch, payloads);
        if self.timers.deadline_us(LINGER) == NEVER {
            cx.arm(&mut self.timers, LINGER, u64::from(cx.settings.linger_ms) * MICROS_PER_MILLI);
        }
        applied!(rulebook::ACCUMULATE, [Records = count], [Offset = offset]);
        cx.note(Note::AppendTaken { offset, count });
        Ok(offset)
    }

    /// The offset that the next record added to the accumulator will have.
    pub(super) fn next_prepared_offset(&self) -> u64 {
        // If the control records that start the epoch are not in the log yet, they will precede the buffered records.
        let first_records_len = match &self.role {
            Role::Leader { is_first_record_due: true, granting, .. } => self.first_records(*granting).len(),
            _ => 0,
        };
        self.log.end_offset() + (first_records_len + self.accumulator.len()) as u64
    }

    /// Appends the control records that start the epoch, such as LeaderChange, unless they are already in the log.
    /// Drains the accumulator into the log if the linger time has expired or a batch is complete.
    ///
    /// Follows `KafkaRaftClient.maybeAppendBatches`.
    pub(super) fn drain(&mut self, cx: &mut Cx<'_>) {
        let Role::Leader { is_first_record_due, granting, .. } = &mut self.role else {
            return;
        };
        let (starts_epoch, granting) = (std::mem::take(is_first_record_due), *granting);
        let is_expired = self.timers.is_expired(LINGER, cx.now_us);
        let drains = !self.accumulator.is_empty() && (is_expired || self.accumulator.has_complete_batch());
        if !starts_epoch && !drains {
            return;
        }
        let old_end = self.log.end_offset();
        if starts_epoch {
            self.log.append_batch(self.epoch, &self.first_records(granting));
            applied!(rulebook::LEADER_CHANGE, [Offset = old_end]);
            cx.note(Note::LeaderChangeAppended { offset: old_end });
        }
        if drains {
            self.log.append_entries(self.accumulator.entries());
            let count = u16::try_from(self.accumulator.len()).unwrap_or(u16::MAX);
            applied!(rulebook::APPEND_BATCH, [Records = count], [LogEndOffset = self.log.end_offset()]);
            cx.note(Note::Drained { count, end_offset: self.log.end_offset() });
            self.accumulator.clear();
            cx.disarm(&mut self.timers, LINGER);
        }
        // A new voter set takes effect as soon as its record is in the log.
        self.read_voters(old_end, cx);
        // The leader sends no Fetch, so it records its own progress here.
        let (end_offset, directory) = (self.log.end_offset(), self.sender_directory());
        if let Role::Leader { followers, .. } = &mut self.role
            && let Some(own) = followers.get_mut(self.id)
        {
            (own.end_offset, own.directory) = (Some(end_offset), directory);
        }
        // As in Kafka, the high watermark is updated before the flush. Both happen in this call, so no crash separates
        // them. If syncs take time, `sync_limit` keeps the unsynced records from counting towards a commit.
        self.update_high_watermark(cx);
        self.flushed = self.log.end_offset();
        // Respond to the parked Fetch requests, unless followers may not fetch the new records until they are synced.
        if self.fetchable_end() > old_end {
            self.complete_parked(cx);
        }
    }

    /// The end offset of the records that followers may fetch. Normally there is no limit (`u64::MAX`), because Kafka's
    /// leader responds to Fetch before it syncs its log to disk. If the simulation runs syncs in the background,
    /// followers may fetch only the synced records.
    pub(super) fn fetchable_end(&self) -> u64 {
        if self.sync_limit.is_background == Some(true) { self.sync_limit.end } else { u64::MAX }
    }

    /// Handles the end of a sync that took time. More of the leader's own log now counts towards the high watermark,
    /// and waiting Fetch requests get a response if there is something new for them.
    #[cold]
    pub(super) fn on_synced(&mut self, cx: &mut Cx<'_>) {
        self.sync_limit.has_advanced = false;
        let old_high_watermark = self.high_watermark;
        self.update_high_watermark(cx);
        let end = self.log.end_offset().min(self.fetchable_end());
        if self.high_watermark != old_high_watermark
            || self.parked.iter().any(|fetch| fetch.offset.unsigned_abs() < end)
        {
            self.complete_parked(cx);
        }
    }
}
