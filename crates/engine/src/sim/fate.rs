//! What really became of a request, by all logs: more than any client can know.

use super::clients::AppendedAt;
use super::cluster::Sim;
use crate::raft::{Replica, ReplicaId};

/// What really became of what a node took in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestResult {
    /// It is committed.
    Committed,
    /// Something else is committed at its offset: it will never be.
    Overwritten,
    /// Nobody holds it any more.
    Lost,
    /// It may be committed yet, or not.
    Open,
}

/// What really became of what a node took in, by all logs.
#[must_use]
pub fn fate(sim: &Sim, client: u8, number: u32, taken: AppendedAt) -> RequestResult {
    let AppendedAt { epoch, offset, .. } = taken;
    let epoch_at = |id: ReplicaId| {
        let log = sim.log(id).or_else(|| sim.disk_log(id));
        log.and_then(|log| log.get(offset)).map(|entry| entry.epoch)
    };
    let committed = |id: ReplicaId| {
        sim.replica(id).and_then(|replica| replica.status().committed).is_some_and(|committed| committed > offset)
    };
    if sim.ids().any(committed) {
        let is_it = sim.ever_committed(offset).is_some_and(|entry| entry.epoch == epoch);
        return if is_it { RequestResult::Committed } else { RequestResult::Overwritten };
    }
    let is_held = sim.ids().any(|id| epoch_at(id) == Some(epoch));
    if is_held || sim.desk().holds(client, number, offset) { RequestResult::Open } else { RequestResult::Lost }
}
