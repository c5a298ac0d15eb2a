//! Determines what really happened to a client's write.
//!
//! A client that times out cannot know whether its write was committed. The simulation can, because it sees the logs of
//! all nodes.

use super::clients::AppendedAt;
use super::cluster::Sim;
use crate::raft::{Replica, ReplicaId};

/// The actual outcome of a request that a node appended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestResult {
    Committed,
    /// A different entry is committed at its offset, so it can never be committed there.
    Overwritten,
    /// No node has the entry any longer.
    Lost,
    /// Undecided: no running node knows of a commit at its offset, and the entry may still be committed.
    Open,
}

/// The actual outcome of a write: request `number` of the client with index `client`, in the log entry that `appended`
/// describes. A request that was retried can have several entries, each with its own outcome.
#[must_use]
pub fn fate(sim: &Sim, client: u8, number: u32, appended: AppendedAt) -> RequestResult {
    let AppendedAt { epoch, offset, .. } = appended;
    let epoch_at = |id: ReplicaId| {
        let log = sim.log(id).or_else(|| sim.disk_log(id));
        log.and_then(|log| log.get(offset)).map(|entry| entry.epoch)
    };
    let has_committed_offset = |id: ReplicaId| {
        sim.replica(id).and_then(|replica| replica.status().committed).is_some_and(|committed| committed > offset)
    };
    if sim.ids().any(has_committed_offset) {
        // By Log Matching, the offset and the epoch (term) identify an entry.
        let is_same_entry = sim.ever_committed(offset).is_some_and(|entry| entry.epoch == epoch);
        return if is_same_entry { RequestResult::Committed } else { RequestResult::Overwritten };
    }
    let is_in_a_log = sim.ids().any(|id| epoch_at(id) == Some(epoch));
    // A KRaft leader buffers an accepted write before it appends it, so an entry that is in no log may yet appear.
    if is_in_a_log || sim.pending_requests().has_accepted(client, number, offset) {
        RequestResult::Open
    } else {
        RequestResult::Lost
    }
}
