//! The leader's buffer of records (log entries) that are not in the log yet, like Kafka's `BatchAccumulator`.
//!
//! A KRaft leader collects records so that it can write them in batches. The records of one append share a batch, and
//! later appends join that *open* batch if they fit. If they do not, the batch is *complete* and a new one opens.
//!
//! `append.rs` *drains* the buffer into the log as soon as a batch is complete, or when the first record has waited for
//! the *linger* time (`append.linger.ms`).
//!
//! Kafka accepts an append in two calls, `prepareAppend` and `schedulePreparedAppend`. Here they are one step, so no
//! time passes between them.

use crate::raft::digest::Encoder;
use crate::raft::log::{BATCH_ENTRIES, Entry, Payload, encode_entry};

/// The number of complete batches at which the accumulator is full.
const BATCHES_MAX: usize = 10;

/// Records that are not in the log yet.
#[derive(Clone, Debug, Default)]
pub(super) struct Accumulator {
    entries: Vec<Entry>,
    /// The number of entries in the open batch, which is the last; 0 if no batch is open.
    open_batch_len: usize,
    complete_batches: usize,
}

impl Accumulator {
    /// Whether the leader must reject an append, because [`BATCHES_MAX`] complete batches are waiting.
    ///
    /// `is_first_record_due` is true while a new leader has not yet written LeaderChange, the no-op record that starts
    /// its epoch (term). That record is not stored here, but counts as one waiting batch.
    pub(super) const fn is_full(&self, is_first_record_due: bool) -> bool {
        self.complete_batches + is_first_record_due as usize >= BATCHES_MAX
    }

    /// Adds the records of one append. The caller must check [`is_full`](Self::is_full) first.
    pub(super) fn append(&mut self, epoch: u32, payloads: impl ExactSizeIterator<Item = Payload>) {
        let starts_batch = self.open_batch_len == 0 || self.open_batch_len + payloads.len() > BATCH_ENTRIES;
        if starts_batch && self.open_batch_len > 0 {
            self.complete_batches += 1;
            self.open_batch_len = 0;
        }
        for payload in payloads {
            self.entries.push(Entry { epoch, starts_batch: self.open_batch_len == 0, payload });
            self.open_batch_len += 1;
        }
    }

    /// Completes the open batch, and adds control records, which the protocol itself writes, as a complete batch of
    /// their own.
    pub(super) fn append_control(&mut self, epoch: u32, payloads: &[Payload]) {
        self.complete_batches += usize::from(self.open_batch_len > 0) + 1;
        self.open_batch_len = 0;
        let entry = |(index, &payload)| Entry { epoch, starts_batch: index == 0, payload };
        self.entries.extend(payloads.iter().enumerate().map(entry));
    }

    pub(super) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Whether a batch is complete, so that the leader drains without waiting for the linger timer.
    pub(super) const fn has_complete_batch(&self) -> bool {
        self.complete_batches > 0
    }

    /// The buffered records, in whole batches. Call [`clear`](Self::clear) after appending them to the log.
    pub(super) fn entries(&self) -> &[Entry] {
        &self.entries
    }

    pub(super) fn clear(&mut self) {
        self.entries.clear();
        self.open_batch_len = 0;
        self.complete_batches = 0;
    }

    pub(super) fn encode(&self, out: &mut Encoder) {
        out.u64(self.entries.len() as u64);
        for &entry in &self.entries {
            encode_entry(entry, out);
        }
    }
}
