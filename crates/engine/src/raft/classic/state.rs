//! The roles of a Raft node and its persistent state (Figure 2).
//!
//! The table lists all role transitions. PreCandidate is the role of a node that asks for pre-votes before it starts an
//! election. TimeoutNow is the message of a leadership transfer. With CheckQuorum, a leader steps down if it loses
//! contact with a majority.
//!
//! | From | To | Trigger | Term |
//! | --- | --- | --- | --- |
//! | Follower, Candidate | Candidate | Election timeout | + 1 |
//! | Follower, PreCandidate, Candidate | PreCandidate | Election timeout, with PreVote | Same |
//! | PreCandidate | Candidate | A majority grants pre-votes | + 1 |
//! | Follower, PreCandidate, Candidate | Candidate | TimeoutNow | + 1 |
//! | Candidate | Leader | A majority grants votes | Same |
//! | PreCandidate, Candidate | Follower | A request from the leader of the term | Same |
//! | PreCandidate, Candidate | Follower | Too many rejections to win, with `WhenRefused::StepsDown` | Same |
//! | Leader | Follower | CheckQuorum fails, or the leader's removal is committed | Same |
//! | Any | Follower | A message with a higher term | The message's |

use super::members::Members;
use super::progress::Progress;
use super::snapshot::{Snapshot, SnapshotTransfer};
use crate::raft::digest::Encoder;
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};
use crate::raft::log::Log;
use crate::raft::projection::RoleKind;
use crate::raft::replica::DiskContents;
use crate::raft::voters::Voters;
use std::sync::Arc;

/// The responses in an election or a PreVote phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The nodes that granted their vote, including the candidate.
    pub granted: ReplicaSet,
    /// The nodes that rejected the candidate.
    pub refused: ReplicaSet,
}

impl Tally {
    pub(super) const fn own_vote(id: ReplicaId) -> Self {
        Self { granted: ReplicaSet::only(id), refused: ReplicaSet(0) }
    }

    /// Whether the voters that have not rejected the candidate are still a majority.
    pub(super) fn can_win(self, voters: Voters) -> bool {
        voters.is_majority(voters.all().without(self.refused))
    }
}

/// A role, with the state that is specific to it. The timers of all roles are in the replica's
/// [`TimerTable`](crate::raft::TimerTable).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    Follower {
        /// The leader of the current term, once the follower has heard from it.
        leader: Option<ReplicaId>,
    },
    /// The node is collecting pre-votes, and has not incremented its term (dissertation §9.6).
    PreCandidate(Tally),
    Candidate(Tally),
    Leader {
        /// The progress of each follower. The map also has an item for the leader, which replication does not use.
        progress: ById<Progress>,
        /// The nodes that have responded since the last CheckQuorum, including the leader.
        heard: ReplicaSet,
        /// The index of the first entry of the leader's term, even if that entry does not exist yet. The leader commits
        /// no earlier entry by counting replicas (§5.4.2).
        first: u64,
    },
}

impl Role {
    /// The role without its state, in the form that Raft and KRaft share.
    #[must_use]
    pub const fn kind(&self) -> RoleKind {
        match self {
            Self::Follower { .. } => RoleKind::Follower,
            Self::PreCandidate(_) => RoleKind::Prospective,
            Self::Candidate(_) => RoleKind::Candidate,
            Self::Leader { .. } => RoleKind::Leader,
        }
    }

    /// Encodes the role for a [state digest](Encoder).
    pub fn encode(&self, out: &mut Encoder) {
        match self {
            Self::Follower { leader } => {
                out.u8(0);
                out.u8(leader.map_or(u8::MAX, |id| id.0));
            }
            Self::PreCandidate(tally) | Self::Candidate(tally) => {
                out.u8(if matches!(self, Self::PreCandidate(_)) { 1 } else { 2 });
                out.u32(tally.granted.0);
                out.u32(tally.refused.0);
            }
            Self::Leader { progress, heard, first } => {
                out.u8(3);
                out.u64(*first);
                out.u32(heard.0);
                for (id, progress) in progress.iter() {
                    if !out.is_preview {
                        out.u8(id.0);
                    }
                    out.u64(progress.next_index);
                    out.u64(progress.match_index);
                    out.bool(progress.is_streaming);
                    out.bool(progress.is_waiting);
                    out.option(progress.heard_us);
                    if progress.round > 0 {
                        out.u8(2);
                        out.u32(progress.round);
                    }
                    if let Some(SnapshotTransfer { snapshot, chunk }) = &progress.sending {
                        out.u8(3);
                        snapshot.encode(out);
                        out.u8(*chunk);
                    }
                }
            }
        }
    }
}

/// The persistent state: currentTerm, votedFor, the log and the snapshot. A node restarts from it as a follower.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// currentTerm.
    pub term: u32,
    /// votedFor.
    pub voted: Option<ReplicaId>,
    /// The log entries.
    pub log: Log,
    /// The commitIndex with which the node starts. In Figure 2 commitIndex is volatile, so this is normally 0. Only a
    /// run with a prepared initial state, or the `PersistentCommit` variant, sets it.
    pub commit: u64,
    /// The configurations in the log and in the snapshot.
    pub members: Members,
    pub snapshot: Option<Arc<Snapshot>>,
}

impl Disk {
    /// A disk with these contents and no snapshot.
    #[must_use]
    pub fn of(contents: DiskContents) -> Self {
        let DiskContents { epoch, voted, committed, log, .. } = contents;
        Self { term: epoch, voted, log, commit: committed.unwrap_or(0), ..Self::default() }
    }

    /// Encodes the disk for a [state digest](Encoder).
    pub fn encode(&self, out: &mut Encoder) {
        out.u32(self.term);
        out.u8(self.voted.map_or(u8::MAX, |id| id.0));
        self.log.encode(out);
        out.u64(self.commit);
        self.members.encode(out);
        if let Some(snapshot) = &self.snapshot {
            snapshot.encode(out);
        }
    }
}
