//! Shortens the milestones of several events, such as those of a round of deliveries, to what a reader needs.

use super::kinds::{Entries, LogEntry, Milestone};
use crate::raft::ReplicaSet;

fn joined(first: &Entries, second: &Entries) -> Entries {
    first.iter().chain(second.iter()).copied().collect()
}

/// Merges two milestones of one node, such as two appends. Returns false if they cannot be merged.
fn continue_with(earlier: &mut Milestone, later: &Milestone) -> bool {
    use Milestone::{CommitLearned, Committed, LogChanged, OnMajority};
    match (earlier, later) {
        (LogChanged { nodes, appended, .. }, LogChanged { nodes: same_nodes, deleted, appended: more })
            if nodes == same_nodes && deleted.is_empty() =>
        {
            *appended = joined(appended, more);
        }
        (Committed { node, entries }, Committed { node: same_node, entries: more }) if node == same_node => {
            *entries = joined(entries, more);
        }
        (CommitLearned { nodes, writes, .. }, CommitLearned { nodes: same_nodes, writes: more, .. })
            if nodes == same_nodes
                && writes.last().map(|write| write.offset) < more.first().map(|write| write.offset) =>
        {
            *writes = joined(writes, more);
        }
        (OnMajority { writes }, OnMajority { writes: more }) => *writes = joined(writes, more),
        _ => return false,
    }
    true
}

/// Adds the nodes of `later` to `earlier`, if the same has happened on them. Returns whether it has.
fn share_with(earlier: &mut Milestone, later: &Milestone) -> bool {
    use Milestone::{CaughtUp, CommitLearned, Defeated, LogChanged, SnapshotTaken, TooFewVotes};
    if earlier == later {
        return true;
    }
    let (nodes, other_nodes): (&mut ReplicaSet, _) = match (earlier, later) {
        (LogChanged { nodes, deleted, appended }, LogChanged { nodes: others, deleted: old, appended: new })
            if deleted == old && appended == new =>
        {
            (nodes, others)
        }
        (CommitLearned { nodes, writes, .. }, CommitLearned { nodes: others, writes: same, .. }) if writes == same => {
            (nodes, others)
        }
        (TooFewVotes { nodes, campaign }, TooFewVotes { nodes: others, campaign: same }) if campaign == same => {
            (nodes, others)
        }
        (
            Defeated { nodes, campaign, cause, .. },
            Defeated { nodes: others, campaign: same, cause: same_cause, .. },
        ) if campaign == same && cause == same_cause => (nodes, others),
        (SnapshotTaken { nodes, end_offset }, SnapshotTaken { nodes: others, end_offset: same })
            if end_offset == same =>
        {
            (nodes, others)
        }
        (CaughtUp { nodes }, CaughtUp { nodes: others }) => (nodes, others),
        _ => return false,
    };
    *nodes = nodes.union(*other_nodes);
    true
}

fn fold_by(milestones: Vec<Milestone>, absorb: fn(&mut Milestone, &Milestone) -> bool) -> Vec<Milestone> {
    let mut folded: Vec<Milestone> = Vec::new();
    for milestone in milestones {
        if !folded.iter_mut().rev().any(|earlier| absorb(earlier, &milestone)) {
            folded.push(milestone);
        }
    }
    folded
}

/// Combines the milestones that continue each other, and then those that differ only in their node.
pub fn merge(milestones: Vec<Milestone>) -> Vec<Milestone> {
    fold_by(fold_by(milestones, continue_with), share_with)
}

/// Whether `all` has every write in `entries`.
fn covers(all: &[LogEntry], entries: &[LogEntry]) -> bool {
    entries.iter().filter(|entry| entry.is_write()).all(|write| all.contains(write))
}

/// Whether a reader who is told of `result` needs no word about `step`.
fn implies(result: &Milestone, step: &Milestone) -> bool {
    use Milestone::{
        CaughtUp, CommitLearned, Committed, ConfigurationCommitted, ConfigurationInEffect, Defeated, Doomed,
        LogChanged, Lost, OnMajority, PreVoteWon, ReadAnswered, ReadConfirmed, ReadRefused, ReadWaits,
        SnapshotInstalled, SnapshotSent, TooFewVotes, Won,
    };
    match (result, step) {
        (Won { term, .. }, PreVoteWon { term: next_term, .. }) => term == next_term,
        (Won { term, .. }, Defeated { campaign, .. } | TooFewVotes { campaign, .. }) => {
            campaign.term + u32::from(campaign.is_pre_vote) == *term
        }
        (Defeated { nodes, campaign, .. } | TooFewVotes { nodes, campaign }, PreVoteWon { node, term }) => {
            nodes.contains(*node) && campaign.term == *term && !campaign.is_pre_vote
        }
        (Defeated { nodes, campaign, .. }, TooFewVotes { nodes: others, campaign: same }) => {
            campaign == same && others.without(*nodes).is_empty()
        }
        (Committed { entries, .. }, OnMajority { writes }) => covers(entries, writes),
        // Every message from a leader tells what is committed. That is worth a word only if it has brought nothing else.
        (
            Committed { .. } | OnMajority { .. } | LogChanged { .. } | CaughtUp { .. } | ReadAnswered { .. },
            CommitLearned { .. },
        ) => true,
        (Committed { entries, .. } | OnMajority { writes: entries }, LogChanged { deleted, appended, .. }) => {
            let last_write = appended.iter().rfind(|entry| entry.is_write());
            !deleted.iter().any(LogEntry::is_write) && last_write.is_some_and(|write| entries.contains(write))
        }
        (CaughtUp { nodes }, LogChanged { nodes: others, deleted, .. }) => {
            !deleted.iter().any(LogEntry::is_write) && others.without(*nodes).is_empty()
        }
        (Lost { writes }, Doomed { writes: doomed }) => covers(writes, doomed),
        (ReadAnswered { request, .. } | ReadRefused { request }, ReadWaits { read, .. } | ReadConfirmed { read }) => {
            request.ticket == read.request.ticket
        }
        (Milestone::NoOpAppended { node, is_for_read: true }, ReadWaits { read, .. }) => *node == read.held_by,
        (ReadWaits { read, wait }, ReadWaits { read: same, wait: earlier_wait }) => {
            read.request.ticket == same.request.ticket && wait > earlier_wait
        }
        (ConfigurationCommitted { change }, ConfigurationInEffect { change: same, .. }) => change.voters == same.voters,
        (SnapshotInstalled { node, .. }, SnapshotSent { to, .. }) => node == to,
        _ => false,
    }
}

/// [Merges](merge) milestones, and leaves out each one that is only a step on the way to another.
pub fn summarise(milestones: Vec<Milestone>) -> Vec<Milestone> {
    let merged = merge(milestones);
    merged.iter().filter(|step| !merged.iter().any(|result| implies(result, step))).cloned().collect()
}
