//! The errors that the editor reports for a [state table](super::Table), in which the user describes the initial state
//! of a run. Either a cell cannot be parsed, or Raft could never reach the state.

use super::table::Column;
use crate::raft::ReplicaId;
use crate::scenario::InputError;

/// The place in the table to which a problem belongs. Each number is the index of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    Text(usize, Column),
    Role(usize),
    /// The delay of the link from one row's node to another's.
    Delay(usize, usize),
    /// The table as a whole.
    All,
}

/// What is wrong with the node in a row. `other` is a second node that is involved, and log indexes count from 1.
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
    /// The log is longer than this limit.
    TooManyEntries(usize),
    TooManyNodes(u8),
    /// The simulator rejects the run that was built from the table.
    Invalid(InputError),
    /// KRaft elects its leader, and this node did not win.
    NotElected,
    /// The log lacks this entry, but has later ones.
    Gap {
        index: usize,
    },
    TermDecreases {
        index: usize,
        term: u32,
        previous: u32,
    },
    /// The node's current term is lower than `term`, the term of its last entry.
    TermBelowLog {
        term: u32,
    },
    /// Both logs have `term` at `index`, but differ at the earlier index `first`. This violates Log Matching.
    PrefixDiffers {
        first: usize,
        other: ReplicaId,
        index: usize,
        term: u32,
    },
    /// The entries of `term` start at different indexes in two logs.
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
    /// Another node has an entry of the leader's term that the leader lacks.
    LeaderLacksOwnEntry {
        other: ReplicaId,
        index: usize,
        term: u32,
    },
    /// The candidate has an entry of its own term, so that term already has a leader.
    CandidateKnowsLeader {
        term: u32,
    },
    /// A leader or a candidate has not voted for itself.
    NoOwnVote,
    /// The vote is for a node that cannot have been a candidate in this term.
    VoteWithoutCandidate {
        other: ReplicaId,
        term: u32,
    },
    /// No majority can have elected the leader of `term`: too many nodes are in earlier terms, or voted otherwise.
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
    /// A node without the committed entry is the leader, or could be elected.
    CommitCanBeLost {
        other: ReplicaId,
        index: usize,
    },
    /// matchIndex covers this entry, which the follower cannot have acknowledged.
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
