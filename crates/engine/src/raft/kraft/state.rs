//! The roles of a KRaft replica, as in Kafka's `QuorumState`, and the state that survives a restart.
//!
//! KRaft adds three roles to the paper's. An *Unattached* replica has no leader to fetch from. A *Prospective* one asks
//! for pre-votes before it starts an election. A *Resigned* one has stepped down as the leader. An *epoch* is a term,
//! and the [parent module](super) defines Kafka's other terms.
//!
//! | from | to | when | epoch |
//! | --- | --- | --- | --- |
//! | any | Unattached | a higher epoch without a leader | the message's |
//! | Prospective | Unattached | PreVote lost or timed out, no leader's address known | same |
//! | Resigned | Unattached | election timeout | + 1 |
//! | Unattached, Candidate, Follower | Prospective | election or fetch timeout | same |
//! | Prospective | Candidate | a majority of PreVotes | + 1 |
//! | Candidate | Leader | a majority of votes | same |
//! | Leader | Resigned | no majority fetches, asked to resign, removed as a voter, or shutting down | same |
//! | any | Follower | a higher epoch that names a leader | the message's |
//! | Unattached, Prospective, Candidate | Follower | a message names the epoch's leader | same |
//! | Prospective | Follower | PreVote lost or timed out, the leader's address known | same |
//!
//! A sole voter also goes from Unattached, Follower or Resigned to Prospective at startup, without a timeout. A
//! Prospective replica that was a Follower still knows its leader, so a message that names that leader does not make it
//! a Follower again.
//!
//! # Invariants
//!
//! Within an epoch, a replica never changes its vote or its known leader. This ensures at most one leader per epoch.

use super::snapshot::{Download, Snapshot};
use crate::raft::digest::Encoder;
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};
use crate::raft::log::Log;
use crate::raft::projection::RoleKind;
use crate::raft::replica::DiskContents;
use std::sync::Arc;

/// The leader's record of one replica's progress. Despite the name, the leader keeps one for every replica: each voter,
/// each observer and itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Follower {
    /// The offset of the replica's last Fetch, which acknowledges all earlier records (the paper's matchIndex); `None`
    /// before its first Fetch.
    pub end_offset: Option<u64>,
    /// The time of the last Fetch, in local microseconds.
    pub last_fetch_us: Option<u64>,
    /// The last time at which the replica was caught up with the leader's end offset, in local microseconds.
    pub caught_up_us: Option<u64>,
    /// The leader's end offset at the time of the last Fetch.
    pub leader_end: u64,
    /// The directory id (the id of the replica's disk) in its last Fetch. It is 0 before the first Fetch. It stays 0 in
    /// a static quorum that cannot be upgraded, whose requests carry no directory ids.
    pub directory: u16,
}

impl Follower {
    pub(super) fn encode(&self, out: &mut Encoder) {
        out.option(self.end_offset);
        out.option(self.last_fetch_us);
        out.option(self.caught_up_us);
        out.u64(self.leader_end);
        if self.directory > 0 {
            out.u32(self.directory.into());
        }
    }
}

/// The responses to one round of Vote or PreVote requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// The voters that granted the request, including this replica.
    pub granted: ReplicaSet,
    /// The voters that rejected the request.
    pub refused: ReplicaSet,
}

/// A role and its volatile state. Its timers are in the replica's timer table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    /// Waits until it discovers a leader or its election timeout expires.
    Unattached {
        /// The epoch's leader, if its id is known but its network addresses (endpoints) are not.
        leader: Option<ReplicaId>,
    },
    /// Requests PreVotes, without incrementing its epoch.
    Prospective {
        /// The epoch's leader, if one is known.
        leader: Option<ReplicaId>,
        tally: Tally,
    },
    /// Has incremented its epoch and requests votes.
    Candidate {
        tally: Tally,
        /// Whether so many voters have rejected the candidate that it cannot win.
        is_lost: bool,
    },
    /// Appends records and serves Fetch requests.
    Leader {
        /// The offset of the epoch's first record. The high watermark advances only to offsets above it.
        epoch_start: u64,
        /// Whether the epoch's first record, LeaderChange, has yet to be appended.
        is_first_record_due: bool,
        /// The voters that elected this leader.
        granting: ReplicaSet,
        /// The progress of each replica. The leader's own entry holds its end offset.
        followers: ById<Follower>,
        /// The voters that have contacted the leader since the check-quorum timer last restarted. If that timer expires
        /// before they form a majority together with the leader, the leader resigns.
        fetched: ReplicaSet,
        /// Whether the leader resigns at its next poll, on request or because it was removed from the voter set.
        must_resign: bool,
    },
    /// Fetches from a leader.
    Follower {
        leader: ReplicaId,
        /// Whether the leader has responded successfully since this replica became its follower. If so, the replica
        /// considers the leader alive and rejects PreVotes.
        has_fetched: bool,
        /// Whether the leader has resigned with EndQuorumEpoch. If so, the fetch timer no longer measures the fetch
        /// timeout, but the backoff after which this replica seeks election.
        leader_resigned: bool,
        /// The snapshot being fetched, because the leader no longer has the records that this replica needs.
        download: Option<Download>,
    },
    /// Was the leader of this epoch, and sends EndQuorumEpoch to the voters.
    Resigned {
        /// The voters that have not acknowledged EndQuorumEpoch.
        unacked: ReplicaSet,
        /// The preferred successors, most up-to-date first.
        successors: super::message::Successors,
    },
}

impl Role {
    #[must_use]
    pub const fn kind(&self) -> RoleKind {
        match self {
            Self::Unattached { .. } => RoleKind::Unattached,
            Self::Prospective { .. } => RoleKind::Prospective,
            Self::Candidate { .. } => RoleKind::Candidate,
            Self::Leader { .. } => RoleKind::Leader,
            Self::Follower { .. } => RoleKind::Follower,
            Self::Resigned { .. } => RoleKind::Resigned,
        }
    }

    /// Encodes the role for a [state digest](Encoder).
    pub(super) fn encode(&self, out: &mut Encoder) {
        let encode_id = |out: &mut Encoder, id: Option<ReplicaId>| out.u8(id.map_or(u8::MAX, |id| id.0));
        match self {
            Self::Unattached { leader } => {
                out.u8(0);
                encode_id(out, *leader);
            }
            Self::Prospective { leader, tally } => {
                out.u8(1);
                encode_id(out, *leader);
                out.u32(tally.granted.0);
                out.u32(tally.refused.0);
            }
            Self::Candidate { tally, is_lost } => {
                out.u8(2);
                out.u32(tally.granted.0);
                out.u32(tally.refused.0);
                out.bool(*is_lost);
            }
            Self::Leader { epoch_start, is_first_record_due, granting, followers, fetched, must_resign } => {
                out.u8(3);
                out.u64(*epoch_start);
                out.bool(*is_first_record_due);
                out.bool(*must_resign);
                out.u32(granting.0);
                out.u32(fetched.0);
                for (id, follower) in followers.iter() {
                    // The digests of the preview, the release before 1.0, omit the ids.
                    if !out.is_preview {
                        out.u8(id.0);
                    }
                    follower.encode(out);
                }
            }
            Self::Follower { leader, has_fetched, leader_resigned, download } => {
                out.u8(4);
                out.u8(leader.0);
                out.bool(*has_fetched);
                out.bool(*leader_resigned);
                if let Some(Download { id, position }) = download {
                    out.u64(id.end_offset);
                    out.u32(id.epoch);
                    out.u32(*position);
                }
            }
            Self::Resigned { unacked, successors } => {
                out.u8(5);
                out.u32(unacked.0);
                out.u8(successors.len());
                for id in successors.iter() {
                    out.u8(id.0);
                }
            }
        }
    }
}

/// The persistent election state, as in Kafka's quorum-state file: the paper's currentTerm and votedFor, and the
/// epoch's leader.
///
/// A replica writes it at startup, when it grants a vote, and when it becomes Unattached, Candidate, Leader or
/// Follower. Becoming Prospective or Resigned changes none of these values, and so writes nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct QuorumRecord {
    /// `leaderEpoch`: the replica's current epoch.
    pub epoch: u32,
    /// `leaderId`: the leader of that epoch, if it is known.
    pub leader: Option<ReplicaId>,
    /// `votedId`: the candidate that received this replica's vote in that epoch.
    pub voted: Option<ReplicaId>,
    /// `votedDirectoryId`: the id of that candidate's disk; 0 without a vote, or if the vote names only a node id, as
    /// in a static quorum that cannot be upgraded.
    pub voted_directory: u16,
}

impl QuorumRecord {
    /// Encodes the election state for a [digest](Encoder).
    pub fn encode(self, out: &mut Encoder) {
        out.u32(self.epoch);
        out.u8(self.leader.map_or(u8::MAX, |id| id.0));
        out.u8(self.voted.map_or(u8::MAX, |id| id.0));
        if self.voted_directory > 0 {
            out.u32(self.voted_directory.into());
        }
    }
}

/// The persistent state, which survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The election state.
    pub quorum: QuorumRecord,
    /// The flushed log.
    pub log: Log,
    /// The snapshots, oldest first. If the log's prefix has been deleted, the log starts at the end of the oldest.
    pub snapshots: Vec<Arc<Snapshot>>,
    /// The initial high watermark, if a scenario sets one. A replica never persists its high watermark.
    pub high_watermark: Option<u64>,
    /// The directory id, which identifies this disk. A replacement disk has a new one.
    pub directory: u16,
    /// The id for the replica's next request (the correlation id, which the response repeats). Kafka does not persist
    /// it, because a restart closes all connections. The simulation has no connections to close, so the ids continue
    /// after a restart, and a response to an old request cannot match a new one.
    pub correlation: u32,
}

impl Disk {
    /// Creates a node's first disk with the given contents.
    #[must_use]
    pub fn of(contents: DiskContents) -> Self {
        let DiskContents { epoch, leader, voted, committed, log } = contents;
        let quorum = QuorumRecord { epoch, leader, voted, voted_directory: 0 };
        Self { quorum, log, snapshots: Vec::new(), high_watermark: committed, directory: 1, correlation: 0 }
    }

    /// Creates an empty replacement for a lost disk, with a new directory id. Correlation ids continue, so that a
    /// response to an old request cannot match a new request.
    #[must_use]
    pub fn replaced(&self) -> Self {
        Self { directory: self.directory + 1, correlation: self.correlation, ..Self::default() }
    }

    /// Encodes the disk for a [state digest](Encoder).
    pub fn encode(&self, out: &mut Encoder) {
        self.quorum.encode(out);
        self.log.encode(out);
        for snapshot in &self.snapshots {
            snapshot.encode(out);
        }
        out.option(self.high_watermark);
        out.u32(self.directory.into());
        out.u32(self.correlation);
    }
}
