//! Plans a [history](super): a way for Raft to get from empty nodes to the state that the user has described in a
//! table.
//!
//! A plan names the leader of each term, and the prefix of its log that each follower receives. It involves no messages
//! or timers. The [`Planner`] finds one by depth-first search, so that each node ends at its [`Goal`].
//!
//! Every log in a plan is a prefix of a log in the table. A history that needs an entry which was later lost everywhere
//! is therefore not found.

use super::goal::{Goal, Vote};
use crate::raft::{ReplicaId, ReplicaSet, Voters};
use crate::setup::parse::{last, last_term};
use crate::setup::table::Role;
use crate::sim::{Stream, scale};
use std::collections::BTreeSet;

/// Several logs, each as the terms of its entries.
type Logs<'a> = Vec<&'a [u32]>;

#[derive(Clone, Debug)]
pub(super) struct Term<'a> {
    pub term: u32,
    pub leader: Option<ReplicaId>,
    /// The nodes that must be candidates, because the table has votes for them.
    pub candidates: ReplicaSet,
    /// The logs at the end of the term.
    pub logs: Logs<'a>,
}

pub(super) fn common_prefix(one: &[u32], other: &[u32]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

pub(super) struct Planner<'a> {
    goals: &'a [Goal<'a>],
    /// The states from which no plan continues.
    dead_ends: BTreeSet<Vec<u32>>,
    /// How many more states may be examined.
    budget: u32,
    /// Varies the order of the choices; `None` for the most direct plan.
    random: Option<Stream>,
    plan: Vec<Term<'a>>,
}

impl<'a> Planner<'a> {
    pub const fn new(goals: &'a [Goal<'a>], budget: u32) -> Self {
        Self { goals, dead_ends: BTreeSet::new(), budget, random: None, plan: Vec::new() }
    }

    pub const fn unused_budget(&self) -> u32 {
        self.budget
    }

    /// A plan, which differs with `variation`. `None` if there is none, or the budget is used up.
    pub fn plan(&mut self, variation: u32) -> Option<Vec<Term<'a>>> {
        self.random = (variation > 0).then(|| Stream::of_link(variation.into(), ReplicaId(0), ReplicaId(0)));
        self.plan.clear();
        self.elect(1, &vec![&[][..]; self.goals.len()]).then(|| std::mem::take(&mut self.plan))
    }

    /// With a probability of one in `odds`, starts the choices at a random one.
    fn vary<T>(&mut self, choices: &mut [T], odds: u32) {
        if let Some(random) = &mut self.random
            && scale(random.draw(), odds) == 0
        {
            choices.rotate_left(scale(random.draw(), u32::try_from(choices.len()).unwrap_or(0)) as usize);
        }
    }

    /// Whether a node can be elected in a term, and then end it with `leader_log`. That is `None` if the term has no
    /// entries.
    fn can_lead(&self, leader: &Goal<'_>, term: &Term<'_>, own: Option<&[u32]>) -> bool {
        let (id, log) = (leader.id, term.logs[leader.id.index()]);
        let is_voter = |voter: &&Goal<'_>| {
            voter.may_vote(term.term, id)
                && (voter.id == id || !term.candidates.contains(voter.id))
                && last(term.logs[voter.id.index()]) <= last(log)
        };
        let voters: ReplicaSet = self.goals.iter().filter(is_voter).map(|voter| voter.id).collect();
        let all: ReplicaSet = self.goals.iter().map(|goal| goal.id).collect();
        voters.contains(id)
            && Voters::new(all).is_majority(voters)
            && own.is_none_or(|own| &own[..own.partition_point(|&it| it < term.term)] == log)
            && (leader.term > term.term || leader.role != Role::Candidate && own.unwrap_or(log) == leader.log)
    }

    /// Chooses the leader of a term that starts with these logs, and plans everything after that. Returns whether it
    /// succeeded.
    fn elect(&mut self, term: u32, logs: &[&'a [u32]]) -> bool {
        let goals = self.goals;
        if goals.iter().all(|goal| goal.term < term) {
            return true;
        }
        let mut plan = Term { term, leader: None, candidates: ReplicaSet::default(), logs: logs.to_vec() };
        for goal in goals.iter().filter(|goal| goal.term == term) {
            let Vote::For(candidate) = goal.vote else { continue };
            if last(logs[goal.id.index()]) > last(logs[candidate.index()]) {
                return false;
            }
            plan.candidates.insert(candidate);
        }
        let own =
            goals.iter().map(|goal| goal.through(term)).filter(|log| last_term(log) == term).max_by_key(|log| log.len());
        let typed = goals.iter().find(|goal| (goal.role, goal.term) == (Role::Leader, term));
        let mut leaders: Vec<&Goal<'_>> = goals
            .iter()
            .filter(|goal| typed.is_none_or(|it| it.id == goal.id) && self.can_lead(goal, &plan, own))
            .collect();
        // The leader has most of its own entries, and learns of their commit first.
        leaders.sort_by_key(|goal| std::cmp::Reverse((last(goal.through(term)), goal.commit)));
        let mut choices: Vec<Option<ReplicaId>> = leaders.iter().map(|goal| Some(goal.id)).collect();
        if own.is_none() && typed.is_none() {
            choices.insert(0, None);
        }
        self.vary(&mut choices, 2);
        choices.into_iter().any(|leader| {
            let mut plan = Term { leader, ..plan.clone() };
            if let Some((leader, own)) = leader.zip(own) {
                plan.logs[leader.index()] = own;
            }
            self.replicate(&mut plan, 0)
        })
    }

    /// The logs that a follower can have after a term, the most promising first.
    fn options(&self, term: &Term<'a>, follower: &Goal<'_>) -> Logs<'a> {
        let own = term.logs[follower.id.index()];
        let is_deaf = follower.term < term.term || (follower.term, follower.role) == (term.term, Role::Candidate);
        let Some(source) = term.leader.filter(|_| !is_deaf).map(|id| term.logs[id.index()]) else { return vec![own] };
        let shared = common_prefix(source, own);
        // Only some prefixes are tried: the shortest that overwrites a conflict, those that end a term, and those at
        // which a log of the table ends or diverges.
        let is_landmark = |&length: &usize| {
            length == shared + 1 && shared < own.len()
                || source.get(length) != source.get(length - 1)
                || self.goals.iter().any(|goal| common_prefix(source, goal.log) == length)
        };
        let best = common_prefix(source, follower.log);
        let others = (shared + 1..=source.len()).rev().filter(|&length| length != best).filter(is_landmark);
        let first = (best > shared).then(|| &source[..best]);
        first.into_iter().chain([own]).chain(others.map(|length| &source[..length])).collect()
    }

    /// Chooses the logs of the followers from `index` on, and plans the later terms.
    fn replicate(&mut self, term: &mut Term<'a>, index: usize) -> bool {
        let stage = [term.term, term.leader.map_or(0, |id| 1 + u32::from(id.0)), u32::try_from(index).unwrap_or(0)];
        let ends = term.logs.iter().flat_map(|log| [last_term(log), u32::try_from(log.len()).unwrap_or(0)]);
        let key: Vec<u32> = stage.into_iter().chain(ends).collect();
        if self.budget == 0 || self.dead_ends.contains(&key) {
            return false;
        }
        self.budget -= 1;
        let is_planned = match self.goals.get(index) {
            Some(follower) => {
                let (own, mut options) = (term.logs[index], self.options(term, follower));
                options.retain(|&log| follower.term != term.term || log == follower.log);
                self.vary(&mut options, 6);
                let is_planned = options.into_iter().any(|log| {
                    term.logs[index] = log;
                    self.replicate(term, index + 1)
                });
                term.logs[index] = own;
                is_planned
            }
            None => self.conclude(term),
        };
        if !is_planned {
            self.dead_ends.insert(key);
        }
        is_planned
    }

    /// Adds a fully chosen term to the plan, and continues with the next one. Returns whether that succeeded.
    fn conclude(&mut self, term: &Term<'a>) -> bool {
        // Each entry of the table that exists by now must be on a node that can still pass it on.
        let is_held = |goal: &Goal<'_>| {
            let mut holders = self.goals.iter().filter(|it| it.id == goal.id || it.term > term.term);
            holders.any(|it| term.logs[it.id.index()].starts_with(goal.through(term.term)))
        };
        if !self.goals.iter().all(is_held) {
            return false;
        }
        self.plan.push(term.clone());
        let is_planned = self.elect(term.term + 1, &term.logs);
        if !is_planned {
            self.plan.pop();
        }
        is_planned
    }
}
