//! Plans a [history](super): a way for Raft to get from empty nodes to the state that the user has described in a
//! table.
//!
//! A plan names the leader of each term, and the prefix of its log that each follower receives. It involves no messages
//! or timers. The [`Planner`] finds one by depth-first search, so that each node ends at its [`Goal`].
//!
//! Every log in a plan is a prefix of a log in the table. A history that needs an entry which was later lost everywhere
//! is therefore not found.

use super::goal::{Goal, Vote};
use crate::order::Order;
use crate::raft::{ReplicaId, ReplicaSet, Voters};
use crate::setup::parse::{last_term, log_recency};
use crate::setup::table::Role;
use crate::sim::{Stream, scale};
use std::collections::BTreeSet;

/// Several logs, each as the terms of its entries.
type Logs<'a> = Vec<&'a [u32]>;

#[derive(Clone, Debug)]
pub(super) struct TermPlan<'a> {
    pub term: u32,
    pub leader: Option<ReplicaId>,
    /// The nodes that must be candidates, because the table has votes for them.
    pub candidates: ReplicaSet,
    /// Each node's log at the end of the term. Until the search has chosen it, this is its log at the start.
    pub logs: Logs<'a>,
}

pub(super) fn common_prefix(one: &[u32], other: &[u32]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

pub(super) struct Planner<'a> {
    goals: &'a [Goal<'a>],
    /// The states of the search from which no plan continues, as encoded by `choose_follower_logs`.
    dead_ends: BTreeSet<Vec<u32>>,
    /// How many more states may be examined.
    budget: u32,
    /// Varies the order of the choices; `None` for the most direct plan.
    random: Option<Stream>,
    plan: Vec<TermPlan<'a>>,
}

impl<'a> Planner<'a> {
    pub const fn new(goals: &'a [Goal<'a>], budget: u32) -> Self {
        Self { goals, dead_ends: BTreeSet::new(), budget, random: None, plan: Vec::new() }
    }

    pub const fn unused_budget(&self) -> u32 {
        self.budget
    }

    /// A plan, which differs with `variation`. `None` if there is none, or the budget is used up.
    pub fn plan(&mut self, variation: u32) -> Option<Vec<TermPlan<'a>>> {
        // This borrows the simulator's generator for network links. The two ids only select a sequence.
        self.random = (variation > 0).then(|| Stream::of_link(variation.into(), ReplicaId(0), ReplicaId(0)));
        self.plan.clear();
        // Term 1 starts with empty logs.
        self.choose_leader(1, &vec![&[][..]; self.goals.len()]).then(|| std::mem::take(&mut self.plan))
    }

    /// With a probability of one in `odds`, rotates the choices so that a random one is tried first.
    fn vary_order<T>(&mut self, choices: &mut [T], odds: u32) {
        if let Some(random) = &mut self.random
            && scale(random.draw(), odds) == 0
        {
            choices.rotate_left(scale(random.draw(), u32::try_from(choices.len()).unwrap_or(0)) as usize);
        }
    }

    /// Whether a node can be elected in a term, and then end it with `leader_log`. That is `None` if the term has no
    /// entries.
    fn can_lead(&self, leader: &Goal<'_>, term_plan: &TermPlan<'_>, leader_log: Option<&[u32]>) -> bool {
        let (id, log) = (leader.id, term_plan.logs[leader.id.index()]);
        let grants_vote = |voter: &&Goal<'_>| {
            voter.may_vote(term_plan.term, id)
                && (voter.id == id || !term_plan.candidates.contains(voter.id))
                && log_recency(term_plan.logs[voter.id.index()]) <= log_recency(log)
        };
        let supporters: ReplicaSet = self.goals.iter().filter(grants_vote).map(|voter| voter.id).collect();
        let all_nodes: ReplicaSet = self.goals.iter().map(|goal| goal.id).collect();
        // A leader only appends, so it must start with exactly the entries from earlier terms.
        let only_appends = leader_log
            .is_none_or(|final_log| &final_log[..final_log.partition_point(|&term| term < term_plan.term)] == log);
        // If this is its final term, it can neither become a candidate again nor receive another log.
        let can_end_here = leader.role != Role::Candidate && leader_log.unwrap_or(log) == leader.log;
        let can_win = supporters.contains(id) && Voters::new(all_nodes).is_majority(supporters);
        can_win && only_appends && (leader.term > term_plan.term || can_end_here)
    }

    /// Chooses the leader of a term that starts with these logs, and plans everything after that. Returns whether it
    /// succeeded.
    fn choose_leader(&mut self, term: u32, logs: &[&'a [u32]]) -> bool {
        let goals = self.goals;
        if goals.iter().all(|goal| goal.term < term) {
            return true;
        }
        let mut term_plan = TermPlan { term, leader: None, candidates: ReplicaSet::default(), logs: logs.to_vec() };
        // Each vote in the table needs a candidate whose log is at least as up-to-date as that of the voter.
        for goal in goals.iter().filter(|goal| goal.term == term) {
            let Vote::For(candidate) = goal.vote else { continue };
            if log_recency(logs[goal.id.index()]) > log_recency(logs[candidate.index()]) {
                return false;
            }
            term_plan.candidates.insert(candidate);
        }
        // The leader wrote all entries of this term, so it ends with the longest log that has any.
        let leader_log = goals
            .iter()
            .map(|goal| goal.entries_through(term))
            .filter(|log| last_term(log) == term)
            .max_by_key(|log| log.len());
        let required_leader = goals.iter().find(|goal| (goal.role, goal.term) == (Role::Leader, term));
        let mut possible_leaders: Vec<&Goal<'_>> = goals
            .iter()
            .filter(|goal| {
                required_leader.is_none_or(|required| required.id == goal.id)
                    && self.can_lead(goal, &term_plan, leader_log)
            })
            .collect();
        // Try the likeliest leader first: the node that ends with the most entries of this term, and then the one with
        // the highest commit index.
        possible_leaders
            .order_by_key(|goal| std::cmp::Reverse((log_recency(goal.entries_through(term)), goal.commit_index)));
        let mut choices: Vec<Option<ReplicaId>> = possible_leaders.iter().map(|goal| Some(goal.id)).collect();
        // If nothing requires a leader, first try a term without one.
        if leader_log.is_none() && required_leader.is_none() {
            choices.insert(0, None);
        }
        self.vary_order(&mut choices, 2);
        choices.into_iter().any(|leader| {
            let mut term_plan = TermPlan { leader, ..term_plan.clone() };
            if let Some((leader, leader_log)) = leader.zip(leader_log) {
                term_plan.logs[leader.index()] = leader_log;
            }
            self.choose_follower_logs(&mut term_plan, 0)
        })
    }

    /// The logs that a follower can have after a term, the most promising first.
    fn possible_logs(&self, term_plan: &TermPlan<'a>, follower: &Goal<'_>) -> Logs<'a> {
        let current_log = term_plan.logs[follower.id.index()];
        let ignores_leader =
            follower.term < term_plan.term || (follower.term, follower.role) == (term_plan.term, Role::Candidate);
        let Some(leader_log) = term_plan.leader.filter(|_| !ignores_leader).map(|id| term_plan.logs[id.index()]) else {
            return vec![current_log];
        };
        let shared_length = common_prefix(leader_log, current_log);
        // Only some prefixes are tried: the shortest that overwrites a conflict, those that end a term, and those at
        // which a log of the table ends or diverges.
        let is_worth_trying = |&length: &usize| {
            length == shared_length + 1 && shared_length < current_log.len()
                || leader_log.get(length) != leader_log.get(length - 1)
                || self.goals.iter().any(|goal| common_prefix(leader_log, goal.log) == length)
        };
        // First try as much of the leader's log as the follower's goal contains, then no change, and then the rest.
        let goal_length = common_prefix(leader_log, follower.log);
        let other_lengths = (shared_length + 1..=leader_log.len())
            .rev()
            .filter(|&length| length != goal_length)
            .filter(is_worth_trying);
        let preferred_log = (goal_length > shared_length).then(|| &leader_log[..goal_length]);
        preferred_log
            .into_iter()
            .chain([current_log])
            .chain(other_lengths.map(|length| &leader_log[..length]))
            .collect()
    }

    /// Chooses the logs of the followers from `follower_index` on, and plans the later terms.
    fn choose_follower_logs(&mut self, term_plan: &mut TermPlan<'a>, follower_index: usize) -> bool {
        // The key identifies this state of the search: the term, its leader (0 for none), the next follower, and the
        // logs. By Log Matching, the last term and the length identify a log.
        let search_point = [
            term_plan.term,
            term_plan.leader.map_or(0, |id| 1 + u32::from(id.0)),
            u32::try_from(follower_index).unwrap_or(0),
        ];
        let log_ends = term_plan.logs.iter().flat_map(|log| [last_term(log), u32::try_from(log.len()).unwrap_or(0)]);
        let key: Vec<u32> = search_point.into_iter().chain(log_ends).collect();
        if self.budget == 0 || self.dead_ends.contains(&key) {
            return false;
        }
        self.budget -= 1;
        let is_planned = match self.goals.get(follower_index) {
            Some(follower) => {
                let (current_log, mut possible_logs) =
                    (term_plan.logs[follower_index], self.possible_logs(term_plan, follower));
                // In its final term, the follower must get the log of its goal.
                possible_logs.retain(|&log| follower.term != term_plan.term || log == follower.log);
                self.vary_order(&mut possible_logs, 6);
                let is_planned = possible_logs.into_iter().any(|log| {
                    term_plan.logs[follower_index] = log;
                    self.choose_follower_logs(term_plan, follower_index + 1)
                });
                term_plan.logs[follower_index] = current_log;
                is_planned
            }
            None => self.finish_term(term_plan),
        };
        if !is_planned {
            self.dead_ends.insert(key);
        }
        is_planned
    }

    /// Adds a fully chosen term to the plan, and continues with the next one. Returns whether that succeeded.
    fn finish_term(&mut self, term_plan: &TermPlan<'a>) -> bool {
        // Each entry of the table that exists by now must be on a node that can still pass it on.
        let entries_survive = |goal: &Goal<'_>| {
            let mut holders = self.goals.iter().filter(|holder| holder.id == goal.id || holder.term > term_plan.term);
            holders.any(|holder| term_plan.logs[holder.id.index()].starts_with(goal.entries_through(term_plan.term)))
        };
        if !self.goals.iter().all(entries_survive) {
            return false;
        }
        self.plan.push(term_plan.clone());
        let is_planned = self.choose_leader(term_plan.term + 1, &term_plan.logs);
        if !is_planned {
            self.plan.pop();
        }
        is_planned
    }
}
