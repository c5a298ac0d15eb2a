//! Turns a [`Violation`] in an imported log into a [`Finding`] for the report: a sentence, the broken rule, the
//! compared values, and where to look in the user's code. The page, `raftwerk trace` and the npm package all show it.

use super::citation::Citation;
use super::names::{node_name, plain};
use super::proof::{ProofStep, proof_steps};
use crate::raft::ReplicaId;
use crate::report::wording::language;
use crate::text::log_event::{node, rpc_name};
use crate::text::{Sentence, capital};
use crate::trace::{
    ActualContent, Calls, Detail, Entry, EventKind, FaultKind, Import, Kind, Suspect, Trace, Violation,
};
use crate::{label, tr};
use serde::Serialize;

/// One of the values that a rule compares.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Compared {
    pub name: String,
    pub value: String,
}

/// A proven violation of a rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Finding {
    #[serde(flatten)]
    pub at: Citation,
    /// A stable name of the check.
    pub code: &'static str,
    pub node: String,
    pub term: Option<u32>,
    /// Whether the node restarted between the lines of the proof.
    pub after_restart: bool,
    pub text: String,
    pub rule: &'static str,
    /// The part of an implementation that is responsible for the rule.
    pub handler: &'static str,
    pub values: Vec<Compared>,
    /// All lines that the proof needs. The last one is `at`.
    pub evidence: Vec<Citation>,
    /// What each of those lines says.
    pub evidence_text: Vec<String>,
}

fn describe_entry(Entry { term, index }: Entry) -> String {
    if index == 0 { label!("trace-value-no-entry") } else { label!("trace-value-entry", term = term, index = index) }
}

/// Says what a follower's log has instead of the entry that a request expects.
fn describe_content(content: ActualContent) -> String {
    match content {
        ActualContent::Ends(index) => label!("trace-value-ends", index = index),
        ActualContent::Term(term) => label!("trace-value-term", term = term),
        ActualContent::TermsUpTo(term) => label!("trace-value-terms-up-to", term = term),
    }
}

/// Says what the node did wrong. If the details allow nothing more specific, it is the general sentence for the fault.
fn describe_violation(trace: &Trace, Violation { fault, detail, term, suspect, .. }: &Violation) -> Sentence {
    // Like `tr!`, with the offending node as the argument `node`.
    macro_rules! fault {
        ($id:expr $(, $name:ident = $value:expr)*) => { tr!($id, node = node(fault.node) $(, $name = $value)*) };
    }
    // `wrong` is the kind of fault, and `suspect` the bug that probably caused it.
    match (fault.wrong, detail) {
        (FaultKind::SecondLeader { term, .. } | FaultKind::LedWithoutMajority { term, .. }, _)
            if *suspect == Some(Suspect::DeposedLeader(fault.node)) =>
        {
            fault!("trace-fault-never-campaigned", term = term)
        }
        (FaultKind::SecondLeader { term, first }, _) if *suspect == Some(Suspect::DeposedLeader(first)) => {
            fault!("trace-fault-other-never-campaigned", term = term, peer = node(first))
        }
        (FaultKind::VotedTwice { term, first, second }, _) if second == fault.node => {
            fault!("trace-fault-voted-then-campaigned", term = term, first = node(first))
        }
        (FaultKind::VotedTwice { term, first, second }, _) if first == fault.node => {
            fault!("trace-fault-campaigned-then-voted", term = term, second = node(second))
        }
        (FaultKind::VotedForOlderLog { to }, &Detail::LastEntries { candidate, voter }) => {
            let (candidate, voter) = (describe_entry(candidate), describe_entry(voter));
            fault!("trace-fault-older-entry", peer = node(to), candidate = candidate, voter = voter)
        }
        (FaultKind::SecondLeader { term, first }, Detail::Request(_)) => {
            fault!("trace-fault-second-sender", term = term, peer = node(first))
        }
        (FaultKind::ObeyedOldLeader { old, term }, &Detail::Request(kind)) => match kind {
            Kind::Vote => fault!("trace-fault-old-candidate", old = old, term = term),
            Kind::Heartbeat => fault!("trace-fault-old-heartbeat", old = old, term = term),
            _ => fault!("trace-fault-old-request", rpc = rpc_name(kind), old = old, term = term),
        },
        (FaultKind::TookWithoutMatch { index }, Detail::Mismatch { is_heartbeat: true, .. }) => {
            fault!("trace-fault-heartbeat-no-match", index = index)
        }
        (FaultKind::CutLog { .. }, Detail::Rejected(lost_entry)) => {
            fault!("trace-fault-rejected-stored", index = lost_entry.index)
        }
        (FaultKind::ForgotLog { .. }, Detail::Rejected(lost_entry)) => {
            fault!("trace-fault-rejected-after-restart", index = lost_entry.index)
        }
        (fault_kind, &Detail::Advertised { sent, known }) => {
            let is_restart = matches!(fault_kind, FaultKind::ForgotLog { .. });
            let message_id = if is_restart { "trace-fault-advertised-after-restart" } else { "trace-fault-advertised" };
            fault!(message_id, sent = describe_entry(sent), known = describe_entry(known))
        }
        (FaultKind::ForgotTerm { from, to }, Detail::Request(_)) => {
            fault!("trace-fault-repeated-term", from = from, to = to)
        }
        // The line replaces a committed entry, but does not show that the replacement is committed too.
        (FaultKind::CommittedOther { index }, &Detail::Replaced { committed, sent })
            if trace.events[fault.event].now.commit < Some(index) =>
        {
            fault!("trace-fault-replaced", index = index, committed = committed, sent = sent, term = term.unwrap_or(0))
        }
        _ => language().trace_fault(fault),
    }
}

/// The labelled values that contradict each other, such as the candidate's and the voter's last entries.
fn compared_values(trace: &Trace, Violation { fault, detail, term, .. }: &Violation) -> Vec<Compared> {
    let name = |id: ReplicaId| node_name(trace, id);
    let describe_term = |term: u32| label!("trace-value-term", term = term);
    let describe_index = |index: u64| label!("trace-value-index", index = index);
    let labelled_values: Vec<(String, String)> = match (fault.wrong, detail) {
        (_, &Detail::LastEntries { candidate, voter }) => vec![
            (label!("trace-name-candidate-entry"), describe_entry(candidate)),
            (label!("trace-name-voter-entry"), describe_entry(voter)),
        ],
        (FaultKind::TookWithoutMatch { index }, &Detail::Mismatch { previous_term, instead: actual_content, .. }) => {
            vec![
                (
                    label!("trace-name-previous"),
                    previous_term.map_or_else(|| describe_index(index), |term| describe_entry(Entry { term, index })),
                ),
                (label!("trace-name-own-entry", index = index), describe_content(actual_content)),
            ]
        }
        (FaultKind::CutLog { from, .. } | FaultKind::ForgotLog { from, .. }, &Detail::Rejected(lost_entry)) => vec![
            (label!("trace-name-previous"), describe_entry(lost_entry)),
            (label!("trace-name-stored-up-to"), describe_index(from)),
        ],
        (_, &Detail::Advertised { sent, known }) => vec![
            (label!("trace-name-requested-entry"), describe_entry(sent)),
            (label!("trace-name-stored-up-to"), describe_entry(known)),
        ],
        (FaultKind::CommittedOther { .. }, &Detail::Replaced { committed, sent }) => vec![
            (label!("trace-name-committed"), describe_term(committed)),
            (label!("trace-name-replacement"), describe_term(sent)),
        ],
        (
            FaultKind::CommittedOldTerm { index } | FaultKind::CommittedWithoutMajority { index, .. },
            Detail::Acknowledged { indexes, entry_term },
        ) => {
            let committed =
                entry_term.map_or_else(|| describe_index(index), |term| describe_entry(Entry { term, index }));
            let followers = (0..).map(ReplicaId).take(trace.names.len()).filter(|&id| id != fault.node);
            let acknowledgements = followers.map(|id| {
                let index = indexes.iter().find(|&&(follower, _)| follower == id).map(|&(_, index)| index);
                let value = match index {
                    None | Some(0) => label!("trace-value-nothing"),
                    Some(u64::MAX) => label!("trace-unknown"),
                    Some(index) => label!("trace-value-up-to", index = index),
                };
                (label!("trace-name-acknowledged", node = name(id)), value)
            });
            let leader_term = term.map(|term| (label!("trace-name-leader-term"), term.to_string()));
            [(label!("trace-name-committed"), committed)]
                .into_iter()
                .chain(leader_term)
                .chain(acknowledgements)
                .collect()
        }
        (FaultKind::VotedTwice { first, second, .. }, _) => {
            vec![(label!("trace-name-first-vote"), name(first)), (label!("trace-name-second-vote"), name(second))]
        }
        (FaultKind::ObeyedOldLeader { old, term }, _) => vec![
            (label!("trace-name-request-term"), old.to_string()),
            (label!("trace-name-own-term"), term.to_string()),
        ],
        (FaultKind::LedWithoutMajority { have, need, .. }, _) => {
            vec![(label!("trace-name-votes"), have.to_string()), (label!("trace-name-majority"), need.to_string())]
        }
        _ => Vec::new(),
    };
    labelled_values.into_iter().map(|(name, value)| Compared { name: capital(&name), value }).collect()
}

/// The Fluent id of the advice on where to look for the bug, such as the vote handler or persistence.
const fn handler_message_id(violation: &Violation, after_restart: bool) -> &'static str {
    if let Some(suspect) = violation.suspect {
        return match suspect {
            Suspect::Truncation => "trace-handler-truncation",
            Suspect::EarlierGrants => "trace-handler-earlier-grants",
            Suspect::DeposedLeader(_) => "trace-handler-deposed-leader",
            Suspect::FollowerCommit => "trace-handler-follower-commit",
            Suspect::RequestFields => "trace-handler-request-fields",
        };
    }
    match violation.fault.wrong {
        FaultKind::ForgotTerm { .. } | FaultKind::ForgotVote { .. } | FaultKind::ForgotLog { .. } => {
            "trace-handler-persistence"
        }
        FaultKind::VotedForOlderLog { .. } if after_restart => "trace-handler-vote-or-persistence",
        FaultKind::VotedTwice { .. } | FaultKind::ObeyedOldLeader { .. } if after_restart => {
            "trace-handler-persistence"
        }
        FaultKind::ObeyedOldLeader { .. } if matches!(violation.detail, Detail::Request(Kind::Vote)) => {
            "trace-handler-vote"
        }
        FaultKind::VotedTwice { .. } | FaultKind::VotedForOlderLog { .. } | FaultKind::KeptVote { .. } => {
            "trace-handler-vote"
        }
        FaultKind::LedWithoutMajority { .. } => "trace-handler-vote-response",
        FaultKind::SecondLeader { .. } => "trace-handler-election",
        FaultKind::TermFell { .. } | FaultKind::IgnoredTerm { .. } => "trace-handler-term",
        FaultKind::ObeyedOldLeader { .. }
        | FaultKind::TookWithoutMatch { .. }
        | FaultKind::CutLog { .. }
        | FaultKind::CommittedTooFar { .. } => "trace-handler-append",
        FaultKind::CommittedOldTerm { .. } | FaultKind::CommittedWithoutMajority { .. } => {
            "trace-handler-append-response"
        }
        FaultKind::CommittedOther { .. } => "trace-handler-durability",
        FaultKind::AppliedOutOfOrder { .. } | FaultKind::AppliedTooEarly { .. } => "trace-handler-apply",
    }
}

impl Finding {
    pub(crate) fn from_violation(import: &Import, trace: &Trace, calls: &Calls, violation: &Violation) -> Self {
        let Violation { fault, evidence, .. } = violation;
        let is_restart = |&event_index: &usize| {
            trace.events[event_index].node == fault.node && trace.events[event_index].what == EventKind::Start
        };
        // A start on the first line of the proof is not between its lines.
        let after_restart = evidence.iter().skip(1).any(is_restart);
        let mut text = plain(trace, &describe_violation(trace, violation));
        // The recorder sees every node of its cluster start.
        if matches!(fault.wrong, FaultKind::LedWithoutMajority { .. } | FaultKind::CommittedWithoutMajority { .. })
            && !calls.has_only_messages()
            && trace.events[..=fault.event].iter().all(|event| event.now.voters.is_none())
        {
            text = label!("name-sentences", first = text, second = label!("trace-fault-assumed-voters"));
        }
        Self {
            at: Citation::new(import, trace, fault.event),
            code: violation.code(),
            node: trace.names[fault.node.index()].clone(),
            term: violation.term,
            after_restart,
            text,
            rule: match violation.suspect {
                Some(Suspect::RequestFields) => language().label("trace-rule-last-entry"),
                _ => language().trace_rule(fault.wrong),
            },
            handler: language().label(handler_message_id(violation, after_restart)),
            values: compared_values(trace, violation),
            evidence: evidence.iter().map(|&event_index| Citation::new(import, trace, event_index)).collect(),
            evidence_text: proof_steps(trace, calls, violation).iter().map(ProofStep::to_text).collect(),
        }
    }
}
