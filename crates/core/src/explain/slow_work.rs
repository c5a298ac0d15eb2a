//! Finds the nodes that are slow enough to endanger the protocol's timeouts, so that explanations can name them.
//!
//! [*Work*](WorkKind) is what takes time on a node: syncing its disk, applying entries and writing a snapshot.

use super::reachability::is_running;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::sim::{Sim, WorkKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slowness {
    /// The node's disk has stopped responding for a while.
    Stalled,
    /// This kind of work is configured to take long.
    Duration(WorkKind),
}

/// Nodes that are slow for the same reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlowNodes {
    pub nodes: ReplicaSet,
    pub slowness: Slowness,
    /// The longest time that this work is configured to take on any of the nodes; 0 for a stalled disk.
    pub duration_us: u32,
}

/// The delay from which work counts as slow: a quarter of the shortest timeout, because an election takes two syncs and
/// a round trip.
fn slow_threshold_us(sim: &Sim) -> u64 {
    u64::from(sim.settings().protocol.timing().shortest_timeout_ms) * MICROS_PER_MILLI / 4
}

/// The reason why a node is slow now, if its work in progress is long or has kept tasks queued for long.
pub fn current_slowness(sim: &Sim, now_us: u64, id: ReplicaId) -> Option<Slowness> {
    if sim.work_event(id).is_none() || !is_running(sim, id) {
        return None;
    }
    let node_work = sim.node_work(id, now_us);
    // How long the first task in the node's queue has been overdue.
    let queued_us = node_work.ready.first().map_or(0, |task| now_us - task.due_us);
    let mut work_in_progress = node_work.busy.into_iter().chain(node_work.background_sync);
    let kind = work_in_progress.find(|work| queued_us.max(work.end_us - work.start_us) >= slow_threshold_us(sim))?.kind;
    // Applying entries does not use the disk, so a stall cannot be what delays it.
    if kind != WorkKind::Apply && node_work.stalled_until_us.is_some() {
        return Some(Slowness::Stalled);
    }
    // The configured duration is to blame only if the node waits for this kind of work.
    (sim.disk_settings(id).wait_us(kind) > 0).then_some(Slowness::Duration(kind))
}

/// The longest delay, in microseconds, that a node's work in progress or its next write causes, and the reason for it.
/// `None` if the node is not slow. Future applies and snapshots count only if the cluster `is_committing`. A stalled
/// disk counts as a practically endless delay.
pub(crate) fn longest_delay(sim: &Sim, now_us: u64, id: ReplicaId, is_committing: bool) -> Option<(u64, Slowness)> {
    let slowness_now = current_slowness(sim, now_us, id);
    // A node whose disk syncs periodically does not wait for its writes, so a stall does not delay them.
    let is_stalled = sim.stalled_until_us(id, now_us).is_some() && sim.sync_interval_us(id) == 0;
    if is_stalled || slowness_now == Some(Slowness::Stalled) {
        return is_running(sim, id).then_some((u32::MAX.into(), Slowness::Stalled));
    }
    let delay_of = |kind| {
        let (slowness, configured_us) = (Slowness::Duration(kind), u64::from(sim.disk_settings(id).wait_us(kind)));
        if slowness_now == Some(slowness) {
            let node_work = sim.node_work(id, now_us);
            let queued_us = node_work.ready.first().map_or(0, |task| now_us - task.due_us);
            let busy_us = node_work.busy.filter(|work| work.kind == kind).map_or(0, |work| work.end_us - work.start_us);
            return Some((configured_us.max(queued_us).max(busy_us), slowness));
        }
        // This work is not what slows the node now. Applies and snapshots are expected only if there have been some
        // before.
        let is_expected = match kind {
            WorkKind::Apply => is_committing && sim.committed_log().end_offset() > 0,
            WorkKind::Snapshot => is_committing && sim.latest_snapshot(id).is_some(),
            WorkKind::Sync => true,
        };
        (is_expected && is_running(sim, id) && configured_us >= slow_threshold_us(sim).max(1))
            .then_some((configured_us, slowness))
    };
    [WorkKind::Snapshot, WorkKind::Apply, WorkKind::Sync]
        .into_iter()
        .filter_map(delay_of)
        .max_by_key(|&(duration_us, _)| duration_us)
}

/// The reason for a node's longest delay, assuming that the cluster keeps committing.
pub fn slowness(sim: &Sim, now_us: u64, id: ReplicaId) -> Option<Slowness> {
    longest_delay(sim, now_us, id, true).map(|(_, slowness)| slowness)
}

impl SlowNodes {
    /// The nodes that are slow for the same reason as the leader. If no leader is slow, the first slow node sets the
    /// reason.
    pub fn find(sim: &Sim, slowness_of: impl Fn(ReplicaId) -> Option<Slowness>) -> Option<Self> {
        let slowness = sim.leader().map(|(leader, _)| leader).into_iter().chain(sim.ids()).find_map(&slowness_of)?;
        let nodes: ReplicaSet = sim.ids().filter(|&id| slowness_of(id) == Some(slowness)).collect();
        let duration_us = match slowness {
            Slowness::Stalled => 0,
            Slowness::Duration(kind) => nodes.iter().map(|id| sim.disk_settings(id).wait_us(kind)).max()?,
        };
        Some(Self { nodes, slowness, duration_us })
    }
}
