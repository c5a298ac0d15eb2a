//! Writes the hints in the report on an imported log: suspicious patterns, such as a leader that sends no heartbeats,
//! each with advice and the lines that show it. The page, `raftwerk trace` and the npm package all show them.

use super::citation::Citation;
use super::names::full_name;
use super::names::plain;
use super::proof::ProofStep;
use super::standing::{own_view, standing_code};
use crate::text::Sentence;
use crate::text::log_event::{node, rpc_name};
use crate::trace::{
    Clock, Entry, Event, EventKind, Hint, Import, Interval, Kind, Problem, ProblemReport, Section, Stall, Trace,
    Verdict,
};
use crate::{label, tr};
use serde::Serialize;

/// A pattern that may explain why a test stalled, or a problem that a server logs. It is not a violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct HintRow {
    /// The first line of the evidence.
    #[serde(flatten)]
    pub at: Citation,
    /// Identifies the kind of hint for scripts, such as `silent_leader`. It is the same in every language.
    pub code: &'static str,
    pub node: String,
    pub text: String,
    pub advice: String,
    /// For a hint about a time without a leader: how much the lines prove, as in the election table.
    pub standing: Option<&'static str>,
    /// The term and the number of repetitions, where they apply, and for `refusals` the last prevLogIndex.
    pub term: Option<u32>,
    pub count: Option<u32>,
    pub prev_index: Option<u64>,
    /// For `never_campaigns`, `no_leader` and `strict_voter`: the number of terms.
    pub terms: Option<u32>,
    /// The first and the last line of the pattern, and what they say if they are messages.
    pub evidence: Vec<Citation>,
    pub evidence_text: Vec<String>,
    /// The same lines, counted across all files, with their events.
    #[serde(skip)]
    pub(crate) lines: Vec<(u32, Option<usize>)>,
}

fn is_pre_vote(event: &Event) -> bool {
    matches!(&event.what, EventKind::Send(response) if response.kind == Kind::PreVote)
}

/// The stable code, the sentence and the advice for a hint whose pattern lasted `elapsed_ms`.
fn describe_hint(
    trace: &Trace,
    clock: Option<Clock>,
    hint: &Hint,
    elapsed_ms: u64,
) -> (&'static str, Sentence, String) {
    // Like `tr!`, with the hint's node as the argument `node`.
    macro_rules! hint {
        ($id:expr $(, $name:ident = $value:expr)*) => { tr!($id, node = node(hint.node) $(, $name = $value)*) };
    }
    let seconds = elapsed_ms / 1000;
    match hint.stall {
        Stall::Refusals { term, leader, count, previous_index } => {
            let index_sentence = previous_index.map(|index| label!("trace-hint-refusals-index", index = index));
            (
                "refusals",
                hint!("trace-hint-refusals", leader = node(leader), term = term, count = count, seconds = seconds),
                index_sentence.into_iter().chain([label!("trace-hint-refusals-advice")]).collect::<Vec<_>>().join(" "),
            )
        }
        Stall::NeverCampaigns { terms: term_count } => (
            "never_campaigns",
            hint!("trace-hint-never-campaigns", terms = term_count, seconds = seconds),
            label!("trace-hint-never-campaigns-advice"),
        ),
        Stall::SilentLeader { term, follower, count, is_waiting } => (
            "silent_leader",
            hint!("trace-hint-silent-leader", term = term, peer = node(follower), count = count),
            label!(if is_waiting { "trace-hint-waiting-leader-advice" } else { "trace-hint-silent-leader-advice" }),
        ),
        Stall::CommitStalls { term, index, commit } => (
            "commit_stalls",
            hint!("trace-hint-commit-stalls", term = term, index = index, commit = commit, ms = elapsed_ms),
            label!("trace-hint-commit-stalls-advice"),
        ),
        Stall::NoLeader { terms: term_count, has_won: true } => {
            ("no_leader", hint!("trace-hint-never-leads", terms = term_count), label!("trace-hint-never-leads-advice"))
        }
        Stall::NoLeader { terms: term_count, has_won: false } => {
            ("no_leader", hint!("trace-hint-no-winner", terms = term_count), label!("trace-hint-no-winner-advice"))
        }
        Stall::BlockedHandler(kind) => (
            "blocked_handler",
            hint!("trace-hint-blocked-handler", rpc = rpc_name(kind), seconds = seconds),
            label!("trace-hint-blocked-handler-advice"),
        ),
        Stall::NoElection { idle_us } => (
            "no_election",
            hint!("trace-hint-no-election", seconds = format_seconds(idle_us)),
            label!("trace-hint-no-election-advice"),
        ),
        Stall::StrictVoter { term, terms: term_count, candidate, offered: candidate_entry, own: voter_entry } => {
            // The voter rejected a candidate whose last entry was at least as up-to-date as its own. If
            // the candidate's log is shorter, the voter probably compares lengths before terms. Otherwise it may have
            // kept its vote from an earlier term.
            let advice = label!(if candidate_entry.index < voter_entry.index {
                "trace-hint-strict-voter-advice"
            } else {
                "trace-hint-kept-vote-advice"
            });
            let [candidate_entry, voter_entry] = [candidate_entry, voter_entry]
                .map(|Entry { term, index }| label!("trace-value-entry", term = term, index = index));
            let peer = node(candidate);
            let text = hint!(
                "trace-hint-strict-voter",
                peer = peer,
                term = term,
                terms = term_count,
                offered = candidate_entry,
                own = voter_entry
            );
            ("strict_voter", text, advice)
        }
        Stall::RejectedCandidate { candidate, count } => {
            let are_pre_votes = hint.events.iter().all(|&event_index| is_pre_vote(&trace.events[event_index]));
            let message_id =
                if are_pre_votes { "trace-hint-rejected-pre-votes" } else { "trace-hint-rejected-candidate" };
            let text = hint!(message_id, peer = node(candidate), count = count);
            ("rejected_candidate", text, label!("trace-hint-rejected-candidate-advice"))
        }
        Stall::UnheardLeader { candidate } => (
            "unheard_leader",
            hint!("trace-hint-unheard-leader", peer = node(candidate), seconds = seconds),
            label!("trace-hint-unheard-leader-advice"),
        ),
        Stall::Leaderless => {
            let [from, to] = hint.events;
            ("leaderless_node", own_view(trace, clock, Interval { from, to }), label!("trace-hint-leaderless-advice"))
        }
        Stall::RejectedHeartbeats => (
            "rejected_heartbeats",
            hint!("trace-hint-rejected-heartbeats"),
            label!("trace-hint-rejected-heartbeats-advice"),
        ),
        Stall::RejectedWithoutTerm => {
            ("unset_term", hint!("trace-hint-unset-term"), label!("trace-hint-unset-term-advice"))
        }
        Stall::RejectedConflict { index } => (
            "rejected_conflict",
            hint!("trace-hint-rejected-conflict", index = index),
            label!("trace-hint-rejected-conflict-advice"),
        ),
    }
}

/// The number of seconds, rounded down to one decimal.
fn format_seconds(duration_us: u64) -> String {
    format!("{}.{}", duration_us / 1_000_000, duration_us / 100_000 % 10)
}

impl HintRow {
    fn new(import: &Import, trace: &Trace, section: &Section, hint: &Hint) -> Self {
        let [first_us, last_us] = hint.events.map(|event_index| trace.events[event_index].at_us);
        let (code, text, advice) = describe_hint(trace, section.clock, hint, last_us.saturating_sub(first_us) / 1000);
        let (term, count, terms, prev_index) = match hint.stall {
            Stall::Refusals { term, count, previous_index, .. } => (Some(term), Some(count), None, previous_index),
            Stall::NeverCampaigns { terms } | Stall::NoLeader { terms, .. } => (None, None, Some(terms), None),
            Stall::SilentLeader { term, count, .. } => (Some(term), Some(count), None, None),
            Stall::CommitStalls { term, .. } => (Some(term), None, None, None),
            Stall::StrictVoter { term, terms, .. } => (Some(term), None, Some(terms), None),
            Stall::RejectedCandidate { count, .. } => (None, Some(count), None, None),
            Stall::NoElection { .. }
            | Stall::UnheardLeader { .. }
            | Stall::Leaderless
            | Stall::BlockedHandler(_)
            | Stall::RejectedHeartbeats
            | Stall::RejectedWithoutTerm
            | Stall::RejectedConflict { .. } => Default::default(),
        };
        let evidence: Vec<_> = hint.events.map(|event_index| Citation::new(import, trace, event_index)).into();
        let evidence_text = hint
            .events
            .map(|event_index| ProofStep::new(trace, &section.calls, event_index, /* shows_vote */ false).to_text())
            .into();
        let (node_name, text) = (trace.names[hint.node.index()].clone(), plain(trace, &text));
        let (citation, lines) = (
            evidence[0].clone(),
            hint.events.map(|event_index| (trace.events[event_index].line, Some(event_index))).into(),
        );
        Self {
            at: citation,
            code,
            node: node_name,
            text,
            advice,
            standing: hint.standing().map(standing_code),
            term,
            count,
            prev_index,
            terms,
            evidence,
            evidence_text,
            lines,
        }
    }

    /// The hint for a problem that a server itself has logged, such as an unreachable peer.
    fn from_problem_report(import: &Import, trace: &Trace, clock: Option<Clock>, report: &ProblemReport) -> Self {
        let ProblemReport { problem, system, node, subject, detail, count, slowest_write, .. } = report;
        let write_start = slowest_write.and_then(|write| write.start_time(clock));
        let has_pre_vote = |&line: &u32| trace.events.iter().any(|event| event.line == line && is_pre_vote(event));
        let (code, message_id, advice_id) = match problem {
            Problem::UnreachablePeer if detail.is_empty() => {
                ("unreachable_peer", "trace-trouble-silent-peer", "trace-trouble-peer-advice")
            }
            Problem::UnreachablePeer => ("unreachable_peer", "trace-trouble-failing-peer", "trace-trouble-peer-advice"),
            Problem::RejectedCandidate if report.lines.iter().all(has_pre_vote) => {
                ("rejected_candidate", "trace-trouble-pre-votes", "trace-trouble-candidate-advice")
            }
            Problem::RejectedCandidate => {
                ("rejected_candidate", "trace-trouble-candidate", "trace-trouble-candidate-advice")
            }
            Problem::WrongVoterKey => ("wrong_voter_key", "trace-trouble-voter-key", "trace-trouble-voter-key-advice"),
            Problem::SlowDisk if write_start.is_some() => {
                ("slow_disk", "trace-trouble-slow-disk-since", "trace-trouble-slow-disk-advice")
            }
            Problem::SlowDisk => ("slow_disk", "trace-trouble-slow-disk", "trace-trouble-slow-disk-advice"),
            Problem::LateHeartbeat => {
                ("late_heartbeat", "trace-trouble-late-heartbeat", "trace-trouble-late-heartbeat-advice")
            }
        };
        let [system, subject, detail] = [system, subject, detail].map(String::as_str);
        let cited_lines = slowest_write.map_or(report.lines, |write| [write.line; 2]);
        let mut lines: Vec<_> = cited_lines.map(|line| (line, None)).into();
        lines.dedup();
        let evidence: Vec<_> = lines.iter().map(|&(line, _)| Citation::of_line(import, line, /* event */ 0)).collect();
        Self {
            at: evidence[0].clone(),
            code,
            node: node.clone(),
            text: label!(
                message_id,
                system = system,
                node = full_name(node),
                subject = subject,
                detail = detail,
                seconds = format_seconds(slowest_write.map_or(0, |write| write.duration_us)),
                start = write_start.unwrap_or_default(),
                count = *count
            ),
            advice: label!(advice_id),
            standing: None,
            term: None,
            count: Some(*count),
            prev_index: None,
            terms: None,
            evidence,
            evidence_text: Vec::new(),
            lines,
        }
    }

    /// All hints of a section. `trace` is passed separately because the page moves a section's events into its replay.
    pub(crate) fn all(import: &Import, section: &Section, trace: &Trace, verdict: &Verdict) -> Vec<Self> {
        let pattern_rows = verdict.hints.iter().map(|hint| Self::new(import, trace, section, hint));
        pattern_rows
            .chain(
                section.troubles.iter().map(|report| Self::from_problem_report(import, trace, section.clock, report)),
            )
            .collect()
    }
}
