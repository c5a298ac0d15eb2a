//! Tracks the facts that messages prove about one node's log: a range of entries that it has, and bounds on the rest.

use crate::detail::{ActualContent, Entry};
use crate::line::Message;

/// The entries that an append request names: the one before the new ones, and the new ones.
#[derive(Clone, Copy)]
pub(super) struct AppendSlice<'a> {
    pub previous: Entry,
    terms: &'a [u32],
}

impl<'a> AppendSlice<'a> {
    /// Returns `None` unless the message states the previous entry and the terms of all new ones.
    pub(super) fn of(message: &'a Message) -> Option<Self> {
        let has_all_terms = message.entries? as usize == message.terms.len();
        has_all_terms.then_some(Self { previous: Entry::named_by(message)?, terms: &message.terms })
    }

    pub(super) fn last(self) -> Entry {
        let term = self.terms.last().copied().unwrap_or(self.previous.term);
        Entry { term, index: self.previous.index + self.terms.len() as u64 }
    }
}

/// Whether the new entries of a request conflict with the log, by having another term at the same index. A conflict is
/// `Possible` where the log's entry is unknown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Conflict {
    None,
    Possible,
    At(u64),
}

/// What is certain about a node's log: the terms of one contiguous *known range* of entries, and upper bounds on the
/// index and term of all others. Events are identified by their index in the trace.
#[derive(Clone, Debug)]
pub(super) struct KnownLog {
    /// The first entry of each term in the known range. Compaction is invisible, so the node may have discarded some.
    term_starts: Vec<Entry>,
    /// The end of the known range.
    last_known_index: u64,
    /// The whole log has no higher index and no higher term.
    max_index: u64,
    max_term: u32,
    /// The known entries up to here were acknowledged, so they survive a crash.
    acknowledged_index: u64,
    /// The highest index of a received snapshot. A node may install it at any time after the handler has returned.
    snapshot_index: u64,
    /// The event that revealed the last known entry, and the event that last set the bounds.
    pub extended_by_event: Option<usize>,
    pub bounded_by_event: Option<usize>,
}

impl KnownLog {
    pub(super) const UNKNOWN: Self = Self {
        term_starts: Vec::new(),
        last_known_index: 0,
        max_index: u64::MAX,
        max_term: u32::MAX,
        acknowledged_index: 0,
        snapshot_index: 0,
        extended_by_event: None,
        bounded_by_event: None,
    };

    pub(super) fn empty() -> Self {
        Self { max_index: 0, max_term: 0, ..Self::UNKNOWN }
    }

    pub(super) fn term_at(&self, index: u64) -> Option<u32> {
        let term_starts = &self.term_starts[..self.term_starts.partition_point(|start| start.index <= index)];
        if index == 0 {
            Some(0)
        } else {
            term_starts.last().filter(|_| index <= self.last_known_index).map(|start| start.term)
        }
    }

    pub(super) fn has(&self, entry: Entry) -> bool {
        self.term_at(entry.index) == Some(entry.term)
    }

    /// The last known entry. The log is at least as up-to-date.
    pub(super) fn last(&self) -> Entry {
        self.term_starts
            .last()
            .map_or_else(Entry::default, |start| Entry { term: start.term, index: self.last_known_index })
    }

    /// Whether the last known entry is the last entry of the log.
    pub(super) fn knows_last_entry(&self) -> bool {
        self.max_index.max(self.snapshot_index) == self.last().index
    }

    /// Returns the evidence that the log lacks an entry, if it certainly does.
    pub(super) fn lacks(&self, entry: Entry) -> Option<ActualContent> {
        match self.term_at(entry.index) {
            _ if entry.index <= self.snapshot_index => None,
            _ if entry.index > self.max_index => Some(ActualContent::Ends(self.max_index.max(self.snapshot_index))),
            Some(term) => (term != entry.term).then_some(ActualContent::Term(term)),
            None => (entry.term > self.max_term).then_some(ActualContent::TermsUpTo(self.max_term)),
        }
    }

    pub(super) fn conflict(&self, slice: AppendSlice<'_>) -> Conflict {
        let mut new_entries = (slice.previous.index + 1..).zip(slice.terms);
        match new_entries.find(|&(index, &term)| !self.has(Entry { term, index })) {
            Some((index, _)) if self.term_at(index).is_some() => Conflict::At(index),
            Some((index, _)) if index <= self.max_index => Conflict::Possible,
            _ => Conflict::None,
        }
    }

    /// Forgets the entries from an index on. The bounds still hold.
    pub(super) fn forget_from(&mut self, index: u64) {
        self.term_starts.truncate(self.term_starts.partition_point(|start| start.index < index));
        self.last_known_index = if self.term_starts.is_empty() { 0 } else { self.last_known_index.min(index - 1) };
        self.acknowledged_index = self.acknowledged_index.min(self.last_known_index);
    }

    /// Raises the bounds, because the log may have gained entries up to this one.
    pub(super) fn raise_bounds_to(&mut self, entry: Entry) {
        (self.max_index, self.max_term) = (self.max_index.max(entry.index), self.max_term.max(entry.term));
    }

    /// Raises the bounds, because the log may have gained any number of entries up to this term.
    pub(super) fn raise_bounds_to_term(&mut self, term: u32) {
        self.raise_bounds_to(Entry { term, index: u64::MAX });
    }

    fn push(&mut self, entry: Entry) {
        if self.term_starts.last().is_none_or(|start| start.term != entry.term) {
            self.term_starts.push(entry);
        }
        self.last_known_index = entry.index;
    }

    /// Records that the log contains these entries.
    pub(super) fn learn(&mut self, slice: AppendSlice<'_>, event_index: usize) {
        if self.has(slice.last()) {
            return;
        }
        // The known range must be contiguous, so it starts afresh if the slice does not connect to it.
        if !self.has(slice.previous) {
            self.forget_from(0);
            self.push(slice.previous);
        }
        for (index, &term) in (slice.previous.index + 1..).zip(slice.terms) {
            if !self.has(Entry { term, index }) {
                self.forget_from(index);
                self.push(Entry { term, index });
            }
        }
        self.raise_bounds_to(slice.last());
        self.extended_by_event = Some(event_index);
    }

    /// The node has accepted an append request. If the last entry was new to it, the log now ends there (Figure 2).
    pub(super) fn accept(&mut self, slice: AppendSlice<'_>, event_index: usize) {
        let last_entry = slice.last();
        let is_new = !slice.terms.is_empty() && self.lacks(last_entry).is_some();
        self.learn(slice, event_index);
        self.acknowledged_index = self.acknowledged_index.max(last_entry.index);
        if is_new {
            (self.max_index, self.max_term, self.bounded_by_event) =
                (last_entry.index, last_entry.term, Some(event_index));
        }
    }

    /// The node has stated its last entry in a vote request.
    pub(super) fn end_at(&mut self, last_entry: Entry, event_index: usize) {
        // A snapshot that it has not yet installed could still replace that entry.
        if self.acknowledged_index >= self.snapshot_index {
            self.learn(AppendSlice { previous: last_entry, terms: &[] }, event_index);
            self.forget_from(last_entry.index + 1);
            (self.max_index, self.max_term) = (last_entry.index, last_entry.term);
            self.bounded_by_event = Some(event_index);
        }
    }

    /// The node has received a snapshot, which replaces a log that lacks its last entry.
    pub(super) fn receive_snapshot(&mut self, last_entry: Entry) {
        if !self.has(last_entry) {
            self.forget_from(0);
            self.raise_bounds_to(last_entry);
            self.snapshot_index = self.snapshot_index.max(last_entry.index);
        }
    }

    /// Forgets the unacknowledged entries, because a leader may send entries before it has persisted them.
    pub(super) fn crash(&mut self) {
        self.forget_from(self.acknowledged_index + 1);
    }
}
