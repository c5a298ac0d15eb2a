//! Tries other values for the terms that the user has left empty in a [state table](crate::setup::Table).
//!
//! The editor fills empty terms with defaults, but Raft may reach the rest of the table only with different ones.
//! [`completions`] offers such alternatives to the [search for a history](super), and [`refutation`] proves that none
//! can work. In both, `typed` is the parsed table, whose `has_term` and `has_vote` flags tell input from defaults.

use crate::raft::ReplicaId;
use crate::setup::finding::Finding;
use crate::setup::invariants::check;
use crate::setup::parse::{Node, State, last_term};
use crate::setup::table::Role;
use crate::sim::{Stream, scale};
use std::collections::BTreeSet;

/// The maximum number of combinations of terms that are checked, for a proof and for the search.
const COMBINATIONS_MAX: u32 = 4_000;

const fn is_leader_or_candidate(node: &Node) -> bool {
    matches!(node.role, Role::Leader | Role::Candidate)
}

/// The typed term, or the lowest that the rest of the row allows.
fn lowest_term(node: &Node) -> u32 {
    let has_voted = is_leader_or_candidate(node) || node.has_vote && node.vote.is_some();
    let lowest = (last_term(&node.log) + u32::from(node.role == Role::Candidate)).max(has_voted.into());
    if node.has_term { node.term } else { lowest }
}

fn highest_term(state: &State) -> u32 {
    state.nodes.iter().map(|node| lowest_term(node).max(last_term(&node.log))).max().unwrap_or(0)
}

fn without_default_votes(state: &State) -> State {
    let mut state = state.clone();
    for node in state.nodes.iter_mut().filter(|node| !node.has_vote) {
        node.vote = is_leader_or_candidate(node).then_some(node.id);
    }
    state
}

/// A violation, if the table has one whatever its empty cells hold.
///
/// A later term only weakens the checks of a node that does not lead, so just the terms of leaders are enumerated.
pub(super) fn refutation(typed: &State) -> Option<Finding> {
    check(typed).first()?;
    let mut state = without_default_votes(typed);
    let leaders = state.nodes_where(|node| node.role == Role::Leader && !node.has_term);
    let term_bound = highest_term(&state) + leaders.len() + 1;
    for node in state.nodes.iter_mut().filter(|node| !node.has_term) {
        node.term = term_bound;
        if !is_leader_or_candidate(node) {
            (node.vote, node.has_vote) = (None, false);
        }
    }
    let mut without_leaders = state.clone();
    leaders.iter().for_each(|id| without_leaders.nodes[id.index()].role = Role::Candidate);
    // Replication progress belongs to the newest leader, which is now unknown.
    without_leaders
        .nodes
        .iter_mut()
        .for_each(|node| node.match_index = node.match_index.filter(|_| leaders.is_empty()));
    if let Some(finding) = check(&without_leaders).into_iter().next() {
        return Some(finding);
    }
    let term_count = |id: ReplicaId| term_bound - lowest_term(&typed.nodes[id.index()]);
    let count = leaders.iter().map(term_count).try_fold(1, u32::checked_mul).filter(|&it| it <= COMBINATIONS_MAX)?;
    let mut finding = None;
    // Each combination is a mixed-radix number with one digit per leader. All of them must fail a check.
    for mut combination in 0..count {
        for id in leaders.iter() {
            state.nodes[id.index()].term = lowest_term(&typed.nodes[id.index()]) + combination % term_count(id);
            combination /= term_count(id);
        }
        finding = Some(check(&state).into_iter().next()?);
    }
    finding
}

/// Fills the empty terms at random, mostly with one common term. Low seeds keep the terms low and equal, which gives
/// the shortest histories.
fn random_completion(typed: &State, seed: u32) -> State {
    let mut random = Stream::of_link(seed.into(), ReplicaId(1), ReplicaId(0));
    let mut random_below = |end: u32| if seed == 0 { 0 } else { scale(random.draw(), end) };
    let mut state = without_default_votes(typed);
    let common_term = highest_term(&state) + random_below(1 + (seed / 4).min(2));
    for node in state.nodes.iter_mut().filter(|node| !node.has_term) {
        let lowest = lowest_term(node);
        let has_own_term =
            if is_leader_or_candidate(node) { random_below(2) == 0 } else { seed >= 32 && random_below(3) == 0 };
        node.term = match has_own_term.then(|| random_below(2)) {
            Some(0) => lowest,
            Some(_) => lowest + random_below(common_term - lowest + 1),
            None => common_term,
        };
    }
    // A node that has voted is usually in its candidate's term.
    for index in 0..state.nodes.len() {
        if let Node { has_term: false, vote: Some(candidate), .. } = state.nodes[index]
            && random_below(4) > 0
        {
            state.nodes[index].term = state.nodes[candidate.index()].term.max(lowest_term(&state.nodes[index]));
        }
    }
    state
}

/// Different states that agree with all typed cells and pass the checks. Their empty votes remain open.
pub(super) fn completions(typed: &State) -> impl Iterator<Item = State> {
    let draws = if typed.nodes.iter().all(|node| node.has_term) { 0 } else { COMBINATIONS_MAX };
    let mut seen = BTreeSet::new();
    (0..draws).map(|seed| random_completion(typed, seed)).filter(move |state| {
        seen.insert(state.nodes.iter().map(|node| node.term).collect::<Vec<_>>()) && check(state).is_empty()
    })
}
