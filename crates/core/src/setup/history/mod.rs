//! Answers "how could this state arise?" for a [state table](Table). The answer is a *history*: a run of plain Raft
//! that leads from empty nodes to the logs, terms and votes in the table.
//!
//! 1. `goal` states how each node must end.
//! 2. `plan` searches for a *plan*: the leader of each term, and the entries that each follower receives in it.
//! 3. `strategy` plays the plan in the simulator, and also steers the commit indexes. Only a run that ends in the state
//!    is an answer.
//!
//! If the editor's defaults for the empty cells lead nowhere, `completion` supplies other terms for them. `episode`
//! divides the resulting run for its captions.

mod completion;
mod episode;
mod goal;
mod plan;
mod strategy;

pub use episode::{Episode, GainedEntries};
pub use strategy::{History, TermSummary};

use super::finding::{Finding, Problem};
use super::invariants::check;
use super::parse::{State, parse};
use super::table::{Role, Table};
use crate::raft::Family;
use completion::{completions, refutation};
use goal::{Goal, initial_goal_sets, open_goals};
use plan::Planner;

/// The largest table that is searched: its number of nodes, its highest term, and the length of each log.
pub const NODES_MAX: usize = 9;
pub const TERM_MAX: u32 = 50;
pub const ENTRIES_MAX: usize = 50;
/// The maximum number of plans that are played.
pub const ATTEMPTS_MAX: u32 = 480;
/// The maximum number of partial plans that are examined.
pub const STATES_MAX: u32 = 800_000;
/// How much of the two limits above may be spent on one alternative filling of the empty terms. The editor's defaults
/// get half of each limit.
const COMPLETION_ATTEMPTS: u32 = 12;
const COMPLETION_STATES: u32 = 20_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    Found(Box<History>),
    /// The state violates a property of Raft.
    Unreachable(Finding),
    /// A cell cannot be read.
    Invalid(Finding),
    /// The table is for KRaft, has spare nodes or changed voters, or is too large.
    Unsupported,
    /// The search gave up. The state may still be reachable.
    NotFound,
}

struct Search<'a> {
    table: &'a Table,
    state: &'a State,
    report_progress: &'a mut dyn FnMut(u32),
    plans_played: u32,
    states_examined: u32,
}

impl Search<'_> {
    /// Plays plans for these goals until one succeeds, or a limit is reached. Each plan gets two consecutive attempts,
    /// one with large and one with small AppendEntries batches.
    fn try_goals(&mut self, goals: &[Goal<'_>], attempts_max: u32, states_max: u32) -> Option<History> {
        let states_max = states_max.min(STATES_MAX - self.states_examined);
        let mut planner = Planner::new(goals, states_max);
        for attempt_index in 0..attempts_max.min(ATTEMPTS_MAX - self.plans_played) {
            let Some(plan) = planner.plan(attempt_index / 2) else { break };
            if let Some(history) = strategy::play(self.table, self.state, goals, &plan, attempt_index) {
                return Some(history);
            }
            self.plans_played += 1;
            (self.report_progress)(self.plans_played);
        }
        self.states_examined += states_max - planner.unused_budget();
        None
    }
}

/// Searches for a history, or for a proof that there is none. `report_progress` is called with the number of plans that
/// have been played.
pub fn find(table: &Table, report_progress: &mut dyn FnMut(u32)) -> Answer {
    let state = match parse(table) {
        Ok(state) => state,
        Err(mut findings) => {
            let proves_unreachable =
                |finding: &Finding| matches!(finding.problem, Problem::Gap { .. } | Problem::TermDecreases { .. });
            return match findings.iter().position(|finding| !proves_unreachable(finding)) {
                Some(index) => Answer::Invalid(findings.swap_remove(index)),
                None => Answer::Unreachable(findings.swap_remove(0)),
            };
        }
    };
    let settings = table.settings();
    let has_spare = state.nodes.iter().any(|node| node.role == Role::Spare);
    if settings.protocol.family() != Family::Classic || has_spare || !table.has_fixed_voters() {
        return Answer::Unsupported;
    }
    if let Some(finding) = refutation(&state) {
        return Answer::Unreachable(finding);
    }
    if state.nodes.len() > NODES_MAX
        || state.nodes.iter().any(|node| node.term > TERM_MAX || node.log.len() > ENTRIES_MAX)
    {
        return Answer::Unsupported;
    }
    let mut search = Search { table, state: &state, report_progress, plans_played: 0, states_examined: 0 };
    // The editor's defaults are worth trying only if they violate no invariant.
    let default_goal_sets = if check(&state).is_empty() { initial_goal_sets(&state) } else { Vec::new() };
    // These sets of goals share half of each limit equally.
    let budget_divisor = 2 * u32::try_from(default_goal_sets.len()).unwrap_or(1);
    let history = default_goal_sets
        .iter()
        .find_map(|goals| search.try_goals(goals, ATTEMPTS_MAX / budget_divisor, STATES_MAX / budget_divisor));
    let history = history.or_else(|| {
        completions(&state)
            .find_map(|completion| search.try_goals(&open_goals(&completion), COMPLETION_ATTEMPTS, COMPLETION_STATES))
    });
    history.map_or(Answer::NotFound, |history| Answer::Found(Box::new(history)))
}
