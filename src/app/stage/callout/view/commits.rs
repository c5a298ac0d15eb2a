//! The text of the [speech bubble](crate::app::stage::callout) of a node that commits an entry, or cannot yet.
//!
//! The values come from the checks that the node recorded for its [`Decision`]. Where a lookup lists two names, they
//! are Raft's and KRaft's.

use super::speaker::{Reason, Speaker, Statement, joint_shortfall};
use crate::decision::{Decision, Outcome};
use crate::explain::entry_on;
use crate::label;
use crate::raft::checks::{RuleName, ValueName};
use crate::raft::{ReadWait, Replica, ReplicaId, ReplicaSet, Rule, Voters};
use crate::sim::{ClientOperation, ClientState, Sim};

/// The offset after the last entry that the leader has tried to commit.
fn attempted_commit_end(Decision { outcome, checks, .. }: &Decision) -> Option<u64> {
    match outcome {
        Outcome::Commit => checks
            .last(&[RuleName::Commit, RuleName::HighWatermark])?
            .number(&[ValueName::CommitIndex, ValueName::HighWatermark]),
        Outcome::RefuseCommit => checks
            .last(&[RuleName::MajorityMatch, RuleName::OwnEpoch])?
            .number(&[ValueName::N, ValueName::MajorityOffset]),
        _ => checks
            .last(&[RuleName::MatchIndex, RuleName::FetchOffset])?
            .number(&[ValueName::MatchIndex, ValueName::FetchOffset]),
    }
}

/// The nodes that the leader counts as replicas of an entry.
fn counted_replicas(speaker: Speaker<'_>, voters: Voters, offset: u64) -> Option<ReplicaSet> {
    let (Decision { node, checks, .. }, sim) = (speaker.decision, speaker.sim_after);
    let [peers_before, peers_now] = [speaker.sim_before, sim].map(|sim| sim.replica(*node).and_then(Replica::peers));
    let (peers_before, peers_now) = (peers_before.unwrap_or_default(), peers_now?);
    // A run can disable the rule that only voters count, and the rule that a removed leader does not count itself.
    let counts_non_voters = speaker.has_rule_change(Rule::OnlyVoters);
    let counts_removed_leader = speaker.has_rule_change(Rule::RemovedDoesNotCount);
    let is_kraft = speaker.terminology().pulls;
    // The offset up to which the leader knows that a node's log matches its own.
    let matched_end = |id| match peers_now.iter().find(|peer| peer.id == id) {
        // In KRaft, a node with another disk than the listed one is an observer.
        Some(peer) => peer.matched.filter(|_| peer.is_voter || !is_kraft || counts_non_voters),
        // The commit has removed this node from the configuration.
        None => {
            match checks.last(&[RuleName::MatchIndex]).filter(|check| check.node(&[ValueName::Follower]) == Some(id)) {
                Some(check) => check.number(&[ValueName::MatchIndex]),
                None => peers_before.iter().find(|peer| peer.id == id)?.matched,
            }
        }
    };
    let is_unsynced = sim.first_unsynced(*node, sim.now_us()).is_some_and(|first_unsynced| first_unsynced <= offset);
    let may_count = |id| voters.contains(id) || counts_non_voters || id == *node && counts_removed_leader;
    let counted_nodes: ReplicaSet = sim.ids().filter(|&id| may_count(id) && matched_end(id) > Some(offset)).collect();
    // A leader that waits for its own sync does not count itself yet.
    let awaits_sync = is_unsynced
        && speaker.decision.outcome == Outcome::AwaitReplicas
        && sim.node_work(*node, sim.now_us()).background_sync.is_some();
    Some(if awaits_sync { counted_nodes.without(ReplicaSet::only(*node)) } else { counted_nodes })
}

/// Whether any leader has ever committed the entry that this node has at an offset.
fn is_committed(sim: &Sim, node: ReplicaId, offset: u64) -> bool {
    let stored_term = entry_on(sim, node, offset).map(|entry| entry.epoch);
    sim.ever_committed(offset).is_some_and(|committed_entry| Some(committed_entry.epoch) == stored_term)
}

/// Whether a leader cannot tell that an entry of an earlier term is committed, while no read waits for it to find out.
/// That follows every failover, and holds nothing up.
pub(super) fn is_harmless_doubt(sim: &Sim, leader: ReplicaId, outcome: Outcome, offset: u64) -> bool {
    let mut open_reads = sim.reads().iter().filter(|read| read.response.is_none());
    let has_waiting_client = sim
        .clients()
        .iter()
        .flat_map(ClientState::requests)
        .any(|request| request.operation == ClientOperation::Read && !request.is_settled());
    matches!(outcome, Outcome::RefuseCommit | Outcome::AwaitReplicas)
        && is_committed(sim, leader, offset)
        && !has_waiting_client
        && !open_reads.any(|&read| sim.read_wait(read) == Some((leader, ReadWait::FirstCommit)))
}

/// Whether *Step* and playback stop for a decision. `sim` is the cluster after it.
pub(crate) fn deserves_stop(sim: &Sim, decision: &Decision, is_simple_sandbox: bool) -> bool {
    let offset = attempted_commit_end(decision).and_then(|end| end.checked_sub(1));
    decision.is_notable()
        && !(is_simple_sandbox && decision.rejects_leader_search)
        && !offset.is_some_and(|offset| is_harmless_doubt(sim, decision.node, decision.outcome, offset))
}

/// A leader has counted the replicas of an entry. Says whether that commits it, and why.
pub(super) fn leader_commit(speaker: Speaker<'_>) -> Option<Statement> {
    let (decision, sim) = (speaker.decision, speaker.sim_after);
    let offset = attempted_commit_end(decision)?.checked_sub(1)?;
    let count_among =
        |voters| Some((counted_replicas(speaker, voters, offset)?, sim.settings().protocol.committers(voters)));
    let (mut counted_nodes, mut voters) = count_among(speaker.voters()?)?;
    // A leader can append a configuration and then count under it, in one event. So if the count among the old voters
    // contradicts the outcome (a majority, yet it waits, or the reverse), count among the new ones.
    if decision.checks.last(&[RuleName::AppendConfiguration, RuleName::LatestVoters]).is_some()
        && voters.is_majority(counted_nodes) == (decision.outcome == Outcome::AwaitReplicas)
    {
        (counted_nodes, voters) = count_among(sim.votes(decision.node)?.voters)?;
    }
    let (replica_count, majority) = (counted_nodes.len(), voters.majority());
    let (term_word, index_text) = (speaker.terminology().epoch, speaker.index_text(offset));
    let is_from_older_term = decision.outcome != Outcome::AwaitReplicas && decision.check.has_failed();
    // Another leader has already committed the entry. The user can see that, but this leader cannot know it.
    let is_unaware = decision.outcome != Outcome::Commit && is_committed(sim, decision.node, offset);
    let entry_term = || Some(speaker.term_text(entry_on(sim, decision.node, offset)?.epoch.into()));
    let reason_text = if is_unaware && is_from_older_term {
        label!("callout-unaware-term", term = entry_term()?)
    } else if replica_count == 0 && decision.outcome == Outcome::AwaitReplicas {
        label!("callout-no-replicas")
    } else if is_unaware {
        label!("callout-unaware-count", have = replica_count)
    } else if is_from_older_term {
        label!(for speaker.phrases(), "callout-earlier-term", term = entry_term()?, term_word = term_word)
    } else if !counted_nodes.without(voters.all()).is_empty() {
        label!("callout-counts-non-voters", have = replica_count, need = majority)
    } else if let Some(voter_sets) = voters.both() {
        match joint_shortfall(counted_nodes, voter_sets) {
            Some((name, missing)) => label!("callout-joint-too-few-replicas", voters = name, count = missing),
            None => label!(for speaker.phrases(), "callout-joint-replicated"),
        }
    } else if decision.outcome == Outcome::Commit {
        label!(for speaker.phrases(), "callout-replicated", term_word = term_word)
    } else {
        label!("callout-too-few-replicas", have = replica_count, need = majority)
    };
    let conclusion = match decision.outcome {
        Outcome::Commit => label!("callout-commit", index = index_text),
        _ if is_unaware => label!("callout-commit-unknown", index = index_text),
        _ => label!("callout-no-commit", index = index_text),
    };
    Some((
        conclusion,
        Reason { counted_nodes, entries: counted_nodes.iter().map(|id| (id, offset)).collect(), ..reason_text.into() },
    ))
}

/// A follower has learned from the leader that an entry is committed.
pub(super) fn follower_commit(speaker: Speaker<'_>) -> Option<Statement> {
    let Decision { node, check, .. } = speaker.decision;
    let offset = speaker.sim_after.status(*node)?.committed?.checked_sub(1)?;
    let leader_commit_offset = check.number(&[ValueName::LeaderCommit, ValueName::HighWatermark])?.checked_sub(1)?;
    let reason_text = label!("callout-leader-commit", index = speaker.index_text(leader_commit_offset));
    Some((
        label!("callout-learn-commit", index = speaker.index_text(offset)),
        Reason { entries: vec![(*node, offset)], ..reason_text.into() },
    ))
}
