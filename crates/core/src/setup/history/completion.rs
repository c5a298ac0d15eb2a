//! Tries other values for the terms that the user has left empty in a [state table](crate::setup::Table).
//!
//! The editor fills empty terms with defaults, but Raft may reach the rest of the table only with different ones.
//! [`completions`] offers such alternatives to the [search for a history](super), and [`refutation`] proves that none
//! can work. In `typed_state`, the flags `has_explicit_term` and `has_explicit_vote` tell the user's input from the
//! defaults.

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

/// The typed term, or the lowest that the rest of the row allows: that of the last entry, one more for a candidate, and
/// at least 1 for a node that has voted.
fn lowest_term(node: &Node) -> u32 {
    let has_voted = is_leader_or_candidate(node) || node.has_explicit_vote && node.vote.is_some();
    let term_min = (last_term(&node.log) + u32::from(node.role == Role::Candidate)).max(has_voted.into());
    if node.has_explicit_term { node.term } else { term_min }
}

fn highest_term(state: &State) -> u32 {
    state.nodes.iter().map(|node| lowest_term(node).max(last_term(&node.log))).max().unwrap_or(0)
}

/// Clears the votes that the editor has filled in, except that leaders and candidates vote for themselves.
fn without_default_votes(state: &State) -> State {
    let mut state = state.clone();
    for node in state.nodes.iter_mut().filter(|node| !node.has_explicit_vote) {
        node.vote = is_leader_or_candidate(node).then_some(node.id);
    }
    state
}

/// A violation of Raft's invariants that no values in the empty cells can avoid. `None` if that cannot be proved.
///
/// For a node that does not lead, a higher term can only make the checks easier to pass, so it gets the highest. Only
/// the empty terms of leaders have to be tried one by one.
pub(super) fn refutation(typed_state: &State) -> Option<Finding> {
    if check(typed_state).is_empty() {
        return None;
    }
    let mut state = without_default_votes(typed_state);
    let leaders_without_term = state.nodes_where(|node| node.role == Role::Leader && !node.has_explicit_term);
    // High enough for each of these leaders to have a new term of its own below it.
    let term_bound = highest_term(&state) + leaders_without_term.len() + 1;
    for node in state.nodes.iter_mut().filter(|node| !node.has_explicit_term) {
        node.term = term_bound;
        if !is_leader_or_candidate(node) {
            (node.vote, node.has_explicit_vote) = (None, false);
        }
    }
    // First demote these leaders. A violation that remains does not depend on their terms.
    let mut without_leaders = state.clone();
    leaders_without_term.iter().for_each(|id| without_leaders.nodes[id.index()].role = Role::Candidate);
    if !leaders_without_term.is_empty() {
        // matchIndex belongs to the leader with the highest term, and it is unknown which one that is.
        without_leaders.nodes.iter_mut().for_each(|node| node.match_index = None);
    }
    if let Some(finding) = check(&without_leaders).into_iter().next() {
        return Some(finding);
    }
    let term_count = |id: ReplicaId| term_bound - lowest_term(&typed_state.nodes[id.index()]);
    let combination_count = leaders_without_term
        .iter()
        .map(term_count)
        .try_fold(1, u32::checked_mul)
        .filter(|&combination_count| combination_count <= COMBINATIONS_MAX)?;
    let mut finding = None;
    // Each combination is a mixed-radix number with one digit per leader. All of them must fail a check.
    for mut combination in 0..combination_count {
        for id in leaders_without_term.iter() {
            state.nodes[id.index()].term = lowest_term(&typed_state.nodes[id.index()]) + combination % term_count(id);
            combination /= term_count(id);
        }
        finding = Some(check(&state).into_iter().next()?);
    }
    finding
}

/// Fills the empty terms at random, mostly with one common term. Low seeds keep the terms low and equal, which gives
/// the shortest histories.
fn random_completion(typed_state: &State, seed: u32) -> State {
    // This borrows the simulator's generator for network links. The two ids only select a sequence.
    let mut random = Stream::of_link(seed.into(), ReplicaId(1), ReplicaId(0));
    let mut random_below = |end: u32| if seed == 0 { 0 } else { scale(random.draw(), end) };
    let mut state = without_default_votes(typed_state);
    // Seeds 0 to 3 use the highest term, seeds 4 to 7 add up to 1, and later ones add up to 2.
    let common_term = highest_term(&state) + random_below(1 + (seed / 4).min(2));
    for node in state.nodes.iter_mut().filter(|node| !node.has_explicit_term) {
        let term_min = lowest_term(node);
        // Half of the leaders and candidates deviate from the common term. From seed 32 on, so do a third of the
        // others.
        let has_own_term =
            if is_leader_or_candidate(node) { random_below(2) == 0 } else { seed >= 32 && random_below(3) == 0 };
        node.term = if !has_own_term {
            common_term
        } else if random_below(2) == 0 {
            term_min
        } else {
            term_min + random_below(common_term - term_min + 1)
        };
    }
    // A node that has voted is usually in its candidate's term.
    for index in 0..state.nodes.len() {
        if let Node { has_explicit_term: false, vote: Some(candidate), .. } = state.nodes[index]
            && random_below(4) > 0
        {
            state.nodes[index].term = state.nodes[candidate.index()].term.max(lowest_term(&state.nodes[index]));
        }
    }
    state
}

/// Distinct states that agree with all typed cells and pass the checks. Followers' empty votes are left to the search.
pub(super) fn completions(typed_state: &State) -> impl Iterator<Item = State> {
    let draw_count = if typed_state.nodes.iter().all(|node| node.has_explicit_term) { 0 } else { COMBINATIONS_MAX };
    let mut seen_terms = BTreeSet::new();
    (0..draw_count).map(|seed| random_completion(typed_state, seed)).filter(move |state| {
        seen_terms.insert(state.nodes.iter().map(|node| node.term).collect::<Vec<_>>()) && check(state).is_empty()
    })
}
