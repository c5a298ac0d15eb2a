//! The inputs of the answer form, and how their text is read.

use crate::app::panels::rules::view::wording;
use crate::label;
use crate::practice::{Field, Kind, Problem, Question};
use crate::raft::checks::ProtocolRule;

/// The most entries that a typed log may have.
const ENTRIES_MAX: usize = 20;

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

pub(super) fn spaced<T: ToString>(numbers: &[T]) -> String {
    numbers.iter().map(T::to_string).collect::<Vec<_>>().join(" ")
}

/// The running nodes of an election, or the events of a `bug` problem.
pub(super) fn subjects(problem: &Problem) -> Vec<(u64, String)> {
    match &problem.question {
        Question::Delivery(_) => Vec::new(),
        Question::Election(election) => {
            let numbers = election.candidacies.iter().map(|it| u64::from(it.id.0) + 1);
            numbers.map(|node| (node, label!("practice-node", node = node))).collect()
        }
        Question::Bug { events, .. } => {
            (1..=events.len() as u64).map(|number| (number, label!("practice-event", number = number))).collect()
        }
    }
}

/// A rule's wording outside the list of rules, where "index N" would be undefined.
#[must_use]
pub fn rule_wording(rule: &ProtocolRule) -> String {
    match rule.id {
        "raft-own-term" => label!("practice-rule-own-term"),
        "raft-majority-match" => label!("practice-rule-majority"),
        _ => wording(rule),
    }
}

/// One input for each part of [`Problem::answer`].
#[must_use]
pub fn inputs(problem: &Problem) -> Vec<Input> {
    let reply = |yes| (label!("practice-field-reply"), Control::OneOf(vec![(1, yes), (0, label!("practice-reject"))]));
    let input = |(field, _)| {
        let (label, control) = match field {
            Field::VoteGranted => reply(label!("practice-grant")),
            Field::Success => reply(label!("practice-accept")),
            Field::Term => (label!("practice-field-term"), Control::Number),
            Field::Log => (label!("practice-field-log"), Control::Log),
            Field::CommitIndex => (label!("practice-field-commit"), Control::Number),
            Field::Winners => (label!("practice-field-winners"), Control::SomeOf(subjects(problem))),
            Field::Event => (label!("practice-field-event"), Control::OneOf(subjects(problem))),
            Field::Rule => (
                label!("practice-field-rule"),
                Control::OneOf((1..).zip(Kind::Bug.rules().into_iter().map(rule_wording)).collect()),
            ),
        };
        Input { label, control }
    };
    problem.answer().into_iter().map(input).collect()
}

/// Reads a list of numbers. Chinese input methods may produce full-width digits and punctuation.
pub(super) fn numbers(text: &str) -> Option<Vec<u64>> {
    let narrow =
        |letter| ('０'..='９').zip('0'..='9').find(|&(wide, _)| wide == letter).map_or(letter, |(_, digit)| digit);
    let text: String = text.chars().map(narrow).collect();
    let words = text.split(|letter: char| letter.is_whitespace() || ",;|[]，、".contains(letter));
    words.filter(|word| !word.is_empty()).map(|word| word.parse().ok()).collect()
}

impl Input {
    pub(super) fn parse(&self, text: &str) -> Result<Vec<u64>, String> {
        let values = numbers(text).unwrap_or_default();
        match self.control {
            Control::OneOf(_) if values.len() != 1 => Err(label!("practice-need-option")),
            Control::SomeOf(_) if values.is_empty() => Err(label!("practice-need-node")),
            Control::Number if values.len() != 1 => Err(label!("practice-need-number")),
            // Terms have one digit, so "112" is a log without spaces rather than a wrong answer.
            Control::Log if !(1..=ENTRIES_MAX).contains(&values.len()) || values.iter().any(|&term| term > 9) => {
                Err(label!("practice-need-log", max = ENTRIES_MAX))
            }
            _ => Ok(values),
        }
    }

    /// A value of this input as text.
    #[must_use]
    pub fn describe(&self, values: &[u64]) -> String {
        let (Control::OneOf(options) | Control::SomeOf(options)) = &self.control else { return spaced(values) };
        let selected = options.iter().filter(|(value, _)| values.contains(value)).map(|(_, label)| label.clone());
        selected.reduce(|list, next| label!("name-list", list = list, next = next)).unwrap_or_default()
    }
}
