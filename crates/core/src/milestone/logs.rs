//! Finds what an event has done to the logs: appends, deletions, commits and snapshots.

use super::entries::{committed_entries, log_entry};
use super::kinds::{Entries, LogEntry, Milestone};
use super::observation::{Event, NodeState};
use crate::explain::{committed_entry, is_same_entry, is_superseded};
use crate::raft::{Log, ReplicaSet};
use crate::sim::Sim;
use std::ops::Range;
use std::sync::Arc;

fn entries_of(sim: &Sim, log: &Log, offsets: Range<u64>) -> Entries {
    let offsets = offsets.start.max(log.start().end_offset)..offsets.end.min(log.end_offset());
    offsets.filter_map(|offset| Some(log_entry(sim, offset, log.get(offset)?))).collect()
}

/// The offset from which two versions of a log differ. A snapshot stands for the committed entries that it covers.
fn common_end(sim: &Sim, old_log: &Log, new_log: &Log) -> u64 {
    let is_kept = |&offset: &u64| {
        let new_entry =
            if offset < new_log.start().end_offset { committed_entry(sim, offset) } else { new_log.get(offset) };
        old_log.get(offset).zip(new_entry).is_some_and(|(old, new)| is_same_entry(old, new))
    };
    let start = old_log.start().end_offset;
    (start..old_log.end_offset().min(new_log.end_offset())).rfind(is_kept).map_or(start, |offset| offset + 1)
}

fn is_commit_quorum(sim: &Sim, holders: ReplicaSet) -> bool {
    sim.committers().is_majority(holders.iter().filter(|&id| sim.is_voter(id)).collect())
}

/// The uncommitted writes for which a node's new copies have completed a majority.
fn writes_on_majority(event: &Event<'_>, appended: &[LogEntry]) -> Entries {
    let has_reached_majority = |write: &&LogEntry| {
        write.is_write()
            && write.offset >= event.after.committed_end
            && !is_superseded(event.sim, write.offset, write.entry)
            && is_commit_quorum(event.sim, event.after.holders(write))
            && !is_commit_quorum(event.sim, event.before.holders(write))
    };
    appended.iter().filter(has_reached_majority).copied().collect()
}

fn overwritten_write(event: &Event<'_>, deleted: &[LogEntry]) -> Option<Milestone> {
    let &write = deleted.iter().find(|entry| entry.is_write() && entry.offset >= event.before.committed_end)?;
    let former_holders = event.before.holders(&write);
    is_commit_quorum(event.sim, former_holders).then_some(Milestone::Overwritten { write, former_holders })
}

/// Whether a node has received the last of the committed entries that it had missed. A follower that is merely among the
/// last to get a write has missed nothing: the leader of its term sent that write before committing it.
fn has_caught_up(event: &Event<'_>, new: &NodeState, kept_end: u64) -> bool {
    let committed_end = event.before.committed_end;
    let was_missed = |entry: LogEntry| {
        entry.is_write() && (entry.entry.epoch < new.status.epoch || entry.offset < new.known_commit_end)
    };
    // A node that has needed a snapshot had fallen behind, whatever the entries are.
    let follows_snapshot = new.log.start().end_offset >= kept_end.max(1) && new.known_commit_end > kept_end;
    kept_end < committed_end
        && new.log.end_offset() >= committed_end
        && new.log.get(committed_end - 1).is_none_or(|entry| !is_superseded(event.sim, committed_end - 1, entry))
        && (follows_snapshot || committed_entries(event.sim, kept_end..committed_end).any(was_missed))
}

fn detect_log_change(event: &Event<'_>, old: &NodeState, new: &NodeState, milestones: &mut Vec<Milestone>) {
    let kept_end = common_end(event.sim, &old.log, &new.log);
    let deleted = entries_of(event.sim, &old.log, kept_end..u64::MAX);
    let appended = entries_of(event.sim, &new.log, kept_end..u64::MAX);
    if !(old.is_running && new.is_running) {
        if !deleted.is_empty() {
            milestones.push(Milestone::EntriesForgotten { node: new.id, entries: deleted });
        }
        return;
    }
    let nodes = ReplicaSet::only(new.id);
    let (overwritten, writes) = (overwritten_write(event, &deleted), writes_on_majority(event, &appended));
    if !deleted.is_empty() || !appended.is_empty() {
        milestones.push(Milestone::LogChanged { nodes, deleted, appended });
    }
    milestones.extend(overwritten);
    if !writes.is_empty() {
        milestones.push(Milestone::OnMajority { writes });
    }
    if has_caught_up(event, new, kept_end) {
        milestones.push(Milestone::CaughtUp { nodes });
    }
}

/// The writes of whose earlier commit a node has learned. `start` is the offset up to which it knew before.
fn learned_commit(event: &Event<'_>, new: &NodeState, start: u64) -> Option<Milestone> {
    let end = new.known_commit_end.min(event.before.committed_end);
    if start >= end {
        return None;
    }
    let writes: Entries = committed_entries(event.sim, start..end).filter(LogEntry::is_write).collect();
    let last_offset = writes.last()?.offset;
    let is_informed =
        |node: &&NodeState| node.is_running && node.led_term().is_none() && node.known_commit_end > last_offset;
    let informed = event.after.nodes.iter().filter(is_informed).map(|node| node.id).collect();
    Some(Milestone::CommitLearned { nodes: ReplicaSet::only(new.id), writes, informed })
}

pub(super) fn detect(event: &Event<'_>, milestones: &mut Vec<Milestone>) {
    let new_commits = event.before.committed_end..event.after.committed_end;
    for (old, new) in event.nodes() {
        let (node, end_offset) = (new.id, new.snapshot_end);
        let has_new_snapshot = old.is_running && end_offset > old.snapshot_end;
        let has_installed = has_new_snapshot && event.notes_of(node).any(|note| note.installs_snapshot());
        if has_installed {
            milestones.push(Milestone::SnapshotInstalled { node, end_offset });
        }
        if !Arc::ptr_eq(&old.log, &new.log) {
            detect_log_change(event, old, new, milestones);
        }
        if old.is_running && new.is_running {
            let start = if has_installed { end_offset } else { old.known_commit_end };
            milestones.extend(learned_commit(event, new, start));
        }
        if !new_commits.is_empty() && new.known_commit_end >= new_commits.end {
            let entries = committed_entries(event.sim, new_commits.clone()).collect();
            milestones.push(Milestone::Committed { node, entries });
        }
        if has_new_snapshot && !has_installed {
            milestones.push(Milestone::SnapshotTaken { nodes: ReplicaSet::only(node), end_offset });
        }
        let receivers = event.notes_of(node).filter_map(|note| note.snapshot_receiver());
        milestones.extend(receivers.map(|to| Milestone::SnapshotSent { leader: node, to }));
    }
}
