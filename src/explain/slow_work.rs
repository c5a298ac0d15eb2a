//! Finds the nodes whose work is slow compared with the protocol's timeouts.

use super::election::is_running;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::sim::{Sim, WorkKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Slowness {
    Stalled,
    Duration(WorkKind),
}

/// Nodes that are slow for the same reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SlowNodes {
    pub nodes: ReplicaSet,
    pub slowness: Slowness,
    /// The longest of their durations for that work.
    pub duration_us: u32,
}

/// A quarter of the shortest timeout. An election takes two syncs and a round trip.
fn threshold_us(sim: &Sim) -> u64 {
    u64::from(sim.settings().protocol.timing().shortest_timeout_ms) * MICROS_PER_MILLI / 4
}

/// The work in progress, if it is long, or if tasks have been waiting for long.
pub(crate) fn current_slowness(sim: &Sim, now_us: u64, id: ReplicaId) -> Option<Slowness> {
    sim.work_event(id).filter(|_| is_running(sim, id))?;
    let node = sim.node_work(id, now_us);
    let waited_us = node.ready.first().map_or(0, |task| now_us - task.due_us);
    let mut all = node.busy.into_iter().chain(node.background_sync);
    let kind = all.find(|work| waited_us.max(work.end_us - work.start_us) >= threshold_us(sim))?.kind;
    if kind != WorkKind::Apply && node.stalled_until_us.is_some() {
        return Some(Slowness::Stalled);
    }
    (sim.disk_settings(id).wait_us(kind) > 0).then_some(Slowness::Duration(kind))
}

/// The [current slowness](current_slowness), or else the one that the next write will meet.
pub(crate) fn slowness(sim: &Sim, now_us: u64, id: ReplicaId) -> Option<Slowness> {
    let is_stalled = sim.stalled_until_us(id, now_us).is_some() && sim.sync_interval_us(id) == 0;
    let mut kinds = [WorkKind::Sync, WorkKind::Apply, WorkKind::Snapshot].into_iter();
    let is_slow = |&kind: &WorkKind| {
        let is_used = kind != WorkKind::Snapshot || sim.latest_snapshot(id).is_some();
        is_used && u64::from(sim.disk_settings(id).wait_us(kind)) >= threshold_us(sim).max(1)
    };
    let expected = if is_stalled { Some(Slowness::Stalled) } else { kinds.find(is_slow).map(Slowness::Duration) };
    current_slowness(sim, now_us, id).or(expected.filter(|_| is_running(sim, id)))
}

impl SlowNodes {
    /// The nodes that are slow like the leader, or else like the first slow node.
    pub(crate) fn find(sim: &Sim, of: impl Fn(ReplicaId) -> Option<Slowness>) -> Option<Self> {
        let slowness = sim.leader().map(|(leader, _)| leader).into_iter().chain(sim.ids()).find_map(&of)?;
        let nodes: ReplicaSet = sim.ids().filter(|&id| of(id) == Some(slowness)).collect();
        let duration_us = match slowness {
            Slowness::Stalled => 0,
            Slowness::Duration(kind) => nodes.iter().map(|id| sim.disk_settings(id).wait_us(kind)).max()?,
        };
        Some(Self { nodes, slowness, duration_us })
    }
}
