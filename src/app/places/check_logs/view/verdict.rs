//! Builds the top of the report on an imported log: the verdict, notes about a failed test or an incomplete
//! [recording](crate::trace#terms), and the first violation with its proof.

use super::citation::place;
use super::findings::Finding;
use super::names::heading;
use super::panels::state_table;
use super::proof::{ProofStep, proof_steps};
use super::table::proof_table;
use crate::app::common::view::counterexample::stored_counterexample;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::node_table::view::variables::StateTable;
use crate::label;
use crate::raft::{Family, ReplicaId, ReplicaSet};
use crate::trace::{Ending, FaultKind, Import, PrintMistake, Replay, Section, Suspect, Verdict, Violation};
use std::rc::Rc;

/// The result in a few words, such as "2 violations".
pub fn headline(section: &Section, verdict: &Verdict) -> String {
    match (verdict.total, section.test.has_passed) {
        (0, Some(false)) => label!("trace-verdict-failed"),
        (0, _) => label!("trace-verdict-none"),
        (count, Some(true)) => label!("trace-verdict-passed", count = count),
        (count, Some(false)) => label!("trace-verdict-failed-with", count = count),
        (count, None) => label!("trace-violation-count", count = count),
    }
}

/// A sentence for each mistake that the checked program has, or may have, in its print statements.
pub fn describe_print_mistakes<'a>(print_mistakes: impl IntoIterator<Item = &'a PrintMistake>) -> Vec<String> {
    let describe = |mistake: &PrintMistake| match mistake {
        PrintMistake::Placeholder => label!("trace-misprint-placeholder"),
        PrintMistake::RoleBeforeTerm => label!("trace-misprint-role"),
        PrintMistake::MaybeRoleBeforeTerm => label!("trace-misprint-maybe-role"),
        PrintMistake::KilledInstance => label!("trace-misprint-killed"),
    };
    print_mistakes.into_iter().map(describe).collect()
}

/// The message with which the test failed.
pub fn test_message(section: &Section) -> Option<String> {
    section.test.failure.as_ref().map(|failure| failure.message.clone())
}

/// Advice on a failed test, in addition to the violations and hints that the report lists.
pub fn test_advice(section: &Section, verdict: &Verdict) -> Option<String> {
    let is_unexplained = section.test.has_passed == Some(false)
        && verdict.total == 0
        && verdict.hints.iter().all(|hint| hint.stall.is_harmless());
    match section.test.failure.as_ref().map(|failure| failure.ending) {
        Some(Ending::ApplyError) if section.calls.has_only_messages() => Some(label!("trace-test-apply-error")),
        Some(Ending::Panic) if is_unexplained => Some(label!("trace-test-panic")),
        _ if is_unexplained && section.calls.missing_from().is_some() => Some(label!("trace-test-incomplete")),
        _ => is_unexplained.then(|| label!("trace-test-unexplained")),
    }
}

/// Warnings that a section's recording stopped early or has gaps, followed by the recorder's own notes.
pub fn recorder_notes(import: &Import, section: &Section) -> Vec<String> {
    let halt_note = section.test.halt.as_ref().map(|reason| label!("trace-recorder-halt", reason = reason.as_str()));
    // If the recorder stopped early, that already explains the missing lines. Line 0 means that lines may be missing
    // anywhere.
    let missing_lines_note =
        section.calls.missing_from().filter(|_| halt_note.is_none()).map(|line| match import.locate(line) {
            _ if line == 0 => label!("trace-missing-lines"),
            location => label!("trace-missing-lines-from", place = place(location.file, location.line)),
        });
    let notes = import.recorder_notes.iter().map(|note| label!("trace-recorder-note", note = note.as_str()));
    halt_note.into_iter().chain(missing_lines_note).chain(notes).collect()
}

/// Maps a violation's code to the simulator's rule change that makes the same mistake. The stored counterexample for
/// that change shows the user why the rule is needed for safety.
fn changed_rule(code: &str, after_restart: bool) -> Option<&'static str> {
    Some(match (code, after_restart) {
        ("two_votes", true) | ("lost_vote", _) => "volatile_vote",
        ("stale_term_accepted", true) | ("lost_term", _) => "volatile_term",
        ("lost_entries", true) => "entries_on_disk",
        ("two_votes" | "two_leaders", _) => "one_vote",
        ("no_majority", _) => "count_stale_votes",
        ("stale_term_accepted", _) => "refuse_old_term",
        ("vote_for_older_log" | "committed_entry_replaced", _) => "compare_logs",
        ("accepted_without_match", _) => "check_prev",
        ("lost_entries", _) => "cut_at_conflict",
        ("commit_beyond_match", _) => "commit_to_log_end",
        ("commit_old_term", _) => "count_own_term",
        ("commit_without_majority", _) => "match_from_log_end",
        _ => return None,
    })
}

/// The drawing of a violation's proof.
#[derive(Clone, Debug)]
pub struct Proof {
    /// The nodes that take part, with their short names. Each is a line in the sequence diagram.
    pub lifelines: Vec<(ReplicaId, String)>,
    pub steps: Vec<ProofStep>,
    /// The nodes' terms and logs at the violation.
    pub table: Rc<NodeTable>,
    /// Whether the table shows the moment just before the violation. That is needed if the violation overwrites its own
    /// evidence, as a second vote overwrites the first.
    pub is_before_violation: bool,
    /// The log index that the violation concerns, which the table highlights.
    pub log_index: Option<u64>,
    /// The changed rule and the link of a simulated run in which it breaks safety.
    pub counterexample: Option<(&'static str, String)>,
}

impl Proof {
    /// Builds the drawing. This moves the replay to the violation, to read the nodes' state there.
    pub fn new(replay: &mut Replay, violation: &Violation, finding: &Finding) -> Self {
        // The listed kinds of violation are visible in the state that they leave behind.
        let is_before_violation = !matches!(
            violation.fault.wrong,
            FaultKind::VotedForOlderLog { .. }
                | FaultKind::KeptVote { .. }
                | FaultKind::SecondLeader { .. }
                | FaultKind::CommittedOldTerm { .. }
                | FaultKind::CommittedWithoutMajority { .. }
                | FaultKind::CommittedOther { .. }
        );
        replay.go_to(if is_before_violation { violation.fault.event } else { violation.fault.event + 1 });
        let (trace, log_index) = (&replay.trace, violation.index());
        let steps = proof_steps(trace, replay.calls(), violation);
        let involved_nodes: ReplicaSet = steps.iter().flat_map(|step| step.endpoints).collect();
        let lifelines = involved_nodes.iter().map(|id| (id, heading(&trace.names, &trace.names[id.index()]))).collect();
        let table = proof_table(replay, &state_table(replay, &StateTable::default()), log_index);
        // The checker may suspect a particular bug behind the violation. The stored counterexamples show only these
        // two, so they would mislead if another is suspected.
        let has_other_cause =
            violation.suspect.is_some_and(|suspect| !matches!(suspect, Suspect::EarlierGrants | Suspect::Truncation));
        let counterexample = changed_rule(finding.code, finding.after_restart).filter(|_| !has_other_cause);
        let counterexample = counterexample
            .and_then(|rule_name| Some((rule_name, stored_counterexample(Family::PAPER, rule_name)?.run.to_link())));
        Self { lifelines, steps, table: Rc::new(table), is_before_violation, log_index, counterexample }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;

    #[test]
    fn every_counterexample_opens_at_a_violation_under_its_changed_rule() {
        let manual = include_str!("../../../../../docs/reference/traces.md");
        let rule_per_code =
            manual.split('`').flat_map(|code| [false, true].map(|after_restart| changed_rule(code, after_restart)));
        let changes: std::collections::BTreeSet<_> = rule_per_code.flatten().collect();
        assert_eq!(changes.len(), 12);
        for change in changes {
            let link = stored_counterexample(Family::PAPER, change).expect(change).run.to_link();
            let session = Session::from_run(crate::scenario::Run::from_link(&link).unwrap().unwrap()).unwrap();
            assert!(
                session.base().protocol.changes().contains(&change) && !session.sim().violations().is_empty(),
                "{change}"
            );
        }
    }
}
