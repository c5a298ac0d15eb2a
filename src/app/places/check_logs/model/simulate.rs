//! Starts a simulation from a moment of an imported log, so that the user can try out what could happen next.
//!
//! [`Replay::minds`] has each node's state, as far as it can be inferred from the log. That is written into a [`Table`]
//! of the state editor, which validates it and builds the run. Entries and votes that the log does not show are filled in
//! consistently.
//!
//! The run is saved and can be shared, so it contains no text from the log. The nodes' real names are only in a
//! [`Remark`], which stays in the page's memory.

use crate::app::common::view::options::RunOption;
use crate::app::places::check_logs::view::replay::{joined_nodes, role_and_term, voters, words};
use crate::label;
use crate::order::Order;
use crate::raft::{Family, ReplicaId, RoleKind};
use crate::report::logs::names::{node_name, trace_family};
use crate::report::state_table::problems::finding;
use crate::scenario::{Code, InputError, Run};
use crate::session::Session;
use crate::setup::{Column, Outcome, Role, Row, Table, evaluate};
use crate::trace::{Event, EventKind, Format, InferredNode, Kind, Note, Replay, Trace};
use std::collections::BTreeMap;

/// Only this many entries at the end of the longest log are simulated; they are renumbered from 1.
const ENTRIES_MAX: u64 = 100;
/// Higher terms are lowered to this one, which leaves room below the limit for scenarios.
const TERM_MAX: u32 = 999_000_000;

/// A run that starts at a moment of a log.
#[derive(Debug)]
pub struct Simulation {
    pub session: Session,
    pub remarks: Vec<Remark>,
}

/// What the page keeps in memory about the run that was last started from a log.
#[derive(Clone, Debug)]
pub struct SimulatedLog {
    /// Identifies that run among those that the page has opened.
    pub generation: (u64, bool),
    pub remarks: Vec<Remark>,
}

/// A way in which the run differs from the replay. Each `String` is a node's name in the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remark {
    /// The nodes in the order of their numbers in the run.
    Names(Vec<String>),
    OmittedNodes(Vec<String>),
    LostLeader(String),
    AssumedOutage,
    AssumedDown(Vec<String>),
    /// The leader's term in the run. The `&str` is the protocol's word for it.
    OtherTerm(&'static str, u32),
    LostCommit,
    /// The log's index of the run's first entry.
    Renumbered(u64),
    AssumedLogs,
}

impl Remark {
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            Self::Names(names) => {
                let pairs: Vec<_> = names.iter().zip(1..).map(|(name, number)| format!("{number} = {name}")).collect();
                label!("trace-simulated-names", names = pairs.join(", "))
            }
            Self::OmittedNodes(names) => label!("trace-simulated-omitted", nodes = names.join(", ")),
            Self::LostLeader(name) => label!("trace-simulated-no-leader", node = name.as_str()),
            Self::AssumedOutage => label!("trace-simulated-assumed-outage"),
            Self::AssumedDown(names) => label!("trace-simulated-assumed-down", nodes = names.join(", ")),
            Self::OtherTerm(word, term) => label!("trace-simulated-term", word = *word, term = *term),
            Self::LostCommit => label!("trace-simulated-no-commit"),
            Self::Renumbered(index) => label!("trace-simulated-renumbered", index = index.to_string()),
            Self::AssumedLogs => label!("trace-simulated-assumed"),
        }
    }
}

/// The protocol of the logged system. PreVote is on if the log shows one, and in Kafka unless a candidate does without.
fn settings(trace: &Trace) -> Run {
    let has_role = |role| trace.events.iter().any(|event| event.now.role == Some(role));
    let is_pre_vote = |event: &Event| match &event.what {
        EventKind::Send(message) | EventKind::Receive(message) => message.kind == Kind::PreVote,
        event_kind => matches!(event_kind, EventKind::Note(Note::PreVoteTally(_))),
    };
    let shows_pre_vote = has_role(RoleKind::Prospective) || trace.events.iter().any(is_pre_vote);
    // The leaders of all known systems begin with an entry of their own, and step down without a quorum.
    let is_used = |option| match option {
        RunOption::PreVote => shows_pre_vote || trace.format == Format::Kafka && !has_role(RoleKind::Candidate),
        RunOption::CheckQuorum | RunOption::NoOp => trace.format.is_known_system(),
        RunOption::LocalReads => false,
    };
    let family = trace_family(trace);
    RunOption::all_of(family).iter().fold(Run::newcomer().under(family), |run, &option| {
        if option.is_on(&run.protocol) == is_used(option) { run } else { option.toggled_in(&run) }
    })
}

/// The highest index that a node is known to have committed. It may have committed more since it logged that.
fn commit_index(replay: &Replay, id: ReplicaId) -> Option<u64> {
    replay.minds()[id.index()].commit
}

/// The last index of a node's log, which is at least its commit index.
fn last_index(replay: &Replay, id: ReplicaId) -> u64 {
    replay.minds()[id.index()].last.max(commit_index(replay, id)).unwrap_or(0)
}

/// The terms of a node's entries, from after the `skipped_entries` up to its `last_index`. The result satisfies Log
/// Matching with all `other_logs`, of which the first is the most up-to-date.
fn complete_log(
    inferred_node: &InferredNode,
    skipped_entries: u64,
    last_index: u64,
    other_logs: &[Vec<u32>],
) -> Vec<u32> {
    let mut log: Vec<u32> = Vec::new();
    for index in skipped_entries + 1..=last_index {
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

/// The log of each node. A node whose log is unknown gets the most up-to-date one, if that has its committed entries.
fn logs(replay: &Replay, ids: &[ReplicaId], skipped_entries: u64) -> BTreeMap<ReplicaId, Vec<u32>> {
    let inferred_node = |id: ReplicaId| &replay.minds()[id.index()];
    let mut ids = ids.to_vec();
    // The most up-to-date log comes first: by its last known term, and then by its last index.
    ids.order_by_key(|&id| std::cmp::Reverse((inferred_node(id).log.values().next_back(), last_index(replay, id))));
    let mut logs: Vec<Vec<u32>> = Vec::new();
    for &id in &ids {
        let has_committed = |log: &Vec<u32>| Some(skipped_entries + log.len() as u64) >= commit_index(replay, id);
        logs.push(match logs.first() {
            Some(newest_log) if !replay.knows_log(id) && has_committed(newest_log) => newest_log.clone(),
            _ => complete_log(inferred_node(id), skipped_entries, last_index(replay, id), &logs),
        });
    }
    ids.into_iter().zip(logs).collect()
}

/// The state in which a node starts.
struct Node {
    id: ReplicaId,
    role: Role,
    term: u32,
    /// Whether the node may be in a later term, because the replay shows none.
    is_term_open: bool,
    vote: Option<ReplicaId>,
    log: Vec<u32>,
    commit_index: u64,
}

/// The voters in their current state. Nodes that have [stopped logging](Replay::is_silent) are down.
fn nodes(replay: &Replay, ids: &[ReplicaId], skipped_entries: u64) -> Vec<Node> {
    let node = |(id, log): (ReplicaId, Vec<u32>)| {
        let (inferred_node, (role, shown_term)) = (&replay.minds()[id.index()], role_and_term(replay, id));
        let logged_term = inferred_node.term.max(shown_term).unwrap_or(0);
        let term = logged_term.min(TERM_MAX).max(log.last().copied().unwrap_or(0));
        let vote = inferred_node.voted.filter(|&(vote_term, _)| vote_term == term && term > 0);
        let role = match role {
            _ if inferred_node.is_down || replay.is_silent(id) => Role::Crashed,
            Some(RoleKind::Leader) => Role::Leader,
            _ => Role::Follower,
        };
        let commit_index = commit_index(replay, id).unwrap_or(0).saturating_sub(skipped_entries);
        let vote = if role == Role::Leader { Some(id) } else { vote.map(|(_, candidate)| candidate) };
        Node { id, role, term, is_term_open: shown_term.is_none(), vote, log, commit_index }
    };
    let mut nodes: Vec<Node> = logs(replay, ids, skipped_entries).into_iter().map(node).collect();
    if let Some(leader_row) = ids.iter().position(|&id| Some(id) == leader(replay)) {
        assume_election(&mut nodes, leader_row);
        // Most systems log a commit index only at a start. A leader has every entry that any node has committed.
        if !replay.shows_replication() {
            let highest_commit = nodes.iter().map(|node| node.commit_index).max().unwrap_or(0);
            nodes[leader_row].commit_index = highest_commit.min(nodes[leader_row].log.len() as u64);
        }
    }
    nodes
}

fn leader(replay: &Replay) -> Option<ReplicaId> {
    replay.leadership()?.leader
}

/// Adds the terms and votes that a leader needed. Most systems do not log the votes that a node grants.
fn assume_election(nodes: &mut [Node], leader_row: usize) {
    if nodes[leader_row].is_term_open {
        // The lowest term in which it can have been elected, and still be in office.
        let term_after = |node: &Node| node.term + u32::from(node.id != nodes[leader_row].id);
        nodes[leader_row].term = nodes.iter().map(term_after).max().unwrap_or(0).max(1);
    }
    let (leader, term) = (nodes[leader_row].id, nodes[leader_row].term);
    for node in nodes.iter_mut().filter(|node| node.is_term_open && node.role == Role::Follower && node.term < term) {
        (node.term, node.vote) = (term, None);
    }
    let may_have_voted = |node: &Node| node.term > term || node.term == term && node.vote.is_none_or(|id| id == leader);
    let missing_votes = (nodes.len() / 2 + 1).saturating_sub(nodes.iter().filter(|node| may_have_voted(node)).count());
    let mut lagging_nodes: Vec<_> = nodes.iter_mut().filter(|node| node.term < term).collect();
    // A running node is a more likely voter than one that is down, and so is one whose log is less up-to-date.
    lagging_nodes.order_by_key(|node| (node.role == Role::Crashed, node.log.last().copied(), node.log.len()));
    for node in lagging_nodes.into_iter().take(missing_votes) {
        (node.term, node.vote) = (term, Some(leader));
    }
}

/// Which parts of the state a table includes. The log may show too little for them to be consistent with the rest.
#[derive(Clone, Copy)]
struct Parts {
    has_leaders: bool,
    has_commits: bool,
}

fn table(settings: &Run, nodes: &[Node], parts: Parts) -> Table {
    let row = |node: &Node| {
        let voted_row = nodes.iter().position(|candidate| Some(candidate.id) == node.vote);
        let mut row = Row::default();
        row.set(Column::Term, node.term.to_string());
        row.set(Column::Log, node.log.iter().map(u32::to_string).collect::<Vec<_>>().join(" "));
        row.set(Column::Vote, voted_row.map(|index| (index + 1).to_string()).unwrap_or_default());
        if parts.has_commits {
            row.set(Column::Commit, node.commit_index.to_string());
        }
        row.role = if node.role == Role::Leader && !parts.has_leaders { Role::Follower } else { node.role };
        row
    };
    let mut table = Table::empty(settings);
    table.rows = nodes.iter().map(row).collect();
    table
}

/// The run with the most parts of the state that Raft can reach. After a violation, the state is taken as it is.
fn build_run(replay: &Replay, nodes: &[Node]) -> Result<Run, InputError> {
    let settings = settings(&replay.trace);
    let outcomes = [(true, true), (true, false), (false, true), (false, false)]
        .map(|(has_leaders, has_commits)| evaluate(&table(&settings, nodes, Parts { has_leaders, has_commits })));
    let follows_violation = replay.faults.iter().any(|fault| fault.event < replay.position());
    let problem_count = |outcome: &Outcome| if follows_violation { 0 } else { outcome.findings.len() };
    let runs = outcomes.iter().filter_map(|outcome| Some((outcome.run.as_ref()?, problem_count(outcome))));
    runs.min_by_key(|&(_, problem_count)| problem_count).map(|(run, _)| run.clone()).ok_or_else(|| {
        let first_finding = outcomes.iter().rev().find_map(|outcome| outcome.findings.first());
        let reason = first_finding.map(|first_finding| finding(&first_finding.problem, Family::Classic).plain(&[]));
        InputError::new(Code::Contradiction, "starts", reason.unwrap_or_default())
    })
}

/// Compares the start of the run with the replay.
fn remarks(replay: &Replay, nodes: &[Node], skipped_entries: u64, session: &Session) -> Vec<Remark> {
    let name = |id| node_name(&replay.trace, id);
    let is_numbered_alike =
        nodes.iter().zip(1..).all(|(node, number)| replay.trace.names[node.id.index()] == format!("{number}"));
    let omitted_nodes: Vec<_> =
        joined_nodes(replay).map(|(id, _)| id).filter(|&id| nodes.iter().all(|node| node.id != id)).map(name).collect();
    let silent_nodes: Vec<_> = nodes.iter().map(|node| node.id).filter(|&id| replay.is_silent(id)).map(name).collect();
    let leader_remark = replay.leadership().and_then(|election| {
        let leader = election.leader?;
        let row = nodes.iter().position(|node| node.id == leader);
        let status = session.sim().ids().find(|id| Some(id.index()) == row).and_then(|id| session.sim().status(id));
        match status.filter(|status| status.role == RoleKind::Leader) {
            None => Some(Remark::LostLeader(name(leader))),
            Some(status) => {
                (election.term != Some(status.epoch)).then_some(Remark::OtherTerm(words(replay).epoch, status.epoch))
            }
        }
    });
    let mut starts = nodes.iter().zip(&session.base().starts);
    let has_lost_commit = starts.any(|(node, start)| start.high_watermark.unwrap_or(0) < node.commit_index);
    let is_assumed = |node: &Node| {
        let known_terms = replay.minds()[node.id.index()].log.range(skipped_entries + 1..);
        !replay.knows_log(node.id) || known_terms.count() < node.log.len()
    };
    let remarks = [
        (!is_numbered_alike).then(|| Remark::Names(nodes.iter().map(|node| name(node.id)).collect())),
        (!omitted_nodes.is_empty()).then_some(Remark::OmittedNodes(omitted_nodes)),
        leader_remark,
        replay.assumes_outage().then_some(Remark::AssumedOutage),
        (!silent_nodes.is_empty()).then_some(Remark::AssumedDown(silent_nodes)),
        has_lost_commit.then_some(Remark::LostCommit),
        (skipped_entries > 0).then_some(Remark::Renumbered(skipped_entries + 1)),
        nodes.iter().any(is_assumed).then_some(Remark::AssumedLogs),
    ];
    remarks.into_iter().flatten().collect()
}

/// A run with the voters of the current moment, in their current state.
pub(crate) fn simulate(replay: &Replay) -> Result<Simulation, InputError> {
    let ids: Vec<ReplicaId> = voters(replay).iter().collect();
    let skipped_entries = ids.iter().map(|&id| last_index(replay, id)).max().unwrap_or(0).saturating_sub(ENTRIES_MAX);
    let nodes = nodes(replay, &ids, skipped_entries);
    let session = Session::from_run(build_run(replay, &nodes)?)?;
    Ok(Simulation { remarks: remarks(replay, &nodes, skipped_entries, &session), session })
}
