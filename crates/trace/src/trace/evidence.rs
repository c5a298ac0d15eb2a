//! Finds the earlier lines that prove a violation, so that the report can quote them. For a second vote in one term,
//! for example, that is the line with the first vote.
//!
//! `event.now` is the state that a line reports for its node, and `fault.wrong` is the kind of violation.

use super::line::{Event, EventKind, Kind, Message};
use super::state_checker::{Fault, FaultKind};
use crate::raft::{ReplicaId, RoleKind};
use std::collections::BTreeSet;

type Filter<'a> = &'a dyn Fn(&Event) -> bool;

/// The message that an event receives, if it is of this kind: a response if `is_answer`, and otherwise a request.
fn received(event: &Event, kind: Kind, is_answer: bool) -> Option<&Message> {
    match &event.what {
        EventKind::Receive(message) if message.kind == kind && message.is_answer == is_answer => Some(message),
        _ => None,
    }
}

/// The node for which an event votes.
fn vote(event: &Event) -> Option<ReplicaId> {
    match &event.what {
        EventKind::Send(message) if message.kind == Kind::Vote && message.ok == Some(true) => Some(message.to),
        _ => event.now.vote.flatten().or((event.now.role == Some(RoleKind::Candidate)).then_some(event.node)),
    }
}

/// Returns the positions of the events that prove a violation, in order. The last one is the violating event.
#[must_use]
pub fn evidence(events: &[Event], fault: &Fault) -> Vec<usize> {
    let (before, event) = (&events[..fault.event], &events[fault.event]);
    // The violating node's latest earlier event that passes the filter.
    let previous = |filter: Filter<'_>| before.iter().rposition(|other| other.node == fault.node && filter(other));
    // No earlier line is needed for a fact that the violating line states itself.
    let previous_unless_stated = |filter: Filter<'_>| if filter(event) { None } else { previous(filter) };
    let has_log = |other: &Event| other.now.last.is_some() || other.now.log.is_some();
    let has_term = |other: &Event| other.now.term.is_some();
    let last_start = || previous_unless_stated(&|other| other.what == EventKind::Start);
    // The last request that the node received. If the violating event is a response, it must be from that peer.
    let last_request = |kind| {
        let is_answered =
            |message: &Message| !matches!(&event.what, EventKind::Send(response) if response.to != message.from);
        previous(&|other| received(other, kind, false).is_some_and(is_answered))
    };
    let first_in_role = |node, role, term| {
        before.iter().position(|other| other.node == node && other.now.role == Some(role) && other.now.term == term)
    };
    // The configuration, the start of the role, and each peer's last successful response since then.
    let quorum_evidence = |role, kind| {
        let since = first_in_role(fault.node, role, event.now.term);
        let mut peers = BTreeSet::new();
        let responses = (since.unwrap_or(0)..fault.event).rev().filter(|&position| {
            let response = received(&events[position], kind, true)
                .filter(|message| message.to == fault.node && message.ok == Some(true));
            response.is_some_and(|message| {
                (message.term.is_none() || message.term == event.now.term) && peers.insert(message.from)
            })
        });
        responses.map(Some).chain([since, previous_unless_stated(&|other| other.now.voters.is_some())]).collect()
    };
    // Each kind of violation has its own evidence. A line that the log lacks is `None`.
    let positions: Vec<Option<usize>> = match fault.wrong {
        FaultKind::VotedTwice { first, .. } => vec![previous(&|other| vote(other) == Some(first))],
        FaultKind::VotedForOlderLog { .. } | FaultKind::KeptVote { .. } => {
            vec![last_request(Kind::Vote), previous_unless_stated(&has_log)]
        }
        FaultKind::LedWithoutMajority { .. } => quorum_evidence(RoleKind::Candidate, Kind::Vote),
        FaultKind::SecondLeader { term, first } => vec![first_in_role(first, RoleKind::Leader, Some(term))],
        FaultKind::TermFell { .. } => vec![previous(&has_term)],
        FaultKind::IgnoredTerm { told, .. } => {
            vec![previous(&|other| matches!(&other.what, EventKind::Receive(message) if message.term == Some(told)))]
        }
        FaultKind::ObeyedOldLeader { .. } => vec![last_request(Kind::Append), previous_unless_stated(&has_term)],
        FaultKind::TookWithoutMatch { .. } | FaultKind::CutLog { .. } => {
            vec![last_request(Kind::Append), previous(&has_log)]
        }
        FaultKind::CommittedTooFar { .. } => {
            vec![last_request(Kind::Append), previous(&|other| other.now.commit.is_some())]
        }
        FaultKind::CommittedOldTerm { .. } => {
            vec![
                first_in_role(fault.node, RoleKind::Leader, event.now.term),
                previous(&|other| other.now.commit.is_some()),
            ]
        }
        FaultKind::CommittedWithoutMajority { .. } => quorum_evidence(RoleKind::Leader, Kind::Append),
        FaultKind::CommittedOther { index } => {
            // The term of the entry at `index`, which counts from 1, in the log that an event prints.
            let term =
                |other: &Event| other.now.log.as_ref()?.get(usize::try_from(index).ok()?.checked_sub(1)?).copied();
            let has_other_entry = |other: &Event| term(other).is_some() && term(other) != term(event);
            vec![before.iter().position(|other| other.now.commit >= Some(index) && has_other_entry(other))]
        }
        FaultKind::ForgotTerm { .. } => vec![previous(&has_term), last_start()],
        FaultKind::ForgotVote { .. } => vec![previous(&|other| vote(other).is_some()), last_start()],
        FaultKind::ForgotLog { .. } => {
            let acknowledges = |other: &Event| {
                matches!(other.what, EventKind::Send(Message { kind: Kind::Append, ok: Some(true), .. }))
            };
            vec![previous(&has_log), previous(&acknowledges), last_start()]
        }
        FaultKind::AppliedOutOfOrder { .. } => vec![previous(&|other| matches!(other.what, EventKind::Apply(_)))],
        FaultKind::AppliedTooEarly { .. } => Vec::new(),
    };
    positions.into_iter().flatten().chain([fault.event]).collect::<BTreeSet<_>>().into_iter().collect()
}
