//! Runs all checks on one [`Section`] of an imported log, and merges their results.
//!
//! [`StateChecker`] checks the state that the nodes print, and [`rpc`] checks their messages. A violation that both
//! find is listed once.

use crate::activity::{Activity, activities};
use crate::calls::{Calls, stage_and_message};
use crate::coverage::Coverage;
use crate::elections::{listed_elections, search_hints};
use crate::evidence::evidence;
use crate::format::Format;
use crate::import::{Section, Trace};
use crate::leaderless;
use crate::line::{Event, EventKind};
use crate::print_mistakes::PrintMistake;
use crate::rpc;
use crate::state_checker::{FAULTS_MAX, Fault, FaultKind, StateChecker};
use crate::violation::{Hint, Stall, Violation};
use raftwerk_engine::raft::RoleKind;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The result of checking one section.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Verdict {
    /// The first violations, in order, and the total number.
    pub violations: Vec<Violation>,
    pub total: usize,
    pub hints: Vec<Hint>,
    /// Mistakes in the print statements that may have caused a listed violation.
    pub suspicions: BTreeSet<PrintMistake>,
    pub coverage: Coverage,
    /// How the log ends for each node. Empty if the test passed, or if lines of the recording are missing.
    pub activities: Vec<Activity>,
}

/// A mistake in the program's print statements that could make a correct program show this violation.
fn possible_print_mistake(events: &[Event], fault: &Fault) -> Option<PrintMistake> {
    let event = &events[fault.event];
    // The node's first event is skipped, so any `Start` that remains is a restart. After a restart, the instance that
    // the test killed may still be printing under the same name.
    let mut node_events = events[..=fault.event].iter().filter(|event| event.node == fault.node).skip(1);
    match fault.wrong {
        // A killed instance receives no messages, so it cannot cause these.
        FaultKind::TookWithoutMatch { .. } | FaultKind::VotedForOlderLog { .. } | FaultKind::CommittedOther { .. } => {
            None
        }
        _ if node_events.any(|event| event.what == EventKind::Start) => Some(PrintMistake::KilledInstance),
        // A candidate that prints its new role before its new term seems to vote for itself in the old term.
        FaultKind::VotedTwice { second, .. } if second == fault.node && event.now.role == Some(RoleKind::Candidate) => {
            Some(PrintMistake::MaybeRoleBeforeTerm)
        }
        _ => None,
    }
}

/// Adds the hints that need a complete [recording](crate#terms), without those that a more specific one
/// explains.
fn add_progress_hints(hints: &mut Vec<Hint>, trace: &Trace, calls: &Calls, activities: &[Activity]) {
    let (node_count, events) = (trace.names.len(), &trace.events);
    let strict_voter_hints = rpc::strict_voters(node_count, events, calls);
    // A *strict voter* rejects a candidate whose log is up to date. If the two logs differ, its comparison is probably
    // wrong, which explains the lost elections. If they are equal, it has more likely kept an old vote.
    let blames_log_comparison =
        |hint: &Hint| matches!(hint.stall, Stall::StrictVoter { offered, own, .. } if offered != own);
    let is_explained = !hints.is_empty() || strict_voter_hints.iter().any(blames_log_comparison);
    hints.extend(rpc::progress_hints(node_count, events, calls, is_explained));
    hints.extend(strict_voter_hints);
    for idle_hint in leaderless::idle_node_hints(trace, calls, activities) {
        let mut node_hints = hints.iter().filter(|hint| hint.node == idle_hint.node);
        if !node_hints.any(|hint| matches!(hint.stall, Stall::NeverCampaigns { .. } | Stall::BlockedHandler(_))) {
            hints.push(idle_hint);
        }
    }
}

impl Verdict {
    pub fn of(section: &Section) -> Self {
        let (trace, node_count) = (&section.trace, section.trace.names.len());
        let (events, calls) = (trace.events.as_slice(), &section.calls);
        let (mut violations, mut violation_count, mut state_violation_keys) = (Vec::new(), 0, BTreeSet::new());

        // First, check the printed state. These checks assume that a node prints each message at the moment at which it
        // acts on it, so they skip the messages of a recording.
        let mut checker = StateChecker::new(node_count, events);
        let printed_events = events
            .iter()
            .enumerate()
            .filter(|(_, event)| !calls.has_only_messages() || stage_and_message(event).is_none());
        for (position, event) in printed_events {
            for fault_kind in checker.check_event(event).to_vec() {
                let fault = Fault { line: event.line, event: position, node: event.node, wrong: fault_kind };
                let term = stage_and_message(event)
                    .and_then(|(_, message)| message.term)
                    .or(checker.inferred_nodes[event.node.index()].term);
                let violation =
                    Violation { fault, term, detail: checker.detail(fault_kind), evidence: Vec::new(), suspect: None };
                state_violation_keys.insert((violation.code(), event.node, term));
                violation_count += 1;
                if violation_count <= FAULTS_MAX {
                    violations.push(Violation { evidence: evidence(events, &fault), ..violation });
                }
            }
        }
        let is_json_lines = trace.format == Format::Lines;
        // Only a user's own program can have faulty print statements, unlike a known system such as etcd.
        let doubtful_violations = violations.iter().filter(|_| !trace.format.is_known_system());
        let suspicions =
            doubtful_violations.filter_map(|violation| possible_print_mistake(events, &violation.fault)).collect();

        let mut coverage = Coverage::from_checker(trace, &checker);
        let (mut is_complete, mut message_hints) = (false, Vec::new());
        // Second, check the messages. This is skipped if there are none and the lines list their voters: such lines may
        // come from separate clusters, whose leaders must not be compared.
        if is_json_lines && (!calls.is_empty() || events.iter().all(|event| event.now.voters.is_none())) {
            let rpc_summary = rpc::check(node_count, events, calls, &mut |violation| {
                if !state_violation_keys.contains(&(violation.code(), violation.fault.node, violation.term)) {
                    violation_count += 1;
                    // Keep up to `FAULTS_MAX` from each pass, so that the earliest overall remain after sorting.
                    violations.extend((violations.len() < 2 * FAULTS_MAX).then_some(violation));
                }
            });
            coverage.add_messages(events, calls, &rpc_summary);
            (is_complete, message_hints) =
                (rpc_summary.is_complete && calls.missing_from().is_none(), rpc_summary.hints);
        }
        violations.sort_by_key(|violation| violation.fault.event);
        violations.truncate(FAULTS_MAX);
        // Third, look for hints: patterns that prove nothing, but may explain a failure.
        let has_times = is_json_lines && section.clock.is_some();
        let mut hints = if has_times { rpc::hints(node_count, events, calls) } else { Vec::new() };
        let reports_final_activity = section.test.has_passed != Some(true) && calls.missing_from().is_none();
        let activities = if reports_final_activity { activities(trace, calls) } else { Vec::new() };
        if has_times && is_complete && reports_final_activity {
            add_progress_hints(&mut hints, trace, calls, &activities);
        }
        hints.extend(leaderless::rejected_candidate_hints(trace.format, &activities));
        if trace.format.is_known_system() {
            hints.extend(search_hints(trace, &listed_elections(trace, calls)));
        }
        hints.extend(message_hints);
        Self { violations, total: violation_count, hints, suspicions, coverage, activities }
    }
}

/// The section to show first: the first with a violation, with a failed test or with a hint, or else the longest.
pub fn main_section(sections: &[Section], verdicts: &[Verdict]) -> usize {
    let longest_section = || sections.iter().enumerate().rev().max_by_key(|(_, section)| section.trace.events.len());
    (verdicts.iter().position(|verdict| verdict.total > 0))
        .or_else(|| sections.iter().position(|section| section.test.has_passed == Some(false)))
        .or_else(|| verdicts.iter().position(|verdict| !verdict.hints.is_empty()))
        .or_else(|| longest_section().map(|(index, _)| index))
        .unwrap_or(0)
}
