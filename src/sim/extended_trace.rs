//! The events that [`What`](super::What) cannot hold, and the complete trace of a step.

use super::action::Action;
use super::trace::TraceEvent;
use crate::raft::ReplicaId;
use serde::Serialize;

/// The successor of the protocols' notes. Its variant names and fields are the codes and arguments that programs see.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ExtendedNote {
    /// A crash reverted the disk to its last sync, which lacks this many of the log's entries.
    LostUnsynced { synced_us: u64, entries: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Extended {
    /// An action that is not a [`Command`](super::Command).
    Action(Action),
    Note(ExtendedNote),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExtendedEvent {
    pub at_us: u64,
    pub replica: ReplicaId,
    pub what: Extended,
}

/// Everything that happened in a step.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct StepTrace<'a> {
    /// Empty if the step was an extended action without further effects.
    pub events: &'a [TraceEvent],
    pub extended: &'a [ExtendedEvent],
}

impl<'a> StepTrace<'a> {
    #[must_use]
    pub const fn new(events: &'a [TraceEvent], extended: &'a [ExtendedEvent]) -> Self {
        Self { events, extended }
    }

    /// The time of the step; `None` if the trace is empty.
    #[must_use]
    pub fn at_us(self) -> Option<u64> {
        self.events.first().map(|event| event.at_us).or(self.extended.first().map(|event| event.at_us))
    }

    /// The extended action that caused the step.
    #[must_use]
    pub fn action(self) -> Option<Action> {
        self.extended.iter().find_map(|event| match event.what {
            Extended::Action(action) => Some(action),
            Extended::Note(_) => None,
        })
    }

    /// The extended notes, each with its node.
    pub fn notes(self) -> impl Iterator<Item = (ReplicaId, ExtendedNote)> {
        self.extended.iter().filter_map(|event| match event.what {
            Extended::Note(note) => Some((event.replica, note)),
            Extended::Action(_) => None,
        })
    }

    /// Whether a node took part in the step.
    #[must_use]
    pub fn involves(self, id: ReplicaId) -> bool {
        self.events.iter().any(|event| event.replica == id) || self.extended.iter().any(|event| event.replica == id)
    }
}
