//! The replicated log, which both protocols use. It has Kafka's terms: an *epoch* is a term, and an *offset* is an
//! index minus 1.
//!
//! A *batch* consists of consecutive entries of one epoch that were appended together. A truncation or a compaction
//! never splits a batch. In the paper's Raft, every entry is a batch of its own. The *end offset* is one past the last
//! entry. After a committed prefix is discarded with [`Log::drop_before`], the log has a later *start offset*.
//!
//! To support rewinding, a simulation keeps about a thousand clones of a log, so cloning must be cheap. Batches are
//! stored in segments of at most [`SEGMENT_ENTRIES`] entries, and older segments are collected into groups. Clones
//! share both segments and groups through `Arc`. A clone copies a short list of pointers, and the first append to a
//! clone copies at most the last segment.
//!
//! # Invariants
//!
//! - Epochs never decrease along the log.
//! - A batch never spans two segments.
//! - The *epoch list* has the start offset of each epoch that has entries. After a compaction, it can begin with the
//!   epoch of the last discarded entry. The list can also end with a new leader's epoch that has no entries yet.
//! - Entries before the start offset are never read or truncated.

use super::digest::Encoder;
use super::ids::{ReplicaId, ReplicaSet};
use std::sync::Arc;

/// The maximum number of entries in a segment.
pub const SEGMENT_ENTRIES: usize = 64;
/// The number of segments in a group.
const GROUP_SEGMENTS: usize = 64;
/// The maximum number of entries in a batch.
pub const BATCH_ENTRIES: usize = 16;

/// The content of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Payload {
    /// KRaft: the first record of a leader's epoch, which corresponds to the paper's no-op (KIP-595).
    LeaderChange {
        leader: ReplicaId,
        /// The voters that granted their vote to the leader.
        granting: ReplicaSet,
    },
    /// KRaft: a KRaftVersion record that sets `kraft.version` to 1. From this record onwards, the voter set is stored
    /// in the log and can change (KIP-853).
    Upgraded,
    /// KRaft: a new voter set. It takes effect when it is appended, before it is committed.
    Voters {
        /// The node ids of all voters.
        members: ReplicaSet,
        /// The voter that was added, removed or updated. `directory` and `listeners` describe only this voter. The
        /// values for the other voters come from earlier records.
        changed: ReplicaId,
        /// The directory id of the changed voter, which identifies its disk.
        directory: u16,
        /// A version number that represents the changed voter's network addresses, which Kafka calls its listeners.
        /// The name has nothing to do with [`Listener`](crate::raft::Listener), this crate's state machine.
        listeners: u8,
    },
    /// The first entry of a leader's term in the paper's Raft (§8).
    NoOp,
    /// A configuration entry in the paper's Raft. It takes effect when it is appended, before it is committed
    /// (dissertation §4.1).
    Members {
        voters: ReplicaSet,
        /// During joint consensus, the old voters (`C_old`), while `voters` is `C_new`. Otherwise empty.
        old: ReplicaSet,
        learners: ReplicaSet,
    },
    /// Registers a client session, whose id is the index of this entry (dissertation §6.3).
    Register,
    /// A client's read that goes through the log (dissertation §6.4).
    Read { key: u16 },
    /// A client's command: add `by` to `key`.
    Add {
        /// The id of the client's session, or 0 for none. Within a session, a repeated sequence `number` identifies a
        /// duplicate command.
        session: u32,
        number: u32,
        key: u16,
        by: u8,
    },
    /// A client's command: set `key` to `value`.
    Set { key: u16, value: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The epoch of the leader that appended it.
    pub epoch: u32,
    /// Whether this is the first entry of its batch.
    pub starts_batch: bool,
    pub payload: Payload,
}

/// A segment: its *base offset*, which is the offset of its first entry, and its entries.
type Segment = (u64, Arc<Vec<Entry>>);

/// Consecutive entries in a message. They are copied from the log, because sharing a segment would force the log to
/// copy that whole segment on the next append.
#[derive(Clone, Debug)]
pub struct Records {
    base: u64,
    entries: Arc<[Entry]>,
}

impl Payload {
    /// Whether this is a control record, which the protocol writes, rather than a client's entry.
    #[must_use]
    #[inline]
    pub const fn is_control(self) -> bool {
        !matches!(self, Self::Set { .. } | Self::Add { .. } | Self::Read { .. } | Self::Register)
    }
}

impl Records {
    /// Entries that start at offset `base`; `None` if there are no entries.
    #[must_use]
    pub fn new(base: u64, entries: impl Iterator<Item = Entry>) -> Option<Self> {
        let entries: Arc<[Entry]> = entries.collect();
        (!entries.is_empty()).then_some(Self { base, entries })
    }

    /// The offset of the first entry.
    #[must_use]
    #[inline]
    pub const fn base(&self) -> u64 {
        self.base
    }

    #[must_use]
    #[inline]
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }
}

/// A position in a log: an offset, and the epoch of the entry before it. It describes the end of an epoch, the end of a
/// snapshot, or the start of a compacted log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EpochEnd {
    pub epoch: u32,
    /// The offset of the position, which is one past the last entry before it.
    pub end_offset: u64,
}

/// The end position of a snapshot, and the key-value pairs of its state machine.
pub(crate) type SnapshotContents<'a> = (EpochEnd, &'a [(u16, u64)]);

/// The log of one replica.
#[derive(Clone, Debug, Default)]
pub struct Log {
    /// The older segments in groups of `GROUP_SEGMENTS`. Each group has the offset of its first entry.
    older: Vec<(u64, Arc<[Segment]>)>,
    /// The segments after `older`, at most `2 * GROUP_SEGMENTS` of them.
    segments: Vec<Segment>,
    /// The start offset, and the epoch of the entry before it.
    start: EpochEnd,
    /// The end offset.
    end: u64,
    /// The epoch list: (epoch, offset of its first entry), in log order.
    epochs: Vec<(u32, u64)>,
}

impl Log {
    /// The segment that contains `offset`, and the entry's position within that segment. The log must have an entry at
    /// `offset`.
    #[inline]
    fn find(&self, offset: u64) -> (&Segment, usize) {
        // Most lookups are in the last segment.
        let segment = match self.segments.last() {
            Some(last @ (base, _)) if *base <= offset => last,
            _ => self.search_segments(offset),
        };
        let (base, _) = segment;
        (segment, usize::try_from(offset - base).expect("a segment fits in memory"))
    }

    /// Finds the segment that contains `offset` by binary search.
    fn search_segments(&self, offset: u64) -> &Segment {
        let segments = match self.segments.first() {
            Some((base, _)) if *base <= offset => &*self.segments,
            _ => &*self.older[self.older.partition_point(|&(base, _)| base <= offset) - 1].1,
        };
        &segments[segments.partition_point(|&(base, _)| base <= offset) - 1]
    }

    /// The log start offset (in `end_offset`), and the epoch of the entry before it. Both are 0 until the log is
    /// compacted.
    #[must_use]
    #[inline]
    pub const fn start(&self) -> EpochEnd {
        self.start
    }

    /// Discards the entries before `offset`, which must be committed.
    ///
    /// # Panics
    /// If `offset` is neither the start of a batch nor the end offset.
    pub fn drop_before(&mut self, offset: u64) {
        assert!(offset <= self.end && self.batch_start(offset) == offset, "no batch begins at {offset}");
        let Some(last) = offset.checked_sub(1).and_then(|last| self.get(last)) else { return };
        self.start = EpochEnd { epoch: last.epoch, end_offset: offset };
        // The segment that contains the new start is kept whole, because it may be shared.
        let is_discarded = |(base, entries): &Segment| base + entries.len() as u64 <= offset;
        self.older.retain(|(_, group)| !group.iter().all(is_discarded));
        self.segments.retain(|segment| !is_discarded(segment));
        // Keep the epoch of the last discarded entry, which now begins at the new start offset, and all later epochs.
        let kept = self.epochs.partition_point(|&(_, start)| start < offset).saturating_sub(1);
        self.epochs.drain(..kept);
        if let Some((_, first)) = self.epochs.first_mut() {
            *first = offset.max(*first);
        }
    }

    /// An empty log that begins at `start`, where a snapshot ends.
    #[must_use]
    pub const fn after(start: EpochEnd) -> Self {
        Self { older: Vec::new(), segments: Vec::new(), start, end: start.end_offset, epochs: Vec::new() }
    }

    /// The offset after the last entry.
    #[must_use]
    #[inline]
    pub const fn end_offset(&self) -> u64 {
        self.end
    }

    /// The log's last epoch, which a KRaft follower sends as `lastFetchedEpoch`. An epoch that was
    /// [started](Self::start_epoch) counts even without entries. For an empty log, this is the epoch of the last
    /// discarded entry, or 0.
    #[must_use]
    #[inline]
    pub fn last_epoch(&self) -> u32 {
        self.epochs.last().map_or(self.start.epoch, |&(epoch, _)| epoch)
    }

    /// The last epoch and the end offset. Of two logs, the one with the greater pair is more up-to-date (§5.4.1).
    #[must_use]
    #[inline]
    pub fn last(&self) -> (u32, u64) {
        (self.last_epoch(), self.end)
    }

    /// The end offset of the common prefix with `other`. Entries with the same offset and epoch are assumed to be equal
    /// (Log Matching). The logs are also assumed to agree at any offset that either of them has compacted.
    pub(crate) fn common_prefix_end(&self, other: &Self) -> u64 {
        let differs = |&offset: &u64| self.get(offset).zip(other.get(offset)).is_some_and(|(a, b)| a.epoch != b.epoch);
        let end = self.end.min(other.end);
        (0..end).rev().take_while(differs).last().unwrap_or(end)
    }

    #[must_use]
    #[inline]
    const fn has(&self, offset: u64) -> bool {
        self.start.end_offset <= offset && offset < self.end
    }

    /// The entry at `offset`.
    #[must_use]
    #[inline]
    pub fn get(&self, offset: u64) -> Option<Entry> {
        if !self.has(offset) {
            return None;
        }
        let ((_, entries), at) = self.find(offset);
        entries.get(at).copied()
    }

    /// Appends `payloads` as one batch of `epoch`.
    ///
    /// # Panics
    /// If `epoch` is lower than that of the last entry, or the batch is empty or has more than [`BATCH_ENTRIES`]
    /// entries.
    pub fn append_batch(&mut self, epoch: u32, payloads: &[Payload]) {
        assert!((1..=BATCH_ENTRIES).contains(&payloads.len()), "a batch of {}", payloads.len());
        self.reserve_batch(payloads.len());
        for (index, &payload) in payloads.iter().enumerate() {
            self.push(Entry { epoch, starts_batch: index == 0, payload });
        }
    }

    /// Appends whole batches that were read from another log.
    ///
    /// # Panics
    /// If the epochs decrease, or the first entry does not start a batch.
    #[inline]
    pub fn append_entries(&mut self, entries: &[Entry]) {
        let mut rest = entries;
        while let Some(first) = rest.first() {
            assert!(first.starts_batch, "entry {} starts no batch", self.end);
            let len = 1 + rest[1..].iter().take_while(|entry| !entry.starts_batch).count();
            self.reserve_batch(len);
            for &entry in &rest[..len] {
                self.push(entry);
            }
            rest = &rest[len..];
        }
    }

    /// Starts a new segment unless a batch of `len` entries fits into the last one. If `segments` is full, its older
    /// half first becomes a group.
    #[inline]
    fn reserve_batch(&mut self, len: usize) {
        let is_full = self.segments.last().is_none_or(|(_, last)| last.len() + len > SEGMENT_ENTRIES);
        if is_full {
            if self.segments.len() == 2 * GROUP_SEGMENTS {
                let group: Arc<[Segment]> = self.segments.drain(..GROUP_SEGMENTS).collect();
                self.older.push((group[0].0, group));
            }
            self.segments.push((self.end, Arc::new(Vec::with_capacity(SEGMENT_ENTRIES))));
        }
    }

    #[inline]
    fn push(&mut self, entry: Entry) {
        // Discard any higher epoch that was started but has no entries.
        while self.epochs.last().is_some_and(|&(epoch, start)| start >= self.end && epoch > entry.epoch) {
            self.epochs.pop();
        }
        assert!(entry.epoch >= self.last_epoch(), "epoch {} after {}", entry.epoch, self.last_epoch());
        if entry.epoch > self.last_epoch() || self.epochs.is_empty() {
            self.epochs.push((entry.epoch, self.end));
        }
        if let Some((_, last)) = self.segments.last_mut() {
            Arc::make_mut(last).push(entry);
        }
        self.end += 1;
    }

    /// Records that `epoch` starts at the end offset, before it has an entry. A new KRaft leader calls this.
    #[inline]
    pub fn start_epoch(&mut self, epoch: u32) {
        // Remove the epochs that the new one supersedes from the epoch list: those without entries, and those that are
        // not lower than `epoch`.
        while self.epochs.last().is_some_and(|&(last_epoch, start)| start >= self.end || last_epoch >= epoch) {
            self.epochs.pop();
        }
        self.epochs.push((epoch, self.end));
    }

    /// Removes the batch that contains offset `end` and all later batches. Also removes an epoch that was
    /// [started](Self::start_epoch) but has no entries.
    ///
    /// # Panics
    /// If `end` is before the start offset.
    #[inline]
    pub fn truncate(&mut self, end: u64) {
        assert!(end >= self.start.end_offset, "the log starts at {}, after {end}", self.start.end_offset);
        if end < self.end {
            let end = self.batch_start(end);
            self.end = end;
            // If the new end is in an older group, move groups back into `segments` until `segments` includes the new
            // end.
            while self.segments.first().is_none_or(|&(base, _)| base > end)
                && let Some((_, group)) = self.older.pop()
            {
                self.segments.splice(..0, group.iter().cloned());
            }
            self.segments.retain(|&(base, _)| base < end);
            if let Some((base, last)) = self.segments.last_mut() {
                let kept = usize::try_from(end - *base).expect("a segment fits in memory");
                if kept < last.len() {
                    Arc::make_mut(last).truncate(kept);
                }
            }
        }
        while self.epochs.last().is_some_and(|&(_, start)| start >= self.end) {
            self.epochs.pop();
        }
    }

    /// The base offset of the batch that contains `offset`, or the end offset if `offset` is past the last entry.
    #[must_use]
    #[inline]
    pub fn batch_start(&self, offset: u64) -> u64 {
        if offset >= self.end {
            return self.end;
        }
        let (segment, at) = self.find(offset);
        let (base, entries) = segment;
        let back = entries[..=at].iter().rev().take_while(|entry| !entry.starts_batch).count();
        base + (at - back) as u64
    }

    /// Reads from the start of the batch that contains `offset` to the end of its segment. `None` if the log has no
    /// entry at `offset`.
    #[must_use]
    #[inline]
    pub fn read(&self, offset: u64) -> Option<Records> {
        if !self.has(offset) {
            return None;
        }
        let offset = self.batch_start(offset);
        let ((_, entries), at) = self.find(offset);
        Some(Records { base: offset, entries: entries[at..].into() })
    }

    /// Reads at most `max_entries` entries from `offset`, within one segment and regardless of batch boundaries. `None`
    /// if the log has no entry at `offset` or `max_entries` is 0.
    #[must_use]
    #[inline]
    pub fn read_at_most(&self, offset: u64, max_entries: u8) -> Option<Records> {
        if !self.has(offset) || max_entries == 0 {
            return None;
        }
        let ((_, entries), at) = self.find(offset);
        let entries = &entries[at..];
        Some(Records { base: offset, entries: entries[..entries.len().min(max_entries.into())].into() })
    }

    /// The largest epoch in the log that is at most `epoch`, and its end offset. If the log has no such epoch, returns
    /// the log start offset and the epoch before it. Follows Kafka's `endOffsetForEpoch`.
    #[must_use]
    #[inline]
    pub fn end_offset_for_epoch(&self, epoch: u32) -> EpochEnd {
        let Some(&(_, first)) = self.epochs.first() else {
            return EpochEnd { epoch: self.last_epoch(), end_offset: self.end };
        };
        let above = self.epochs.partition_point(|&(listed, _)| listed <= epoch);
        if above == 0 {
            return EpochEnd { epoch: self.start.epoch, end_offset: first };
        }
        let end_offset = self.epochs.get(above).map_or(self.end, |&(_, start)| start);
        EpochEnd { epoch: self.epochs[above - 1].0, end_offset }
    }

    /// KRaft's consistency check, which a leader runs for a follower whose log has the end offset `offset` and the last
    /// epoch `epoch`. Returns `None` if the follower's log is a prefix of this one.
    ///
    /// Otherwise returns the *diverging epoch*: the last epoch that the logs can have in common, and its end offset in
    /// this log. Follows Kafka's `validateOffsetAndEpoch`.
    #[must_use]
    #[inline]
    pub fn diverges(&self, offset: u64, epoch: u32) -> Option<EpochEnd> {
        // An empty log is a prefix of every log.
        if offset == 0 {
            return None;
        }
        let diverging = self.end_offset_for_epoch(epoch);
        (diverging.epoch != epoch || diverging.end_offset < offset).then_some(diverging)
    }

    /// The offset to which a follower truncates this log after the leader has reported the
    /// [diverging epoch](Self::diverges) `diverging`. Follows Kafka's `truncateToEndOffset`.
    #[must_use]
    #[inline]
    pub fn truncation_point(&self, diverging: EpochEnd) -> u64 {
        if diverging.epoch == 0 {
            return diverging.end_offset.min(self.end);
        }
        let ours = self.end_offset_for_epoch(diverging.epoch);
        // If both logs have the diverging epoch, they agree up to the lower of their two end offsets for that epoch.
        // Otherwise this log keeps only the entries of earlier epochs, and the leader checks those at the next Fetch.
        if ours.epoch == diverging.epoch { ours.end_offset.min(diverging.end_offset) } else { ours.end_offset }
    }

    /// Encodes the log for a [state digest](Encoder).
    #[inline]
    pub fn encode(&self, out: &mut Encoder) {
        out.u64(self.end);
        // 254 and 255 are field tags. The start is written only after a compaction, so older digests stay valid.
        out.later(254, self.start.end_offset, 0);
        out.later(255, u64::from(self.start.epoch), 0);
        for offset in self.start.end_offset..self.end {
            if let Some(entry) = self.get(offset) {
                encode_entry(entry, out);
            }
        }
        out.u64(self.epochs.len() as u64);
        for &(epoch, start) in &self.epochs {
            out.u32(epoch);
            out.u64(start);
        }
    }
}

/// Encodes one entry for a [digest](Encoder).
pub fn encode_entry(entry: Entry, out: &mut Encoder) {
    out.u32(entry.epoch);
    out.bool(entry.starts_batch);
    match entry.payload {
        Payload::LeaderChange { leader, granting } => {
            out.u8(0);
            out.u8(leader.0);
            out.u32(granting.0);
        }
        Payload::Set { key, value } => {
            out.u8(1);
            out.u32(u32::from(key));
            out.u64(value);
        }
        Payload::NoOp => out.u8(2),
        Payload::Upgraded => out.u8(3),
        Payload::Voters { members, changed, directory, listeners } => {
            out.u8(4);
            out.u32(members.0);
            out.u8(changed.0);
            out.u32(directory.into());
            out.u8(listeners);
        }
        Payload::Members { voters, old, learners } => {
            out.u8(5);
            out.u32(voters.0);
            out.u32(old.0);
            out.u32(learners.0);
        }
        Payload::Register => out.u8(6),
        Payload::Read { key } => {
            out.u8(7);
            out.u32(key.into());
        }
        Payload::Add { session, number, key, by } => {
            out.u8(8);
            out.u32(session);
            out.u32(number);
            out.u32(key.into());
            out.u8(by);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(epochs: &[(u32, u64)]) -> Log {
        let mut log = Log::default();
        for &(epoch, count) in epochs {
            for value in 0..count {
                log.append_batch(epoch, &[Payload::Set { key: 0, value }]);
            }
        }
        log
    }

    #[test]
    fn end_offset_for_epoch_finds_the_largest_epoch_up_to_the_given_one() {
        let log = log(&[(1, 15), (3, 5), (4, 10)]);
        let got: Vec<_> = (0..6).map(|e| log.end_offset_for_epoch(e)).map(|e| (e.end_offset, e.epoch)).collect();
        assert_eq!(got, [(0, 0), (15, 1), (15, 1), (20, 3), (30, 4), (30, 4)]);
    }

    #[test]
    fn diverges_reports_the_diverging_epoch_unless_the_log_is_a_prefix() {
        let one = log(&[(1, 1)]);
        assert_eq!(one.diverges(1, 2), Some(EpochEnd { epoch: 1, end_offset: 1 }));
        assert_eq!(one.diverges(2, 1), Some(EpochEnd { epoch: 1, end_offset: 1 }));
        assert_eq!(one.diverges(1, 1), None);
        let two = log(&[(1, 10), (2, 10)]);
        assert_eq!(two.diverges(11, 1), Some(EpochEnd { epoch: 1, end_offset: 10 }));
    }

    #[test]
    fn a_clone_is_not_touched_by_appends_and_truncation() {
        let mut a = log(&[(1, 70)]);
        let b = a.clone();
        a.truncate(65);
        a.append_batch(2, &[Payload::Set { key: 9, value: 9 }]);
        assert_eq!((a.end_offset(), a.last_epoch()), (66, 2));
        assert_eq!((b.end_offset(), b.last_epoch()), (70, 1));
        assert_eq!(b.get(65).map(|e| e.epoch), Some(1));
        assert_eq!(a.get(65).map(|e| e.epoch), Some(2));
    }

    #[test]
    fn a_log_may_start_after_its_first_entry() {
        let mut log = log(&[(1, 70), (2, 70), (3, 5)]);
        log.drop_before(100);
        assert_eq!(log.start(), EpochEnd { epoch: 2, end_offset: 100 });
        assert_eq!((log.get(99), log.get(100).map(|entry| entry.epoch)), (None, Some(2)));
        assert!(log.read(99).is_none() && log.read_at_most(99, 1).is_none());
        assert_eq!(log.read(100).map(|records| (records.base(), records.entries().len())), Some((100, 28)));
        assert_eq!((log.last_epoch(), log.end_offset()), (3, 145));
        assert_eq!(log.end_offset_for_epoch(2), EpochEnd { epoch: 2, end_offset: 140 });
        log.truncate(100);
        log.append_batch(4, &[Payload::NoOp]);
        assert_eq!((log.end_offset(), log.get(100).map(|entry| entry.epoch)), (101, Some(4)));
        log.drop_before(101);
        assert_eq!((log.start(), log.last_epoch()), (EpochEnd { epoch: 4, end_offset: 101 }, 4));
        log.append_batch(4, &[Payload::NoOp]);
        assert_eq!(log.get(101).map(|entry| entry.epoch), Some(4));
    }

    #[test]
    fn a_long_log_can_be_truncated_or_compacted_at_any_offset() {
        let whole = log(&[(1, 20_000)]);
        let value = |log: &Log, offset| match log.get(offset).map(|entry| entry.payload) {
            Some(Payload::Set { value, .. }) => Some(value),
            _ => None,
        };
        for end in [0, 1, 63, 64, 4_095, 4_096, 4_097, 8_192, 11_900, 19_999, 20_000] {
            let mut log = whole.clone();
            log.truncate(end);
            assert!((0..end).all(|offset| value(&log, offset) == Some(offset)) && value(&log, end).is_none(), "{end}");
            log.append_batch(1, &[Payload::Set { key: 0, value: 7 }]);
            assert_eq!((log.end_offset(), value(&log, end)), (end + 1, Some(7)));
            let mut log = whole.clone();
            log.drop_before(end);
            assert!((end..20_000).all(|offset| value(&log, offset) == Some(offset)), "{end}");
            assert!(end == 0 || value(&log, end - 1).is_none(), "{end}");
        }
    }

    #[test]
    fn the_digest_of_an_uncompacted_log_is_stable() {
        let mut out = Encoder::default();
        log(&[(1, 2), (3, 1)]).encode(&mut out);
        assert_eq!(out.digest(0), 8_439_503_526_342_004_410);
    }

    #[test]
    fn reading_stops_at_the_end_of_a_segment() {
        let log = log(&[(1, 70)]);
        assert_eq!(log.read(60).map(|r| (r.base(), r.entries().len())), Some((60, 4)));
        assert_eq!(log.read(64).map(|r| r.entries().len()), Some(6));
        assert!(log.read(70).is_none());
    }
}
