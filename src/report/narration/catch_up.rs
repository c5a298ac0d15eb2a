//! The headlines about snapshots, and about nodes that have fallen behind or caught up.

use super::moment::Moment;
use super::statement::Statement;
use crate::explain::{delivers, has_new_disk, holders, is_running, stored_log};
use crate::milestone::{Milestone, Reached};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::entry_names::list_writes;
use crate::report::wording::language;
use crate::requests::SnapshotTransfer;
use crate::text::Sentence;
use crate::tr;

fn all_caught_up(moment: &Moment<'_>) -> ReplicaSet {
    moment.nodes_in_news(|milestone| if let Milestone::CaughtUp { nodes } = *milestone { Some(nodes) } else { None })
}

/// Says which of the nodes that have caught up no longer vote, although they look healthy.
fn lost_vote(moment: &Moment<'_>, nodes: ReplicaSet) -> Option<Sentence> {
    let observers: ReplicaSet = nodes.iter().filter(|&id| has_new_disk(moment.sim, id)).collect();
    (!observers.is_empty()).then(|| moment.phrases.about_nodes("because-new-disk", observers))
}

/// A sentence about the snapshot that ends at an offset.
fn about_snapshot(moment: &Moment<'_>, message_id: &str, end_offset: u64) -> Option<Sentence> {
    // The entry has no cell to link to.
    Some(tr!(message_id, entry = moment.phrases.entry(end_offset.checked_sub(1)?).plain(&[])))
}

/// Says that a snapshot is under way, or was lost. `None` once it has arrived, or if it cannot.
fn sent_snapshot(moment: &Moment<'_>, reached: &Reached, leader: ReplicaId, to: ReplicaId) -> Option<Statement> {
    let (sim, terminology) = (moment.sim, moment.phrases.terminology());
    // A KRaft leader sends its snapshot to a node with an empty log even if it has discarded nothing.
    let leader_start = Some(sim.log(leader)?.start().end_offset).filter(|&start| start > 0)?;
    let can_arrive = is_running(sim, to) && delivers(sim, leader, to) && !all_caught_up(moment).contains(to);
    if !can_arrive || sim.latest_snapshot(to).is_some_and(|(end, _)| end.end_offset >= leader_start) {
        return None;
    }
    match SnapshotTransfer::of(moment.session, leader, to, reached.position) {
        SnapshotTransfer::UnderWay => {}
        SnapshotTransfer::Lost => {
            let text = tr!("headline-snapshot-lost", node = language().who(to));
            return Some(Statement::of_result(text, reached).because(tr!("because-snapshot-lost")));
        }
        SnapshotTransfer::Idle => return None,
    }
    let (leader, node) = (language().who(leader), language().who(to));
    let message_id = if terminology.pulls { "headline-snapshot-fetched" } else { "headline-snapshot-sent" };
    let text = tr!(message_id, leader = leader.clone(), node = node.clone()).capital();
    let reason = tr!("because-discarded", leader = leader, node = node, entries_word = terminology.entries).capital();
    Some(Statement::of_result(text, reached).because(reason))
}

pub(super) fn snapshot_transfer(moment: &Moment<'_>) -> Option<Statement> {
    moment.latest(|reached| match reached.milestone {
        Milestone::SnapshotSent { leader, to } => sent_snapshot(moment, reached, leader, to),
        Milestone::SnapshotInstalled { node, end_offset } => {
            let has_caught_up = all_caught_up(moment).contains(node);
            let message_id =
                if has_caught_up { "headline-caught-up-by-snapshot" } else { "headline-snapshot-installed" };
            let text = tr!(message_id, node = language().who(node)).capital();
            let reason = lost_vote(moment, ReplicaSet::only(node))
                .or_else(|| about_snapshot(moment, "because-snapshot-covers", end_offset));
            Some(Statement::of_result(text, reached).because(reason))
        }
        _ => None,
    })
}

pub(super) fn new_snapshot(moment: &Moment<'_>) -> Option<Statement> {
    if moment.has_steady_writes() {
        return None;
    }
    moment.latest(|reached| {
        let Milestone::SnapshotTaken { end_offset, .. } = reached.milestone else { return None };
        let nodes = moment.nodes_in_news(|milestone| match *milestone {
            Milestone::SnapshotTaken { nodes, end_offset: same } if same == end_offset => Some(nodes),
            _ => None,
        });
        // A node can keep some entries that its snapshot covers.
        let is_compacted =
            nodes.iter().all(|id| stored_log(moment.sim, id).is_some_and(|log| log.start().end_offset >= end_offset));
        let message_id = if is_compacted { "because-snapshot-replaces" } else { "because-snapshot-covers" };
        let text = moment.phrases.about_nodes("headline-snapshot-taken", nodes);
        Some(Statement::plain(text).because(about_snapshot(moment, message_id, end_offset)))
    })
}

/// Also reports the opposite: a node has lost writes that others still have.
pub(super) fn caught_up_nodes(moment: &Moment<'_>) -> Option<Statement> {
    moment.latest(|reached| {
        let text = match reached.milestone {
            Milestone::CaughtUp { .. } => {
                let (leader, _) = moment.sim.leader()?;
                let nodes =
                    Some(all_caught_up(moment).without(ReplicaSet::only(leader))).filter(|nodes| !nodes.is_empty())?;
                let text = moment.phrases.about_nodes("headline-caught-up", nodes);
                return Some(Statement::of_result(text, reached).because(lost_vote(moment, nodes)));
            }
            Milestone::EntriesForgotten { node, ref entries } => {
                let last_write = entries.iter().rfind(|entry| entry.is_write())?;
                let other_holders = holders(moment.sim, last_write.offset, last_write.entry);
                if other_holders.contains(node) || other_holders.is_empty() {
                    return None;
                }
                tr!("headline-forgotten", node = language().who(node), writes = list_writes(moment.session, entries)?)
                    .capital()
            }
            _ => return None,
        };
        Some(Statement::of_result(text, reached))
    })
}
