//! Every text of the package and of the narration describes the run's own rules, and no forced timeout "expires".
//!
//! `decisions` checks the sentence of each note against the states. The texts here must be made of those sentences.

use super::decisions::sentence;
use super::facts::has_change;
use super::report::Report;
use raftwerk::internal::explain::Question;
use raftwerk::internal::report;
use raftwerk::internal::report::{describe_last_event, export, last_notable_change, narration, wording};
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, TraceEventKind, inputs_of};

/// Changes, and the standard words that they make false.
const FALSE_UNDER: &[(&[&str], &str)] = &[
    (&["quorum"], "majority"),
    (&["longest_log_wins", "strictly_newer_log"], "the candidate’s log [^.]* is less up-to-date"),
    (&["keep_vote_across_terms"], "already voted"),
    (&["count_stale_votes"], "has votes from a majority"),
    (&["no_reset_on_append"], "to prevent a new election"),
    (
        &["match_from_log_end", "use_stale_responses", "check_prev"],
        "majority [^.]*has replicated|has reached a majority",
    ),
];

pub fn audit_text(session: &Session, field: &str, text: &str, report: &mut Report) {
    static PATTERNS: std::sync::LazyLock<Vec<regex::Regex>> =
        std::sync::LazyLock::new(|| FALSE_UNDER.iter().map(|it| regex::Regex::new(it.1).expect("a pattern")).collect());
    for ((names, words), _) in FALSE_UNDER.iter().zip(&*PATTERNS).filter(|(_, it)| it.is_match(text)) {
        report.reach(words, || text.to_owned());
        if names.iter().any(|name| has_change(session.sim(), name)) {
            report.fault(session, format!("{field} describes the standard rule: {words}"), || text.to_owned());
        }
    }
}

/// The texts of `apply`, `explain` and `trace`, and the narration of both views.
pub fn audit_event(session: &Session, report: &mut Report) {
    let (trace, step) = (session.last_step(), session.position());
    let is_forced = trace
        .iter()
        .any(|it| matches!(it.kind, TraceEventKind::Command(Command::RunNow { event: EventName::Timer { .. } })));
    let protocol = describe_last_event(session).plain(&[]);
    if let Some((event, reason)) = protocol.split_once(" Event ").and_then(|(_, it)| it.split_once(": ")) {
        let (_, events) = session.traces().find(|it| it.0.to_string() == event).expect("a recent event");
        if !events.iter().any(|it| sentence(session, it) == Some(reason.replace("epoch", "term"))) {
            report.fault(session, "the narration misquotes a voter".into(), || protocol.clone());
        }
    }
    let mut texts = vec![("Protocol", protocol), ("an event", wording::describe(session, trace, false).plain(&[]))];
    if last_notable_change(session).is_some_and(|it| it.0 == step) {
        texts.push(("Simple", narration(session, false).brief.plain(&[])));
    }
    for input in inputs_of(trace) {
        for event in &input.events {
            let TraceEventKind::Note(note) = event.kind else { continue };
            texts.push((
                "a note",
                wording::phrases(session).in_step(&input.events).note(event.replica, &note).plain(&[]),
            ));
        }
    }
    let is_by_hand = trace.iter().any(|it| matches!(it.kind, TraceEventKind::Command(Command::RunNow { .. })));
    for (field, text) in texts {
        audit_text(session, field, &text, report);
        let expiry = [
            "timeout expire",
            "times out and starts",
            "backoff has expired",
            "not elected",
            "within the fetch",
            "within an election",
        ];
        let says_forced = text.contains("forced") || text.contains("You timed out");
        if is_forced && expiry.iter().any(|it| text.contains(it)) || !is_by_hand && says_forced {
            report.fault(session, format!("{field} confuses forced and expired timeouts"), || text);
        }
    }
}

/// The texts of `ask`, `pending`, `violations`, `causes`, `trace` and `mermaid`. Those of `needs` are headlines.
pub fn audit_moment(session: &Session, report: &mut Report) {
    let (sim, last) = (session.sim(), session.position());
    let ends = sim.ids().filter_map(|id| sim.status(id)?.end_offset.checked_sub(1));
    let questions = (sim.ids().map(|replica| Question::WhyNotElected { replica }))
        .chain(ends.max().map(|offset| Question::WhyNotCommitted { offset }))
        .chain([Question::WhyNobodyElected]);
    let mut texts: Vec<_> = questions.map(|it| ("ask", wording::answer(session, it).plain(&[]))).collect();
    texts.extend(report::pending(session, 20).0.into_iter().map(|it| ("pending", it.text)));
    texts.extend(sim.violations().iter().map(|it| ("violations", wording::violation(session, it).plain(&[]))));
    let first = last.saturating_sub(20).max(1);
    texts.extend(export::lines(session, first, last).into_iter().filter(|it| it.step > 0).map(|it| ("trace", it.text)));
    texts.push((
        "mermaid",
        export::mermaid(session, first, last).replace(&wording::changed_rules_notice(session).1, ""),
    ));
    let statement = report::headline(session);
    texts.extend([("the headline", statement.text.plain(&[])), ("its reason", statement.reason.plain(&[]))]);
    if !session.base().protocol.changes().is_empty() {
        let causes = report::causes(session, None).unwrap_or_default();
        // A link may go on to say what the standard rule would do.
        let links = causes["links"].as_array().into_iter().flatten().filter_map(|it| it["text"].as_str());
        texts.extend(links.filter(|it| !it.to_lowercase().contains("standard")).map(|it| ("causes", it.to_owned())));
    }
    for (field, text) in texts {
        audit_text(session, field, &text, report);
    }
}

/// Each pattern must occur under some other rule, or it would be out of date.
pub fn expected() -> impl Iterator<Item = String> {
    FALSE_UNDER.iter().map(|it| it.1.to_owned())
}
