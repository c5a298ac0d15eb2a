//! Lists for the inspector everything that an event changes at its node: variables ("term 1 → 2"), log entries and the
//! election timer.

use crate::app::common::view::replay::Replay;
use crate::app::common::view::values::value;
use crate::app::common::view::wording::{self, language};
use crate::executor::MICROS_PER_MILLI;
use crate::label;
use crate::raft::{AnyReplica, Log, Replica, ReplicaId, TaskKind, Value};
use crate::session::Session;
use std::ops::Range;

/// The names and the values of a node's variables.
fn variables(session: &Session, id: ReplicaId, replica: &AnyReplica) -> Vec<(String, String)> {
    let (terminology, status) = (wording::words(session), replica.status());
    let (is_kraft, [match_index_name, ..]) = (terminology.pulls, terminology.peers);
    let commit = if is_kraft { label!("inspector-high-watermark") } else { label!("inspector-commit") };
    let mut pairs = vec![
        (terminology.epoch.to_owned(), status.epoch.to_string()),
        (label!("state-role"), language().condition(terminology, Some(status.role), None).to_owned()),
        (label!("inspector-vote"), value(session, Value::Node(status.voted))),
        (label!("inspector-leader"), value(session, Value::Node(status.leader))),
        (label!("table-configuration"), value(session, Value::Nodes(replica.votes().voters.all()))),
        (commit, language().offset(status.committed)),
    ];
    for peer in replica.peers().into_iter().flatten().filter(|peer| peer.id != id) {
        let name = |variable| format!("{variable}[{}]", wording::short_node_name(session, peer.id));
        pairs.push((name(match_index_name), language().offset(peer.matched)));
        pairs.extend(peer.next.map(|next| (name("nextIndex"), terminology.number(next).to_string())));
    }
    pairs
}

/// Names the entries that were compacted into a snapshot, deleted, and appended.
fn log_changes(session: &Session, old: &Log, new: &Log) -> impl Iterator<Item = String> {
    let (terminology, start) = (wording::words(session), new.start().end_offset);
    let term = |log: &Log, offset| log.get(offset).map(|entry| entry.epoch);
    // By Log Matching, the logs agree up to the last offset at which they have the same term.
    let last_kept = (start..old.end_offset()).rfind(|&offset| term(old, offset) == term(new, offset));
    let kept_end = last_kept.map_or(start, |offset| offset + 1);
    let describe = move |(message_id, offsets): (&str, Range<u64>)| {
        let (first, last) = (terminology.number(offsets.start), terminology.number(offsets.last()?));
        let entries = if first == last {
            format!("{} {first}", terminology.entry)
        } else {
            format!("{} {first}–{last}", terminology.entries)
        };
        Some(label!(message_id, entries = entries))
    };
    let ranges = [
        ("inspector-compacted", old.start().end_offset..start),
        ("inspector-deleted", kept_end..old.end_offset()),
        ("inspector-appended", kept_end..new.end_offset()),
    ];
    ranges.into_iter().filter_map(describe)
}

/// Reports a reset of the timer that starts an election. A shift of under a millisecond is no reset: KRaft can carry
/// the remaining time over to a new timer, in whole milliseconds.
fn timer_change(session: &Session, old: &AnyReplica, new: &AnyReplica) -> Option<String> {
    let timer = new.campaigns_on()?;
    let deadline_us = new.timers().get(timer).at_us;
    let is_kept =
        old.campaigns_on().is_some_and(|timer| old.timers().get(timer).at_us.abs_diff(deadline_us) < MICROS_PER_MILLI);
    (!is_kept).then(|| {
        label!("inspector-timer-reset", timer = wording::plain(session, &language().task(TaskKind::Timer(timer))))
    })
}

/// One line for each change. `None` unless the node is running before and after the event.
pub(super) fn changes(session: &Session, Replay { before, after, .. }: &Replay, id: ReplicaId) -> Option<Vec<String>> {
    let (old, new) = (before.replica(id)?, after.replica(id)?);
    let old_values = variables(session, id, old);
    let changed = variables(session, id, new).into_iter().filter_map(|(name, value)| {
        let (_, old_value) = old_values.iter().find(|(other, old_value)| *other == name && *old_value != value)?;
        Some(format!("{name} {old_value}\u{a0}→\u{a0}{value}"))
    });
    let log_changes = log_changes(session, before.log(id)?, after.log(id)?);
    Some(changed.chain(log_changes).chain(timer_change(session, old, new)).collect())
}
