//! A row of a comparison: one subject, and what has become of it in each run.

use crate::raft::{MemberChange, ReplicaId, ReplicaSet};
use crate::sim::Property;

/// What a row of a comparison is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The election that follows this many earlier ones, in either run.
    Leader(usize),
    Write {
        key: u16,
        value: u64,
    },
    /// The user's read that follows this many earlier ones.
    Read(usize),
    Membership {
        change: MemberChange,
        nodes: ReplicaSet,
    },
    Violation,
}

/// What has started a winner's campaign.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trigger {
    Timer,
    Forced,
    Transfer,
}

/// What has become of a [`Subject`] in one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    NotYet,
    /// The run has no such request.
    NotMade,
    /// The cluster no longer remembers what has become of the request.
    Forgotten,
    Waiting,
    Won {
        node: ReplicaId,
        trigger: Trigger,
    },
    /// Only the other run has a change of leader. This node leads on.
    Kept(ReplicaId),
    /// This leader has stepped down, and has no successor yet.
    Vacated(ReplicaId),
    Committed {
        count: usize,
    },
    /// A log still has the write, but it can no longer commit.
    Doomed,
    Lost,
    Refused,
    Answered {
        key: u16,
        value: Option<u64>,
    },
    Violated(Property),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    pub subject: Subject,
    pub cells: [Cell; 2],
    /// False if a result is unknown, or has come about after the runs parted.
    pub is_comparable: bool,
}

impl Row {
    pub fn differs(&self) -> bool {
        let is_same_loss = matches!(self.cells, [Cell::Doomed | Cell::Lost, Cell::Doomed | Cell::Lost]);
        self.is_comparable && self.cells[0] != self.cells[1] && !is_same_loss
    }

    /// Whether more than the winner's number differs, which is a matter of chance.
    pub fn differs_beyond_chance(&self) -> bool {
        let is_by_timers =
            matches!(self.cells[0], Cell::Won { trigger: Trigger::Timer, .. }) && self.has_same_kind_of_win();
        self.differs() && !is_by_timers
    }

    /// Whether both runs have their result, as far as the next move that can change the leader.
    pub(super) fn is_finished(&self) -> bool {
        !self.cells.iter().any(|cell| matches!(cell, Cell::NotYet | Cell::Waiting | Cell::Vacated(_)))
    }

    /// Whether both runs have elected a leader in the same way, although perhaps not the same node.
    fn has_same_kind_of_win(&self) -> bool {
        matches!(self.cells, [Cell::Won { trigger, .. }, Cell::Won { trigger: other, .. }] if trigger == other)
    }
}
