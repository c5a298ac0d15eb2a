//! Finds a history of plain Raft that leads from empty nodes to the state in a table.
//!
//! `plan` searches term by term for leaders and replicated prefixes that give the logs, terms and votes. `strategy` plays
//! a plan in the simulator, and also steers the commit indexes. Only a run that ends in the state is an answer.

mod goal;
mod plan;
mod strategy;

pub use strategy::{History, Stage};

use super::finding::{Finding, Problem};
use super::invariants::check;
use super::parse::parse;
use super::table::{Role, Table};
use crate::raft::Family;
use goal::goals;
use plan::Planner;

pub const NODES_MAX: usize = 9;
pub const TERM_MAX: u32 = 50;
pub const ENTRIES_MAX: usize = 50;
/// The most plans that are played.
pub const ATTEMPTS_MAX: u32 = 240;
/// The most partial plans that are examined.
pub const STATES_MAX: u32 = 400_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    Found(Box<History>),
    /// The state violates a property of Raft.
    Unreachable(Finding),
    /// A cell cannot be read.
    Invalid(Finding),
    /// The table is not one of Raft with fixed voters, or exceeds a limit of size.
    Unsupported,
    NotFound,
}

/// `progress` is called with the number of plans that have been played.
pub fn find(table: &Table, progress: &mut dyn FnMut(u32)) -> Answer {
    let state = match parse(table) {
        Ok(state) => state,
        Err(mut findings) => {
            let is_proof = |it: &Finding| matches!(it.problem, Problem::Gap { .. } | Problem::TermDecreases { .. });
            return match findings.iter().position(|it| !is_proof(it)) {
                Some(index) => Answer::Invalid(findings.swap_remove(index)),
                None => Answer::Unreachable(findings.swap_remove(0)),
            };
        }
    };
    let settings = table.settings();
    let has_spare = state.nodes.iter().any(|node| node.role == Role::Spare);
    if settings.protocol.family() != Family::PAPER || has_spare || !table.has_fixed_voters() {
        return Answer::Unsupported;
    }
    if let Some(finding) = check(&state, true).into_iter().next() {
        return Answer::Unreachable(finding);
    }
    if state.nodes.len() > NODES_MAX || state.nodes.iter().any(|it| it.term > TERM_MAX || it.log.len() > ENTRIES_MAX) {
        return Answer::Unsupported;
    }
    let (all, mut played) = (goals(&state), 0);
    let share = u32::try_from(all.len()).unwrap_or(1);
    for goals in &all {
        let mut planner = Planner::new(goals, STATES_MAX / share);
        for attempt in 0..ATTEMPTS_MAX / share {
            let Some(plan) = planner.plan(attempt / 2) else { break };
            if let Some(history) = strategy::play(table, &state, goals, &plan, attempt) {
                return Answer::Found(Box::new(history));
            }
            played += 1;
            progress(played);
        }
    }
    Answer::NotFound
}
