//! A change of the voters that a leader works on.

use super::message::ChangeKind;
use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;

/// A change that a leader works on.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pending {
    /// Who waits for the answer, and the correlation id of the request; nobody when it was asked by hand, or is answered.
    pub(super) asked_by: Option<(ReplicaId, u32)>,
    pub(super) kind: ChangeKind,
    pub(super) voter: ReplicaId,
    pub(super) stage: Stage,
}

/// How far a change is.
#[derive(Clone, Copy, Debug)]
pub(super) enum Stage {
    /// The new voter was asked what it supports.
    Asked {
        directory: u16,
        /// Whether the answer waits until the change is committed.
        acks_when_committed: bool,
    },
    /// The record with this offset must be committed.
    Written { offset: u64 },
}

impl Pending {
    pub(super) fn encode(&self, out: &mut Encoder) {
        out.u8(self.asked_by.map_or(u8::MAX, |(id, _)| id.0));
        out.u32(self.asked_by.map_or(0, |(_, correlation)| correlation));
        out.u8(self.kind as u8);
        out.u8(self.voter.0);
        match self.stage {
            Stage::Asked { directory, acks_when_committed } => {
                out.u32(directory.into());
                out.bool(acks_when_committed);
            }
            Stage::Written { offset } => out.u64(offset),
        }
    }
}
