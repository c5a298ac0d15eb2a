//! Turns the controls of the *Disks* panel into actions.

#[cfg(test)]
mod tests;

use crate::raft::ReplicaId;
use crate::sim::{Action, Command, Durations, Sim};
use std::ops::Range;

/// The most entries that are offered as the damaged one, from the end of the log.
const DAMAGE_CHOICES_MAX: u64 = 50;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskAct {
    SetDurations(Durations),
    /// For this many microseconds; 0 ends a stall.
    Stall(u32),
    SetSyncInterval(u32),
    /// Crashes and restarts the node.
    FailPower,
    BackUp,
    Restore,
    /// Restarts the node with a damaged entry at this offset.
    Damage(u32),
}

/// The actions for one node, or else for all. A running node is crashed before its disk is changed.
pub fn actions(sim: &Sim, node: Option<ReplicaId>, act: DiskAct) -> Vec<Action> {
    let nodes = || sim.ids().filter(move |&id| node.is_none_or(|it| it == id));
    let is_restart = matches!(act, DiskAct::FailPower | DiskAct::Restore | DiskAct::Damage(_));
    let running = nodes().filter(|&id| is_restart && sim.replica(id).is_some());
    let crashes = running.map(|replica| Command::Crash { replica, keep_unflushed: false }.into());
    let action = |replica| match act {
        DiskAct::SetDurations(durations) => Action::SetDurations { replica, durations },
        DiskAct::Stall(duration_us) => Action::StallDisk { replica, duration_us },
        DiskAct::SetSyncInterval(interval_us) => Action::SetSyncInterval { replica, interval_us },
        DiskAct::FailPower => Command::Restart { replica, is_wiped: false }.into(),
        DiskAct::BackUp => Action::TakeBackup { replica },
        DiskAct::Restore => Action::RestartFromBackup { replica },
        DiskAct::Damage(offset) => Action::RestartTruncated { replica, offset },
    };
    crashes.chain(nodes().map(action)).collect()
}

/// The offsets of the synced entries after a node's latest snapshot.
pub fn damageable(sim: &Sim, node: ReplicaId, now_us: u64) -> Range<u64> {
    let Some(log) = crate::explain::stored_log(sim, node) else { return 0..0 };
    let end = sim.first_unsynced(node, now_us).unwrap_or_else(|| log.end_offset());
    let covered = sim.latest_snapshot(node).map_or(0, |(end, _)| end.end_offset);
    covered.max(end.saturating_sub(DAMAGE_CHOICES_MAX))..end
}
