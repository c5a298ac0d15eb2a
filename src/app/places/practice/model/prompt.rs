//! What a student is asked in a [decision](crate::app::places::practice) of a practice problem: the question, its
//! context and hints, and the numbers from which they choose.
//!
//! A *decision* is one question, and is itself a [`Problem`]. Its *fields* are the values that the student must give,
//! such as the new term.

use super::draft::{Draft, receiver_state};
use super::statement::{instructions, kind_name, kind_question};
use crate::label;
use crate::practice::{Field, Kind, Message, Problem, Question, Reply};
use crate::raft::RoleKind;
use std::ops::RangeInclusive;

/// The main question of a decision. If a response has a `next_index`, it rejects an AppendEntries, so the student is
/// asked how far the leader lowers nextIndex.
pub fn headline(problem: &Problem) -> String {
    let (label_id, sender) = match &problem.question {
        Question::Delivery(delivery) if problem.kind == Kind::Vote => ("practice-ask-vote", delivery.from),
        Question::Delivery(delivery) if problem.kind == Kind::Append => ("practice-ask-append", delivery.from),
        Question::Delivery(delivery) => ("practice-ask-commit", delivery.from),
        Question::Response(response) if response.next_index.is_some() => ("practice-ask-next", response.from),
        Question::Response(response) if response.reply == Reply::RequestVote => ("practice-ask-tally", response.from),
        Question::Response(response) => ("practice-ask-role", response.from),
        _ => return kind_question(problem.kind),
    };
    label!(label_id, node = sender.0 + 1)
}

/// The question for one field of a decision. That of the first field is the headline.
pub fn field_question(problem: &Problem, field: Field) -> String {
    match field {
        Field::Term => label!("practice-ask-term"),
        Field::Log => label!("practice-ask-log"),
        Field::CommitIndex if problem.kind == Kind::Append => label!("practice-ask-follower-commit"),
        Field::Rule => label!("practice-ask-rule"),
        _ => headline(problem),
    }
}

/// The rules that could apply, without saying which one does.
pub fn hint(problem: &Problem) -> String {
    label!(match (&problem.question, problem.kind) {
        (Question::Response(response), _) if response.next_index.is_some() => "practice-hint-next",
        (Question::Response(_), _) => "practice-hint-role",
        (_, Kind::Vote) => "practice-hint-vote",
        (_, Kind::Append) => "practice-hint-append",
        (_, Kind::Commit) => "practice-hint-commit",
        (_, Kind::Election) => "practice-hint-election",
        // In *Find the bug*, any of these rules may be the broken one.
        _ =>
            return ["practice-hint-vote", "practice-hint-append", "practice-hint-commit"]
                .map(|label_id| label!(label_id))
                .join("\n"),
    })
}

/// How to answer a field, if its options do not say that.
pub fn field_help(problem: &Problem, field: Field) -> Option<String> {
    Some(match field {
        Field::Log => label!("practice-help-log"),
        Field::CommitIndex if problem.kind == Kind::Commit => label!("practice-help-commit"),
        Field::Winners => label!("practice-help-election"),
        _ => return None,
    })
}

/// The assumptions of a problem, or what has happened to the node since its previous decision.
pub fn situation(problem: &Problem, decision_index: usize) -> Option<String> {
    if matches!(problem.kind, Kind::Election | Kind::Bug | Kind::Node) && decision_index == 0 {
        return Some(instructions(problem.kind));
    }
    let (previous_state, current_state) = (
        receiver_state(&problem.decisions()[decision_index.checked_sub(1)?])?,
        receiver_state(&problem.decisions()[decision_index])?,
    );
    match current_state.role {
        RoleKind::Candidate if previous_state.role == RoleKind::Follower => {
            Some(label!("practice-timed-out", term = current_state.term))
        }
        RoleKind::Leader if current_state.log.len() > previous_state.log.len() => {
            Some(label!("practice-written", index = current_state.log.len()))
        }
        _ => None,
    }
}

/// The name of a decision on the timeline.
pub fn short_name(decision: &Problem) -> String {
    match &decision.question {
        Question::Response(response) if response.next_index.is_some() => "nextIndex".to_owned(),
        Question::Response(_) => label!("practice-role"),
        _ => kind_name(decision.kind),
    }
}

/// The options of a numeric field; `None` for any other field.
pub fn number_options(problem: &Problem, field: Field, draft: &Draft) -> Option<RangeInclusive<u64>> {
    let node = receiver_state(problem)?;
    let (_, last_index) = node.last_entry();
    let message_term = match (&problem.question, field) {
        (_, Field::NextIndex) => return Some(1..=last_index + 1),
        (_, Field::CommitIndex) => {
            // The options start at the current commitIndex, unless the student has clicked an earlier entry.
            let lowest_option = draft.value(field, problem).into_iter().fold(node.commit_index, u64::min);
            return Some(lowest_option..=node.commit_index.max(draft.edited_log(problem).len() as u64));
        }
        (Question::Response(response), Field::Term) => response.after.term,
        (Question::Delivery(delivery), Field::Term) => match delivery.message {
            Message::RequestVote { term, .. }
            | Message::AppendEntries { term, .. }
            | Message::Acknowledgement { term, .. } => term,
        },
        _ => return None,
    };
    // The options span the node's term and the message's, and are padded to at least four. The run's position serves as
    // a random number that splits the padding between both ends, without going below term 1. So neither the number of
    // options nor their order gives the answer away.
    let (lower_term, higher_term) = (u64::from(message_term.min(node.term)), u64::from(message_term.max(node.term)));
    let extra_options = 3_u64.saturating_sub(higher_term - lower_term);
    let extra_below = (problem.run.position % (extra_options + 1)).min(lower_term - 1);
    Some(lower_term - extra_below..=higher_term + extra_options - extra_below)
}
