//! The reason codes that answer questions about the state of a cluster.
//!
//! In a joint configuration, `need` and the voters counted against it refer to the set that lacks a majority.

use crate::raft::{AnyNote, ReplicaId, ReplicaSet};
use serde::Serialize;

/// The answer to a [`Question`](super::Question).
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum QuestionAnswer {
    /// The entry is committed: a node knows a high watermark above it.
    IsCommitted {
        /// The nodes that have the entry.
        holders: ReplicaSet,
    },
    /// No node has an entry at this offset.
    NoSuchEntry,
    /// There is no leader to commit the entry.
    NoLeader {
        /// The nodes that have the entry.
        holders: ReplicaSet,
    },
    /// The leader's log does not have the entry, so this leader will not commit it.
    NotInTheLeadersLog { leader: ReplicaId },
    /// The entry was committed earlier, but the current leader does not know that yet.
    WasCommitted {
        leader: ReplicaId,
        /// The first offset that the leader can commit by counting replicas.
        epoch_start: u64,
    },
    /// A majority has the entry, but it is from an earlier epoch. The leader can commit it only together with the first
    /// record of its own epoch (KAFKA-12619, Raft §5.4.2).
    OfAnOlderEpoch {
        leader: ReplicaId,
        /// The offset of that first record.
        epoch_start: u64,
    },
    /// Too few voters have acknowledged the entry to the leader.
    TooFewHaveIt {
        /// The voters that have acknowledged it.
        told: ReplicaSet,
        /// How many voters are needed.
        need: u8,
    },
    /// The node is already the leader.
    Leads,
    /// The node is down.
    IsDown,
    /// The node is paused.
    IsPaused,
    /// The voters, grouped by whether they are leaders, could be elected, or are prevented from winning.
    Standings {
        leading: ReplicaSet,
        /// The voters that could be elected.
        free: ReplicaSet,
        /// The voters that are down or paused.
        stopped: ReplicaSet,
        /// The voters that cannot reach a majority, or cannot reach it in time.
        apart: ReplicaSet,
        /// The voters whose logs are less up-to-date than those of too many reachable voters.
        behind: ReplicaSet,
        /// The voters that others would reject because they are following a leader.
        refused: ReplicaSet,
        /// How many votes are needed.
        need: u8,
    },
    /// The node is a candidate but cannot win this term, because too many voters have voted for others.
    VotesAreGone {
        /// The voters that have voted for another node in this term.
        gone: ReplicaSet,
        /// How many votes are needed.
        need: u8,
    },
    /// The node is an observer, and observers do not start elections.
    IsObserver,
    /// The node can exchange messages with less than a majority of the voters.
    TooFewInReach {
        /// The voters that it can reach, itself included.
        reach: ReplicaSet,
        /// How many voters are needed.
        need: u8,
    },
    /// Too many of the reachable voters have a more up-to-date log than the node, and would reject it.
    LogBehind {
        /// The nodes with a more up-to-date log.
        ahead: ReplicaSet,
        /// The reachable voters that would vote for it, itself included.
        rest: ReplicaSet,
        /// How many votes are needed.
        need: u8,
    },
    /// Too many voters have heard from a leader, and would reject the node for that reason (KAFKA-17641).
    OthersFollow {
        refusing: ReplicaSet,
        /// The leader they follow.
        leader: ReplicaId,
    },
    /// Nothing prevents the node's election, if it times out first and its messages arrive in time.
    Nothing,
    /// The node `by` rejected the request. Its note identifies the rule that it applied.
    Refused { by: ReplicaId, note: AnyNote },
    /// The request was not rejected.
    NotRefused,
    /// The trace of the step that sent the response is no longer retained.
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

pub(super) fn saturating_u8(count: u32) -> u8 {
    u8::try_from(count).unwrap_or(u8::MAX)
}
