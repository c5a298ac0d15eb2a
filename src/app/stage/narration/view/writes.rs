//! The headlines about writes that are committed, overwritten or lost.
//!
//! Some outlive their terms, as in Figure 8 of the Raft paper (§5.4.2). Such a write can get a rival at its index, reach
//! a majority without being committed, and then be overwritten or committed indirectly.

use super::statement::Statement;
use super::write_names::{linked_entry, linked_name, write_name};
use crate::app::common::view::wording;
use crate::cause::{Focus, Topic};
use crate::explain::durability::has_guarantees;
use crate::explain::{Headline, committed_entry, entry_on, holders, is_superseded};
use crate::milestone::LogEntry;
use crate::raft::{Entry, Payload, ReplicaId, ReplicaSet};
use crate::session::Session;
use crate::sim::Sim;
use crate::text::Sentence;
use crate::tr;

/// With more nodes to name, the headline only counts the copies.
const NAMED_NODES_MAX: u32 = 5;

const fn is_write(entry: Entry) -> bool {
    matches!(entry.payload, Payload::Set { .. })
}

/// Whether the rules are the standard ones, and "a majority" can only mean most of the nodes in the picture.
fn is_plain_cluster(sim: &Sim) -> bool {
    has_guarantees(sim)
        && sim.settings().protocol.changes().is_empty()
        && sim.voters().both().is_none()
        && sim.ids().all(|id| sim.is_voter(id))
}

/// Other nodes have a different write at the offset of the leader's.
fn rival_write(session: &Session, offset: u64) -> Option<Sentence> {
    let sim = session.sim();
    let (leader, _) = sim.leader()?;
    let entry = entry_on(sim, leader, offset)?;
    let mut entries = sim.ids().filter_map(|id| entry_on(sim, id, offset));
    let rival = entries.find(|&other| other.epoch != entry.epoch && is_write(other))?;
    let own_holders = holders(sim, offset, entry);
    let rival_holders = holders(sim, offset, rival);
    if own_holders.union(rival_holders).len() > NAMED_NODES_MAX {
        return None;
    }
    let phrases = wording::phrases(session);
    Some(tr!(
        "headline-rival-write",
        write = linked_name(sim, offset, entry),
        nodes = phrases.nodes(own_holders),
        rivals = phrases.nodes(rival_holders).capital(),
        count = rival_holders.len(),
        other = write_name(sim, offset, rival)?,
        index_word = phrases.terminology.place
    ))
}

/// Only its term keeps a write from being committed. Once the leader has an entry of its own term, the usual headline
/// says that the write waits for that entry.
fn uncommitted_on_majority(session: &Session, offset: u64) -> Option<Sentence> {
    let sim = session.sim();
    let (leader, term) = sim.leader()?;
    let log = sim.log(leader)?;
    if log.last_epoch() == term {
        return None;
    }
    let write = linked_name(sim, offset, log.get(offset)?);
    Some(tr!("headline-older-on-majority", write = write, term_word = wording::words(session).epoch))
}

/// A more telling sentence about the uncommitted write in `headline`, if several terms are involved.
pub(super) fn across_terms(session: &Session, headline: &Headline) -> Option<Sentence> {
    if !is_plain_cluster(session.sim()) {
        return None;
    }
    match *headline {
        Headline::Waits { write, on, need, is_old: false } if on < need => rival_write(session, write.offset),
        Headline::Waits { write, on, need, is_old: true } if on >= need => {
            uncommitted_on_majority(session, write.offset)
        }
        _ => None,
    }
}

/// How far the leader's last entry has been replicated, if it is an uncommitted increment. [`Headline`] is released, and
/// can only hold a write that sets a value.
pub(super) fn pending_increment(session: &Session, state: &Headline) -> Option<Statement> {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let Headline::Leads { leader, epoch: term, .. } = *state else { return None };
    let offset = sim.log(leader)?.end_offset().checked_sub(1)?;
    let entry = entry_on(sim, leader, offset)?;
    let is_pending = entry.epoch == term && sim.status(leader)?.committed <= Some(offset);
    if !is_pending || !matches!(entry.payload, Payload::Add { .. }) || !is_plain_cluster(sim) {
        return None;
    }
    let write = linked_name(sim, offset, entry);
    let holders = holders(sim, offset, entry);
    let nodes = tr!("headline-node-count", count = holders.len());
    let text = if sim.voters().is_majority(holders) {
        tr!(for phrases, "headline-replicated", write = write, nodes = nodes)
    } else {
        tr!("headline-replicating", write = write, nodes = nodes, need = sim.voters().majority())
    };
    Some(Statement::new(text, Focus { offset: Some(offset), ..Focus::on(Topic::Uncommitted) }, None))
}

/// Says that a write has also committed the writes of earlier terms among `entries`, if there are any.
fn indirect_commit(session: &Session, write: &LogEntry, entries: &[LogEntry]) -> Option<Sentence> {
    let mut older_writes =
        entries.iter().filter(|older| older.entry.epoch < write.entry.epoch && is_write(older.entry));
    let older = older_writes.next().filter(|_| is_plain_cluster(session.sim()))?;
    let count = 1 + older_writes.count();
    let phrases = wording::phrases(session);
    let name = linked_entry(write);
    if count > 1 {
        let term = phrases.term(write.entry.epoch);
        return Some(tr!("headline-also-commits-several", write = name, count = count, term = term));
    }
    let other = write_name(session.sim(), older.offset, older.entry)?;
    Some(tr!("headline-also-commits", write = name, other = other, term = phrases.term(older.entry.epoch)))
}

/// Says that a committed write is from an earlier term, which copies were not counted, or which voters were missing.
fn commit_remark(session: &Session, write: &LogEntry) -> Option<Sentence> {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let (leader, term) = sim.leader()?;
    let holders = holders(sim, write.offset, write.entry);
    if !sim.settings().protocol.changes().is_empty() || sim.voters().both().is_some() {
        return None;
    }
    if write.entry.epoch < term {
        let (node, term) = (wording::language().who(leader), phrases.term(write.entry.epoch));
        let is_committer =
            sim.status(leader)?.committed > Some(write.offset) && sim.committed_log().last_epoch() > write.entry.epoch;
        return is_committer.then(|| tr!("headline-inherited", node = node, term = term).capital());
    }
    let non_voters: ReplicaSet = holders.iter().filter(|&id| id != leader && !sim.is_voter(id)).collect();
    if !non_voters.is_empty() {
        return Some(phrases.about_nodes("headline-copies-not-counted", non_voters));
    }
    let missing_voters = sim.voters().all().without(holders);
    let down_voters: ReplicaSet = missing_voters.iter().filter(|&id| sim.replica(id).is_none()).collect();
    let absent_voters: ReplicaSet = missing_voters
        .iter()
        .filter(|&id| down_voters.contains(id) || sim.is_paused(id) || sim.is_blocked(leader, id))
        .collect();
    let message_id =
        if absent_voters == down_voters { "headline-despite-down" } else { "headline-despite-unreachable" };
    (!absent_voters.is_empty() && sim.voters().is_majority(holders))
        .then(|| phrases.about_nodes(message_id, absent_voters))
}

/// Reports the last write among entries that were committed together.
pub(super) fn commit(session: &Session, entries: &[LogEntry]) -> Option<Statement> {
    let write = entries.iter().rfind(|entry| entry.is_write())?;
    let focus = Focus { offset: Some(write.offset), ..Focus::on(Topic::Commit) };
    if let Some(text) = indirect_commit(session, write, entries) {
        return Some(Statement::new(text, focus, None));
    }
    let remark = commit_remark(session, write).unwrap_or_default();
    let admits_remark = remark.is_empty();
    let text = wording::phrases(session).join([tr!("headline-committed", write = linked_entry(write)), remark]);
    Some(Statement { admits_remark, ..Statement::new(text, focus, None) })
}

/// Reports that a write has been deleted from some of the majority that had it. That write is not called lost, because a
/// node that still has it may yet be elected.
pub(super) fn overwritten(session: &Session, write: &LogEntry, former_holders: ReplicaSet) -> Option<Statement> {
    let (sim, &LogEntry { offset, entry, .. }) = (session.sim(), write);
    let deleters = former_holders.without(holders(sim, offset, entry));
    let is_majority = sim.voters().is_majority(former_holders);
    if !is_plain_cluster(sim) || !is_majority || deleters.is_empty() || !is_write(entry) {
        return None;
    }
    let name = linked_entry(write);
    let nodes = wording::phrases(session).nodes(deleters);
    let text = if let Some(replacement) = entry_on(sim, sim.leader()?.0, offset)
        && deleters.without(holders(sim, offset, replacement)).is_empty()
        && let Some(other) = write_name(sim, offset, replacement)
    {
        tr!("headline-overwritten", write = name, other = other, nodes = nodes)
    } else {
        tr!("headline-deleted", write = name, nodes = nodes)
    };
    Some(Statement::new(text, Focus { offset: Some(offset), ..Focus::on(Topic::Loss) }, Some("old-entry")))
}

/// A running voter that has an entry. A node that is down or has left the cluster may keep its copy for ever.
pub(super) fn active_holder(sim: &Sim, write: &LogEntry) -> Option<ReplicaId> {
    holders(sim, write.offset, write.entry).iter().find(|&id| sim.replica(id).is_some() && sim.is_voter(id))
}

/// Says what was committed instead of a lost write.
fn loss_explanation(session: &Session, &LogEntry { offset, entry, .. }: &LogEntry) -> Sentence {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let term = phrases.term(entry.epoch);
    match committed_entry(sim, offset).and_then(|entry| write_name(sim, offset, entry)) {
        Some(other) => tr!("brief-lost-to-write", term = term, other = other, index_word = phrases.terminology.place),
        None if is_superseded(sim, offset, entry) => {
            tr!("brief-lost", term = term, entries_word = phrases.terminology.entries)
        }
        None => tr!("brief-lost-without-copy", term = term),
    }
}

/// Reports a write that can never be committed. While `holder` still has it, the loss is yet to come.
pub(super) fn loss(session: &Session, write: &LogEntry, holder: Option<ReplicaId>) -> Statement {
    let sim = session.sim();
    let is_partitioned = |holder| {
        sim.replica(holder).is_some() && sim.leader().is_some_and(|(leader, _)| sim.groups().are_apart(leader, holder))
    };
    let message_id = match holder {
        Some(holder) if is_partitioned(holder) => "headline-lost-after-heal",
        Some(_) => "headline-will-be-lost",
        None => "headline-lost",
    };
    let focus = Focus { offset: Some(write.offset), ..Focus::on(Topic::Loss) };
    Statement {
        loss_explanation: Some(loss_explanation(session, write)),
        ..Statement::new(tr!(message_id, write = linked_entry(write)), focus, Some("two-leaders"))
    }
}
