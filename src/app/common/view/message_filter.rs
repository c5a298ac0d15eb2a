//! The filters and options with which messages and events are listed.

use crate::raft::{AnyKind, MessageSummary, ReplicaId, Traffic};

/// A set of parts of the traffic.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Kinds(u8);

impl Kinds {
    /// Whether a part is in the set.
    #[must_use]
    pub const fn has(self, kind: usize) -> bool {
        self.0 >> kind & 1 == 1
    }

    /// The same set with a part added or, if it was in the set, removed.
    #[must_use]
    pub const fn toggled(self, kind: usize) -> Self {
        Self(self.0 ^ 1 << kind)
    }
}

/// Which part of the traffic a message belongs to.
#[must_use]
pub fn kind(summary: &MessageSummary<AnyKind>) -> usize {
    summary.traffic() as usize
}

/// Whether a message belongs to the routine of a healthy cluster.
#[must_use]
pub fn is_quiet(summary: &MessageSummary<AnyKind>) -> bool {
    summary.traffic() == Traffic::Quiet
}

/// The filter of the event list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sieve {
    /// The kind of events that are shown, by its place in `Labels::event_kinds`.
    pub kind: usize,
    /// If this is set, only steps in which this replica took part are shown.
    pub replica: Option<ReplicaId>,
    /// Only lines that contain this text are shown. Small and capital letters count as the same.
    pub search: String,
}

/// How the sequence diagram spaces its events.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Spacing {
    #[default]
    ByEvent,
    /// In proportion to time. Simultaneous events still keep a small gap, so their order stays visible.
    ByTime,
}
