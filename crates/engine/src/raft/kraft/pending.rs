//! The state of the membership change that a KRaft leader has in progress. `change.rs` has the logic.
//!
//! To add a voter, the leader first sends it ApiVersions, which asks for the protocol versions that it supports. It
//! then appends a *voters record* with the new voter set, and waits for the commit. A removal starts with the record.

use super::message::ChangeKind;
use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;

/// An AddRaftVoter or RemoveRaftVoter in progress.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingChange {
    /// The requesting node and its request's correlation id, which the response repeats. It is `None` if no response is
    /// owed, because the request came from the user and not from a node, or the leader has already responded.
    pub(super) requester: Option<(ReplicaId, u32)>,
    pub(super) kind: ChangeKind,
    /// The node to add or remove.
    pub(super) voter: ReplicaId,
    pub(super) stage: Stage,
}

/// The event that the leader is waiting for.
#[derive(Clone, Copy, Debug)]
pub(super) enum Stage {
    /// The leader has sent ApiVersions to the new voter.
    AwaitingApiVersions {
        /// The new voter's directory id, which identifies its disk.
        directory: u16,
        /// Whether the leader responds only after the change is committed.
        acks_when_committed: bool,
    },
    /// The leader has accepted the change, whose voters record has this offset.
    AwaitingCommit { offset: u64 },
}

impl PendingChange {
    pub(super) fn encode(&self, out: &mut Encoder) {
        out.u8(self.requester.map_or(u8::MAX, |(id, _)| id.0));
        out.u32(self.requester.map_or(0, |(_, correlation)| correlation));
        out.u8(self.kind as u8);
        out.u8(self.voter.0);
        match self.stage {
            Stage::AwaitingApiVersions { directory, acks_when_committed } => {
                out.u32(directory.into());
                out.bool(acks_when_committed);
            }
            Stage::AwaitingCommit { offset } => out.u64(offset),
        }
    }
}
