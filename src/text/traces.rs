//! Localised text about the logs imported from a real cluster, mainly the violations of Raft that the log checker finds
//! in them. It implements [`Traces`] with the messages in `trace.ftl`.

use super::catalogue::{Localized, selectable};
use super::fluent;
use super::language::{Language, Traces};
use super::log_event::{describe, node, rpc_name};
use super::sentence::{Referent, Sentence};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::trace::{Event, Fault, FaultKind, Message, Trace};
use crate::{label, tr};

fn describe_violation(language: &dyn Language, fault: &Fault) -> Sentence {
    // Formats a message with the offending node as `$node`, and any further arguments.
    macro_rules! fault {
        ($id:literal $($arguments:tt)*) => { tr!(in language, $id, node = node(fault.node) $($arguments)*) };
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
        FaultKind::SecondLeader { term, first } => fault!("trace-fault-second-leader", term = term, peer = node(first)),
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

impl<L: Localized> Traces for L {
    /// Describes a violation.
    fn wrong(&self, fault: &Fault) -> Sentence {
        describe_violation(self, fault)
    }

    fn rule_broken(&self, kind: FaultKind) -> &'static str {
        fluent::constant(self.code(), rule_id(kind))
    }

    /// Describes an event.
    fn happened(&self, event: &Event) -> Sentence {
        describe(self, &label!(in self, "trace-term"), event)
    }

    fn new_voters(&self, leader: ReplicaId, voters: ReplicaSet) -> Sentence {
        let node_numbers: Vec<String> = voters.iter().map(|id| id.to_string()).collect();
        let voters_text = selectable(Referent::Nodes(voters), node_numbers.join(", "));
        tr!(in self, "trace-event-new-voters", node = node(leader), voters = voters_text)
    }

    /// The label of a message in flight.
    fn on_message(&self, message: &Message) -> &'static str {
        rpc_name(message.kind)
    }

    /// Reports how many events and nodes were found, and how many lines were not understood.
    fn understood(&self, trace: &Trace) -> String {
        let (event_count, node_count) = (trace.events.len(), trace.names.len());
        let (unread_line_count, _) = trace.unread;
        label!(in self, "trace-counts", events = event_count, nodes = node_count, others = unread_line_count)
    }

    fn line(&self, number: u32) -> String {
        label!(in self, "trace-line", number = number)
    }
}
