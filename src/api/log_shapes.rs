//! The result of the JavaScript function `judgeTrace`, which checks the logs of a real cluster for violations of Raft.
//!
//! These types copy the log checker's reports into plain data. Their names and comments become the package's TypeScript
//! declarations. `traces.md` is the reference page of the log checker.
//!
//! A [`Judgement`] is the whole report, a [`Verdict`] in its `faults` is one violation, and
//! [`Unread`] is an invalid line.

use crate::report::{Citation, CitedInterval, ElectionRow, Finding, HintRow, LastEvent, NodeEnding, SectionReport};
use serde::Serialize;
use tsify::Tsify;

/// The elections and violations found in the logs of a real cluster.
#[derive(Serialize, Tsify)]
pub struct Judgement {
    /// The elections of all sections, in order.
    pub elections: Vec<LoggedElection>,
    /// Proven violations, at most 200 per section.
    pub faults: Vec<Verdict>,
    /// The test runs and Raft groups, which are checked separately.
    pub sections: Vec<LogSection>,
    /// The number of lines that were understood.
    pub events: u32,
    /// The names of the nodes of all sections.
    pub nodes: Vec<String>,
    /// The number of other lines, which were skipped.
    pub others: u32,
    /// The number of lines that look like Raftwerk's JSON trace format but are invalid, and so were skipped. Unless
    /// this is 0, the result is incomplete.
    pub rejected: u32,
    /// The first 100 rejected lines, with reasons.
    pub unread: Vec<Unread>,
}

/// A line of a log, counted from 1. `file` is empty unless the input was an array of named files.
#[derive(Serialize, Tsify)]
pub struct LogLine {
    pub file: String,
    pub line: u32,
}

impl From<Citation> for LogLine {
    fn from(Citation { file, line, .. }: Citation) -> Self {
        Self { file, line }
    }
}

/// The two lines between which a bound on the time without a leader was measured.
#[derive(Serialize, Tsify)]
pub struct LogInterval {
    pub from: LogLine,
    pub to: LogLine,
}

impl From<CitedInterval> for LogInterval {
    fn from(CitedInterval { from, to, .. }: CitedInterval) -> Self {
        Self { from: from.into(), to: to.into() }
    }
}

/// An election found in the logs. A value is `null` if the logs do not show it.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct LoggedElection {
    /// An index into `sections`.
    pub section: u32,
    pub term: Option<u32>,
    /// The node that was elected. If the log ends without a leader, the last item describes that outage, and its
    /// `leader` is `null`. Its `standing` says whether that is proven for the cluster.
    pub leader: Option<String>,
    /// The date and the time as text, such as `2025-03-04` and `23:01:02.095`.
    pub date: Option<String>,
    pub time: Option<String>,
    /// Why the election took place, as a stable code. The package's `docs/traces.md` lists the codes.
    pub cause: String,
    pub cause_text: String,
    /// An estimate of the time without a leader, counted from the first sign of the election's cause.
    pub leaderless_ms: Option<f64>,
    /// Another estimate of that time, counted from the moment when a node first gave up on the previous leader.
    pub since_detection_ms: Option<f64>,
    /// The cluster had no leader for at least this long.
    pub leaderless_min_ms: Option<f64>,
    /// The cluster had no leader for at most this long.
    pub leaderless_max_ms: Option<f64>,
    pub min_between: Option<LogInterval>,
    pub max_between: Option<LogInterval>,
    /// How much the logs prove about the time without a leader. `established` holds for the cluster, and `own_view` for
    /// one node. With `open`, the cluster may have had a leader after all. It is `null` if the logs show no such time.
    #[tsify(type = r#""established" | "own_view" | "open" | null"#)]
    pub standing: Option<String>,
    pub standing_text: Option<String>,
    /// Whether elections may be missing between the previous item and this one.
    pub may_follow_unlisted: bool,
    /// The line that shows the new leader.
    pub at: LogLine,
    /// The first line that shows the cause.
    pub cause_at: Option<LogLine>,
}

/// A violation of Raft that the logs prove.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Verdict {
    /// An index into `sections`.
    pub section: u32,
    pub file: String,
    /// The line that completes the proof, counted from 1.
    pub line: u32,
    /// The node that broke the rule.
    pub node: String,
    pub text: String,
    /// The violated rule, and its source.
    pub rule: String,
    /// All lines of the proof.
    pub evidence: Vec<LogLine>,
    /// A description of each of those lines.
    pub evidence_text: Vec<String>,
    /// A stable code, listed in the package's `docs/traces.md`.
    pub code: String,
    pub term: Option<u32>,
    /// Whether the node restarted between the lines of the proof.
    pub after_restart: bool,
    /// The part of your implementation in which to look for the bug.
    pub handler: String,
    /// The values that the rule compares.
    pub values: Vec<ComparedValue>,
}

#[derive(Serialize, Tsify)]
pub struct ComparedValue {
    pub name: String,
    pub value: String,
}

/// A problem that is not a violation, such as a likely reason why a test stalled, or an error that a server logged.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct LogHint {
    /// A stable code, listed in the package's `docs/traces.md`.
    pub code: String,
    pub file: String,
    /// The first line of the evidence.
    pub line: u32,
    pub node: String,
    pub text: String,
    pub advice: String,
    /// For `leaderless_node` and `unheard_leader`, how much the logs prove, as in an election's `standing`.
    #[tsify(type = r#""own_view" | "open" | null"#)]
    pub standing: Option<String>,
    /// The term, if the hint concerns only one.
    pub term: Option<u32>,
    /// How often the problem occurred, if the hint counts repetitions.
    pub count: Option<u32>,
    /// For the hint `refusals`, the prevLogIndex of the last rejected AppendEntries.
    pub prev_index: Option<u64>,
    /// For `never_campaigns`, `no_leader` and `strict_voter`, the number of terms in which the problem occurred.
    pub terms: Option<u32>,
    /// The first and the last line that show the problem.
    pub evidence: Vec<LogLine>,
    /// A description of each of those lines that records a Raft message.
    pub evidence_text: Vec<String>,
}

impl From<HintRow> for LogHint {
    fn from(row: HintRow) -> Self {
        let HintRow { at, code, node, text, advice, term, count, prev_index, terms, evidence, evidence_text, .. } = row;
        let (code, evidence) = (code.into(), evidence.into_iter().map(LogLine::from).collect());
        Self {
            code,
            file: at.file,
            line: at.line,
            node,
            text,
            advice,
            standing: row.standing.map(str::to_owned),
            term,
            count,
            prev_index,
            terms,
            evidence,
            evidence_text,
        }
    }
}

/// A statement about what a node last did, such as when it last heard from a leader.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct LogLastEvent {
    /// A stable code:
    ///
    /// - `led`: the last line that shows the node as the leader.
    /// - `heard_leader`: the last time that it received a leader's request whose term was not stale.
    /// - `logged_leader`: the last time that it logged that it has a leader. Servers do not log heartbeats, so it may
    ///   have heard from that leader much later.
    /// - `campaigned`, `pre_vote`, `timed_out`: its last attempt to be elected, which the log shows as an election, a
    ///   pre-vote or a timeout.
    /// - `started`, `election_aborted`: the last time that it started, or aborted an election. Neither is reported if a
    ///   later line shows the node with a leader.
    /// - `stopped`: its last stop, unless it has restarted since.
    /// - `leaderless`: the first line that shows it without a leader since it last had one.
    /// - `no_leader`, `no_campaign`: no line shows it with a current leader, or starting an election.
    /// - `no_lines`: its own log is missing, so it is known only from the lines of other nodes.
    pub code: String,
    pub text: String,
    /// The line that supports the statement; `null` if the statement is that no such line exists.
    pub at: Option<LogLine>,
    /// The time from that line to the end of the log.
    pub before_end_ms: Option<f64>,
    /// The term and the leader that the statement mentions, if any.
    pub term: Option<u32>,
    pub leader: Option<String>,
    /// The voters that granted their vote in the node's last election. The other voters are in `rejected`,
    /// `unreachable` and `unanswered`.
    pub granted: Vec<String>,
    pub rejected: Vec<String>,
    pub unreachable: Vec<String>,
    /// The voters that sent no answer that is known to have arrived.
    pub unanswered: Vec<String>,
}

impl From<LastEvent> for LogLastEvent {
    fn from(event: LastEvent) -> Self {
        let LastEvent { text, before_end_ms, term, leader, granted, rejected, unreachable, unanswered, .. } = event;
        let (code, at) = (event.code.into(), event.at.map(LogLine::from));
        Self { code, text, at, before_end_ms, term, leader, granted, rejected, unreachable, unanswered }
    }
}

/// How the log ends for one node.
#[derive(Serialize, Tsify)]
pub struct LogEnding {
    pub node: String,
    pub events: Vec<LogLastEvent>,
}

impl From<NodeEnding> for LogEnding {
    fn from(NodeEnding { node, events, .. }: NodeEnding) -> Self {
        Self { node, events: events.into_iter().map(LogLastEvent::from).collect() }
    }
}

/// One Raft group in one test run.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct LogSection {
    pub title: String,
    pub nodes: Vec<String>,
    /// `passed` or `failed`, if the log states the outcome of a test.
    pub test: Option<String>,
    /// The tester's message about a failure, or a panic with its first stack frame.
    pub test_message: Option<String>,
    /// Further advice about the failure, based on what the log shows.
    pub test_advice: Option<String>,
    /// The number of violations, including those that `faults` omits.
    pub violations: u32,
    pub hints: Vec<LogHint>,
    /// What each node last did, if the test failed or the log ends without a leader.
    pub ending: Vec<LogEnding>,
    /// The checks that were skipped, because the log lacks the information that they need.
    pub unchecked: Vec<SkippedCheck>,
    /// Caveats about times and omitted nodes.
    pub notes: Vec<String>,
}

#[derive(Serialize, Tsify)]
pub struct SkippedCheck {
    /// A stable code, listed in the package's `docs/traces.md`.
    pub code: String,
    pub text: String,
}

/// A rejected line, with the reason.
#[derive(Serialize, Tsify)]
pub struct Unread {
    pub file: String,
    pub line: u32,
    pub why: String,
}

impl Judgement {
    pub(super) fn add_section(&mut self, report: SectionReport) {
        let SectionReport { title, nodes, elections, test, faults, violations, hints, unchecked, notes, .. } = report;
        let (test_message, test_advice) = (report.test_message, report.test_advice);
        let section_index = u32::try_from(self.sections.len()).unwrap_or(u32::MAX);
        self.elections.extend(elections.into_iter().map(|row| {
            let ElectionRow { term, leader, date, time, cause_text, leaderless_ms, since_detection_ms, .. } = row;
            let (cause, at, cause_at) = (row.cause.into(), row.at.into(), row.cause_at.map(LogLine::from));
            LoggedElection {
                section: section_index,
                term,
                leader,
                date,
                time,
                cause,
                cause_text,
                leaderless_ms,
                since_detection_ms,
                leaderless_min_ms: row.leaderless_min_ms,
                leaderless_max_ms: row.leaderless_max_ms,
                min_between: row.min_between.map(LogInterval::from),
                max_between: row.max_between.map(LogInterval::from),
                standing: row.standing.map(str::to_owned),
                standing_text: row.standing_text,
                may_follow_unlisted: row.may_follow_unlisted,
                at,
                cause_at,
            }
        }));
        self.faults.extend(faults.into_iter().map(|finding| {
            let Finding { at, node, term, after_restart, text, evidence_text, .. } = finding;
            let values = finding.values.into_iter();
            Verdict {
                section: section_index,
                file: at.file,
                line: at.line,
                node,
                text,
                rule: finding.rule.into(),
                evidence: finding.evidence.into_iter().map(LogLine::from).collect(),
                evidence_text,
                code: finding.code.into(),
                term,
                after_restart,
                handler: finding.handler.into(),
                values: values
                    .map(|compared_value| ComparedValue { name: compared_value.name, value: compared_value.value })
                    .collect(),
            }
        }));
        let (test, hints) = (test.map(str::to_owned), hints.into_iter().map(LogHint::from).collect());
        let violations = u32::try_from(violations).unwrap_or(u32::MAX);
        let unchecked = unchecked.into_iter().map(|check| SkippedCheck { code: check.code.into(), text: check.text });
        self.sections.push(LogSection {
            title,
            nodes,
            test,
            test_message,
            test_advice,
            violations,
            hints,
            ending: report.ending.into_iter().map(LogEnding::from).collect(),
            unchecked: unchecked.collect(),
            notes,
        });
    }
}
