//! Roles and what is kept across a restart (figure 2).
//!
//! | from | to | when | term |
//! | --- | --- | --- | --- |
//! | Follower, Candidate | Candidate | its election timeout | + 1 |
//! | Follower, PreCandidate, Candidate | PreCandidate | its election timeout, with PreVote | same |
//! | PreCandidate | Candidate | a majority would vote for it | + 1 |
//! | Candidate | Leader | a majority voted for it | same |
//! | PreCandidate, Candidate | Follower | a leader of its term speaks; or a majority refused it and the setting says so | same |
//! | any | Follower | a message of a later term | the message's |
//! | Leader | Follower | CheckQuorum: no majority heard for an election timeout; or it belongs to the cluster no more | same |
//! | Follower, Candidate | Candidate | the leader hands over to it | + 1 |

use super::members::Members;
use super::snapshot::{Snapshot, SnapshotTransfer};
use crate::raft::digest::Encoder;
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};
use crate::raft::log::Log;
use crate::raft::projection::RoleKind;
use crate::raft::replica::DiskContents;
use crate::raft::voters::Voters;
use std::sync::Arc;

/// What a leader knows of a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// nextIndex: the next entry to send.
    pub next: u64,
    /// matchIndex: up to where its log is known to agree; 0 while unknown.
    pub matched: u64,
    /// Whether the leader knows where the logs match. With pipelining, it then sends entries without waiting.
    pub is_streaming: bool,
    /// Whether the leader awaits a response before it sends more entries.
    pub is_waiting: bool,
    /// When it was last heard, in local microseconds.
    pub heard_us: Option<u64>,
    /// The latest round that it answered.
    pub round: u32,
    /// The snapshot that is on its way there; until it has arrived no AppendEntries go.
    pub sending: Option<SnapshotTransfer>,
}

impl Progress {
    /// Of somebody whose log the leader does not know yet.
    #[must_use]
    pub const fn unknown(next: u64) -> Self {
        // Empty logs agree; nothing needs to be tried out.
        let is_streaming = next == 1;
        Self { next, matched: 0, is_streaming, is_waiting: false, heard_us: None, round: 0, sending: None }
    }
}

/// Answers to a campaign.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    /// Those who said yes, itself included.
    pub granted: ReplicaSet,
    /// Those who said no.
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

/// A role with what belongs to it. Its timers are in the timer table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    /// Follows whoever leads.
    Follower {
        /// The leader, once it has spoken in this term.
        leader: Option<ReplicaId>,
    },
    /// Asks whether it could win; the term stays (dissertation §9.6).
    PreCandidate(Tally),
    /// Asks for votes.
    Candidate(Tally),
    /// Leads.
    Leader {
        /// What it knows of each server; its own line is not used.
        progress: ById<Progress>,
        /// Who was heard since CheckQuorum last looked, itself included.
        heard: ReplicaSet,
        /// The first index of its term: by counting it commits nothing before it (§5.4.2).
        first: u64,
    },
}

impl Role {
    /// The shape under which it is drawn.
    #[must_use]
    pub const fn kind(&self) -> RoleKind {
        match self {
            Self::Follower { .. } => RoleKind::Follower,
            Self::PreCandidate(_) => RoleKind::Prospective,
            Self::Candidate(_) => RoleKind::Candidate,
            Self::Leader { .. } => RoleKind::Leader,
        }
    }

    /// Writes it for a state digest.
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
                for (id, it) in progress.iter() {
                    if !out.is_preview {
                        out.u8(id.0);
                    }
                    out.u64(it.next);
                    out.u64(it.matched);
                    out.bool(it.is_streaming);
                    out.bool(it.is_waiting);
                    out.option(it.heard_us);
                    if it.round > 0 {
                        out.u8(2);
                        out.u32(it.round);
                    }
                    if let Some(SnapshotTransfer { snapshot, chunk }) = &it.sending {
                        out.u8(3);
                        snapshot.encode(out);
                        out.u8(*chunk);
                    }
                }
            }
        }
    }
}

/// What survives a crash: term, vote, log and snapshot. A server starts as a follower of that term.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// currentTerm.
    pub term: u32,
    /// votedFor.
    pub voted: Option<ReplicaId>,
    /// log[].
    pub log: Log,
    /// The commit index that it knows when it starts. A crash forgets it, as figure 2 has it (volatile); only a run that
    /// begins in the middle sets it.
    pub commit: u64,
    /// The configurations that stand in the log, or in the snapshot.
    pub members: Members,
    pub snapshot: Option<Arc<Snapshot>>,
}

impl Disk {
    /// A disk with these contents; by default it is empty.
    #[must_use]
    pub fn of(contents: DiskContents) -> Self {
        let DiskContents { epoch, voted, committed, log, .. } = contents;
        Self { term: epoch, voted, log, commit: committed.unwrap_or(0), ..Self::default() }
    }

    /// Writes it for a state digest.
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
