//! Localised text about the logs imported from a real cluster, mainly the violations of Raft that the log checker finds
//! in them. The messages are in `trace.ftl`.

use super::log_event::node;
use super::{Phrases, Referent, Sentence, selectable};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::trace::{Fault, FaultKind};
use crate::{label, tr};

/// The Fluent id of the rule that a fault violates.
const fn rule_id(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::VotedTwice { .. } => "trace-rule-one-vote",
        FaultKind::VotedForOlderLog { .. } => "trace-rule-up-to-date",
        FaultKind::KeptVote { .. } => "trace-rule-new-vote",
        FaultKind::LedWithoutMajority { .. } => "trace-rule-majority",
        FaultKind::SecondLeader { .. } => "trace-rule-one-leader",
        FaultKind::TermFell { .. } => "trace-rule-monotonic",
        FaultKind::IgnoredTerm { .. } => "trace-rule-adopt",
        FaultKind::ObeyedOldLeader { .. } => "trace-rule-stale",
        FaultKind::TookWithoutMatch { .. } => "trace-rule-consistency",
        FaultKind::CutLog { .. } => "trace-rule-conflict",
        FaultKind::CommittedTooFar { .. } => "trace-rule-follower-commit",
        FaultKind::CommittedOldTerm { .. } => "trace-rule-current-term",
        FaultKind::CommittedWithoutMajority { .. } => "trace-rule-commit",
        FaultKind::CommittedOther { .. } => "trace-rule-durable",
        FaultKind::ForgotTerm { .. } | FaultKind::ForgotVote { .. } | FaultKind::ForgotLog { .. } => {
            "trace-rule-persist"
        }
        FaultKind::AppliedOutOfOrder { .. } => "trace-rule-apply-order",
        FaultKind::AppliedTooEarly { .. } => "trace-rule-apply-committed",
    }
}

impl Phrases {
    /// The rule that was violated, and its source.
    pub fn trace_rule(self, kind: FaultKind) -> &'static str {
        self.label(rule_id(kind))
    }

    /// Reports that a leader's set of voters has changed.
    pub fn new_voters(self, leader: ReplicaId, voters: ReplicaSet) -> Sentence {
        let node_numbers: Vec<String> = voters.iter().map(|id| id.to_string()).collect();
        let voters_text = selectable(Referent::Nodes(voters), node_numbers.join(", "));
        tr!(for self, "trace-event-new-voters", node = node(leader), voters = voters_text)
    }

    /// Names a line of a file: `Line 214`.
    pub fn line_name(self, number: u32) -> String {
        label!(for self, "trace-line", number = number)
    }

    /// Describes a violation.
    pub fn trace_fault(self, fault: &Fault) -> Sentence {
        // Formats a message with the offending node as `$node`, and any further arguments.
        macro_rules! fault {
        ($id:literal $($arguments:tt)*) => { tr!(for self, $id, node = node(fault.node) $($arguments)*) };
    }
        match fault.wrong {
            FaultKind::VotedTwice { term, first, second } => {
                fault!("trace-fault-voted-twice", term = term, first = node(first), second = node(second))
            }
            FaultKind::VotedForOlderLog { to } => fault!("trace-fault-older-log", peer = node(to)),
            FaultKind::KeptVote { term, to } => fault!("trace-fault-kept-vote", term = term, peer = node(to)),
            FaultKind::LedWithoutMajority { term, have: actual_count, need: needed_count } => {
                fault!("trace-fault-no-majority", term = term, have = actual_count, need = needed_count)
            }
            FaultKind::SecondLeader { term, first } => {
                fault!("trace-fault-second-leader", term = term, peer = node(first))
            }
            FaultKind::TermFell { from, to } => fault!("trace-fault-term-fell", from = from, to = to),
            FaultKind::IgnoredTerm { told: message_term, term } => {
                fault!("trace-fault-ignored-term", told = message_term, term = term)
            }
            FaultKind::ObeyedOldLeader { old: leader_term, term } => {
                fault!("trace-fault-old-leader", old = leader_term, term = term)
            }
            FaultKind::TookWithoutMatch { index } => fault!("trace-fault-no-match", index = index),
            FaultKind::CutLog { from, to } => fault!("trace-fault-cut-log", from = from, to = to),
            FaultKind::CommittedTooFar { index, agrees: last_matching_index } => {
                fault!("trace-fault-commit-too-far", index = index, agrees = last_matching_index)
            }
            FaultKind::CommittedOldTerm { index } => fault!("trace-fault-commit-old-term", index = index),
            FaultKind::CommittedWithoutMajority { index, have: actual_count, need: needed_count } => {
                fault!("trace-fault-commit-no-majority", index = index, have = actual_count, need = needed_count)
            }
            FaultKind::CommittedOther { index } => fault!("trace-fault-commit-other", index = index),
            FaultKind::ForgotTerm { from, to } => fault!("trace-fault-forgot-term", from = from, to = to),
            FaultKind::ForgotVote { term } => fault!("trace-fault-forgot-vote", term = term),
            FaultKind::ForgotLog { from, to } => fault!("trace-fault-forgot-log", from = from, to = to),
            FaultKind::AppliedOutOfOrder { index, next: expected_index } => {
                fault!("trace-fault-apply-order", index = index, next = expected_index)
            }
            FaultKind::AppliedTooEarly { index, commit: commit_index } => {
                fault!("trace-fault-apply-early", index = index, commit = commit_index)
            }
        }
    }
}
