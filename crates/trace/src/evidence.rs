//! Finds the earlier lines that prove a violation, so that the report can quote them. For a second vote in one term,
//! for example, that is the line with the first vote.
//!
//! `event.now` is the state that a line reports for its node, and `fault.wrong` is the kind of violation.

use crate::line::{Event, EventKind, Kind, Message};
use crate::state_checker::{Fault, FaultKind};
use raftwerk_engine::raft::{ReplicaId, RoleKind};
use std::collections::BTreeSet;

type EventFilter<'a> = &'a dyn Fn(&Event) -> bool;

/// The message that an event receives, if it is of this kind: a response if `is_answer`, and otherwise a request.
fn received_message(event: &Event, kind: Kind, is_answer: bool) -> Option<&Message> {
    match &event.what {
        EventKind::Receive(message) if message.kind == kind && message.is_answer == is_answer => Some(message),
        _ => None,
    }
}

/// The node for which an event votes.
fn voted_for(event: &Event) -> Option<ReplicaId> {
    match &event.what {
        EventKind::Send(message) if message.kind == Kind::Vote && message.ok == Some(true) => Some(message.to),
        _ => event.now.vote.flatten().or((event.now.role == Some(RoleKind::Candidate)).then_some(event.node)),
    }
}

/// Returns the positions of the events that prove a violation, in order. The last one is the violating event.
pub(crate) fn evidence(events: &[Event], fault: &Fault) -> Vec<usize> {
    let (earlier_events, violating_event) = (&events[..fault.event], &events[fault.event]);
    // The violating node's latest earlier event that passes the filter.
    let find_previous =
        |filter: EventFilter<'_>| earlier_events.iter().rposition(|event| event.node == fault.node && filter(event));
    // No earlier line is needed for a fact that the violating line states itself.
    let find_previous_unless_stated =
        |filter: EventFilter<'_>| if filter(violating_event) { None } else { find_previous(filter) };
    let has_log = |event: &Event| event.now.last.is_some() || event.now.log.is_some();
    let has_term = |event: &Event| event.now.term.is_some();
    let last_start = || find_previous_unless_stated(&|event| event.what == EventKind::Start);
    // The last request that the node received. If the violating event is a response, it must be from that peer.
    let last_request = |kind| {
        let is_answered = |message: &Message| match &violating_event.what {
            EventKind::Send(response) => response.to == message.from,
            _ => true,
        };
        find_previous(&|event| received_message(event, kind, false).is_some_and(is_answered))
    };
    let first_in_role = |node, role, term| {
        earlier_events
            .iter()
            .position(|event| event.node == node && event.now.role == Some(role) && event.now.term == term)
    };
    // The configuration, the start of the role, and each peer's last successful response since then.
    let quorum_evidence = |role, kind| {
        let role_start = first_in_role(fault.node, role, violating_event.now.term);
        let mut seen_peers = BTreeSet::new();
        let response_positions = (role_start.unwrap_or(0)..fault.event).rev().filter(|&position| {
            let response = received_message(&events[position], kind, true)
                .filter(|message| message.to == fault.node && message.ok == Some(true));
            response.is_some_and(|message| {
                (message.term.is_none() || message.term == violating_event.now.term) && seen_peers.insert(message.from)
            })
        });
        response_positions
            .map(Some)
            .chain([role_start, find_previous_unless_stated(&|event| event.now.voters.is_some())])
            .collect()
    };
    // Each kind of violation has its own evidence. A line that the log lacks is `None`.
    let positions: Vec<Option<usize>> = match fault.wrong {
        FaultKind::VotedTwice { first, .. } => vec![find_previous(&|event| voted_for(event) == Some(first))],
        FaultKind::VotedForOlderLog { .. } | FaultKind::KeptVote { .. } => {
            vec![last_request(Kind::Vote), find_previous_unless_stated(&has_log)]
        }
        FaultKind::LedWithoutMajority { .. } => quorum_evidence(RoleKind::Candidate, Kind::Vote),
        FaultKind::SecondLeader { term, first } => vec![first_in_role(first, RoleKind::Leader, Some(term))],
        FaultKind::TermFell { .. } => vec![find_previous(&has_term)],
        FaultKind::IgnoredTerm { told: received_term, .. } => {
            vec![find_previous(
                &|event| matches!(&event.what, EventKind::Receive(message) if message.term == Some(received_term)),
            )]
        }
        FaultKind::ObeyedOldLeader { .. } => vec![last_request(Kind::Append), find_previous_unless_stated(&has_term)],
        FaultKind::TookWithoutMatch { .. } | FaultKind::CutLog { .. } => {
            vec![last_request(Kind::Append), find_previous(&has_log)]
        }
        FaultKind::CommittedTooFar { .. } => {
            vec![last_request(Kind::Append), find_previous(&|event| event.now.commit.is_some())]
        }
        FaultKind::CommittedOldTerm { .. } => {
            vec![
                first_in_role(fault.node, RoleKind::Leader, violating_event.now.term),
                find_previous(&|event| event.now.commit.is_some()),
            ]
        }
        FaultKind::CommittedWithoutMajority { .. } => quorum_evidence(RoleKind::Leader, Kind::Append),
        FaultKind::CommittedOther { index } => {
            // The term of the entry at `index`, which counts from 1, in the log that an event prints.
            let term =
                |event: &Event| event.now.log.as_ref()?.get(usize::try_from(index).ok()?.checked_sub(1)?).copied();
            let has_other_entry = |event: &Event| term(event).is_some() && term(event) != term(violating_event);
            vec![earlier_events.iter().position(|event| event.now.commit >= Some(index) && has_other_entry(event))]
        }
        FaultKind::ForgotTerm { .. } => vec![find_previous(&has_term), last_start()],
        FaultKind::ForgotVote { .. } => vec![find_previous(&|event| voted_for(event).is_some()), last_start()],
        FaultKind::ForgotLog { .. } => {
            let acknowledges = |event: &Event| {
                matches!(event.what, EventKind::Send(Message { kind: Kind::Append, ok: Some(true), .. }))
            };
            vec![find_previous(&has_log), find_previous(&acknowledges), last_start()]
        }
        FaultKind::AppliedOutOfOrder { .. } => vec![find_previous(&|event| matches!(event.what, EventKind::Apply(_)))],
        FaultKind::AppliedTooEarly { .. } => Vec::new(),
    };
    positions.into_iter().flatten().chain([fault.event]).collect::<BTreeSet<_>>().into_iter().collect()
}
