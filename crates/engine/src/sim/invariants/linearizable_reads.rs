//! Checks that reads are linearizable (dissertation §6.4). A read must reflect every write that had completed, and
//! everything that another read had returned, before it was submitted.
//!
//! A write counts as complete once a leader has committed it, because the leader acknowledges it at that point. The
//! check compares log offsets, not values: each response states how much of the log it reflects.

use super::committed::Committed;
use crate::raft::{Payload, ReplicaId};

#[derive(Clone, Copy, Debug)]
struct PendingRead {
    /// The request id, which the response repeats.
    ticket: u32,
    replica: ReplicaId,
    /// The response must reflect all entries before this offset.
    required_end: u64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct LinearizableReads {
    pending: Vec<PendingRead>,
    /// The offset after the last client write that any response to a read has reflected. Later reads must reflect it
    /// too.
    observed_end: u64,
}

/// The offset after the last committed client write before `end`. The entries between there and `end`, such as no-ops,
/// do not change what a read returns.
fn client_writes_end(ever_committed: &Committed, end: u64) -> u64 {
    let is_client_write = |offset: &u64| {
        ever_committed
            .log
            .get(*offset)
            .is_some_and(|entry| !entry.payload.is_control() && entry.payload != Payload::Register)
    };
    (0..end).rev().find(is_client_write).map_or(0, |last| last + 1)
}

impl LinearizableReads {
    /// Records a read that was submitted when all entries before `committed_end` were committed.
    pub(super) fn on_submitted(
        &mut self,
        ticket: u32,
        replica: ReplicaId,
        committed_end: u64,
        ever_committed: &Committed,
    ) {
        let required_end = client_writes_end(ever_committed, committed_end).max(self.observed_end);
        self.pending.push(PendingRead { ticket, replica, required_end });
    }

    /// Records a response that reflects the entries before `offset`. For a stale read, returns the replica and the
    /// offset of the last entry that it missed.
    pub(super) fn on_response(
        &mut self,
        ticket: u32,
        offset: u64,
        ever_committed: &Committed,
    ) -> Option<(ReplicaId, u64)> {
        let index = self.pending.iter().position(|read| read.ticket == ticket)?;
        let PendingRead { replica, required_end, .. } = self.pending.remove(index);
        self.observed_end = self.observed_end.max(client_writes_end(ever_committed, offset));
        (offset < required_end).then(|| (replica, required_end - 1))
    }

    /// Forgets the reads of a stopped replica, which will never answer them.
    pub(super) fn on_stopped(&mut self, replica: ReplicaId) {
        self.pending.retain(|read| read.replica != replica);
    }
}
