//! Turns a [plan](super::plan), which gives the leader and the resulting logs of each term, into a real run that ends
//! in the state that the user has described in a table. Each node's final state is its [`Goal`].
//!
//! No timer expires by itself. Each message is tried on a copy of the cluster, and is dropped if it would take its
//! receiver beyond the plan. An acknowledgement that would raise the leader's commit index to a value in the table is
//! held back until the leader may commit that far.
//!
//! A method that returns `Option<()>` gives `None` if this attempt has failed.

use super::goal::{Goal, Vote};
use super::plan::{TermPlan, common_prefix};
use crate::raft::{ProtocolSettings, ReplicaId, ReplicaSet, RoleKind, Status, TimerKind};
use crate::scenario::Run;
use crate::session::{Budget, Driver, DryRun, Session};
use crate::setup::build::{fault_commands, node_names};
use crate::setup::parse::State;
use crate::setup::table::{Role, Table};
use crate::sim::{Command, EventName, FlightName, LinkConditions, Sim, Stream, scale};

/// The maximum number of simulation steps in a history.
const BUDGET: Budget = Budget(20_000);
/// How often a leader repeats its requests before the strategy gives up on a follower.
const HEARTBEATS_MAX: u32 = 2;
/// The maximum number of entries per AppendEntries, for successive attempts. With large batches, a follower gets its
/// entries without acknowledgements that could raise the commit index. With small ones, replication can stop at any
/// entry.
const BATCH_SIZES: [u8; 4] = [16, 1, 16, 2];

/// What happens in one term of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
pub struct TermSummary {
    /// The number of simulation steps before the term starts.
    #[serde(skip)]
    pub event: u64,
    pub term: u32,
    pub leader: Option<ReplicaId>,
    /// The nodes that vote for the leader; without one, the candidates.
    pub voters: ReplicaSet,
    /// The number of entries that the leader appends.
    pub appended: usize,
    /// The followers whose logs change.
    pub receivers: ReplicaSet,
}

/// A run that leads from empty nodes to the state in a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    /// The run, which opens at its last position.
    pub run: Run,
    pub term_summaries: Vec<TermSummary>,
}

struct PlanPlayer<'a> {
    dry_run: DryRun,
    protocol: &'a ProtocolSettings,
    goals: &'a [Goal<'a>],
    /// The highest commit index that the leader may reach for now.
    commit_limit: usize,
    /// The acknowledgements that are held, with the commit index that each one gives.
    held_acks: Vec<(usize, FlightName)>,
    /// The value of the latest write. Each write gets a new one.
    last_value: u64,
}

pub(super) fn log_terms(sim: &Sim, id: ReplicaId) -> Vec<u32> {
    sim.log(id).map_or_else(Vec::new, |log| (0..).map_while(|offset| Some(log.get(offset)?.epoch)).collect())
}

pub(super) fn commit_index(sim: &Sim, id: ReplicaId) -> usize {
    sim.status(id).and_then(|status| status.committed?.try_into().ok()).unwrap_or(0)
}

impl PlanPlayer<'_> {
    fn sim(&self) -> &Sim {
        self.dry_run.sim()
    }

    fn status(&self, id: ReplicaId) -> Status {
        self.sim().status(id).expect("the node exists")
    }

    fn act(&mut self, command: Command) -> Option<()> {
        (self.dry_run.apply(command) && BUDGET.allows_more_after(self.sim().steps())).then_some(())
    }

    fn restart(&mut self, replica: ReplicaId) -> Option<()> {
        self.act(Command::Crash { replica, keep_unflushed: true })?;
        self.act(Command::Restart { replica, is_wiped: false })
    }

    fn send_heartbeat(&mut self, leader: ReplicaId) -> Option<()> {
        let is_heartbeat = |event: &EventName| match event {
            EventName::Timer { replica, timer, .. } => *replica == leader && timer.kind == TimerKind::Heartbeat,
            _ => false,
        };
        let event = self.sim().pending().into_iter().map(|next| next.name).find(is_heartbeat)?;
        self.act(Command::RunNow { event })
    }

    /// Whether a delivery to node `id`, which results in `sim_after`, leaves that node within the plan.
    fn stays_within_plan(&self, term_plan: &TermPlan<'_>, sim_after: &Sim, id: ReplicaId) -> bool {
        let (goal, status_before) = (&self.goals[id.index()], self.status(id));
        let Some(status) = sim_after.status(id) else { return false };
        let (old_log, new_log) = (log_terms(self.sim(), id), log_terms(sim_after, id));
        let is_last_term = status.epoch == goal.term;
        let is_vote_allowed = status.voted.is_none_or(|node| goal.may_vote(status.epoch, node));
        let keeps_role = !is_last_term || goal.role != Role::Candidate || status.role == RoleKind::Candidate;
        // A goal of 0 sets no limit, because a later restart resets the commit index to 0.
        let commit_limit = goal.commit_index.filter(|&index| index > 0).unwrap_or(usize::MAX);
        let is_within_limit = commit_index(sim_after, id) <= commit_limit.max(commit_index(self.sim(), id));
        // `settle` limits the leader's commit index, and a message with new entries is needed in any case.
        let is_commit_allowed = is_within_limit || term_plan.leader == Some(id) || old_log != new_log;
        status.epoch <= goal.term
            && is_vote_allowed
            && keeps_role
            && is_commit_allowed
            && (status.role != RoleKind::Leader
                || status_before.role == RoleKind::Leader
                || term_plan.leader == Some(id))
            && (old_log == new_log || term_plan.logs[id.index()].starts_with(&new_log))
    }

    /// Runs until no message is in flight. `may_deliver` selects messages by sender and receiver, and the rest are
    /// dropped. Timers that become due are postponed.
    fn settle(&mut self, term_plan: &TermPlan<'_>, may_deliver: &dyn Fn(ReplicaId, ReplicaId) -> bool) -> Option<()> {
        while self.sim().flights().any(|(_, flight)| flight.held.is_none())
            && BUDGET.allows_more_after(self.sim().steps())
        {
            let event = self.sim().next_event()?.name;
            let EventName::Delivery { from, to, number, is_copy } = event else {
                let EventName::Timer { timer, .. } = event else {
                    self.dry_run.step();
                    continue;
                };
                let delay_ms = match timer.kind {
                    TimerKind::Heartbeat => self.protocol.timing().idle_interval_ms,
                    _ => u32::try_from(self.protocol.longest_timeout_us() / 1_000).ok()?,
                };
                self.act(Command::PushBack { event, by_us: delay_ms.saturating_mul(1_000) })?;
                continue;
            };
            let mut sim_after = self.sim().clone();
            let fits_plan =
                may_deliver(from, to) && sim_after.step() && self.stays_within_plan(term_plan, &sim_after, to);
            let new_commit = commit_index(&sim_after, to);
            // An acknowledgement that lets the leader commit too far is dropped. If a goal needs exactly the resulting
            // commit index, one such acknowledgement is held for later instead.
            let commits_too_far =
                term_plan.leader == Some(to) && new_commit > commit_index(self.sim(), to).max(self.commit_limit);
            let is_goal_commit = self.goals.iter().any(|goal| goal.commit_index == Some(new_commit));
            if fits_plan && !commits_too_far {
                self.dry_run.step();
            } else if fits_plan && is_goal_commit && self.held_acks.iter().all(|&(index, _)| index != new_commit) {
                self.held_acks.push((new_commit, (from, to, number, is_copy)));
                self.act(Command::SetHeld { from, to, number, is_copy, is_held: true })?;
            } else {
                self.act(Command::Drop { from, to, number, is_copy })?;
            }
        }
        Some(())
    }

    /// Settles the messages to and from the leader, and drops all others.
    fn settle_with_leader(&mut self, term_plan: &TermPlan<'_>, leader: ReplicaId) -> Option<()> {
        self.settle(term_plan, &|from, to| from == leader || to == leader)
    }

    /// Lets a node time out until it is a candidate in a term. Only the requests of that term stay in flight.
    fn campaign(&mut self, term_plan: &TermPlan<'_>, id: ReplicaId, target_term: u32) -> Option<()> {
        if self.status(id).role == RoleKind::Leader {
            self.restart(id)?;
        }
        while self.status(id).epoch < target_term {
            self.settle(term_plan, &|_, _| false)?;
            self.act(Command::RunNow { event: self.sim().campaign(id)? })?;
        }
        Some(())
    }

    /// Lets the leader commit up to an index, if it has a held acknowledgement for it.
    fn allow_commit(&mut self, term_plan: &TermPlan<'_>, leader: ReplicaId, index: usize) -> Option<()> {
        let Some(position) = self.held_acks.iter().position(|&(ack_index, _)| ack_index == index) else {
            return Some(());
        };
        let (_, (from, to, number, is_copy)) = self.held_acks.remove(position);
        self.commit_limit = self.commit_limit.max(index);
        self.act(Command::SetHeld { from, to, number, is_copy, is_held: false })?;
        self.settle_with_leader(term_plan, leader)
    }

    /// Repeats heartbeats until a condition holds.
    fn send_heartbeats_until(
        &mut self,
        term_plan: &TermPlan<'_>,
        leader: ReplicaId,
        is_done: &dyn Fn(&Sim) -> bool,
    ) -> Option<()> {
        for _ in 0..HEARTBEATS_MAX {
            if !is_done(self.sim()) {
                self.send_heartbeat(leader)?;
                self.settle_with_leader(term_plan, leader)?;
            }
        }
        Some(())
    }

    /// Appends the leader's entries and replicates them. It pauses at each length at which some node's log or commit
    /// index must end, so that this node can receive exactly that much.
    fn replicate(&mut self, term_plan: &TermPlan<'_>, leader: ReplicaId) -> Option<()> {
        let (goals, leader_log, initial_length) =
            (self.goals, term_plan.logs[leader.index()], log_terms(self.sim(), leader).len());
        // How much of the leader's log a node must have at the end of the term.
        let shared_length = |goal: &Goal<'_>| common_prefix(term_plan.logs[goal.id.index()], leader_log);
        let followers = || goals.iter().filter(|goal| goal.id != leader && goal.term >= term_plan.term);
        let leader_goal = &goals[leader.index()];
        let leader_commit_limit = leader_goal.commit_limit_as_leader(term_plan.term).unwrap_or(usize::MAX);
        for length in initial_length..=leader_log.len() {
            if length > initial_length
                && !goals.iter().any(|goal| shared_length(goal) == length || goal.commit_index == Some(length))
            {
                continue;
            }
            if let Ok(count @ 1..) = u8::try_from(length - log_terms(self.sim(), leader).len()) {
                self.act(Command::Append { replica: leader, key: 0, value: self.last_value + 1, count })?;
                self.last_value += u64::from(count);
                self.settle_with_leader(term_plan, leader)?;
            }
            self.send_heartbeats_until(term_plan, leader, &|sim| {
                followers()
                    .all(|goal| log_terms(sim, goal.id).starts_with(&leader_log[..shared_length(goal).min(length)]))
            })?;
            // Raise the commit index in stages, so that each follower can learn the value in its goal.
            for index in 1..=length.min(leader_commit_limit) {
                // A follower that still needs entries would receive this index with them, although its goal is lower.
                let is_too_high = |goal: &Goal<'_>| {
                    shared_length(goal) > length
                        && goal.commit_index.is_some_and(|goal_index| (1..index).contains(&goal_index))
                };
                // A follower must learn this index now if it is its goal, and it has all its entries.
                let must_learn_index = |goal: &&Goal<'_>| {
                    goal.commit_index == Some(index) && (index..=length).contains(&shared_length(goal))
                };
                if followers().any(is_too_high) {
                    break;
                }
                if followers().filter(must_learn_index).any(|goal| commit_index(self.sim(), goal.id) < index)
                    || length == leader_log.len() && leader_goal.commit_index == Some(index)
                {
                    self.allow_commit(term_plan, leader, index)?;
                    self.send_heartbeats_until(term_plan, leader, &|sim| {
                        commit_index(sim, leader) < index
                            || followers().filter(must_learn_index).all(|goal| commit_index(sim, goal.id) >= index)
                    })?;
                }
            }
        }
        for (_, (from, to, number, is_copy)) in std::mem::take(&mut self.held_acks) {
            self.act(Command::Drop { from, to, number, is_copy })?;
        }
        Some(())
    }

    /// Advances a node to its final term if it has received no message from that term.
    fn catch_up(&mut self, term_plan: &TermPlan<'_>, goal: &Goal<'_>) -> Option<()> {
        let (id, status) = (goal.id, self.status(goal.id));
        let node_in_term = self.sim().ids().find(|&other| self.status(other).epoch == term_plan.term);
        match node_in_term {
            // A request of an earlier term is answered with the current one.
            Some(other) if status.role == RoleKind::Leader || status.epoch + 1 < term_plan.term => {
                if status.role == RoleKind::Leader {
                    self.send_heartbeat(id)?;
                } else {
                    self.campaign(term_plan, id, status.epoch + 1)?;
                }
                self.settle(term_plan, &|from, to| [from, to] == [id, other] || [to, from] == [id, other])
            }
            // Otherwise it can time out into the term, provided that it may end with a vote for itself.
            _ if goal.vote == Vote::Any => {
                self.campaign(term_plan, id, term_plan.term)?;
                self.settle(term_plan, &|_, _| false)
            }
            _ => None,
        }
    }

    /// Restarts each node whose commit index is above its goal, which resets the index to 0. Nodes that end in a term
    /// before `from_term` are left alone.
    fn reset_commits(&mut self, from_term: u32) -> Option<()> {
        for goal in self.goals.iter().filter(|goal| goal.term >= from_term) {
            if goal.commit_index.is_some_and(|goal_index| goal_index < commit_index(self.sim(), goal.id)) {
                self.restart(goal.id)?;
            }
        }
        Some(())
    }

    /// Plays the elections and the replication of one term. Returns its summary, or an empty list if nothing happens in
    /// it. With `commits_eagerly`, the leader commits as soon as it can; otherwise only where a goal requires it.
    fn play_term(&mut self, term_plan: &TermPlan<'_>, commits_eagerly: bool) -> Option<Vec<TermSummary>> {
        let (goals, term, start_step) = (self.goals, term_plan.term, self.sim().steps());
        let goals_in_term = || goals.iter().filter(|goal| goal.term == term);
        if term_plan.leader.is_none() && goals_in_term().next().is_none() {
            return Some(Vec::new());
        }
        let logs_before: Vec<Vec<u32>> = self.sim().ids().map(|id| log_terms(self.sim(), id)).collect();
        self.reset_commits(term)?;
        let mut candidates = term_plan.candidates;
        // Even a term without a leader needs a candidate to begin it.
        if term_plan.leader.is_none() && candidates.is_empty() {
            candidates.insert(goals.iter().find(|goal| goal.may_vote(term, goal.id))?.id);
        }
        // The losing candidates go first. They reach only nodes that end in this term, and leave the unconstrained
        // votes to the leader.
        for rival in candidates.iter().filter(|&id| Some(id) != term_plan.leader) {
            self.campaign(term_plan, rival, term)?;
            let is_asked =
                |goal: &Goal<'_>| goal.term == term && (goal.vote != Vote::Any || term_plan.leader.is_none());
            self.settle(term_plan, &|from, to| from == rival && is_asked(&goals[to.index()]))?;
        }
        let mut summary = TermSummary {
            event: start_step,
            term,
            leader: term_plan.leader,
            voters: candidates,
            appended: 0,
            receivers: ReplicaSet::default(),
        };
        if let Some(leader) = term_plan.leader {
            let leader_goal = &goals[leader.index()];
            let limit = leader_goal.commit_limit_as_leader(term);
            self.commit_limit = if commits_eagerly { limit.unwrap_or(usize::MAX) } else { 0 };
            self.campaign(term_plan, leader, term)?;
            self.settle_with_leader(term_plan, leader)?;
            self.replicate(term_plan, leader)?;
            let has_voted = |&id: &ReplicaId| (self.status(id).epoch, self.status(id).voted) == (term, Some(leader));
            summary.voters = self.sim().ids().filter(has_voted).collect();
            summary.appended = term_plan.logs[leader.index()].len() - logs_before[leader.index()].len();
            summary.receivers = self
                .sim()
                .ids()
                .filter(|&id| id != leader && logs_before[id.index()] != term_plan.logs[id.index()])
                .collect();
        }
        for goal in goals_in_term() {
            if self.status(goal.id).epoch < term {
                self.catch_up(term_plan, goal)?;
            }
        }
        self.sim().ids().all(|id| log_terms(self.sim(), id) == term_plan.logs[id.index()]).then(|| vec![summary])
    }

    fn is_reached(&self, goal: &Goal<'_>) -> bool {
        let status = self.status(goal.id);
        let expected_role = match goal.role {
            _ if goal.is_role_open => status.role,
            Role::Leader => RoleKind::Leader,
            Role::Candidate => RoleKind::Candidate,
            Role::Follower | Role::Spare => RoleKind::Follower,
            Role::Crashed => status.role,
        };
        (status.role, status.epoch) == (expected_role, goal.term)
            && log_terms(self.sim(), goal.id) == goal.log
            && [Vote::Any, status.voted.map_or(Vote::None, Vote::For)].contains(&goal.vote)
            && goal.commit_index.is_none_or(|index| index == commit_index(self.sim(), goal.id))
    }
}

/// Empty nodes with the table's names, seed, timeouts and latency.
fn empty_run(table: &Table, batch_size: u8) -> Option<Run> {
    let settings = table.settings();
    let mut run =
        Run::new(settings.protocol.plain_raft(batch_size)?, u8::try_from(table.rows.len()).ok()?, settings.seed);
    let LinkConditions { latency_min_us, latency_max_us, .. } = settings.links;
    run.links = LinkConditions { latency_min_us, latency_max_us, ..LinkConditions::default() };
    run.names = node_names(table);
    Some(run)
}

/// Plays a plan, and then applies the table's timeouts and faults. `None` unless the run ends in the state of `goals`.
/// The number `attempt` varies the batch size, and how early the leaders commit.
pub(super) fn play(
    table: &Table,
    state: &State,
    goals: &[Goal<'_>],
    plan: &[TermPlan<'_>],
    attempt: u32,
) -> Option<History> {
    let batch_size = BATCH_SIZES[attempt as usize % BATCH_SIZES.len()];
    // This borrows the simulator's generator for network links. The two ids only select a sequence.
    let mut random = Stream::of_link(attempt.into(), ReplicaId(0), ReplicaId(1));
    let base_run = empty_run(table, batch_size)?;
    let dry_run = DryRun::new(&Session::from_run(base_run.clone()).ok()?);
    let mut player = PlanPlayer {
        dry_run,
        protocol: &base_run.protocol,
        goals,
        commit_limit: 0,
        held_acks: Vec::new(),
        last_value: 0,
    };
    let mut term_summaries = Vec::new();
    for term_plan in plan {
        // The first attempt commits late and the second eagerly. Later ones toss a coin for each term.
        let commits_eagerly = if attempt < 2 { batch_size == 1 } else { scale(random.draw(), 2) == 0 };
        term_summaries.extend(player.play_term(term_plan, commits_eagerly)?);
    }
    player.reset_commits(0)?;
    for goal in goals.iter().filter(|goal| goal.role == Role::Follower && !goal.is_role_open) {
        if player.status(goal.id).role != RoleKind::Follower {
            player.restart(goal.id)?;
        }
    }
    if !goals.iter().all(|goal| player.is_reached(goal)) {
        return None;
    }
    let longest_timeout_us = u32::try_from(base_run.protocol.longest_timeout_us()).ok()?;
    for node in state.nodes.iter().filter(|node| matches!(node.role, Role::Follower | Role::Candidate)) {
        if player.status(node.id).role == RoleKind::Leader {
            continue;
        }
        // The timers were postponed, so set them again. Unless the table gives a timeout, each node gets 5% of the
        // longest timeout less than the one before, so that they do not expire together.
        let after_us = node.timeout_us.unwrap_or(longest_timeout_us - longest_timeout_us / 20 * u32::from(node.id.0));
        player.act(Command::SetTimeout { replica: node.id, after_us })?;
    }
    fault_commands(state, base_run.links).into_iter().try_for_each(|command| player.act(command))?;
    let sim = player.sim();
    let commands = player.dry_run.commands().collect();
    let run = Run { commands, position: sim.steps(), playhead_us: sim.now_us(), ..base_run };
    Some(History { run, term_summaries })
}
