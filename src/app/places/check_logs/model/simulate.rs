//! Starts a simulation from a moment of an imported log, so that the user can try out what could happen next.
//!
//! [`Replay::minds`] has each node's state, as far as it can be inferred from the log. That is written into a [`Table`]
//! of the state editor, which validates it and builds the run with the default settings ([`Run::newcomer`]). Entries
//! that the log does not show are filled in consistently.

use crate::app::places::check_logs::view::replay::voters;
use crate::raft::{Family, ReplicaId};
use crate::report::state_table::problems::finding;
use crate::scenario::{Code, InputError, Run};
use crate::session::Session;
use crate::setup::{Column, Role, Row, Table, evaluate};
use crate::trace::{InferredNode, Replay};
use std::collections::BTreeMap;

/// Only this many entries at the end of the longest log are simulated; they are renumbered from 1.
const ENTRIES_MAX: u64 = 100;
/// Higher terms are lowered to this one, which leaves room below the limit for scenarios.
const TERM_MAX: u32 = 999_000_000;

/// The terms of a node's entries, from after the `skipped_entries` up to its `last` index. The result satisfies Log
/// Matching with all `other_logs`, of which the first is the most up-to-date.
fn complete_log(inferred_node: &InferredNode, skipped_entries: u64, other_logs: &[Vec<u32>]) -> Vec<u32> {
    let mut log: Vec<u32> = Vec::new();
    for index in skipped_entries + 1..=inferred_node.last.unwrap_or(0) {
        // An entry with an unknown term gets the term that the most up-to-date log has there. Terms never decrease, so
        // it must also lie between those of the previous entry and of the next known one.
        let next_known_term = inferred_node.log.range(index..).next().map(|(_, &term)| term);
        let term_in_newest_log = other_logs.first().and_then(|other_log| other_log.get(log.len()).copied());
        let term =
            inferred_node.log.get(&index).copied().or(next_known_term.into_iter().chain(term_in_newest_log).min());
        log.push(term.unwrap_or(1).clamp(log.last().copied().unwrap_or(1), TERM_MAX));
    }
    // Log Matching: logs that have the same term at an index agree before it. Copy the longest such prefix.
    let last_match =
        |other_log: &Vec<u32>| log.iter().zip(other_log).rposition(|(term, other_term)| term == other_term);
    if let Some((prefix_end, other_log)) =
        other_logs.iter().filter_map(|other_log| Some((last_match(other_log)?, other_log))).max()
    {
        log[..prefix_end].copy_from_slice(&other_log[..prefix_end]);
    }
    log
}

/// The log of each node. A node whose log is unknown gets the most up-to-date one.
fn logs(replay: &Replay, ids: &[ReplicaId]) -> BTreeMap<ReplicaId, Vec<u32>> {
    let inferred_node = |id: &ReplicaId| &replay.minds()[id.index()];
    let skipped_entries =
        ids.iter().filter_map(|id| inferred_node(id).last).max().unwrap_or(0).saturating_sub(ENTRIES_MAX);
    let mut ids = ids.to_vec();
    // The most up-to-date log comes first: by its last known term, and then by its last index.
    ids.sort_by_key(|id| std::cmp::Reverse((inferred_node(id).log.values().next_back(), inferred_node(id).last)));
    let mut logs: Vec<Vec<u32>> = Vec::new();
    for id in &ids {
        let assumed_log = logs.first().filter(|_| !replay.knows_log(*id)).cloned();
        logs.push(assumed_log.unwrap_or_else(|| complete_log(inferred_node(id), skipped_entries, &logs)));
    }
    ids.into_iter().zip(logs).collect()
}

/// A run with the voters of the current moment, in their current state. Nodes that have [stopped
/// logging](Replay::is_silent) are down.
pub(crate) fn simulate(replay: &Replay) -> Result<Session, InputError> {
    let ids: Vec<ReplicaId> = voters(replay).iter().collect();
    let leadership = replay.leadership();
    let row = |(id, log): (ReplicaId, Vec<u32>)| {
        let inferred_node = &replay.minds()[id.index()];
        let won_election = leadership.filter(|election| election.leader == Some(id));
        let term = inferred_node.term.max(won_election.and_then(|election| election.term)).unwrap_or(0);
        let vote = inferred_node.voted.filter(|&(vote_term, _)| vote_term == term && term > 0);
        let voted_row = vote.and_then(|(_, candidate)| ids.iter().position(|&id| id == candidate));
        let mut row = Row::default();
        let term = term.min(TERM_MAX).max(log.last().copied().unwrap_or(0));
        // A leader's unknown term is left blank. It then gets the lowest one in which it can have been elected.
        row.set(Column::Term, if term == 0 && won_election.is_some() { String::new() } else { term.to_string() });
        row.set(Column::Log, log.iter().map(u32::to_string).collect::<Vec<_>>().join(" "));
        row.set(Column::Vote, voted_row.map(|index| (index + 1).to_string()).unwrap_or_default());
        row.role = match won_election {
            _ if inferred_node.is_down || replay.is_silent(id) => Role::Crashed,
            Some(_) => Role::Leader,
            None => Role::Follower,
        };
        row
    };
    let mut table = Table::empty(&Run::newcomer());
    table.rows = logs(replay, &ids).into_iter().map(row).collect();
    // The simulator numbers its nodes from 1, and does not accept a number as a name. So a first node called `1` needs
    // no name, and one called `7` becomes `#7`.
    let name = |(id, number): (&ReplicaId, u8)| match replay.trace.names[id.index()].as_str() {
        name if name == number.to_string() => String::new(),
        name if name.bytes().all(|byte| byte.is_ascii_digit()) => format!("#{name}"),
        name => name.trim().to_owned(),
    };
    let mut evaluation = evaluate(&table);
    if !evaluation.findings.is_empty() {
        // The known state does not support this leader, so it starts as a follower.
        table.rows.iter_mut().filter(|row| row.role == Role::Leader).for_each(|row| row.role = Role::Follower);
        evaluation = evaluate(&table);
    }
    let run = evaluation.run.ok_or_else(|| {
        let reason =
            evaluation.findings.first().map(|first_finding| finding(&first_finding.problem, Family::PAPER).plain(&[]));
        InputError::new(Code::Contradiction, "starts", reason.unwrap_or_default())
    })?;
    let mut named_run = run.clone();
    named_run.names = ids.iter().zip(1..).map(name).collect();
    // The names in a log need not be valid node names.
    Session::from_run(named_run).or_else(|_| Session::from_run(run))
}
