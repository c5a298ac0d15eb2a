//! The headline about a write that the leader has not committed yet: how far it has come, and what it still needs.

use super::obstacles::{block_reason, lack_of_majority};
use super::statement::Statement;
use super::write_names::{linked_name, write_name};
use crate::cause::{Focus, Topic};
use crate::explain::durability::has_guarantees;
use crate::explain::{acknowledged, entry_on, holders, wiped_voters};
use crate::milestone::LogEntry;
use crate::raft::{Entry, Payload, ReplicaSet, Voters};
use crate::report::wording::{self, language};
use crate::requests::{Block, Obstacles, OpenRequest, Wait, committers};
use crate::session::Session;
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

/// Other nodes have a different write at the offset of the leader's.
fn rival_write(session: &Session, offset: u64, entry: Entry) -> Option<(Sentence, Sentence)> {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let mut entries = sim.ids().filter_map(|id| entry_on(sim, id, offset));
    let rival = entries.find(|other| other.epoch != entry.epoch && matches!(other.payload, Payload::Set { .. }))?;
    let [own_holders, rival_holders] = [entry, rival].map(|entry| holders(sim, offset, entry));
    if !is_plain_cluster(sim) || own_holders.union(rival_holders).len() > NAMED_NODES_MAX {
        return None;
    }
    let text =
        tr!("headline-rival-write", write = linked_name(session, offset, entry), nodes = phrases.nodes(own_holders));
    let reason = tr!(
        "because-rival-write",
        nodes = phrases.nodes(rival_holders),
        count = rival_holders.len(),
        other = write_name(session, offset, rival)?,
        index_word = phrases.terminology().place
    );
    Some((text, reason.capital()))
}

/// Counts the copies of a write that too few voters have.
fn describe_copies(session: &Session, voters: ReplicaSet, write: Sentence, count: u32) -> Sentence {
    let nodes = if voters != session.sim().ids().collect() {
        tr!("headline-voter-count", count = count)
    } else if wording::words(session).pulls {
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

pub(super) fn uncommitted_write(
    session: &Session,
    open: OpenRequest,
    log_entry: &LogEntry,
    obstacles: &Obstacles,
) -> Statement {
    let (sim, phrases, leader) = (session.sim(), wording::phrases(session), open.node);
    let &LogEntry { offset, entry, .. } = log_entry;
    let (write, voters) = (linked_name(session, offset, entry), committers(sim, leader));
    let intact_voters = voters.all().without(sim.replica(leader).map(|own| wiped_voters(sim, own)).unwrap_or_default());
    let copies = holders(sim, offset, entry).intersection(intact_voters);
    let focus = Focus { offset: Some(offset), request: Some(open), ..Focus::on(Topic::Uncommitted) };
    let statement = |text| Statement::new(text, focus);
    let is_on_majority = voters.is_majority(copies);

    if open.wait == Wait::OwnTermCommit {
        let text = if is_on_majority {
            tr!(for phrases, "headline-older-on-majority", write = write)
        } else {
            describe_copies(session, intact_voters, write, copies.len())
        };
        let (term_word, entry_word) = (phrases.terminology().epoch, phrases.terminology().entry);
        let reason =
            tr!(for phrases, "because-earlier-term", node = leader, term_word = term_word, entry_word = entry_word);
        return statement(text).because(reason).with_lesson("old-entry");
    }
    let (text, reason) = if is_on_majority {
        let is_unheard = sim.settings().protocol.changes().is_empty()
            && !voters.is_majority(acknowledged(sim, leader, offset).union(ReplicaSet::only(leader)));
        let reason = block_reason(session, open, obstacles).or_else(|| is_unheard.then(|| tr!("because-unheard")));
        (tr!(for phrases, "headline-replicated", write = write), reason)
    } else if let Some((text, reason)) = rival_write(session, offset, entry) {
        (text, Some(reason))
    } else {
        let need = voters.majority();
        let reason = match (obstacles.block, joint_shortfall(voters, copies)) {
            (None | Some(Block::NoMajority(_)), Some(shortfall)) => {
                Some(tr!("because-joint-copies", shortfall = shortfall))
            }
            (Some(Block::NoMajority(direction)), None) => {
                let lack = lack_of_majority(session, direction);
                Some(tr!("because-copies-blocked", need = need, node = language().who(leader), lack = lack))
            }
            (None, None) => Some(tr!("because-too-few-copies", need = need)),
            (Some(_), _) => block_reason(session, open, obstacles),
        };
        (describe_copies(session, intact_voters, write, copies.len()), reason.filter(|_| !copies.is_empty()))
    };
    statement(text).because(reason).with_lesson("write-done")
}
