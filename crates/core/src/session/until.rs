//! Advances a run until a condition holds.
//!
//! The run stops right after the step that makes the condition hold. The caller limits the number of steps per call, so
//! that it can show the progress of a long search and cancel it.

use super::{Condition, Session};
use crate::raft::RoleKind;
use crate::sim::{Mark, MarkKind, TraceEventKind};
use serde::{Deserialize, Serialize};

/// A kind of event that a run can go on to, or back to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "snake_case")]
pub enum Jump {
    /// A node's role or epoch changes.
    RoleChange,
    /// A node is elected.
    Election,
    /// More entries are committed.
    Commit,
    /// Somebody breaks or mends something, a node stops, or a safety property is broken.
    Fault,
    /// A message arrives.
    Message,
    /// A timer goes off.
    Timer,
}

/// The state of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Search {
    /// The condition holds right after the last step.
    Found,
    /// The condition does not hold yet.
    Going,
    /// The search cannot continue, because nothing is pending, the run is full, or a safety property was violated.
    Ended,
}

impl Jump {
    /// Whether a [`Mark`], the history's entry for a notable event, is of this kind.
    pub(super) fn matches_mark(self, mark: &Mark) -> bool {
        match self {
            Self::RoleChange => matches!(mark.kind, MarkKind::Became { .. }),
            Self::Election => matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. }),
            Self::Commit => matches!(mark.kind, MarkKind::Committed { .. }),
            Self::Fault => matches!(mark.kind, MarkKind::Fault | MarkKind::Stopped | MarkKind::Violation),
            Self::Message | Self::Timer => false,
        }
    }

    /// Whether the last step delivered a message or fired a timer. These events are too frequent to have marks.
    pub(super) fn matches_last_step(self, session: &Session) -> bool {
        session.last_step().iter().any(|event| {
            matches!(
                (self, event.kind),
                (Self::Message, TraceEventKind::Delivered { .. }) | (Self::Timer, TraceEventKind::Fired { .. })
            )
        })
    }
}

impl Session {
    /// Runs at most `steps_max` steps, and stops when the condition holds. Events count only if they happen after
    /// `since_step`. The search also ends when a safety property is violated.
    pub fn search(&mut self, condition: Condition, since_step: u64, steps_max: u32) -> Search {
        let violations_before = self.sim().violations().len();
        for _ in 0..steps_max {
            let has_stepped = self.step();
            if self.holds(condition, since_step) {
                return Search::Found;
            }
            if !has_stepped || self.sim().violations().len() > violations_before {
                return Search::Ended;
            }
        }
        Search::Going
    }

    /// The position after the last event of this kind before the current position. Messages and timers have no marks,
    /// and are never found.
    #[must_use]
    pub fn last_before(&self, jump: Jump) -> Option<u64> {
        let position = self.position();
        let marks = self.marks();
        let earlier_marks = &marks[..marks.partition_point(|mark| mark.step < position)];
        earlier_marks.iter().rev().find(|mark| jump.matches_mark(mark)).map(|mark| mark.step)
    }
}
