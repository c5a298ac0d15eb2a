//! Checks whether Raft could reach the state that the user has described in a [state table](super::Table).
//!
//! Each check is a necessary condition, given a fixed voter set and intact disks. A finding therefore proves that the
//! state is unreachable, but the absence of findings does not prove the opposite.

use super::finding::{Cell, Finding, Problem};
use super::parse::{Node, State, last_term, log_recency};
use super::table::{Column, Role};
use crate::raft::ReplicaSet;

type Check = fn(&State, &Node) -> Option<Finding>;

/// All checks, for a cluster with fixed voters and intact disks.
pub(super) fn check(state: &State) -> Vec<Finding> {
    first_findings(
        state,
        &[
            &[check_log_matching, check_term],
            &[check_role, check_vote, check_commit, check_match_index],
            &[check_elections],
        ],
    )
}

/// Only the checks that rely neither on majorities nor on intact disks.
pub(super) fn check_logs_and_roles(state: &State) -> Vec<Finding> {
    first_findings(state, &[&[check_log_matching, check_term], &[check_role]])
}

/// The findings of the first group of checks that has any, because later groups assume that the earlier ones pass.
fn first_findings(state: &State, groups: &[&[Check]]) -> Vec<Finding> {
    let run_checks = |checks: &[Check]| -> Vec<Finding> {
        state.nodes.iter().flat_map(|node| checks.iter().filter_map(move |check| check(state, node))).collect()
    };
    groups.iter().copied().map(run_checks).find(|findings| !findings.is_empty()).unwrap_or_default()
}

/// Log Matching: two logs that contain a term are identical up to its first entry.
fn check_log_matching(state: &State, node: &Node) -> Option<Finding> {
    let conflict_with = |other: &Node| {
        let common_length = node.common_prefix_length(other);
        if let Some(offset) =
            (common_length..node.log.len()).find(|&offset| other.log.get(offset) == node.log.get(offset))
        {
            return Some(Problem::PrefixDiffers {
                first: common_length + 1,
                other: other.id,
                index: offset + 1,
                term: node.log[offset],
            });
        }
        // A term that occurs in both logs after they diverge must start at different indexes.
        let &term =
            node.log[common_length..].iter().find(|term| other.log[common_length..].binary_search(term).is_ok())?;
        let [index, other_index] = [node, other].map(|owner| owner.entries_before(term).len() + 1);
        Some(Problem::TermStartsTwice { other: other.id, index, other_index, term })
    };
    // Compare only with earlier rows, so that each conflict is reported once.
    Some(state.nodes[..node.id.index()].iter().find_map(conflict_with)?.at(node.cell(Column::Log)))
}

fn check_term(_: &State, node: &Node) -> Option<Finding> {
    let term = last_term(&node.log);
    (node.term < term).then(|| Problem::TermBelowLog { term }.at(node.cell(Column::Term)))
}

/// A term has one leader, which has all entries of that term. A candidate has none of its own term.
fn check_role(state: &State, node: &Node) -> Option<Finding> {
    let term = node.term;
    let conflict_with = |other: &Node| {
        if other.id < node.id && (other.role, other.term) == (Role::Leader, term) {
            return Some(Problem::TwoLeaders { other: other.id, term });
        }
        let (last_term, index) = log_recency(other.entries_before(term + 1));
        (last_term == term && index > node.common_prefix_length(other)).then_some(Problem::LeaderLacksOwnEntry {
            other: other.id,
            index,
            term,
        })
    };
    let problem = match node.role {
        Role::Leader => state.nodes.iter().find_map(conflict_with)?,
        Role::Candidate if last_term(&node.log) == term => Problem::CandidateKnowsLeader { term },
        _ => return None,
    };
    Some(problem.at(Cell::Role(node.id.index())))
}

/// Leaders and candidates have voted for themselves, and any other vote is for a candidate of that term.
fn check_vote(state: &State, node: &Node) -> Option<Finding> {
    if matches!(node.role, Role::Leader | Role::Candidate) && node.vote != Some(node.id) {
        return Some(Problem::NoOwnVote.at(node.cell(Column::Vote)));
    }
    let (candidate, term) = (&state.nodes[node.vote?.index()], node.term);
    let was_no_candidate = term == 0
        || candidate.term < term
        || candidate.term == term && candidate.has_explicit_vote && candidate.vote != Some(candidate.id);
    was_no_candidate.then(|| Problem::VoteWithoutCandidate { other: candidate.id, term }.at(node.cell(Column::Vote)))
}

/// Committed entries agree on all nodes, are on a majority, and are on every node that can be the leader.
fn check_commit(state: &State, node: &Node) -> Option<Finding> {
    let index = node.commit_index;
    let lacks_committed = |other: &Node| node.common_prefix_length(other) < index;
    let has_conflicting_commit =
        |other: &&Node| node.common_prefix_length(other) < index.min(other.commit_index).min(other.log.len());
    let can_lead = |other: &Node| match other.role {
        Role::Leader if other.term >= node.term => true,
        Role::Spare => false,
        _ => state.is_majority(|voter| log_recency(&voter.log) <= log_recency(&other.log)),
    };
    let problem = if index > node.log.len() {
        Problem::CommitBeyondLog
    } else if let Some(other) = state.nodes.iter().find(has_conflicting_commit) {
        Problem::CommitsConflict { other: other.id, index: node.common_prefix_length(other) + 1 }
    } else if index > 0 && !state.is_majority(|other| !lacks_committed(other)) {
        Problem::CommitOnMinority { index }
    } else {
        Problem::CommitCanBeLost {
            other: state.nodes.iter().find(|other| lacks_committed(other) && can_lead(other))?.id,
            index,
        }
    };
    Some(problem.at(node.cell(Column::Commit)))
}

/// matchIndex covers only entries that the follower can have acknowledged.
fn check_match_index(state: &State, node: &Node) -> Option<Finding> {
    let leader = state.leader().filter(|leader| leader.id != node.id)?;
    // A later leader may have truncated the follower's log since it acknowledged.
    let max_match_index = if node.term > leader.term { leader.log.len() } else { node.common_prefix_length(leader) };
    (node.match_index? as usize > max_match_index)
        .then(|| Problem::MatchTooHigh { index: max_match_index + 1 }.at(node.cell(Column::Match)))
}

/// Nodes that are now in a later term, but count as votes against the leader of `term`. `witness` is that leader or has
/// one of its entries, so its entries from before `term` are the log with which the leader was elected.
///
/// Suppose that the leader of term 3 was elected with the log `[1]`, and a node in term 4 has `[1, 2]`. That node may
/// have voted first and received the entry later. But then another node had the entry during the election, and refused
/// its vote. One such node explains all logs that are prefixes of its own, so only diverging logs count separately.
fn objectors(state: &State, witness: &Node, term: u32) -> ReplicaSet {
    let is_ahead = |node: &Node| {
        node.role != Role::Spare
            && node.term > term
            && log_recency(node.entries_before(term)) > log_recency(witness.entries_before(term))
    };
    // Whether `other`'s log already accounts for `node`'s, because it extends it. Of equal logs, the first row counts.
    let covers = |other: &Node, node: &Node| {
        let (node_entries, other_entries) = (node.entries_before(term), other.entries_before(term));
        other_entries.starts_with(node_entries) && (other_entries.len() > node_entries.len() || other.id < node.id)
    };
    state.nodes_where(|node| is_ahead(node) && !state.nodes.iter().any(|other| is_ahead(other) && covers(other, node)))
}

/// Every term that has a leader or an entry was won by a majority.
fn check_elections(state: &State, node: &Node) -> Option<Finding> {
    // `winner` is `None` if the leader is unknown, and only an entry shows that the term had one.
    let check_election = |term: u32, winner: Option<&Node>| {
        // The voter has voted for the winner, or the user has left its vote empty (`!has_explicit_vote`).
        let has_vote_available = |voter: &Node| {
            winner.is_none_or(|leader| voter.vote.map_or(!voter.has_explicit_vote, |vote| vote == leader.id))
        };
        let took_part = |voter: &Node| voter.term > term || voter.term == term && has_vote_available(voter);
        if !state.is_majority(took_part) {
            return Some(Problem::NoMajority { term });
        }
        let objectors = objectors(state, node, term);
        (!state.is_majority(|voter| took_part(voter) && voter.could_elect(node, term) && !objectors.contains(voter.id)))
            .then_some(Problem::ElectionRestriction { term })
    };
    if node.role == Role::Leader
        && let Some(problem) = check_election(node.term, Some(node))
    {
        return Some(problem.at(Cell::Role(node.id.index())));
    }
    // Check each distinct term of the log.
    Some(
        node.log
            .chunk_by(u32::eq)
            .find_map(|entries_of_term| check_election(entries_of_term[0], None))?
            .at(node.cell(Column::Log)),
    )
}
