//! Implements [`Traces`] with the messages in `trace.ftl`.

use super::catalogue::Localized;
use super::fluent;
use super::language::{Language, Traces};
use super::log_event::{describe, node, rpc_name};
use super::sentence::{Part, Sentence, Thing};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::trace::{Event, Fault, Message, Trace, Wrong};
use crate::{label, tr};

fn violation(language: &dyn Language, fault: &Fault) -> Sentence {
    macro_rules! fault {
        ($id:literal $($arguments:tt)*) => { tr!(in language, $id, node = node(fault.node) $($arguments)*) };
    }
    match fault.wrong {
        Wrong::VotedTwice { term, first, second } => {
            fault!("trace-fault-voted-twice", term = term, first = node(first), second = node(second))
        }
        Wrong::VotedForOlderLog { to } => fault!("trace-fault-older-log", peer = node(to)),
        Wrong::KeptVote { term, to } => fault!("trace-fault-kept-vote", term = term, peer = node(to)),
        Wrong::LedWithoutMajority { term, have, need } => {
            fault!("trace-fault-no-majority", term = term, have = have, need = need)
        }
        Wrong::SecondLeader { term, first } => fault!("trace-fault-second-leader", term = term, peer = node(first)),
        Wrong::TermFell { from, to } => fault!("trace-fault-term-fell", from = from, to = to),
        Wrong::IgnoredTerm { told, term } => fault!("trace-fault-ignored-term", told = told, term = term),
        Wrong::ObeyedOldLeader { old, term } => fault!("trace-fault-old-leader", old = old, term = term),
        Wrong::TookWithoutMatch { index } => fault!("trace-fault-no-match", index = index),
        Wrong::CutLog { from, to } => fault!("trace-fault-cut-log", from = from, to = to),
        Wrong::CommittedTooFar { index, agrees } => {
            fault!("trace-fault-commit-too-far", index = index, agrees = agrees)
        }
        Wrong::CommittedOldTerm { index } => fault!("trace-fault-commit-old-term", index = index),
        Wrong::CommittedWithoutMajority { index, have, need } => {
            fault!("trace-fault-commit-no-majority", index = index, have = have, need = need)
        }
        Wrong::CommittedOther { index } => fault!("trace-fault-commit-other", index = index),
        Wrong::ForgotTerm { from, to } => fault!("trace-fault-forgot-term", from = from, to = to),
        Wrong::ForgotVote { term } => fault!("trace-fault-forgot-vote", term = term),
        Wrong::ForgotLog { from, to } => fault!("trace-fault-forgot-log", from = from, to = to),
        Wrong::AppliedOutOfOrder { index, next } => fault!("trace-fault-apply-order", index = index, next = next),
        Wrong::AppliedTooEarly { index, commit } => fault!("trace-fault-apply-early", index = index, commit = commit),
    }
}

const fn rule(wrong: Wrong) -> &'static str {
    match wrong {
        Wrong::VotedTwice { .. } => "trace-rule-one-vote",
        Wrong::VotedForOlderLog { .. } => "trace-rule-up-to-date",
        Wrong::KeptVote { .. } => "trace-rule-new-vote",
        Wrong::LedWithoutMajority { .. } => "trace-rule-majority",
        Wrong::SecondLeader { .. } => "trace-rule-one-leader",
        Wrong::TermFell { .. } => "trace-rule-monotonic",
        Wrong::IgnoredTerm { .. } => "trace-rule-adopt",
        Wrong::ObeyedOldLeader { .. } => "trace-rule-stale",
        Wrong::TookWithoutMatch { .. } => "trace-rule-consistency",
        Wrong::CutLog { .. } => "trace-rule-conflict",
        Wrong::CommittedTooFar { .. } => "trace-rule-follower-commit",
        Wrong::CommittedOldTerm { .. } => "trace-rule-current-term",
        Wrong::CommittedWithoutMajority { .. } => "trace-rule-commit",
        Wrong::CommittedOther { .. } => "trace-rule-durable",
        Wrong::ForgotTerm { .. } => "trace-rule-persist",
        Wrong::ForgotVote { .. } => "trace-rule-persist",
        Wrong::ForgotLog { .. } => "trace-rule-persist",
        Wrong::AppliedOutOfOrder { .. } => "trace-rule-apply-order",
        Wrong::AppliedTooEarly { .. } => "trace-rule-apply-committed",
    }
}

impl<L: Localized> Traces for L {
    fn wrong(&self, fault: &Fault) -> Sentence {
        violation(self, fault)
    }

    fn rule_broken(&self, wrong: Wrong) -> &'static str {
        fluent::constant(self.code(), rule(wrong))
    }

    fn happened(&self, event: &Event) -> Sentence {
        describe(self, &label!(in self, "trace-term"), event)
    }

    fn new_voters(&self, leader: ReplicaId, voters: ReplicaSet) -> Sentence {
        let numbers: Vec<String> = voters.iter().map(|id| id.to_string()).collect();
        let voters = Part::Thing(Thing::Nodes(voters), numbers.join(", ").into());
        tr!(in self, "trace-event-new-voters", node = node(leader), voters = voters)
    }

    fn on_message(&self, message: &Message) -> &'static str {
        rpc_name(message.kind)
    }

    fn understood(&self, trace: &Trace) -> String {
        let (events, nodes) = (trace.events.len(), trace.names.len());
        label!(in self, "trace-counts", events = events, nodes = nodes, others = trace.unread.0)
    }

    fn line(&self, number: u32) -> String {
        label!(in self, "trace-line", number = number)
    }
}
