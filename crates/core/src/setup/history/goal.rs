//! The targets of the [search for a history](super), a run that ends in the state that the user has described in a
//! table.
//!
//! Each row becomes a [`Goal`]. An empty cell can require the editor's default, or be left *open* to any value.

use crate::raft::ReplicaId;
use crate::setup::parse::{Node, State};
use crate::setup::table::Role;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Vote {
    Any,
    None,
    For(ReplicaId),
}

/// The state in which one node must end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Goal<'a> {
    pub id: ReplicaId,
    pub role: Role,
    /// Whether any role will do, because the user has not chosen one.
    pub is_role_open: bool,
    /// The term of each entry.
    pub log: &'a [u32],
    pub term: u32,
    pub vote: Vote,
    /// `None` if any commit index will do.
    pub commit_index: Option<usize>,
}

impl<'a> Goal<'a> {
    /// With `requires_defaults`, an empty vote or commit index must end at its default. Otherwise it matches any value.
    /// The node's `has_explicit_*` flags say which cells the user has filled in.
    fn new(node: &'a Node, requires_defaults: bool) -> Self {
        let is_vote_fixed =
            requires_defaults || node.has_explicit_vote || matches!(node.role, Role::Leader | Role::Candidate);
        Self {
            id: node.id,
            role: node.role,
            // A typed election timeout also fixes the role, because a leader has none.
            is_role_open: !node.has_explicit_role && node.timeout_us.is_none(),
            log: &node.log,
            term: node.term,
            vote: if is_vote_fixed { node.vote.map_or(Vote::None, Vote::For) } else { Vote::Any },
            commit_index: (node.role != Role::Crashed && (requires_defaults || node.has_explicit_commit))
                .then_some(node.commit_index),
        }
    }

    /// The entries up to and including a term.
    pub fn entries_through(&self, term: u32) -> &'a [u32] {
        &self.log[..self.log.partition_point(|&entry_term| entry_term <= term)]
    }

    /// The commit index that the node must not exceed while it leads `term`, if there is such a limit.
    ///
    /// A commit index that is too high can normally be reset by a restart, and learned again from a later leader. That
    /// fails in the node's final term if it must remain the leader, or if its role is open and it must keep an index
    /// above 0.
    pub fn commit_limit_as_leader(&self, term: u32) -> Option<usize> {
        self.commit_index
            .filter(|&index| self.term == term && (self.role == Role::Leader || self.is_role_open && index > 0))
    }

    /// Whether a vote for `candidate` in `term` is compatible with the goal. Votes before the final term leave no
    /// trace.
    pub fn may_vote(&self, term: u32, candidate: ReplicaId) -> bool {
        self.term > term || self.term == term && [Vote::Any, Vote::For(candidate)].contains(&self.vote)
    }
}

/// The goals with the state's terms, and with any vote and commit index in the empty cells.
pub(super) fn open_goals(state: &State) -> Vec<Goal<'_>> {
    let requires_defaults = false;
    state.nodes.iter().map(|node| Goal::new(node, requires_defaults)).collect()
}

/// The goals to try first, in order: with the defaults of the empty cells, then with any vote and commit index in them,
/// and then also with a later term.
pub(super) fn initial_goal_sets(state: &State) -> Vec<Vec<Goal<'_>>> {
    let later_term = state.nodes.iter().map(|node| node.term).max().unwrap_or(0) + 1;
    let mut later_goals = open_goals(state);
    for (goal, node) in later_goals.iter_mut().zip(&state.nodes) {
        if goal.vote == Vote::Any && !node.has_explicit_term {
            goal.term = later_term;
        }
    }
    let goals_with_defaults = state.nodes.iter().map(|node| Goal::new(node, true)).collect();
    let mut goal_sets = vec![goals_with_defaults, open_goals(state), later_goals];
    goal_sets.dedup();
    goal_sets
}
