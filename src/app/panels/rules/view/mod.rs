//! The content of the *Rules* tab. A node records a [`Check`] for each protocol rule that it evaluates. This turns
//! those of one event into rows that show the rule, whether it held, and the values compared.

pub mod states;

use crate::label;
use crate::raft::checks::{Check, ProtocolRule};
use crate::raft::{Family, Rule, Value};
use crate::raft::{ReplicaId, RoleKind};
use crate::report::values::format_value;
use crate::session::Session;
use crate::sim::Sim;
use std::cmp::Ordering;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppliedRule {
    pub rule: &'static ProtocolRule,
    /// Whether the condition held; `None` for an action.
    pub passed: Option<bool>,
    /// The values compared, such as `term 2 > currentTerm 1`. A rule that was applied several times has several.
    pub values: Vec<String>,
}

/// The Fluent id of a rule's wording.
pub(crate) fn message_id(rule: &ProtocolRule) -> String {
    format!("rule-{}", rule.id.replace('_', "-"))
}

/// A rare case of a rule, which has a sentence of its own.
#[derive(Clone, Copy)]
enum Clause {
    Joint,
    OwnContact,
}

fn wording_with(rule: &ProtocolRule, includes: impl Fn(Clause) -> bool) -> String {
    let text = label!(&message_id(rule));
    let (clause, clause_id) = match rule.id {
        "raft-majority-votes" | "raft-majority-pre-votes" | "raft-check-quorum" => (Clause::Joint, "clause-joint"),
        "raft-leader-contact" | "raft-pre-vote-contact" => (Clause::OwnContact, "clause-own-contact"),
        _ => return text,
    };
    if includes(clause) { label!("name-sentences", first = text, second = label!(clause_id)) } else { text }
}

#[must_use]
pub fn wording(rule: &ProtocolRule) -> String {
    wording_with(rule, |_| true)
}

/// The wording without the clauses that play no part at a node.
#[must_use]
pub fn wording_at(rule: &ProtocolRule, sim: &Sim, node: ReplicaId) -> String {
    wording_with(rule, |clause| match clause {
        Clause::Joint => sim.votes(node).is_some_and(|votes| votes.voters.both().is_some()),
        Clause::OwnContact => {
            sim.settings().protocol.has_leases()
                || sim.status(node).is_some_and(|status| status.role == RoleKind::Leader)
        }
    })
}

fn comparison_sign(left: &Value, right: &Value) -> &'static str {
    let number = |value: &Value| match *value {
        Value::Number(number) => Some(i128::from(number)),
        Value::Signed(number) => Some(number.into()),
        _ => None,
    };
    match number(left).zip(number(right)).map(|(left, right)| left.cmp(&right)) {
        Some(Ordering::Less) => " < ",
        Some(Ordering::Equal) => " = ",
        Some(Ordering::Greater) => " > ",
        None => match (left, right) {
            (Value::Node(left), Value::Node(right)) if left == right => " = ",
            (Value::Nodes(left), Value::Nodes(right)) if left == right => " = ",
            _ => " ≠ ",
        },
    }
}

/// One row for each rule and outcome, in the order of first use.
#[must_use]
pub fn applied_rules(session: &Session, checks: &[Check]) -> Vec<AppliedRule> {
    let format_operand = |(name, operand_value): &(&str, Value)| {
        // Protocol identifiers such as `currentTerm` are not translated, but these two ordinary words are.
        let name = match *name {
            "own" => label!("operand-own"),
            "new" => label!("operand-new"),
            identifier => identifier.to_owned(),
        };
        format!("{name} {}", format_value(session, operand_value.clone()))
    };
    // A check records its values in groups. A pair is shown as a comparison, and any other group as a list.
    let format_group = |group: &Vec<(&str, Value)>| {
        let separator =
            if let [(_, left), (_, right)] = group.as_slice() { comparison_sign(left, right) } else { ", " };
        group.iter().map(format_operand).collect::<Vec<_>>().join(separator)
    };
    let mut rows: Vec<AppliedRule> = Vec::new();
    for &Check { rule, passed, ref values } in checks {
        let values_text = values.iter().map(format_group).collect::<Vec<_>>().join(", ");
        match rows.iter_mut().find(|row| (row.rule, row.passed) == (rule, passed)) {
            Some(row) if row.values.contains(&values_text) => {}
            Some(row) => row.values.push(values_text),
            None => rows.push(AppliedRule { rule, passed, values: vec![values_text] }),
        }
    }
    rows
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rules {
    pub family: Family,
    /// The node and the event, or why the list is empty.
    pub caption: String,
    pub applied: Vec<AppliedRule>,
    /// The names of the disabled rules, as in [`ProtocolRule::switch`].
    pub disabled: Vec<Rule>,
}
