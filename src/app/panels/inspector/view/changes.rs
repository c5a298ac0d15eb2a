//! Lists for the inspector everything that an event changes at its node: variables ("term 1 → 2"), log entries and the
//! election timer.

use crate::decision::Replay;
use crate::executor::MICROS_PER_MILLI;
use crate::label;
use crate::raft::{AnyReplica, Log, Replica, ReplicaId, TaskKind, Value};
use crate::report::values::format_value;
use crate::report::wording::{self, language};
use crate::session::Session;
use std::ops::Range;

/// The names and the values of a node's variables.
fn variables(session: &Session, id: ReplicaId, replica: &AnyReplica) -> Vec<(String, String)> {
    let (terminology, status) = (wording::words(session), replica.status());
    let (is_kraft, match_index_name) = (terminology.pulls, terminology.peers.match_index);
    let commit_label = if is_kraft { label!("inspector-high-watermark") } else { label!("inspector-commit") };
    let mut named_values = vec![
        (terminology.epoch.to_owned(), status.epoch.to_string()),
        (label!("state-role"), wording::phrases(session).node_state(Some(status.role), None).to_owned()),
        (label!("inspector-vote"), format_value(session, Value::Node(status.voted))),
        (label!("inspector-leader"), format_value(session, Value::Node(status.leader))),
        (label!("table-configuration"), format_value(session, Value::Nodes(replica.votes().voters.all()))),
        (commit_label, language().offset(status.committed)),
    ];
    for peer in replica.peers().into_iter().flatten().filter(|peer| peer.id != id) {
        let name = |variable| format!("{variable}[{}]", wording::short_node_name(session, peer.id));
        named_values.push((name(match_index_name), language().offset(peer.matched)));
        named_values
            .extend(peer.next.map(|next_offset| (name("nextIndex"), terminology.number(next_offset).to_string())));
    }
    named_values
}

/// Names the entries that were compacted into a snapshot, deleted, and appended.
fn log_changes(session: &Session, old_log: &Log, new_log: &Log) -> impl Iterator<Item = String> {
    let (terminology, start_offset) = (wording::words(session), new_log.start().end_offset);
    let term_at = |log: &Log, offset| log.get(offset).map(|entry| entry.epoch);
    // By Log Matching, the logs agree up to the last offset at which they have the same term.
    let last_kept_offset =
        (start_offset..old_log.end_offset()).rfind(|&offset| term_at(old_log, offset) == term_at(new_log, offset));
    let kept_end = last_kept_offset.map_or(start_offset, |offset| offset + 1);
    let describe = move |(message_id, offsets): (&str, Range<u64>)| {
        let (first, last) = (terminology.number(offsets.start), terminology.number(offsets.last()?));
        let entries_text = if first == last {
            format!("{} {first}", terminology.entry)
        } else {
            format!("{} {first}–{last}", terminology.entries)
        };
        Some(label!(message_id, entries = entries_text))
    };
    let ranges = [
        ("inspector-compacted", old_log.start().end_offset..start_offset),
        ("inspector-deleted", kept_end..old_log.end_offset()),
        ("inspector-appended", kept_end..new_log.end_offset()),
    ];
    ranges.into_iter().filter_map(describe)
}

/// Reports a reset of the timer that starts an election. A shift of under a millisecond is no reset: KRaft can carry
/// the remaining time over to a new timer, in whole milliseconds.
fn timer_change(session: &Session, old_replica: &AnyReplica, new_replica: &AnyReplica) -> Option<String> {
    let timer = new_replica.campaigns_on()?;
    let deadline_us = new_replica.timers().get(timer).at_us;
    let is_kept = old_replica
        .campaigns_on()
        .is_some_and(|timer| old_replica.timers().get(timer).at_us.abs_diff(deadline_us) < MICROS_PER_MILLI);
    (!is_kept).then(|| {
        label!("inspector-timer-reset", timer = wording::plain(session, &language().task(TaskKind::Timer(timer))))
    })
}

/// One line for each change. `None` unless the node is running before and after the event.
pub(super) fn changes(session: &Session, replay: &Replay, id: ReplicaId) -> Option<Vec<String>> {
    let (before, after) = (replay.before(), replay.after());
    let (old_replica, new_replica) = (before.replica(id)?, after.replica(id)?);
    let old_values = variables(session, id, old_replica);
    let variable_changes = variables(session, id, new_replica).into_iter().filter_map(|(name, value)| {
        let (_, old_value) =
            old_values.iter().find(|(old_name, old_value)| *old_name == name && *old_value != value)?;
        Some(format!("{name} {old_value}\u{a0}→\u{a0}{value}"))
    });
    let log_changes = log_changes(session, before.log(id)?, after.log(id)?);
    Some(variable_changes.chain(log_changes).chain(timer_change(session, old_replica, new_replica)).collect())
}
