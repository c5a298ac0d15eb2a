//! Labels for the work that takes a node time: syncing its disk, applying entries and writing a snapshot. The cluster
//! view, the *Executor* panel and the sequence diagram share them.

use crate::label;
use crate::raft::{TaskKind, Timer, TimerKind};
use crate::report::wording::language;
use crate::sim::{NodeWork, Work, WorkKind};

/// The progress of a piece of work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The work, the time that it has taken, and the time that it will take in all.
    pub text: String,
    pub percent: u64,
}

impl Progress {
    pub fn of(work: Work, now_us: u64) -> Self {
        let Work { kind, start_us, end_us, .. } = work;
        let (elapsed_text, total_text) =
            (format_duration(now_us.min(end_us).saturating_sub(start_us)), format_duration(end_us - start_us));
        let text = label!("disks-progress", work = work_name(kind), elapsed = elapsed_text, total = total_text);
        Self { text, percent: percent_elapsed(start_us, end_us, now_us) }
    }
}

/// How much of an interval has elapsed. An empty interval is complete.
pub fn percent_elapsed(start_us: u64, end_us: u64, now_us: u64) -> u64 {
    (now_us.min(end_us).saturating_sub(start_us) * 100).checked_div(end_us - start_us).unwrap_or(100)
}

/// Formats a duration: exactly below 1 ms, in whole milliseconds below 1 s, and otherwise in seconds.
pub fn format_duration(us: u64) -> String {
    match u32::try_from(us) {
        Ok(us @ ..1_000) => language().short_duration(us),
        Ok(us @ ..1_000_000) => language().short_duration(us - us % 1_000),
        _ => language().time(us),
    }
}

pub fn work_name(kind: WorkKind) -> String {
    match kind {
        WorkKind::Sync => label!("disks-work-sync"),
        WorkKind::Apply => label!("disks-work-apply"),
        WorkKind::Snapshot => label!("disks-work-snapshot"),
    }
}

/// The text on a node that is working, or whose disk is stalled.
pub fn work_badge(node_work: &NodeWork) -> Option<String> {
    let stalled_label = node_work.stalled_until_us.map(|_| label!("disks-stalled"));
    let Some(work) = node_work.busy.or(node_work.background_sync) else { return stalled_label };
    // A stalled disk holds up syncs and snapshots, but applying entries does not use the disk.
    let name = stalled_label.filter(|_| work.kind != WorkKind::Apply).unwrap_or_else(|| work_name(work.kind));
    // A late heartbeat matters more than the length of the queue, because it can cost a leader its role.
    let heartbeat = TaskKind::Timer(Timer::new(TimerKind::Heartbeat));
    if node_work.busy.is_some() && node_work.ready.iter().any(|task| task.kind == heartbeat) {
        return Some(label!("disks-heartbeat-waiting", work = name));
    }
    // Tasks and messages queue up only behind blocking work, not behind a background sync.
    let queued_count = if node_work.busy.is_some() { node_work.ready.len() + node_work.inbox } else { 0 };
    Some(if queued_count == 0 { name } else { label!("disks-queued", work = name, count = queued_count) })
}
