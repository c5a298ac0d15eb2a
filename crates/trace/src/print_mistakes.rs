//! Corrects common mistakes in the print statements of a user's own Raft, which would otherwise make a correct program
//! look faulty. For example, many programs keep a *placeholder* entry at index 0, and print a length that includes it.

use crate::line::{Event, EventKind, Kind, Message, ReportedState};
use raftwerk_engine::raft::{REPLICAS_MAX, RoleKind};
use serde::{Deserialize, Serialize};

/// A mistake in a program's print statements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum PrintMistake {
    /// `log` or `last` counts the placeholder at index 0. This was corrected.
    Placeholder,
    /// Candidates print their role before they increment the term. Those roles were ignored.
    RoleBeforeTerm,
    /// A candidate may have printed its role before it incremented the term, which would explain a violation.
    MaybeRoleBeforeTerm,
    /// A violation may come from an instance that still prints after its successor has started.
    KilledInstance,
}

/// Corrects the events in place, and returns the mistakes that it found.
pub(crate) fn correct_mistakes(events: &mut [Event]) -> Vec<PrintMistake> {
    let corrections = [
        (remove_placeholder(events), PrintMistake::Placeholder),
        (ignore_early_roles(events), PrintMistake::RoleBeforeTerm),
    ];
    for Event { now: state, .. } in events {
        // After compaction, a program may print only the entries that it still has.
        if let Some(log) = state.log.take_if(|log| state.last.is_some_and(|last_index| last_index > log.len() as u64)) {
            state.last_term = state.last_term.or(log.last().copied());
        }
    }
    corrections.into_iter().filter_map(|(applies, mistake)| applies.then_some(mistake)).collect()
}

/// Whether the log length that the nodes print is usually one more than the last index in their vote requests, which
/// shows that it counts the placeholder. `length` reads it from a line. `None` if there is nothing to compare.
fn is_length_off_by_one(events: &[Event], length: fn(&ReportedState) -> Option<u64>) -> Option<bool> {
    let mut lengths_by_node = [None; REPLICAS_MAX as usize];
    let (mut equal_count, mut one_more_count) = (0_usize, 0_usize);
    for event in events {
        let printed_length = &mut lengths_by_node[event.node.index()];
        *printed_length = length(&event.now).or(*printed_length);
        if let (EventKind::Send(request), Some(length)) = (&event.what, *printed_length)
            && let (Kind::Vote, false, Some(index)) = (request.kind, request.is_answer, request.index)
        {
            equal_count += usize::from(length == index);
            one_more_count += usize::from(length == index + 1);
        }
    }
    (equal_count + one_more_count > 0).then_some(one_more_count > equal_count)
}

/// Removes the placeholder from the printed logs and last indexes. Returns whether they included it.
fn remove_placeholder(events: &mut [Event]) -> bool {
    let logs = || events.iter().filter_map(|event| event.now.log.as_ref());
    // A log with a placeholder is never empty. Without vote requests to compare, a first entry of term 0 reveals it,
    // since no real entry has that term.
    let log_has_placeholder = logs().next().is_some()
        && logs().all(|log| !log.is_empty())
        && is_length_off_by_one(events, |state| Some(state.log.as_ref()?.len() as u64))
            .unwrap_or_else(|| logs().next().is_some_and(|log| log[0] == 0) && !is_numbered_from_placeholder(events));
    let last_counts_placeholder = events.iter().all(|event| event.now.last != Some(0))
        && is_length_off_by_one(events, |state| state.last).unwrap_or(false);
    for Event { now: state, .. } in events {
        if let Some(log) = state.log.as_mut().filter(|_| log_has_placeholder) {
            log.remove(0);
        }
        state.last = state.last.map(|last_index| last_index - u64::from(last_counts_placeholder));
    }
    log_has_placeholder || last_counts_placeholder
}

/// Whether the program gives the placeholder index 1, as `last` or an append request shows.
fn is_numbered_from_placeholder(events: &[Event]) -> bool {
    events.iter().any(|event| match &event.what {
        EventKind::Send(Message { index: Some(1), log_term: Some(0), .. })
        | EventKind::Receive(Message { index: Some(1), log_term: Some(0), .. }) => true,
        _ => event.now.log.as_deref() == Some(&[0]) && event.now.last == Some(1),
    })
}

/// Removes the candidate roles if the program prints them before it increments the term, and returns whether it does.
/// Such a node never wins the term that it has printed.
fn ignore_early_roles(events: &mut [Event]) -> bool {
    // For each node that is a candidate, the term that it printed with that role.
    let mut campaign_terms = [None; REPLICAS_MAX as usize];
    let (mut is_before_increment, mut is_after_increment) = (false, false);
    for Event { node, now: state, .. } in events.iter().filter(|event| event.what == EventKind::State) {
        let campaign_term = &mut campaign_terms[node.index()];
        match (state.role, state.term) {
            (Some(RoleKind::Candidate), term) => {
                *campaign_term = term;
                // No election has term 0.
                is_before_increment |= term == Some(0);
            }
            (Some(RoleKind::Leader), Some(term)) => match campaign_term.take() {
                Some(printed_term) if printed_term == term => is_after_increment = true,
                printed_term => is_before_increment |= printed_term.is_some() && printed_term == term.checked_sub(1),
            },
            (Some(_), _) => *campaign_term = None,
            (None, _) => {}
        }
    }
    if is_before_increment && !is_after_increment {
        for Event { now: state, .. } in events.iter_mut().filter(|event| event.what == EventKind::State) {
            if state.role.take_if(|role| *role == RoleKind::Candidate).is_some() {
                state.vote = None;
            }
        }
    }
    is_before_increment && !is_after_increment
}
