//! Parses the text cells of a [state table](Table), the user's description of a cluster, into a [`State`].
//!
//! Users often type only the logs. Empty terms and votes therefore get values that are consistent with the rest.

use super::finding::{Cell, Finding, Problem};
use super::log_cell::{GAP, entry_words};
use super::table::{Column, Role, Table};
use crate::order::Order;
use crate::raft::{ReplicaId, ReplicaSet, Voters};
use crate::scenario::number::parse_decimal;
use std::ops::RangeInclusive;

pub const ENTRIES_MAX: usize = 10_000;
const TERM_MAX: u32 = 999_999_999;
const INDEX_MAX: u32 = 1_000_000;
const TIME_US_MAX: u32 = 600_000_000;
pub(super) const NO_VOTE: &str = "-";
/// In place of a delay, this blocks the link.
pub(super) const BLOCKED: &str = "x";

/// A parsed row. A value is explicit if the user has specified it, instead of leaving it to the default.
#[derive(Clone, Debug)]
pub(super) struct Node {
    pub id: ReplicaId,
    pub role: Role,
    pub has_explicit_role: bool,
    /// The term of each entry.
    pub log: Vec<u32>,
    pub term: u32,
    pub has_explicit_term: bool,
    pub vote: Option<ReplicaId>,
    pub has_explicit_vote: bool,
    pub commit_index: usize,
    pub has_explicit_commit: bool,
    pub next_index: Option<u32>,
    pub match_index: Option<u32>,
    pub timeout_us: Option<u32>,
    /// Counted from 1.
    pub partition_side: u32,
}

/// The last term and the length, which order logs by how up-to-date they are.
pub(super) fn log_recency(log: &[u32]) -> (u32, usize) {
    (last_term(log), log.len())
}

pub(super) fn last_term(log: &[u32]) -> u32 {
    log.last().copied().unwrap_or(0)
}

impl Node {
    /// The entries from earlier terms.
    pub fn entries_before(&self, term: u32) -> &[u32] {
        &self.log[..self.log.partition_point(|&entry_term| entry_term < term)]
    }

    pub fn common_prefix_length(&self, other: &Self) -> usize {
        self.log.iter().zip(&other.log).take_while(|(our_term, their_term)| our_term == their_term).count()
    }

    /// Whether this node's log allowed it to vote for the leader of `term`. `witness` is that leader or has one of its
    /// entries, so its entries from before `term` are the log with which the leader was elected. A node in a later term
    /// always qualifies, because it may have received its log afterwards.
    pub fn could_elect(&self, witness: &Self, term: u32) -> bool {
        self.term > term || log_recency(self.entries_before(term)) <= log_recency(witness.entries_before(term))
    }

    pub const fn cell(&self, column: Column) -> Cell {
        Cell::Text(self.id.index(), column)
    }
}

#[derive(Clone)]
pub(super) struct State {
    pub nodes: Vec<Node>,
    /// The links that have a typed delay: the sender, the receiver, and the latency in microseconds (`None` if
    /// blocked).
    pub links: Vec<(ReplicaId, ReplicaId, Option<RangeInclusive<u32>>)>,
}

impl State {
    pub fn nodes_where(&self, predicate: impl Fn(&Node) -> bool) -> ReplicaSet {
        self.nodes.iter().filter(|node| predicate(node)).map(|node| node.id).collect()
    }

    pub fn is_majority(&self, predicate: impl Fn(&Node) -> bool) -> bool {
        Voters::new(self.nodes_where(|node| node.role != Role::Spare)).is_majority(self.nodes_where(predicate))
    }

    /// The leader with the highest term, to which nextIndex and matchIndex belong.
    pub fn leader(&self) -> Option<&Node> {
        self.nodes.iter().filter(|node| node.role == Role::Leader).max_by_key(|node| node.term)
    }

    /// Sets the empty terms to the highest term in the table, or to the next one if the logs require another election.
    fn fill_terms(&mut self) {
        let most_up_to_date_node =
            self.nodes.iter().max_by_key(|node| log_recency(&node.log)).expect("a table has rows");
        let highest_log_term = last_term(&most_up_to_date_node.log);
        // A leader that lacks the newest log cannot have led that log's last term, and nobody leads term 0.
        let is_new_leader = |node: &Node| {
            node.role == Role::Leader
                && !node.has_explicit_term
                && (highest_log_term == 0 || node.log != most_up_to_date_node.log)
        };
        let needs_election = self.nodes.iter().any(is_new_leader)
            || !self.is_majority(|node| node.could_elect(most_up_to_date_node, highest_log_term));
        // Empty terms are still 0. A candidate is one term ahead of the others, here and below.
        let highest_typed_term = self
            .nodes
            .iter()
            .map(|node| node.term.saturating_sub(u32::from(node.role == Role::Candidate)))
            .max()
            .unwrap_or(0);
        let leader_term = self.leader().filter(|node| node.has_explicit_term).map(|node| node.term);
        // Move on by one term for that election, unless the user has put the leader in the last term of the logs.
        let term = highest_typed_term
            .max(highest_log_term + u32::from(needs_election && leader_term != Some(highest_log_term)));
        for node in self.nodes.iter_mut().filter(|node| !node.has_explicit_term) {
            node.term = term + u32::from(node.role == Role::Candidate);
        }
        // A node that has voted is at least in its candidate's term.
        for index in 0..self.nodes.len() {
            if let Node { has_explicit_term: false, vote: Some(candidate), term, .. } = self.nodes[index] {
                self.nodes[index].term = term.max(self.nodes[candidate.index()].term).max(1);
            }
        }
    }

    /// Fills in the votes that elected each leader, so that no other node can win the same term.
    fn fill_votes(&mut self) {
        for node in self
            .nodes
            .iter_mut()
            .filter(|node| !node.has_explicit_vote && matches!(node.role, Role::Leader | Role::Candidate))
        {
            node.vote = Some(node.id);
        }
        // A term with entries had a leader, even if no row has that role. Its votes matter if a rival can still run.
        let is_contested =
            |term| self.nodes.iter().any(|node| node.term < term || node.term == term && node.role == Role::Candidate);
        let may_have_led = |node: &Node| {
            node.term > 0
                && last_term(&node.log) == node.term
                && node.vote.is_none_or(|vote| vote == node.id)
                && is_contested(node.term)
        };
        // This excludes an explicit "no vote", and a candidate's own vote that was filled in above.
        let is_vote_typed_or_empty = |node: &Node| node.has_explicit_vote == node.vote.is_some();
        let may_have_won = |node: &&Node| {
            node.role == Role::Leader || node.role != Role::Spare && may_have_led(node) && is_vote_typed_or_empty(node)
        };
        let mut winners: Vec<Node> = self.nodes.iter().filter(may_have_won).cloned().collect();
        // Keep the likeliest winner of each term: a declared leader, or else the node with the longest log.
        winners.order_by_key(|node| {
            std::cmp::Reverse((node.term, node.role == Role::Leader, node.log.len(), node.vote.is_some()))
        });
        winners.dedup_by_key(|node| node.term);
        for winner in winners {
            for node in self.nodes.iter_mut().filter(|node| !node.has_explicit_vote && node.role != Role::Spare) {
                if node.term == winner.term && node.could_elect(&winner, winner.term) {
                    node.vote.get_or_insert(winner.id);
                }
            }
        }
    }
}

fn parse_number(text: &str, min: u32, max: u32) -> Result<u32, Problem> {
    parse_decimal("", text, 1).ok().filter(|number| (min..=max).contains(number)).ok_or_else(|| Problem::NotANumber {
        text: text.to_owned(),
        min,
        max,
    })
}

fn parse_time_us(text: &str) -> Option<u32> {
    parse_decimal("", text.trim_end_matches("ms"), 1_000).ok().filter(|&us| us <= TIME_US_MAX)
}

pub(super) fn parse_log(text: &str) -> Result<Vec<u32>, Problem> {
    let (words, mut log) = (entry_words(text), Vec::new());
    if words.len() > ENTRIES_MAX {
        return Err(Problem::TooManyEntries(ENTRIES_MAX));
    }
    // Text that is not a term is reported first, because it may be the cause of an apparent violation.
    let terms = words.iter().map(|word| (word != GAP).then(|| parse_number(word, 1, TERM_MAX)).transpose());
    for (index, term) in (1..).zip(terms.collect::<Result<Vec<_>, _>>()?) {
        let (term, previous_term) = (term.ok_or(Problem::Gap { index })?, last_term(&log));
        if term < previous_term {
            return Err(Problem::TermDecreases { index, term, previous: previous_term });
        }
        log.push(term);
    }
    Ok(log)
}

/// Parses a node's name, its number (`3` or `S3`), or an explicit "no vote", such as `-` or `null`.
fn parse_vote(table: &Table, text: &str) -> Result<Option<ReplicaId>, Problem> {
    let named_row = (0..).zip(&table.rows).find(|(_, row)| row.get(Column::Name).trim().eq_ignore_ascii_case(text));
    let node_number = parse_decimal("", text.trim_start_matches(['s', 'S']), 1).ok();
    match named_row.or_else(|| (0..).zip(&table.rows).find(|(id, _)| Some(u32::from(*id) + 1) == node_number)) {
        Some((id, _)) => Ok(Some(ReplicaId(id))),
        None if text == "null" || entry_words(text).is_empty() => Ok(None),
        None => Err(Problem::UnknownNode(text.to_owned())),
    }
}

/// Parses a latency in milliseconds, such as `10` or `10-20`, into microseconds. `None` for a blocked link.
fn parse_delay(text: &str) -> Result<Option<RangeInclusive<u32>>, Problem> {
    if text.eq_ignore_ascii_case(BLOCKED) {
        return Ok(None);
    }
    let (min, max) = text.split_once(['-', '–']).unwrap_or((text, text));
    match (parse_time_us(min), parse_time_us(max)) {
        // The simulator requires a maximum latency of at least 100 µs.
        (Some(min), Some(max)) if min <= max && max >= 100 => Ok(Some(min..=max)),
        _ => Err(Problem::NotADelay(text.to_owned())),
    }
}

struct Parser<'a> {
    table: &'a Table,
    findings: Vec<Finding>,
}

impl Parser<'_> {
    /// `None` if the cell is empty or invalid.
    fn cell<T>(&mut self, id: ReplicaId, column: Column, parse: impl Fn(&str) -> Result<T, Problem>) -> Option<T> {
        let text = Some(self.table.rows[id.index()].get(column).trim()).filter(|text| !text.is_empty())?;
        parse(text).map_err(|problem| self.findings.push(problem.at(Cell::Text(id.index(), column)))).ok()
    }

    fn parse_row(&mut self, id: ReplicaId) -> Node {
        let table = self.table;
        let role = table.rows[id.index()].role;
        let lowest_term = u32::from(matches!(role, Role::Leader | Role::Candidate));
        let term = self.cell(id, Column::Term, |text| parse_number(text, lowest_term, TERM_MAX));
        let vote = self.cell(id, Column::Vote, |text| parse_vote(table, text));
        let commit_index = self.cell(id, Column::Commit, |text| parse_number(text, 0, INDEX_MAX));
        Node {
            id,
            role,
            has_explicit_role: table.rows[id.index()].chosen_role().is_some(),
            log: self.cell(id, Column::Log, parse_log).unwrap_or_default(),
            term: term.unwrap_or(0),
            has_explicit_term: term.is_some(),
            vote: vote.flatten(),
            has_explicit_vote: vote.is_some(),
            commit_index: commit_index.unwrap_or(0) as usize,
            has_explicit_commit: commit_index.is_some(),
            next_index: self.cell(id, Column::Next, |text| parse_number(text, 1, INDEX_MAX)),
            match_index: self.cell(id, Column::Match, |text| parse_number(text, 0, INDEX_MAX)),
            timeout_us: self.cell(id, Column::Timeout, |text| {
                parse_time_us(text).ok_or_else(|| Problem::NotATime(text.to_owned()))
            }),
            // At most one side for each of 25 nodes.
            partition_side: self.cell(id, Column::Side, |text| parse_number(text, 1, 25)).unwrap_or(1),
        }
    }
}

pub(super) fn parse(table: &Table) -> Result<State, Vec<Finding>> {
    let ids = || (0..).map(ReplicaId).take(table.rows.len());
    let mut parser = Parser { table, findings: Vec::new() };
    let mut state = State { nodes: ids().map(|id| parser.parse_row(id)).collect(), links: Vec::new() };
    for (from, to) in ids().flat_map(|from| ids().map(move |to| (from, to))).filter(|(from, to)| from != to) {
        match table.delay(from.index(), to.index()).map(parse_delay) {
            Some(Ok(latency)) => state.links.push((from, to, latency)),
            Some(Err(problem)) => parser.findings.push(problem.at(Cell::Delay(from.index(), to.index()))),
            None => {}
        }
    }
    if !parser.findings.is_empty() {
        return Err(parser.findings);
    }
    state.fill_terms();
    state.fill_votes();
    Ok(state)
}
