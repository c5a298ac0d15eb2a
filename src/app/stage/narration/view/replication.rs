//! The headline about a write that the leader has not committed yet: how far it has come, and what it still needs.

use super::moment::Moment;
use super::statement::Statement;
use super::write_names::{linked_name, write_name};
use crate::cause::Topic;
use crate::explain::durability::has_guarantees;
use crate::explain::{Change, Headline, acknowledged, commits_older_by_count, entry_on, holders};
use crate::raft::{Entry, Payload, ReplicaId, ReplicaSet, Voters};
use crate::sim::Sim;
use crate::text::Sentence;
use crate::tr;

/// With more nodes to name, the headline only counts the copies.
const NAMED_NODES_MAX: u32 = 5;

/// Whether the rules are the standard ones, and "a majority" can only mean most of the nodes in the picture.
pub(super) fn is_plain_cluster(sim: &Sim) -> bool {
    has_guarantees(sim)
        && sim.settings().protocol.changes().is_empty()
        && sim.voters().both().is_none()
        && sim.ids().all(|id| sim.is_voter(id))
}

/// How many of the old and the new voters are needed besides `nodes`. `None` if none are, or outside joint consensus.
pub(super) fn joint_shortfall(voters: Voters, nodes: ReplicaSet) -> Option<Sentence> {
    match voters.both()?.map(|set| Voters::new(set).majority().saturating_sub(set.intersection(nodes).len())) {
        [0, 0] => None,
        [old, 0] => Some(tr!("headline-lacks-old", count = old)),
        [0, new] => Some(tr!("headline-lacks-new", count = new)),
        [old, new] => Some(tr!("headline-lacks-both", old = old, new = new)),
    }
}

/// The offset of a node's last entry, if the leader has appended that in its own term and not committed it.
fn uncommitted_end(sim: &Sim, node: ReplicaId) -> Option<u64> {
    let (leader, term) = sim.leader()?;
    let offset = sim.log(node)?.end_offset().checked_sub(1)?;
    let entry = entry_on(sim, node, offset).filter(|entry| entry.epoch == term)?;
    let is_write = matches!(entry.payload, Payload::Set { .. } | Payload::Add { .. });
    (is_write && entry_on(sim, leader, offset) == Some(entry) && sim.status(leader)?.committed <= Some(offset))
        .then_some(offset)
}

/// Of several uncommitted writes, the headline is about the one that was copied last.
fn reported_offset(moment: &Moment<'_>) -> Option<u64> {
    match (&moment.state, moment.last_change) {
        (Headline::Waits { write, is_old: false, .. }, Some(Change::Log(node))) => {
            uncommitted_end(moment.sim, node).or(Some(write.offset))
        }
        (Headline::Waits { write, .. }, _) => Some(write.offset),
        // `Headline` is released, and cannot hold an increment.
        (&Headline::Leads { leader, .. }, _) if !moment.has_steady_writes() => uncommitted_end(moment.sim, leader),
        _ => None,
    }
}

/// Other nodes have a different write at the offset of the leader's.
fn rival_write(moment: &Moment<'_>, offset: u64, entry: Entry) -> Option<(Sentence, Sentence)> {
    let (sim, phrases) = (moment.sim, moment.phrases);
    let mut entries = sim.ids().filter_map(|id| entry_on(sim, id, offset));
    let rival = entries.find(|other| other.epoch != entry.epoch && matches!(other.payload, Payload::Set { .. }))?;
    let [own_holders, rival_holders] = [entry, rival].map(|entry| holders(sim, offset, entry));
    if !is_plain_cluster(sim) || own_holders.union(rival_holders).len() > NAMED_NODES_MAX {
        return None;
    }
    let text = tr!("headline-rival-write", write = linked_name(sim, offset, entry), nodes = phrases.nodes(own_holders));
    let reason = tr!(
        "because-rival-write",
        nodes = phrases.nodes(rival_holders),
        count = rival_holders.len(),
        other = write_name(sim, offset, rival)?,
        index_word = phrases.terminology.place
    );
    Some((text, reason.capital()))
}

/// Counts the copies of a write that too few voters have.
fn describe_copies(moment: &Moment<'_>, write: Sentence, count: u32) -> Sentence {
    let nodes = if !moment.sim.ids().all(|id| moment.sim.is_voter(id)) {
        tr!("headline-voter-count", count = count)
    } else if moment.phrases.terminology.pulls {
        tr!("headline-controller-count", count = count)
    } else {
        tr!("headline-node-count", count = count)
    };
    if count == 0 {
        tr!("headline-only-non-voters", write = write)
    } else {
        tr!("headline-replicating", write = write, nodes = nodes)
    }
}

pub(super) fn uncommitted_write(moment: &Moment<'_>) -> Option<Statement> {
    let (sim, phrases, offset) = (moment.sim, moment.phrases, reported_offset(moment)?);
    let (leader, term) = sim.leader()?;
    let entry = entry_on(sim, leader, offset)?;
    let (write, voters) = (linked_name(sim, offset, entry), sim.committers());
    let copies: ReplicaSet = holders(sim, offset, entry).iter().filter(|&id| sim.is_voter(id)).collect();
    let statement = |text| Statement::about_entry(text, Topic::Uncommitted, offset);
    let is_on_majority = voters.is_majority(copies);

    // If the rule of §5.4.2 is disabled, a write of an earlier term only needs more copies, like any other.
    if entry.epoch < term && !commits_older_by_count(sim) {
        let text = if is_on_majority {
            tr!(for phrases, "headline-older-on-majority", write = write)
        } else {
            describe_copies(moment, write, copies.len())
        };
        let (term_word, entry_word) = (phrases.terminology.epoch, phrases.terminology.entry);
        let reason = tr!(for phrases, "because-earlier-term", term_word = term_word, entry_word = entry_word);
        return Some(statement(text).because(reason).with_lesson("old-entry"));
    }
    let (text, reason) = if is_on_majority {
        let is_unheard = moment.has_standard_rules()
            && !voters.is_majority(acknowledged(sim, leader, offset).union(ReplicaSet::only(leader)));
        (tr!(for phrases, "headline-replicated", write = write), is_unheard.then(|| tr!("because-unheard")))
    } else if let Some((text, reason)) = rival_write(moment, offset, entry) {
        (text, Some(reason))
    } else {
        let reason = match joint_shortfall(voters, copies) {
            Some(shortfall) => tr!("because-joint-copies", shortfall = shortfall),
            None => tr!("because-too-few-copies", need = voters.majority()),
        };
        (describe_copies(moment, write, copies.len()), (!copies.is_empty()).then_some(reason))
    };
    Some(statement(text).because(reason).with_lesson("write-done"))
}
