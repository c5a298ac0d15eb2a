//! Builds the report on imported logs, which the page, `raftwerk trace` and the npm package share.
//!
//! Each [`Section`], such as one test run, gets a [`SectionReport`]: its violations and hints, a table of its
//! elections, and the checks for which the log has too little information.

use super::citation::{Citation, place};
use super::duration::{Bound, bound_us, duration};
use super::ending::{NodeEnding, node_endings};
use super::findings::Finding;
use super::hints::HintRow;
use super::names::full_name;
use super::names::{node_name, trace_terminology};
use super::standing::{open_readings, standing_code, standing_text};
use super::summary::{describe_print_mistakes, headline, recorder_notes, test_advice, test_message};
use crate::label;
use crate::raft::ReplicaSet;
use crate::text::capital;
use crate::trace::{
    Cause, Check, Clock, Coverage, Election, Event, FileCopy, Format, Import, Interval, Restart, Section, Standing,
    Trace, Verdict, listed_elections,
};
use serde::Serialize;

/// The two log lines between which the shortest or the longest possible time without a leader is measured.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CitedInterval {
    pub from: Citation,
    pub to: Citation,
}

/// A row of the election table.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ElectionRow {
    pub term: Option<u32>,
    /// `None` in a last row for a log that ends without a leader.
    pub leader: Option<String>,
    pub date: Option<String>,
    pub time: Option<String>,
    /// Why the election happened, as a stable code such as `timeout`.
    pub cause: &'static str,
    pub cause_text: String,
    /// The time from the first line that shows the cause until the election. This is an estimate, not a bound.
    pub leaderless_ms: Option<f64>,
    /// Since the first node detected the loss of the previous leader.
    pub since_detection_ms: Option<f64>,
    /// The bounds of the time without a leader, and their lines.
    pub leaderless_min_ms: Option<f64>,
    pub leaderless_max_ms: Option<f64>,
    pub min_between: Option<CitedInterval>,
    pub max_between: Option<CitedInterval>,
    /// How much the lines prove about the outage, as a stable code and as sentences.
    pub standing: Option<&'static str>,
    pub standing_text: Option<String>,
    /// Whether elections may be missing between the previous row and this one.
    pub may_follow_unlisted: bool,
    /// The line that shows the election.
    pub at: Citation,
    /// The line that shows its cause.
    pub cause_at: Option<Citation>,
    /// The row as text, in the order of `columns`.
    #[serde(skip)]
    pub cells: [String; 5],
}

/// The headings of the election table.
#[must_use]
pub fn columns(trace: &Trace) -> [String; 5] {
    [
        capital(trace_terminology(trace).epoch),
        label!("trace-column-leader"),
        label!("trace-column-time"),
        label!("trace-column-leaderless"),
        label!("trace-column-cause"),
    ]
}

fn node_names(trace: &Trace, nodes: ReplicaSet) -> String {
    nodes.iter().map(|id| node_name(trace, id)).collect::<Vec<_>>().join(", ")
}

/// The stable code and the text of an election's cause.
fn cause_code_and_text(trace: &Trace, election: &Election) -> (&'static str, String) {
    let old_leader_name = election.previous.map_or_else(|| label!("trace-old-leader"), |id| node_name(trace, id));
    let (code, text) = match election.cause {
        Cause::Unknown => ("unknown", label!("trace-cause-unknown")),
        Cause::Startup => ("startup", label!("trace-cause-startup")),
        Cause::Timeout => ("timeout", label!("trace-cause-timeout", leader = old_leader_name)),
        Cause::Unreachable => ("unreachable", label!("trace-cause-unreachable", leader = old_leader_name)),
        Cause::Transfer => ("transfer", label!("trace-cause-transfer", leader = old_leader_name)),
        // In a user's own Raft, unlike in a known system such as etcd, a `stop` line may also mean a crash.
        Cause::Shutdown if !trace.format.is_known_system() => {
            ("shutdown", label!("trace-cause-stopped", leader = old_leader_name))
        }
        Cause::Shutdown => ("shutdown", label!("trace-cause-shutdown", leader = old_leader_name)),
        Cause::ShutdownWithTransfer => {
            ("shutdown_transfer", label!("trace-cause-shutdown-transfer", leader = old_leader_name))
        }
        Cause::QuorumLost => ("quorum_lost", label!("trace-cause-quorum-lost", leader = old_leader_name)),
        Cause::SteppedDown => ("stepped_down", label!("trace-cause-stepped-down", leader = old_leader_name)),
        Cause::Restart => ("restart", label!("trace-cause-restart", leader = old_leader_name)),
        Cause::HigherTerm(peer) => {
            let peer_name = peer.map_or_else(|| label!("trace-other-node"), |peer| node_name(trace, peer));
            ("higher_term", label!("trace-cause-higher-term", leader = old_leader_name, peer = peer_name))
        }
        Cause::ClusterRestart(nodes) if nodes.len() as usize == trace.names.len() && nodes.len() > 2 => {
            ("cluster_restart", label!("trace-cause-all-restarted"))
        }
        Cause::ClusterRestart(nodes) => {
            ("cluster_restart", label!("trace-cause-nodes-restarted", nodes = node_names(trace, nodes)))
        }
        Cause::ElectionAborted { node, has_peers } => {
            let label_id = if has_peers { "trace-cause-not-voter" } else { "trace-cause-no-peers" };
            ("election_aborted", label!(label_id, node = node_name(trace, node)))
        }
        Cause::RejectedCandidate(node) => {
            ("rejected_candidate", label!("trace-cause-rejected", node = node_name(trace, node)))
        }
        Cause::ForcedNewCluster(node) => {
            ("forced_new_cluster", label!("trace-cause-forced", node = node_name(trace, node)))
        }
    };
    let Some(nodes) = election.missing_quorum else { return (code, text) };
    // A node that is cut off cannot reach the others either, and they may well have a quorum.
    let is_established = election.standing == Some(Standing::Established);
    let label_id = if is_established { "trace-cause-no-quorum" } else { "trace-cause-no-contact" };
    ("no_quorum", label!(label_id, cause = text, nodes = node_names(trace, nodes)))
}

/// Whether, in a log without timestamps, the line that shows a cause is known to precede its election. Lines of
/// separate files can then be ordered only by their terms. So both lines must be in one file, or the node that printed
/// the cause must have printed a term by then.
fn is_ordered_without_times(import: &Import, trace: &Trace, election: &Election) -> bool {
    let Some(cause_event) = election.cause_event.filter(|_| trace.format.is_known_system()) else { return true };
    let file_of = |event: &Event| import.locate(event.line).file;
    let has_term = |event: &Event| event.node == trace.events[cause_event].node && event.now.term.is_some();
    file_of(&trace.events[cause_event]) == file_of(&trace.events[election.event])
        || trace.events[..=cause_event].iter().any(has_term)
}

impl ElectionRow {
    #[must_use]
    pub fn new(import: &Import, trace: &Trace, clock: Option<Clock>, election: &Election) -> Self {
        let at_us = trace.events[election.event].at_us;
        let date_at = |at_us| clock?.date(at_us);
        let (date, time) = (date_at(at_us), clock.map(|clock| clock.time(at_us)));
        let spans_days = date_at(0) != trace.events.last().and_then(|last| date_at(last.at_us));
        let is_ordered = clock.is_some() || is_ordered_without_times(import, trace, election);
        let (cause, cause_text) =
            if is_ordered { cause_code_and_text(trace, election) } else { ("unknown", label!("trace-cause-unknown")) };
        let leader = election.leader.map(|id| trace.names[id.index()].clone());
        // A dash marks a cell that does not apply, such as the time without a leader before the first election.
        let placeholder =
            || if leader.is_none() || cause == "startup" { "–".into() } else { label!("trace-unknown") };
        let timestamp = time.as_ref().map(|time| match &date {
            Some(date) if spans_days => format!("{date} {time}"),
            _ => time.clone(),
        });
        let mut cause_cell = cause_text.clone();
        if election.may_follow_unlisted {
            cause_cell = label!("trace-after-unlisted", cause = cause_cell);
        }
        if let (None, Some(Standing::Open { leaderless, others })) = (&leader, election.standing) {
            cause_cell =
                label!("trace-cause-open", cause = cause_cell, readings = open_readings(trace, leaderless, others));
        }
        let cells = [
            election.term.map_or_else(placeholder, |term| term.to_string()),
            match (&leader, election.standing) {
                (Some(leader), _) => full_name(leader),
                (None, Some(Standing::Established)) => label!("trace-none"),
                (None, _) => label!("trace-unknown"),
            },
            match (&leader, timestamp) {
                (None, _) => label!("trace-end"),
                (_, None) => label!("trace-unknown"),
                (_, Some(timestamp)) if election.is_after_election => label!("trace-elected-by", time = timestamp),
                (_, Some(timestamp)) => timestamp,
            },
            duration(trace, clock, election)
                .unwrap_or_else(|| if leader.is_none() { label!("trace-unknown") } else { placeholder() }),
            cause_cell,
        ];
        // A log without timestamps has no clock, and therefore no durations.
        #[expect(clippy::cast_precision_loss, reason = "52 bits of microseconds are 142 years")]
        let to_ms = |us: Option<u64>| clock.and(us).map(|us| us as f64 / 1e3);
        let bound_ms = |interval: Option<Interval>, bound| to_ms(Some(bound_us(trace, clock?, interval?, bound)));
        let cite = |event| Citation::new(import, trace, event);
        let cite_interval = |interval: Option<Interval>| {
            clock.and(interval).map(|Interval { from, to, .. }| CitedInterval { from: cite(from), to: cite(to) })
        };
        Self {
            term: election.term,
            leader,
            date,
            time,
            cause,
            cause_text,
            leaderless_ms: to_ms(election.leaderless_us(&trace.events)),
            since_detection_ms: to_ms(election.since_detection_us(&trace.events)),
            leaderless_min_ms: bound_ms(election.shortest, Bound::Lower),
            leaderless_max_ms: bound_ms(election.longest, Bound::Upper),
            min_between: cite_interval(election.shortest),
            max_between: cite_interval(election.longest),
            standing: election.standing.map(standing_code),
            standing_text: standing_text(trace, clock, election),
            may_follow_unlisted: election.may_follow_unlisted,
            at: cite(election.event),
            cause_at: election.cause_event.filter(|_| is_ordered).map(cite),
            cells,
        }
    }
}

/// A check that could not be made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Unchecked {
    pub code: &'static str,
    pub text: String,
}

/// The first term that has two rows, of which one rests on a follower's word, and their leaders.
fn reported_conflict(elections: &[Election]) -> Option<(u32, ReplicaSet)> {
    elections.array_windows().find_map(|[one, other]| {
        let is_conflict = one.term == other.term && (one.is_after_election || other.is_after_election);
        Some((one.term.filter(|_| is_conflict)?, [one.leader?, other.leader?].into_iter().collect()))
    })
}

/// Lists what could not be checked: elections or nodes that are missing from the log, and rules whose values it lacks.
#[must_use]
pub fn unchecked(trace: &Trace, coverage: &Coverage, elections: &[Election]) -> Vec<Unchecked> {
    let won_count = elections.iter().filter(|election| election.leader.is_some()).count();
    let (unchecked_majority_count, absent_nodes) =
        (won_count.saturating_sub(coverage.counted_elections), coverage.nodes_without_lines);
    let ends_with_unknown_leader = elections.last().is_some_and(|last| last.unknown_from.is_some());
    let is_incomplete = ends_with_unknown_leader || elections.iter().any(|election| election.may_follow_unlisted);
    let conflict = reported_conflict(elections);
    let partial_checks = [
        conflict.map(|(term, leaders)| {
            let term = format!("{} {term}", trace_terminology(trace).epoch);
            let text = label!("trace-unchecked-conflict", term = term, nodes = node_names(trace, leaders));
            (Check::OneLeader.code(), text)
        }),
        is_incomplete.then(|| ("elections", label!("trace-unchecked-elections"))),
        (!absent_nodes.is_empty())
            .then(|| ("nodes", label!("trace-unchecked-nodes", nodes = node_names(trace, absent_nodes)))),
        (unchecked_majority_count > 0).then(|| {
            // Kafka logs its voters, but not the votes that a candidate receives.
            let label_id = if trace.format == Format::Kafka {
                "trace-unchecked-kafka-majority"
            } else {
                "trace-unchecked-majority"
            };
            ("majority", label!(label_id, count = unchecked_majority_count, total = won_count))
        }),
    ];
    let explain = |code: &'static str| (code, label!(&format!("trace-unchecked-{}", code.replace('_', "-"))));
    let is_listed = |check: &&Check| **check == Check::OneLeader && conflict.is_some();
    let impossible_checks =
        coverage.impossible.iter().filter(|check| !is_listed(check)).map(|check| explain(check.code()));
    partial_checks.into_iter().flatten().chain(impossible_checks).map(|(code, text)| Unchecked { code, text }).collect()
}

/// Why a new section begins here: for example, because the cluster was restored from a snapshot.
fn restart_reason(restart: Restart) -> String {
    match restart {
        Restart::Snapshot => label!("trace-restart-snapshot"),
        Restart::Reformatted => label!("trace-restart-reformatted"),
        Restart::Empty => label!("trace-restart-empty"),
        Restart::OlderData => label!("trace-restart-older"),
    }
}

/// Warnings about the input that no section has seen.
fn input_warnings(import: &Import) -> impl Iterator<Item = String> {
    let count_lines = |message_id: &str, (count, first_line): (usize, u32)| {
        let first_location = import.locate(first_line);
        label!(message_id, count = count, place = place(first_location.file, first_location.line))
    };
    let pattern_numbers: Vec<_> = import.unmatched_patterns.iter().map(usize::to_string).collect();
    let warnings = [
        (import.between_tests > 0).then(|| label!("trace-between-tests", count = import.between_tests)),
        import.unattributed.map(|lines| count_lines("trace-unattributed", lines)),
        import.undecodable.map(|lines| count_lines("trace-undecodable", lines)),
        (!pattern_numbers.is_empty()).then(|| {
            label!("trace-unmatched-patterns", count = pattern_numbers.len(), numbers = pattern_numbers.join(", "))
        }),
    ];
    let failures = import.empty_failures.iter().map(|run| {
        let message =
            run.test.failure.as_ref().map_or_else(|| label!("trace-unknown"), |failure| failure.message.clone());
        let title = if run.title.is_empty() { label!("trace-unnamed-test") } else { run.title.clone() };
        label!("trace-failed-without-calls", title = title, message = message)
    });
    let copies = import
        .copies
        .iter()
        .map(|FileCopy { copy, original }| label!("trace-copy", copy = copy.as_str(), original = original.as_str()));
    warnings.into_iter().flatten().chain(copies).chain(failures)
}

/// Every caveat about the input, and about the times and nodes of a section. The page, the command and the package all
/// show these.
#[must_use]
pub fn notes(import: &Import, section: &Section) -> Vec<String> {
    let (clock, reordered_count, omitted_observers) = (section.clock, section.trace.moved, section.omitted_observers);
    let reformatted_nodes = Some(section.reformatted).filter(|nodes| !nodes.is_empty());
    let notes = [
        section.restart.map(|restart| label!("trace-restart-note", reason = restart_reason(restart))),
        reformatted_nodes.map(|nodes| label!("trace-reformatted", nodes = node_names(&section.trace, nodes))),
        clock.is_none().then(|| label!("trace-no-times")),
        clock.and_then(|clock| clock.zone()).map(|zone| label!("trace-zone", zone = zone)),
        clock.filter(|clock| clock.is_coarse()).map(|_| label!("trace-coarse")),
        (reordered_count > 0).then(|| label!("trace-moved", count = reordered_count)),
        (omitted_observers > 0).then(|| label!("trace-omitted-observers", count = omitted_observers)),
    ];
    input_warnings(import)
        .chain(notes.into_iter().flatten())
        .chain(describe_print_mistakes(&section.misprints))
        .chain(recorder_notes(import, section))
        .collect()
}

/// How many lines were understood and rejected.
#[must_use]
pub fn summary(import: &Import) -> String {
    let understood = label!("trace-summary", understood = import.understood, lines = import.lines);
    match import.rejected {
        0 => understood,
        count => format!("{understood} {}", label!("trace-rejected", count = count)),
    }
}

/// The name of a section in a list.
#[must_use]
pub fn title(import: &Import, section_index: usize) -> String {
    let title = match import.sections[section_index].title.as_str() {
        "" => label!("trace-section", number = section_index + 1),
        title => title.to_owned(),
    };
    match import.sections[section_index].restart {
        Some(restart) => label!("trace-restart-title", title = title, reason = restart_reason(restart)),
        None => title,
    }
}

/// The report on one test run or Raft group.
#[derive(Clone, Debug)]
pub struct SectionReport {
    pub title: String,
    pub nodes: Vec<String>,
    pub elections: Vec<ElectionRow>,
    /// The result in a few words.
    pub verdict: String,
    /// `passed` or `failed`, if the log states the outcome of a test.
    pub test: Option<&'static str>,
    /// For a failed test: the tester's message, and what the recording can say about it.
    pub test_message: Option<String>,
    pub test_advice: Option<String>,
    /// The first violations, and the total number.
    pub faults: Vec<Finding>,
    pub violations: usize,
    pub hints: Vec<HintRow>,
    /// Each node at the end of a failed test, or of a log without a leader.
    pub ending: Vec<NodeEnding>,
    pub unchecked: Vec<Unchecked>,
    pub notes: Vec<String>,
    columns: [String; 5],
}

/// Checks every section of an import.
#[must_use]
pub fn report(import: &Import) -> Vec<SectionReport> {
    let report = |(index, section): (usize, &Section)| {
        let trace = &section.trace;
        let (verdict, calls) = (Verdict::of(section), &section.calls);
        let elections = listed_elections(trace, calls);
        SectionReport {
            title: title(import, index),
            nodes: trace.names.clone(),
            elections: elections
                .iter()
                .map(|election| ElectionRow::new(import, trace, section.clock, election))
                .collect(),
            verdict: headline(section, &verdict),
            test: section.test.has_passed.map(|has_passed| if has_passed { "passed" } else { "failed" }),
            test_message: test_message(section),
            test_advice: test_advice(section, &verdict),
            faults: verdict
                .violations
                .iter()
                .map(|violation| Finding::from_violation(import, trace, calls, violation))
                .collect(),
            violations: verdict.total,
            hints: HintRow::all(import, section, trace, &verdict),
            ending: node_endings(import, section, trace, &verdict, elections.last()),
            unchecked: unchecked(trace, &verdict.coverage, &elections),
            notes: [notes(import, section), describe_print_mistakes(&verdict.suspicions)].concat(),
            columns: columns(trace),
        }
    };
    import.sections.iter().enumerate().map(report).collect()
}

impl SectionReport {
    /// The election table with aligned columns, for a terminal.
    #[must_use]
    pub fn table(&self) -> String {
        if self.elections.is_empty() {
            return label!("trace-no-elections") + "\n";
        }
        let rows = self.elections.iter().map(|row| (&row.cells, row.at.to_string()));
        let rows: Vec<_> = std::iter::once((&self.columns, label!("trace-column-line"))).chain(rows).collect();
        let widths: [usize; 5] = std::array::from_fn(|column| {
            rows.iter().map(|(cells, _)| cells[column].chars().count()).max().unwrap_or(0)
        });
        let format_row = |(cells, citation): &(&[String; 5], String)| {
            cells.iter().zip(widths).map(|(cell, width)| format!("{cell:width$}  ")).collect::<String>()
                + citation
                + "\n"
        };
        rows.iter().map(format_row).collect()
    }
}
