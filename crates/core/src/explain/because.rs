//! The reason codes that answer questions about a moment.
//!
//! In a joint configuration, `need` and the voters counted against it refer to the set that lacks a majority.

use crate::raft::{AnyNote, ReplicaId, ReplicaSet};
use serde::Serialize;

/// The answer to a [`Question`](super::Question).
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Because {
    /// The entry is committed: a node knows a high watermark above it.
    IsCommitted {
        /// The nodes that have the entry.
        holders: ReplicaSet,
    },
    /// No running node has an entry at this offset.
    NoSuchEntry,
    /// Nobody leads, so nobody can commit the entry.
    NoLeader {
        /// The nodes that have the entry.
        holders: ReplicaSet,
    },
    /// The leader's log does not have the entry, so this leader will not commit it.
    NotInTheLeadersLog { leader: ReplicaId },
    /// The entry was committed earlier, but the present leader does not know that yet.
    WasCommitted {
        leader: ReplicaId,
        /// The first offset that the leader can commit by counting copies.
        epoch_start: u64,
    },
    /// A majority has the entry, but it is from an earlier epoch. The leader can commit it only together with the first
    /// record of its own epoch (KAFKA-12619, Raft §5.4.2).
    OfAnOlderEpoch {
        leader: ReplicaId,
        /// The offset of that first record.
        epoch_start: u64,
    },
    /// Too few voters have told the leader that they have the entry.
    TooFewHaveIt {
        /// The voters that have told it.
        told: ReplicaSet,
        /// How many voters are needed.
        need: u8,
    },
    /// The node leads already.
    Leads,
    /// The node does not run.
    IsDown,
    /// The node is paused.
    IsPaused,
    /// Which voters lead, which could be elected, and what prevents the others.
    Standings {
        leading: ReplicaSet,
        /// The voters that could be elected.
        free: ReplicaSet,
        /// The voters that are down or paused.
        stopped: ReplicaSet,
        /// The voters that can reach too few others.
        apart: ReplicaSet,
        /// The voters whose logs are behind the logs of too many others in reach.
        behind: ReplicaSet,
        /// The voters that would be refused by others, because those follow a leader.
        refused: ReplicaSet,
        /// How many votes are needed.
        need: u8,
    },
    /// The node asks for votes but cannot win this term: too many voters have given their votes to others.
    VotesAreGone {
        /// The voters that have voted for another node in this term.
        gone: ReplicaSet,
        /// How many votes are needed.
        need: u8,
    },
    /// The node is an observer, and observers do not ask for votes.
    IsObserver,
    /// The node can exchange messages with less than a majority of the voters.
    TooFewInReach {
        /// The voters that it can reach, itself included.
        reach: ReplicaSet,
        /// How many voters are needed.
        need: u8,
    },
    /// Too many of the voters in reach have a more up-to-date log than the node, and would refuse to vote for it.
    LogBehind {
        /// The nodes with a more up-to-date log.
        ahead: ReplicaSet,
        /// The voters in reach that would vote for it, itself included.
        rest: ReplicaSet,
        /// How many votes are needed.
        need: u8,
    },
    /// Too many voters follow a leader that they have heard, and would refuse the node for that reason (KAFKA-17641).
    OthersFollow {
        refusing: ReplicaSet,
        /// The leader they follow.
        leader: ReplicaId,
    },
    /// The node is elected if it times out first and its messages arrive in time.
    Nothing,
    /// The node `by` refused the request. Its note says which rule it followed.
    Refused { by: ReplicaId, note: AnyNote },
    /// The request was not refused.
    NotRefused,
    /// The trace of the step that sent the answer is not kept any more.
    Forgotten,
    /// The node needs the votes of nodes whose disks have a new directory id, and those are observers now (KIP-853).
    DisksReplaced { wiped: ReplicaSet, need: u8 },
    /// Too many voters reject elections because a leader may still be active, and they do not all name the same one.
    LeaseActive { refusing: ReplicaSet },
    /// The node times out before the votes of a majority can arrive (§5.6).
    TooSlow {
        /// The shortest round trip to a majority.
        round_trip_us: u64,
        /// The longest time that the node waits.
        timeout_us: u64,
    },
    /// No cause is known.
    Unknown,
}

pub(super) fn small(count: u32) -> u8 {
    u8::try_from(count).unwrap_or(u8::MAX)
}
