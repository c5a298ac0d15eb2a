//! Records which protocol rules a replica evaluated and applied, so that the user interface can explain a decision.
//!
//! The protocol code wraps each condition in `check!`, and marks each action with `applied!`. Here, "applied" refers to
//! a rule, and has nothing to do with applying log entries. Both macros take a rule from the protocol's `rulebook.rs`.
//! The user interface lists the results under *Rules applied*.
//!
//! Recording is off except inside [`record`], so a normal simulation pays one branch per check. A simulation does not
//! keep its checks. To obtain the checks of an event, a caller repeats the event on a copy of the cluster.

use super::ids::{ReplicaId, ReplicaSet};
use super::projection::{RoleKind, Value};
use super::rule::Rule;
pub use super::rule_name::RuleName;
pub use super::value_name::ValueName;
use super::voters::Voters;
use std::cell::{Cell, RefCell};

/// A rule of a protocol.
#[derive(Debug, PartialEq, Eq)]
pub struct ProtocolRule {
    /// Unique across protocols. The rule's text is the message `rule-<id>` in `locales/en/rules.ftl`.
    pub id: &'static str,
    /// The name that the rule shares with its counterpart in the other protocol.
    pub name: RuleName,
    /// Where the rule is specified: a section of the Raft paper ("§5.2") or of Ongaro's dissertation ("D §4.1"), or a
    /// Kafka proposal or issue ("KIP-595"). Empty for the rule of a [`Variant`](super::Variant), which deliberately
    /// deviates from the protocol.
    pub source: &'static str,
    /// The rule by which a user disables it; `None` if it cannot be disabled.
    pub switch: Option<Rule>,
}

/// The rules of a protocol, grouped by topic.
pub type Rulebook = &'static [(&'static str, &'static [&'static ProtocolRule])];

/// One evaluation of a rule.
#[derive(Clone, Debug)]
pub struct Check {
    pub rule: &'static ProtocolRule,
    /// Whether the rule's condition held; `None` for a rule that prescribes an action.
    pub passed: Option<bool>,
    /// The named values that the rule used, in groups. A group of two is displayed as a comparison.
    pub values: Vec<Vec<(&'static str, Value)>>,
}

thread_local! {
    static IS_RECORDING: Cell<bool> = const { Cell::new(false) };
    static CHECKS: RefCell<Vec<Check>> = const { RefCell::new(Vec::new()) };
}

/// Calls `run`, and returns the checks that replicas made meanwhile, in order. `run` must not call `record` itself.
pub fn record<T>(run: impl FnOnce() -> T) -> (T, Vec<Check>) {
    IS_RECORDING.set(true);
    let result = run();
    IS_RECORDING.set(false);
    (result, CHECKS.take())
}

/// Calls `run`, which handles a request for the second time, such as a Fetch that the leader had put on hold. The
/// conditions that pass are not recorded, because the first evaluation has already shown them.
#[inline]
pub(super) fn reevaluate<T>(run: impl FnOnce() -> T) -> T {
    let first = is_recording().then(recorded_count);
    let result = run();
    if let Some(first) = first {
        CHECKS.with_borrow_mut(|checks| checks.extract_if(first.., |check| check.passed == Some(true)).for_each(drop));
    }
    result
}

/// The number of checks that [`record`] has collected so far.
pub(crate) fn recorded_count() -> usize {
    CHECKS.with_borrow(Vec::len)
}

#[inline]
pub(super) fn is_recording() -> bool {
    IS_RECORDING.get()
}

/// Records one evaluation of a rule. This function is never inlined, because it runs only while recording.
#[cold]
#[inline(never)]
pub(super) fn push(rule: &'static ProtocolRule, passed: Option<bool>, values: &[&[(&'static str, Operand)]]) {
    let value = |&(name, operand): &(&'static str, Operand)| match operand {
        Operand::Number(number) => (name, Value::Number(number)),
        Operand::Signed(number) => (name, Value::Signed(number)),
        Operand::Node(id) => (name, Value::Node(id)),
        Operand::Nodes(ids) => (name, Value::Nodes(ids)),
        Operand::Flag(is_set) => (name, Value::Bool(is_set)),
        Operand::Word(word) => (name, Value::Word(word)),
    };
    let values = values.iter().map(|group| group.iter().map(value).collect()).collect();
    CHECKS.with_borrow_mut(|checks| checks.push(Check { rule, passed, values }));
}

/// A [`Value`] without a destructor. The macros use it so that each check compiles to less code.
#[derive(Clone, Copy)]
pub(super) enum Operand {
    Number(u64),
    Signed(i64),
    Node(Option<ReplicaId>),
    Nodes(ReplicaSet),
    Flag(bool),
    Word(&'static str),
}

macro_rules! operands {
    ($($variant:ident: $($type:ty),*;)*) => {
        $($(impl From<$type> for Operand {
            fn from(value: $type) -> Self {
                Self::$variant(value.into())
            }
        })*)*
    };
}
operands! {
    Number: u8, u16, u32, u64;
    Signed: i32, i64;
    Node: ReplicaId, Option<ReplicaId>;
    Nodes: ReplicaSet;
    Flag: bool;
    Word: &'static str;
}

impl From<Option<u64>> for Operand {
    fn from(value: Option<u64>) -> Self {
        // A missing number is displayed in the same way as a missing node.
        value.map_or(Self::Node(None), Self::Number)
    }
}

impl From<Option<u32>> for Operand {
    fn from(value: Option<u32>) -> Self {
        value.map(u64::from).into()
    }
}

impl From<RoleKind> for Operand {
    fn from(role: RoleKind) -> Self {
        Self::Word(match role {
            RoleKind::Unattached => "unattached",
            RoleKind::Prospective => "prospective",
            RoleKind::Candidate => "candidate",
            RoleKind::Leader => "leader",
            RoleKind::Follower => "follower",
            RoleKind::Resigned => "resigned",
        })
    }
}

/// Records that a rule's action is taken: `applied!(RULE, [Term = term, "currentTerm" = own], [LeaderId = id])`.
///
/// A value that other code reads is named by its [`ValueName`], and any other by its label.
macro_rules! applied {
    (@label $name:ident) => { $crate::raft::checks::ValueName::$name.label() };
    (@label $label:expr) => { $label };
    // The internal form, which `check!` also uses. `$passed` becomes `Check::passed`.
    (@ $passed:expr, $rule:expr $(, [$($name:tt = $value:expr),+])*) => {
        if $crate::raft::checks::is_recording() {
            $crate::raft::checks::push(&$rule, $passed, &[$(&[$(($crate::raft::checks::applied!(@label $name), $value.into())),+]),*]);
        }
    };
    ($rule:expr $(, [$($name:tt = $value:expr),+])*) => {
        $crate::raft::checks::applied!(@ None, $rule $(, [$($name = $value),+])*)
    };
}

/// Evaluates a rule's condition, records it with its values, and returns it.
macro_rules! check {
    ($rule:expr, $condition:expr $(, [$($name:tt = $value:expr),+])*) => {{
        let passed: bool = $condition;
        $crate::raft::checks::applied!(@ Some(passed), $rule $(, [$($name = $value),+])*);
        passed
    }};
}

/// Checks that `nodes` are a quorum of `voters`, and records `nodes` under the label `name`. The three cases are an
/// explicit quorum size, a simple majority and joint consensus. They differ only in the values that they record.
pub(super) fn check_quorum(rule: &'static ProtocolRule, name: &'static str, nodes: ReplicaSet, voters: Voters) -> bool {
    match voters.both() {
        None if voters.has_quorum_size() => {
            check!(
                *rule,
                voters.is_majority(nodes),
                ["nodes" = nodes.len(), Quorum = voters.majority()],
                [{ name } = nodes]
            )
        }
        None => check!(*rule, voters.is_majority(nodes), [{ name } = nodes], ["voters" = voters.all()]),
        Some([old, new]) => {
            check!(*rule, voters.is_majority(nodes), [{ name } = nodes], ["C_old" = old], ["C_new" = new])
        }
    }
}

/// Checks that the votes granted to a candidate are a quorum. Only voters count, so a candidate that is no longer in
/// the voter set does not count its own vote.
pub(super) fn check_votes(rule: &'static ProtocolRule, [granted, rejected]: [ReplicaSet; 2], voters: Voters) -> bool {
    let granted = granted.intersection(voters.all());
    if voters.both().is_some() || voters.has_quorum_size() {
        return check_quorum(rule, ValueName::GrantedBy.label(), granted, voters);
    }
    check!(
        *rule,
        voters.is_majority(granted),
        ["votes" = granted.len(), Majority = voters.majority()],
        [GrantedBy = granted],
        [RejectedBy = rejected]
    )
}

/// Declares each rule as a static, and `RULEBOOK` with all of them.
macro_rules! rulebook {
    ($($topic:literal { $($name:ident = $id:literal, $source:literal, $switch:expr;)* })*) => {
        use $crate::raft::checks::{ProtocolRule, RuleName, Rulebook};
        $($(pub(super) static $name: ProtocolRule =
            ProtocolRule { id: $id, name: RuleName::of_id($id), source: $source, switch: $switch };)*)*
        pub(crate) static RULEBOOK: Rulebook = &[$(($topic, &[$(&$name),*])),*];
    };
}

pub(super) use {applied, check, rulebook};
