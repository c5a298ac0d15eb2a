//! Turns the controls of the *Disks* panel into actions.

#[cfg(test)]
mod tests;

use crate::raft::ReplicaId;
use crate::sim::{Command, Durations, Sim};
use std::ops::Range;

/// The user chooses the entry to damage from at most this many at the end of the log.
const DAMAGE_CHOICES_MAX: u64 = 50;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskOperation {
    SetDurations(Durations),
    /// Stalls the disk for this many microseconds; 0 ends a stall.
    Stall(u32),
    SetSyncInterval(u32),
    /// Crashes and restarts the node.
    FailPower,
    BackUp,
    /// Restarts the node from its backup.
    Restore,
    /// Restarts the node with a damaged entry at this offset.
    Damage(u32),
}

/// The actions that apply an operation to `node`, or to all nodes for `None`. If the operation restarts nodes, the
/// running ones are crashed first.
pub fn actions(sim: &Sim, node: Option<ReplicaId>, operation: DiskOperation) -> Vec<Command> {
    let target_nodes = || sim.ids().filter(move |&id| node.is_none_or(|selected_id| selected_id == id));
    let is_restart = matches!(operation, DiskOperation::FailPower | DiskOperation::Restore | DiskOperation::Damage(_));
    let nodes_to_crash = target_nodes().filter(|&id| is_restart && sim.replica(id).is_some());
    let crashes = nodes_to_crash.map(|replica| Command::Crash { replica, keep_unflushed: false });
    let action_for = |replica| match operation {
        DiskOperation::SetDurations(durations) => Command::SetDurations { replica, durations },
        DiskOperation::Stall(duration_us) => Command::StallDisk { replica, duration_us },
        DiskOperation::SetSyncInterval(interval_us) => Command::SetSyncInterval { replica, interval_us },
        DiskOperation::FailPower => Command::Restart { replica, is_wiped: false },
        DiskOperation::BackUp => Command::TakeBackup { replica },
        DiskOperation::Restore => Command::RestartFromBackup { replica },
        DiskOperation::Damage(offset) => Command::RestartTruncated { replica, offset },
    };
    crashes.chain(target_nodes().map(action_for)).collect()
}

/// The offsets of the synced entries after a node's latest snapshot.
pub fn damageable_offsets(sim: &Sim, node: ReplicaId, now_us: u64) -> Range<u64> {
    let Some(log) = crate::explain::stored_log(sim, node) else { return 0..0 };
    let synced_end = sim.first_unsynced(node, now_us).unwrap_or_else(|| log.end_offset());
    let snapshot_end = sim.latest_snapshot(node).map_or(0, |(end, _)| end.end_offset);
    snapshot_end.max(synced_end.saturating_sub(DAMAGE_CHOICES_MAX))..synced_end
}
