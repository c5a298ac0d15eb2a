//! The label and the input control for each [`Field`] of the answer to a practice problem, on screen and on a
//! worksheet.

use crate::app::panels::rules::view::wording;
use crate::label;
use crate::practice::{Field, Kind, Problem, Question};
use crate::raft::RoleKind;
use crate::raft::checks::ProtocolRule;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Control {
    /// Options with their values and labels.
    OneOf(Vec<(u64, String)>),
    SomeOf(Vec<(u64, String)>),
    Number,
    Log,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Input {
    pub label: String,
    pub control: Control,
}

pub(super) fn join_with_spaces<T: ToString>(numbers: &[T]) -> String {
    numbers.iter().map(T::to_string).collect::<Vec<_>>().join(" ")
}

/// The running nodes of an election, or the events of *Find the bug*.
pub(super) fn node_or_event_options(problem: &Problem) -> Vec<(u64, String)> {
    match &problem.question {
        Question::Delivery(_) | Question::Response(_) | Question::Run { .. } => Vec::new(),
        Question::Election(election) => {
            let numbers = election.candidacies.iter().map(|candidacy| u64::from(candidacy.id.0) + 1);
            numbers.map(|node_number| (node_number, label!("practice-node", node = node_number))).collect()
        }
        Question::Bug { events, .. } => {
            (1..=events.len() as u64).map(|number| (number, label!("practice-event", number = number))).collect()
        }
    }
}

/// The text of a rule, for quoting it alone. The two commit rules have a text of their own here, because their usual
/// one mentions an "index N" that only the full list of rules defines. So does the rule for winning an election,
/// whose usual text covers joint configurations, which no problem has.
#[must_use]
pub fn rule_wording(rule: &ProtocolRule) -> String {
    match rule.id {
        "raft-own-term" => label!("practice-rule-own-term"),
        "raft-majority-match" => label!("practice-rule-majority"),
        "raft-majority-votes" => label!("practice-rule-votes"),
        _ => wording(rule),
    }
}

pub fn role_name(role: RoleKind) -> String {
    match role {
        RoleKind::Leader => label!("role-leader"),
        RoleKind::Candidate => label!("role-candidate"),
        _ => label!("role-follower"),
    }
}

/// One input for each part of [`Problem::answer`].
#[must_use]
pub fn inputs(problem: &Problem) -> Vec<Input> {
    // A reply is encoded as 1 for yes, and 0 for no.
    let reply_input = |yes_label| {
        (label!("practice-field-reply"), Control::OneOf(vec![(1, yes_label), (0, label!("practice-reject"))]))
    };
    let input_for = |(field, _)| {
        let (label, control) = match field {
            Field::VoteGranted => reply_input(label!("practice-grant")),
            Field::Success => reply_input(label!("practice-accept")),
            Field::Term => (label!("practice-field-term"), Control::Number),
            Field::Role => {
                (label!("practice-field-role"), Control::OneOf((0..).zip(Field::ROLES.map(role_name)).collect()))
            }
            Field::NextIndex => (label!("practice-field-next"), Control::Number),
            Field::Log => (label!("practice-field-log"), Control::Log),
            Field::CommitIndex => (label!("practice-field-commit"), Control::Number),
            Field::Winners => (label!("practice-field-winners"), Control::SomeOf(node_or_event_options(problem))),
            Field::Event => (label!("practice-field-event"), Control::OneOf(node_or_event_options(problem))),
            Field::Rule => (
                label!("practice-field-rule"),
                Control::OneOf((1..).zip(Kind::Bug.rules().into_iter().map(rule_wording)).collect()),
            ),
        };
        Input { label, control }
    };
    problem.answer().into_iter().map(input_for).collect()
}

impl Input {
    /// A value of this input as text.
    #[must_use]
    pub fn describe(&self, values: &[u64]) -> String {
        let (Control::OneOf(options) | Control::SomeOf(options)) = &self.control else {
            return join_with_spaces(values);
        };
        let selected_labels =
            options.iter().filter(|(value, _)| values.contains(value)).map(|(_, label)| label.clone());
        selected_labels.reduce(|list, next| label!("name-list", list = list, next = next)).unwrap_or_default()
    }
}
