//! Checks each callout against the raw state before and after its event, and against the message that was delivered.

mod departures;
mod event;
mod reasons;
mod results;

use super::facts::{Template, in_standard_terms, numbers};
use super::inspector::arguments;
use super::replicas::Replicas;
use super::report::Report;
use super::{cases, disks, runs};
use crate::seeds::{sample, seeds};
use event::{Claim, Event, Received};
use raftwerk::raft::{Replica, RoleKind, Traffic, Verdict};
use raftwerk::reports::Callout;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Sim, TraceEventKind};
use std::collections::BTreeSet;
use std::sync::LazyLock;

const WORDS_MAX: usize = 20;
/// Random runs rarely produce these.
const RARE: [&str; 2] = [
    "The previous entry is in my snapshot, so it needs no check.",
    "In term {n}, I already voted for it under another directory ID.",
];

static CLAIMS: LazyLock<Vec<(Template, Claim)>> = LazyLock::new(|| {
    results::ALL.iter().chain(reasons::ALL).map(|&(text, claim)| (Template::new(text), claim)).collect()
});

/// The templates have the words of the Raft paper, and no brackets.
fn normalised(text: &str, sim: &Sim) -> String {
    let words = [
        ("epoch", "term"),
        ("offset", "index"),
        ("records", "entry"),
        ("record", "entry"),
        ("entries", "entry"),
        ("(", ""),
        (")", ""),
    ];
    words.into_iter().fold(in_standard_terms(text, sim), |text, (from, to)| text.replace(from, to))
}

/// Whether a node speaks only of its new role, although it has also voted or changed its log.
fn hides_second_result(event: &Event<'_>) -> bool {
    let votes = event
        .after
        .last_step()
        .iter()
        .filter(|line| matches!(line.what, TraceEventKind::Note(note) if note.ballot().is_some()));
    let has_changed_log = event.is().role == RoleKind::Follower && event.is().end_offset != event.was().end_offset;
    ["I step down.", "I end my election."].contains(&event.callout.result.as_str())
        && (votes.count() == 1 || has_changed_log)
}

fn audit_callout(session: &Session, event: &Event<'_>, report: &mut Report) {
    let Callout { role_change: first_result, result, reason, .. } = event.callout;
    let detail = || format!("{:?}", event.callout);
    if result.split(' ').chain(reason.text.split(' ')).count() > WORDS_MAX {
        report.fault(session, "too long".to_owned(), detail);
    }
    for text in first_result.iter().chain([result, &reason.text]).map(|text| normalised(text, event.after)) {
        let Some((template, claim)) = CLAIMS.iter().find(|(template, _)| template.read(&text).is_some()) else {
            return report.fault(session, "an unknown sentence".to_owned(), detail);
        };
        report.reach(template.text, || format!("{result} {}", reason.text));
        let values: Vec<u64> = numbers(&text).into_iter().map(|number| number as u64).collect();
        // An event can change the voters before its decision or after it.
        if !claim(event, &values) && !claim(&Event { configured: event.after, ..*event }, &values) {
            report.fault(session, template.text.to_owned(), detail);
        }
    }
    if first_result.is_none() && hides_second_result(event) {
        report.fault(session, "a second result is missing".to_owned(), detail);
    }
    departures::audit(session, event, report);
}

/// A decision that shows in the state or in a response, and therefore needs a callout. Snapshots and edits get none.
fn visible_decision(before: &Sim, after: &Sim) -> Option<&'static str> {
    let is_imposed = after.last_step().iter().any(|event| match event.what {
        TraceEventKind::Delivered { summary, .. } => summary.kind.rpc() == Some("InstallSnapshot"),
        kind => matches!(kind, TraceEventKind::Command(Command::Edit { .. })),
    });
    let responds = after.last_step().iter().any(|event| {
        matches!(event.what, TraceEventKind::Sent { summary, .. } if summary.traffic() == Traffic::Votes && summary.verdict != Verdict::REQUEST)
    });
    let change = after.ids().find_map(|id| {
        let [was, is] = [before.replica(id)?, after.replica(id)?].map(Replica::status);
        let is_same_start = before.log(id)?.start() == after.log(id)?.start();
        match (was.role == RoleKind::Leader, is.role == RoleKind::Leader) {
            (false, true) => Some("a win"),
            (true, false) => Some("stepping down"),
            (true, true) => (is.committed.unwrap_or(0) > was.committed.unwrap_or(0)).then_some("a commit"),
            (false, false) => (is_same_start && is.end_offset != was.end_offset).then_some("a changed log"),
        }
    });
    change.filter(|_| !is_imposed).or(responds.then_some("a vote"))
}

fn audit_run(mut run: Run, report: &mut Report) {
    let end = run.commands.last().map_or(0, |placed| placed.step + 1).max(run.position);
    run.names.clear();
    let mut session = Session::from_run(run.rewound()).expect("the run opens");
    let (mut replicas, mut received) = (Replicas::default(), Vec::new());
    let mut has_heard_leader = BTreeSet::new();
    replicas.observe(session.sim());
    while session.position() < end && session.sim().violations().is_empty() && session.step_and_look() {
        let (before, after) = (session.before().expect("it was kept"), session.sim());
        replicas.observe(after);
        let earlier = received.len();
        received.extend(after.last_step().iter().filter_map(|event| {
            let TraceEventKind::Delivered { from, number, summary, .. } = event.what else { return None };
            let (_, flight) =
                before.flights().find(|(key, _)| (key.from, key.to, key.number) == (from, event.replica, number))?;
            Some(Received { from, to: event.replica, summary, fields: arguments(&flight.message, from) })
        }));
        let requests = received[earlier..].iter().filter(|message| message.summary.verdict == Verdict::REQUEST);
        let of_leaders =
            requests.filter(|request| matches!(request.summary.kind.rpc(), Some("AppendEntries" | "InstallSnapshot")));
        has_heard_leader.extend(of_leaders.map(|request| request.to));
        has_heard_leader.retain(|&id| after.replica(id).is_some());
        let is_delayed = disks::is_split_by_work(&session);
        if let Some(callout) = &Callout::for_last_event(&session) {
            // A message that has waited for a disk is one of those delivered earlier.
            let current = &received[if received.len() > earlier { earlier } else { 0 }..];
            let event = Event {
                callout,
                before,
                after,
                current,
                received: &received,
                replicas: &replicas,
                is_delayed,
                has_heard_leader: has_heard_leader.contains(&callout.node),
                configured: if before.replica(callout.node).is_some() { before } else { after },
            };
            audit_callout(&session, &event, report);
        } else if let Some(decision) =
            visible_decision(before, after).filter(|_| session.last_trace().extended.is_empty())
        {
            report.fault(&session, format!("no callout for {decision}"), || format!("{:?}", after.last_step()));
        }
    }
}

#[test]
fn every_decision_has_a_callout_with_true_values_and_the_right_reason() {
    let mut report = Report::default();
    let random =
        seeds(300).map(runs::random).chain(seeds(156).map(runs::changed)).chain(seeds(1).flat_map(runs::each_change));
    let all = random.chain(runs::demonstrations()).chain(cases::runs());
    for run in sample(all.chain(seeds(80).map(|seed| disks::random(seed, false)))) {
        audit_run(run, &mut report);
    }
    let sentences = CLAIMS.iter().map(|(template, _)| template.text).filter(|text| !RARE.contains(text));
    report.finish(sentences.chain(departures::EXPECTED).map(str::to_owned));
}
