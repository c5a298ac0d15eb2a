//! Looks up the [checks](Check) that a replica recorded while it handled one event.
//!
//! A check names a rule of the protocol, the values that the replica looked at, and whether it passed. For example, a
//! voter checks that the candidate's log is up-to-date, and records the ends of both logs.

use crate::raft::checks::{Check, RuleName, ValueName};
use crate::raft::{ProtocolSettings, ReplicaId, ReplicaSet, Value};

/// Whether the check's rule is enabled. A replica still evaluates a disabled rule, but ignores the result.
pub fn is_enforced(protocol: &ProtocolSettings, check: &Check) -> bool {
    check.rule.switch.is_none_or(|rule| !protocol.has(rule))
}

/// The same value in a message and on the node that receives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Compared {
    pub theirs: u64,
    pub own: u64,
}

/// A recorded check, with the name of its rule at hand for matching.
#[derive(Clone, Debug)]
pub struct NamedCheck {
    pub name: RuleName,
    pub recorded: Check,
}

fn number(value: &Value) -> Option<u64> {
    match *value {
        Value::Number(number) => Some(number),
        Value::Signed(number) => number.try_into().ok(),
        _ => None,
    }
}

fn is_among(label: &str, value_names: &[ValueName]) -> bool {
    value_names.iter().any(|name| name.label() == label)
}

/// Each method accepts several names, because the protocols name a value differently.
impl NamedCheck {
    pub fn has_failed(&self) -> bool {
        self.recorded.passed == Some(false)
    }

    fn value(&self, value_names: &[ValueName]) -> Option<&Value> {
        self.recorded.values.iter().flatten().find(|(label, _)| is_among(label, value_names)).map(|(_, value)| value)
    }

    pub fn number(&self, value_names: &[ValueName]) -> Option<u64> {
        number(self.value(value_names)?)
    }

    pub fn node(&self, value_names: &[ValueName]) -> Option<ReplicaId> {
        if let Value::Node(id) = *self.value(value_names)? { id } else { None }
    }

    pub fn nodes(&self, value_names: &[ValueName]) -> Option<ReplicaSet> {
        if let Value::Nodes(ids) = *self.value(value_names)? { Some(ids) } else { None }
    }

    /// A value and the one with which it was compared. A check records these as a group of two, such as `term` and
    /// `currentTerm`; `value_names` refers to the first.
    pub fn compared(&self, value_names: &[ValueName]) -> Option<Compared> {
        self.recorded.values.iter().find_map(|group| match group.as_slice() {
            [(name, theirs), (_, own)] if is_among(name, value_names) => {
                Some(Compared { theirs: number(theirs)?, own: number(own)? })
            }
            _ => None,
        })
    }
}

/// The checks of one event, in order.
#[derive(Clone, Debug)]
pub struct Checks(Vec<NamedCheck>);

impl Checks {
    pub fn new(checks: Vec<Check>) -> Self {
        Self(checks.into_iter().map(|recorded| NamedCheck { name: recorded.rule.name, recorded }).collect())
    }

    pub(super) fn of_rules<'a>(&'a self, rule_names: &[RuleName]) -> impl DoubleEndedIterator<Item = &'a NamedCheck> {
        self.0.iter().filter(move |check| rule_names.contains(&check.name))
    }

    /// The last check of any of these rules.
    pub fn last(&self, rule_names: &[RuleName]) -> Option<&NamedCheck> {
        self.of_rules(rule_names).next_back()
    }

    pub(super) fn last_failed(&self, rule_names: &[RuleName]) -> Option<&NamedCheck> {
        self.of_rules(rule_names).rfind(|check| check.has_failed())
    }
}
