//! The problems that a state table can have. Indexes count from 1.

use super::table::Column;
use crate::raft::ReplicaId;
use crate::scenario::InputError;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    Text(usize, Column),
    Role(usize),
    Delay(usize, usize),
    /// The table as a whole.
    All,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    NotANumber {
        text: String,
        min: u32,
        max: u32,
    },
    NotATime(String),
    NotADelay(String),
    UnknownNode(String),
    TooManyEntries(usize),
    TooManyNodes(u8),
    Invalid(InputError),
    /// KRaft elects its leader, and this node did not win.
    NotElected,
    Gap {
        index: usize,
    },
    TermDecreases {
        index: usize,
        term: u32,
        previous: u32,
    },
    TermBelowLog {
        term: u32,
    },
    PrefixDiffers {
        first: usize,
        other: ReplicaId,
        index: usize,
        term: u32,
    },
    TermStartsTwice {
        other: ReplicaId,
        index: usize,
        other_index: usize,
        term: u32,
    },
    TwoLeaders {
        other: ReplicaId,
        term: u32,
    },
    LeaderLacksOwnEntry {
        other: ReplicaId,
        index: usize,
        term: u32,
    },
    CandidateKnowsLeader {
        term: u32,
    },
    NoOwnVote,
    VoteWithoutCandidate {
        other: ReplicaId,
        term: u32,
    },
    /// Too few nodes have reached the term with their vote available.
    NoMajority {
        term: u32,
    },
    /// Too many nodes had a more up-to-date log than the term's leader.
    ElectionRestriction {
        term: u32,
    },
    CommitBeyondLog,
    CommitsConflict {
        other: ReplicaId,
        index: usize,
    },
    CommitOnMinority {
        index: usize,
    },
    CommitCanBeLost {
        other: ReplicaId,
        index: usize,
    },
    MatchTooHigh {
        index: usize,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub cell: Cell,
    pub problem: Problem,
}

impl Problem {
    pub(super) const fn at(self, cell: Cell) -> Finding {
        Finding { cell, problem: self }
    }
}
