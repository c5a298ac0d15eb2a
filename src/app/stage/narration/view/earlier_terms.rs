//! The headlines about writes that outlive their terms, as in Figure 8 of the Raft paper (§5.4.2). Such a write can get
//! a rival at its index, reach a majority without being committed, and then be overwritten or committed indirectly.

use super::news::last_truncation;
use super::write_names::{linked_name, write_name};
use crate::app::common::view::wording;
use crate::app::common::view::write_fate::ENTRIES_MAX;
use crate::explain::durability::{committed_end, has_guarantees};
use crate::explain::{Headline, entry_on, holders};
use crate::raft::{Entry, Payload, RoleKind};
use crate::session::Session;
use crate::sim::{MarkKind, Sim};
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

/// The last commit, which ends with the write at this offset, has included writes of earlier terms.
fn indirect_commit(session: &Session, offset: u64) -> Option<Sentence> {
    let sim = session.sim();
    let mut commits = session.marks().iter().rev().filter_map(|mark| match mark.what {
        MarkKind::Committed { end } if end <= offset + 1 => Some((mark.step, end)),
        _ => None,
    });
    let (step, _) = commits.next()?;
    let previous_end = commits.next().map_or(0, |(_, end)| end);
    let entry = sim.ever_committed(offset)?;
    if sim.ever_committed(previous_end)?.epoch == entry.epoch {
        return None;
    }
    // A commit index from a custom state has no mark, so only a replay tells what was committed before.
    let start = committed_end(&session.after_step(step.checked_sub(1)?)?);
    let entries = (start..offset).filter_map(|offset| Some((offset, sim.ever_committed(offset)?)));
    let mut older_writes = entries.filter(|&(_, older)| older.epoch < entry.epoch && is_write(older));
    let (older_offset, older) = older_writes.next()?;
    let count = 1 + older_writes.count();
    let phrases = wording::phrases(session);
    let write = linked_name(sim, offset, entry);
    if count > 1 {
        return Some(tr!(
            "headline-also-commits-several",
            write = write,
            count = count,
            term = phrases.term(entry.epoch)
        ));
    }
    let other = write_name(sim, older_offset, older)?;
    Some(tr!("headline-also-commits", write = write, other = other, term = phrases.term(older.epoch)))
}

/// A more telling sentence about the write in `headline`, if several terms are involved.
pub(super) fn describe(session: &Session, headline: &Headline) -> Option<Sentence> {
    if !is_plain_cluster(session.sim()) {
        return None;
    }
    match *headline {
        Headline::Waits { write, on, need, is_old: false } if on < need => rival_write(session, write.offset),
        Headline::Waits { write, on, need, is_old: true } if on >= need => {
            uncommitted_on_majority(session, write.offset)
        }
        Headline::Done(write) => indirect_commit(session, write.offset),
        _ => None,
    }
}

/// A node has just deleted a write that a majority had when the leader was elected. That write is not called lost,
/// because a node that still has it may yet be elected.
pub(super) fn overwritten_write(session: &Session) -> Option<Sentence> {
    let sim = session.sim();
    if !is_plain_cluster(sim) || sim.clients().iter().any(|client| client.every_us() > 0) {
        return None;
    }
    let (step, node) = last_truncation(session)?;
    let (leader, term) = sim.leader()?;
    let win = MarkKind::Became { role: RoleKind::Leader, epoch: term };
    let election = session.marks().iter().rfind(|mark| mark.step < step && mark.what == win)?;
    let past = session.after_step(election.step)?;
    let start = committed_end(&past);
    let mut entries = (start..start + ENTRIES_MAX).map_while(|offset| Some((offset, entry_on(&past, node, offset)?)));
    let (offset, entry) =
        entries.find(|&(offset, entry)| is_write(entry) && !holders(sim, offset, entry).contains(node))?;
    let past_holders = holders(&past, offset, entry);
    if !is_plain_cluster(&past) || !past.voters().is_majority(past_holders) {
        return None;
    }
    let former_holders = past_holders.without(holders(sim, offset, entry));
    let write = linked_name(sim, offset, entry);
    let nodes = wording::phrases(session).nodes(former_holders);
    if let Some(replacement) = entry_on(sim, leader, offset)
        && former_holders.without(holders(sim, offset, replacement)).is_empty()
        && let Some(other) = write_name(sim, offset, replacement)
    {
        return Some(tr!("headline-overwritten", write = write, other = other, nodes = nodes));
    }
    Some(tr!("headline-deleted", write = write, nodes = nodes))
}
