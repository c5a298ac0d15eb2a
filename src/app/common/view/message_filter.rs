//! The filters and options with which messages and events are listed.

use crate::raft::{AnyKind, MessageSummary, ReplicaId, Traffic};

/// A bit set of traffic categories, such as votes or heartbeats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TrafficKinds(u8);

impl TrafficKinds {
    /// Whether the set contains a category.
    #[must_use]
    pub const fn has(self, traffic: Traffic) -> bool {
        self.0 >> traffic as u8 & 1 == 1
    }

    /// The set with a category added, or removed if it was present.
    #[must_use]
    pub const fn toggled(self, traffic: Traffic) -> Self {
        Self(self.0 ^ 1 << traffic as u8)
    }
}

/// Whether a message is routine traffic of a healthy cluster, such as a heartbeat.
#[must_use]
pub fn is_routine_traffic(summary: &MessageSummary<AnyKind>) -> bool {
    summary.traffic() == Traffic::Heartbeats
}

/// The filter of the event list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventFilter {
    /// The kind of event to show, as an index into `Labels::event_kinds`.
    pub kind: usize,
    /// If set, only steps that involve this replica are shown.
    pub replica: Option<ReplicaId>,
    /// Only lines that contain this text are shown. The search is case-insensitive.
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
