//! The statement of a practice problem, as a worksheet prints it: its name, question and instructions, and the given
//! facts as [`Exhibit`]s.

use super::fields::role_name;
use crate::label;
use crate::practice::{Delivery, Kind, Message, NodeState, Problem, Question};
use crate::raft::ReplicaId;

/// A log, or the entries of a request, given by the term of each entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogRow {
    pub label: String,
    /// The number of indexes before the first of `terms`.
    pub offset: u64,
    pub terms: Vec<u32>,
}

/// A figure with given facts: a message and its receiver's state, or the logs of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Exhibit {
    pub title: Option<String>,
    /// Headings, each with variables and their values.
    pub variable_groups: Vec<(String, Vec<(String, String)>)>,
    pub logs: Vec<LogRow>,
}

#[must_use]
pub fn kind_name(kind: Kind) -> String {
    match kind {
        Kind::Vote => "RequestVote".to_owned(),
        Kind::Append => "AppendEntries".to_owned(),
        Kind::Election => label!("practice-election"),
        Kind::Commit => label!("practice-commit"),
        Kind::Bug => label!("practice-bug"),
        Kind::Node => label!("practice-play"),
    }
}

#[must_use]
pub fn kind_question(kind: Kind) -> String {
    match kind {
        Kind::Vote => label!("practice-vote-question"),
        Kind::Append => label!("practice-append-question"),
        Kind::Election => label!("practice-election-question"),
        Kind::Commit => label!("practice-commit-question"),
        Kind::Bug => label!("practice-bug-question"),
        Kind::Node => label!("practice-play-question"),
    }
}

#[must_use]
pub fn instructions(kind: Kind) -> String {
    match kind {
        Kind::Vote => label!("practice-vote-task"),
        Kind::Append => label!("practice-append-task"),
        Kind::Election => label!("practice-election-task"),
        Kind::Commit => label!("practice-commit-task"),
        Kind::Bug => label!("practice-bug-task"),
        Kind::Node => label!("practice-play-task"),
    }
}

fn variable(name: &str, value: impl ToString) -> (String, String) {
    (name.to_owned(), value.to_string())
}

/// The variables of a node that matter for a message.
fn relevant_variables(node: &NodeState, message: &Message) -> Vec<(String, String)> {
    let voted_for = node.voted_for.map_or_else(|| label!("value-none"), |id| id.to_string());
    let vote_or_commit = match message {
        Message::RequestVote { .. } => variable("votedFor", voted_for),
        _ => variable("commitIndex", node.commit_index),
    };
    let mut variables = vec![variable("currentTerm", node.term), vote_or_commit];
    if let Message::Acknowledgement { .. } = message {
        let followers = (0..).map(ReplicaId).zip(&node.match_index).filter(|&(id, _)| id != node.id);
        variables.extend(followers.map(|(id, index)| variable(&format!("matchIndex[{id}]"), index)));
    }
    variables
}

fn log_row(label: String, node: &NodeState) -> LogRow {
    LogRow { label, offset: 0, terms: node.log.clone() }
}

/// The receiver's state and the message.
fn delivery_exhibit(Delivery { from, message, before, .. }: &Delivery) -> Exhibit {
    let (receiver_number, sender_number) = (before.id.0 + 1, from.0 + 1);
    let mut logs = vec![log_row(label!("practice-node", node = receiver_number), before)];
    let message_group = match *message {
        Message::RequestVote { term, last_term, last_index } => (
            label!("practice-request", name = "RequestVote", node = sender_number),
            vec![
                variable("term", term),
                variable("candidateId", sender_number),
                variable("lastLogIndex", last_index),
                variable("lastLogTerm", last_term),
            ],
        ),
        Message::AppendEntries { term, prev_term, prev_index, ref entries, commit } => {
            logs.push(LogRow { label: label!("practice-entries"), offset: prev_index, terms: entries.clone() });
            (
                label!("practice-request", name = "AppendEntries", node = sender_number),
                vec![
                    variable("term", term),
                    variable("prevLogIndex", prev_index),
                    variable("prevLogTerm", prev_term),
                    variable("entries", format!("{entries:?}")),
                    variable("leaderCommit", commit),
                ],
            )
        }
        Message::Acknowledgement { term, index } => (
            label!("practice-response", node = sender_number, index = index),
            vec![variable("term", term), variable("success", true)],
        ),
    };
    let role = role_name(before.role);
    let receiver_group =
        (label!("practice-receiver", node = receiver_number, role = role), relevant_variables(before, message));
    Exhibit { title: None, variable_groups: vec![receiver_group, message_group], logs }
}

/// A delivery together with what the receiver did, for *Find the bug*.
fn outcome_exhibit(event_number: usize, delivery: &Delivery) -> Exhibit {
    let Delivery { message, actual, .. } = delivery;
    let mut exhibit =
        Exhibit { title: Some(label!("practice-event", number = event_number)), ..delivery_exhibit(delivery) };
    let reply_name = if let Message::RequestVote { .. } = message { "voteGranted" } else { "success" };
    let reply = actual.reply.map(|reply| variable(reply_name, reply));
    exhibit.variable_groups.push((
        label!("practice-result"),
        reply.into_iter().chain(relevant_variables(&actual.state, message)).collect(),
    ));
    if let Message::AppendEntries { .. } = message {
        exhibit.logs.push(log_row(label!("practice-result"), &actual.state));
    }
    exhibit
}

#[must_use]
pub fn exhibits(problem: &Problem) -> Vec<Exhibit> {
    match &problem.question {
        Question::Delivery(delivery) => vec![delivery_exhibit(delivery)],
        Question::Response(_) | Question::Run { .. } => Vec::new(),
        Question::Bug { events, .. } => {
            (1..).zip(events).map(|(event_number, delivery)| outcome_exhibit(event_number, delivery)).collect()
        }
        Question::Election(election) => {
            let row_of_node = |node: &NodeState| {
                let label_id =
                    if election.crashed_nodes.contains(node.id) { "practice-node-crashed" } else { "practice-node" };
                log_row(label!(label_id, node = node.id.0 + 1), node)
            };
            vec![Exhibit { logs: election.nodes.iter().map(row_of_node).collect(), ..Exhibit::default() }]
        }
    }
}
