//! Builds the run that starts in the state that the user has described in a [state table](Table).
//!
//! Logs, terms and votes become the nodes' initial disks. Faults, timeouts and roles are then set by commands at the
//! start of the run. A KRaft leader cannot be set, so it is elected.

use super::finding::{Cell, Finding, Problem};
use super::invariants::{check, check_logs_and_roles};
use super::parse::{NO_VOTE, Node, State, last_term, parse};
use super::table::{Column, Role, Row, Table};
use crate::order::Order;
use crate::raft::{Family, StateEdit};
use crate::scenario::{Code, InputError, Run, Start};
use crate::session::Session;
use crate::sim::{Command, Groups, LinkConditions};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// The problems of the table, each with its cell.
    pub findings: Vec<Finding>,
    /// Present whenever the simulator can represent the state, even if Raft cannot reach it.
    pub run: Option<Run>,
    /// The values that empty cells take. Empty if the table cannot be parsed.
    pub defaults: Vec<Row>,
}

/// Parses and checks a table, and builds its run if that is possible.
#[must_use]
pub fn evaluate(table: &Table) -> Outcome {
    let state = match parse(table) {
        Ok(state) => state,
        Err(findings) => return Outcome { findings, ..Outcome::default() },
    };
    let mut findings = if table.has_fixed_voters() { check(&state) } else { check_logs_and_roles(&state) };
    let run = build(table, &state);
    if findings.is_empty() {
        findings.extend(run.as_ref().err().cloned());
    }
    Outcome { findings, run: run.ok(), defaults: state.nodes.iter().map(|node| default_row(&state, node)).collect() }
}

fn default_row(state: &State, node: &Node) -> Row {
    let mut row = Row::default();
    row.set(Column::Term, node.term.to_string());
    row.set(Column::Vote, node.vote.map_or_else(|| NO_VOTE.to_owned(), |id| id.to_string()));
    row.set(Column::Commit, "0");
    row.set(Column::Side, "1");
    if let Some((next_index, match_index)) = next_and_match_index(state, node) {
        row.set(Column::Next, next_index.to_string());
        row.set(Column::Match, match_index.to_string());
    }
    row
}

/// The leader's nextIndex and matchIndex for a follower. An empty nextIndex follows the typed matchIndex, or else the
/// leader's last entry. matchIndex is always kept below nextIndex.
fn next_and_match_index(state: &State, node: &Node) -> Option<(u32, u32)> {
    let leader = state.leader().filter(|leader| leader.id != node.id && node.role != Role::Spare)?;
    let next_index =
        node.next_index.or(node.match_index.map(|index| index + 1)).or(u32::try_from(leader.log.len() + 1).ok())?;
    Some((next_index, node.match_index.unwrap_or(0).min(next_index - 1)))
}

/// One name per row, or an empty list if no row has a name.
pub(super) fn node_names(table: &Table) -> Vec<String> {
    let names: Vec<_> = table.rows.iter().map(|row| row.get(Column::Name).trim().to_owned()).collect();
    if names.iter().all(String::is_empty) { Vec::new() } else { names }
}

/// A run with the table's settings, names and disks, but no commands yet.
fn initial_run(table: &Table, state: &State) -> Run {
    let mut run = table.settings();
    let is_raft = run.protocol.family() == Family::Classic;
    let initial_disk = |node: &Node| {
        let (epoch, voted) = match state.leader() {
            // KRaft elects its leader, so the nodes start in the epoch before, if the logs allow that.
            Some(leader) if !is_raft && node.term == leader.term => {
                ((node.term - 1).max(last_term(&leader.log)).max(last_term(&node.log)), None)
            }
            _ => (node.term, node.vote),
        };
        Start {
            log: node.log.clone(),
            epoch,
            voted,
            leader: None,
            high_watermark: (node.commit_index > 0).then_some(node.commit_index as u64),
        }
    };
    run.replicas = u8::try_from(state.nodes.len()).unwrap_or(u8::MAX);
    run.starts = state.nodes.iter().map(initial_disk).collect();
    run.names = node_names(table);
    run.protocol.set_non_voters(state.nodes_where(|node| node.role == Role::Spare));
    run.at_start(run.seed)
}

/// The commands that set up the table's link delays, blocked links, partition and crashes.
pub(super) fn fault_commands(state: &State, default_conditions: LinkConditions) -> Vec<Command> {
    let link_commands = state.links.iter().map(|&(from, to, ref latency)| match latency {
        Some(range_us) => Command::SetLink {
            link: Some((from, to)),
            conditions: LinkConditions {
                latency_min_us: *range_us.start(),
                latency_max_us: *range_us.end(),
                ..default_conditions
            },
        },
        None => Command::SetCut { from, to, is_cut: true },
    });
    // The sides of the partition become groups 0, 1 and so on. If the last group is 0, there is no partition.
    let sides: std::collections::BTreeSet<_> = state.nodes.iter().map(|node| node.partition_side).collect();
    let mut groups = Groups::default();
    for (group, side) in (0..).zip(sides) {
        state.nodes_where(|node| node.partition_side == side).iter().for_each(|id| groups.put(id, group));
    }
    let crashes = state
        .nodes_where(|node| node.role == Role::Crashed)
        .iter()
        .map(|replica| Command::Crash { replica, keep_unflushed: true });
    link_commands.chain((groups.last() > 0).then_some(Command::Partition { groups })).chain(crashes).collect()
}

/// The commands that make Raft's leaders and candidates, and set nextIndex and matchIndex.
fn role_commands(state: &State) -> Vec<Command> {
    // Leaders come first, and the newest first among them. Otherwise the safety checks would compare a stale leader
    // with a later commit that they had already seen.
    let mut nodes: Vec<&Node> = state.nodes.iter().collect();
    nodes.order_by_key(|node| std::cmp::Reverse((node.role == Role::Leader, node.term)));
    let role_edits = nodes.into_iter().filter_map(|node| match node.role {
        Role::Leader => Some((node.id, StateEdit::Leader)),
        Role::Candidate => Some((node.id, StateEdit::Candidate)),
        _ => None,
    });
    let progress_edits =
        state.nodes.iter().filter(|node| node.next_index.or(node.match_index).is_some()).filter_map(|node| {
            let (next_index, match_index) = next_and_match_index(state, node)?;
            Some((state.leader()?.id, StateEdit::Progress { follower: node.id, next_index, match_index }))
        });
    role_edits.chain(progress_edits).map(|(replica, edit)| Command::Edit { replica, edit }).collect()
}

fn apply(session: &mut Session, commands: impl IntoIterator<Item = Command>) -> Result<(), Finding> {
    let result = commands.into_iter().try_for_each(|command| session.act_without_undo(command));
    result
        .map_err(|error| Problem::Invalid(InputError::new(Code::CannotBeDone, "rows", error.to_string())).at(Cell::All))
}

fn build(table: &Table, state: &State) -> Result<Run, Finding> {
    let run = initial_run(table, state);
    let (link_conditions, is_raft) = (run.links, run.protocol.family() == Family::Classic);
    let mut session = Session::from_run(run).map_err(|error| {
        let row_with_bad_name = (0..table.rows.len()).find(|row| error.path == format!("names[{row}]"));
        Problem::Invalid(error).at(row_with_bad_name.map_or(Cell::All, |row| Cell::Text(row, Column::Name)))
    })?;
    // If logs conflict, their entries get distinct values, so that the user can tell them apart.
    let has_conflicting_log = |node: &Node| {
        state.nodes.iter().any(|other| node.common_prefix_length(other) < node.log.len().min(other.log.len()))
    };
    apply(&mut session, state.nodes.iter().any(has_conflicting_log).then_some(Command::NumberEntries))?;
    apply(&mut session, fault_commands(state, link_conditions))?;
    // KRaft's leader gets two attempts: if another node knows a later epoch, the first only learns that epoch.
    if !is_raft
        && let Some(leader) = state.leader()
        && !session.elect(leader.id)
        && !session.elect(leader.id)
    {
        return Err(Problem::NotElected.at(Cell::Role(leader.id.index())));
    }
    let nodes_with_timer =
        state.nodes.iter().filter(|node| node.role != Role::Leader && session.sim().campaign(node.id).is_some());
    let timeout_commands: Vec<_> = nodes_with_timer
        .filter_map(|node| Some(Command::SetTimeout { replica: node.id, after_us: node.timeout_us? }))
        .collect();
    apply(&mut session, timeout_commands)?;
    if is_raft {
        apply(&mut session, role_commands(state))?;
    }
    Ok(session.run())
}
