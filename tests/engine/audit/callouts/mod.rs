//! Checks each callout against the raw state before and after its event, and against the message that was delivered.

mod departures;
mod event;
mod lost_logs;
mod reasons;
mod results;

use super::facts::{Template, in_standard_terms, numbers};
use super::inspector::arguments;
use super::replicas::Replicas;
use super::report::{Exemption, Report};
use super::{cases, disks, inputs, runs};
use crate::seeds::{sample, seeds};
use event::{Claim, Event, Received};
use raftwerk::internal::decision::Replay;
use raftwerk::internal::page::Callout;
use raftwerk::raft::{Replica, RoleKind, Rpc, Traffic, Verdict};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, DiskNote, HandledInput, InputSource, Sim, TraceEventKind, disk_notes_of};
use std::collections::BTreeSet;
use std::sync::LazyLock;

const WORDS_MAX: usize = 20;
const SEVERAL: &str = "a callout about several inputs";
const RELEASES: Exemption =
    Exemption { reason: "whether an event that sends withheld messages needs a callout", percent_max: 2 };
/// The sentences that the random runs need not reach, each with the reason.
const RARE: [(&str, &str); 6] = [
    ("I need {n} (?:pre-)?votes? and have none.", "the candidate must not be a voter in its own configuration"),
    ("I’ve lost touch with the voters and need {n}.", "the leader must fail CheckQuorum while it is removing itself"),
    ("I was still the leader in term {n}.", "one event must make a leader both refuse a pre-vote and step down"),
    ("I’ve won, but I have to step down.", "a candidate must win while it is shutting down, or is not a voter"),
    (
        "The previous entry is in my snapshot, so I don’t need to check it.",
        "new entries must overlap a snapshot that the follower took after they were sent",
    ),
    (
        "I voted for it in term {n}, when it had a different directory ID.",
        "a KRaft candidate must lose its disk, and then stand again in the same epoch",
    ),
];

static CLAIMS: LazyLock<Vec<(Template, Claim)>> = LazyLock::new(|| {
    results::ALL.iter().chain(reasons::ALL).map(|&(text, claim)| (Template::new(text), claim)).collect()
});

/// The templates have the words of the Raft paper, with some nouns always in the singular.
fn normalised(text: &str, sim: &Sim) -> String {
    let words = [
        ("epoch", "term"),
        ("offset", "index"),
        ("records", "entry"),
        ("record", "entry"),
        ("entries", "entry"),
        ("copies", "copy"),
    ];
    words.into_iter().fold(in_standard_terms(text, sim), |text, (from, to)| text.replace(from, to))
}

/// Whether a node speaks only of its new role, although it has also voted or changed its log.
fn hides_second_result(event: &Event<'_>) -> bool {
    let votes = event
        .after
        .last_step()
        .iter()
        .filter(|line| matches!(line.kind, TraceEventKind::Note(note) if note.ballot().is_some()));
    // A leader that removes itself has no leader afterwards, and has appended its own entries.
    let has_changed_log = event.is().role == RoleKind::Follower
        && event.is().leader.is_some()
        && event.is().end_offset != event.was().end_offset;
    ["I’m stepping down.", "I’m dropping out of the election."].contains(&event.callout.result.as_str())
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
    let is_imposed = after.last_step().iter().any(|event| match event.kind {
        TraceEventKind::Delivered { summary, .. } => summary.kind.rpc() == Some(Rpc::InstallSnapshot),
        kind => matches!(kind, TraceEventKind::Command(Command::Edit { .. })),
    });
    let responds = after.last_step().iter().any(|event| {
        matches!(event.kind, TraceEventKind::Sent { summary, .. } if summary.traffic() == Traffic::Votes && summary.verdict != Verdict::Request)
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

/// The callout on screen tells the first inputs in order, and a timeout before the decision that depends on it.
fn audit_order(session: &Session, replay: &Replay, callouts: &[Option<Callout>], report: &mut Report) {
    let shown = Callout::for_last_event(session);
    if let [only] = callouts {
        return assert_eq!(&shown, only);
    }
    let Some(shown) = shown else { return assert!(callouts.iter().all(Option::is_none)) };
    let statement = |(callout, input): (&Option<Callout>, &HandledInput)| {
        let [was, is] = [&input.before, &input.after].map(|sim| sim.status(shown.node).expect("the node exists"));
        match (callout, is.role, is.leader) {
            (Some(callout), ..) => Some(format!("{} {}", callout.result, callout.reason.text)),
            _ if (was.role, was.epoch, was.leader) == (is.role, is.epoch, is.leader) => None,
            (_, RoleKind::Candidate, _) if input.source == InputSource::Timer => {
                Some(format!("I’ve timed out, so I’m starting an election for term {}.", is.epoch))
            }
            (_, RoleKind::Follower, Some(leader)) => {
                Some(format!("I’m now following node {} in term {}.", leader.0 + 1, is.epoch))
            }
            _ => Some(String::new()),
        }
    };
    let statements: Vec<_> = callouts
        .iter()
        .zip(&replay.inputs)
        .filter_map(statement)
        .take(4)
        .map(|text| text.replace("epoch", "term"))
        .collect();
    if statements.len() > 1 {
        report.reach(SEVERAL, || shown.quotation());
    }
    if !inputs::tells_in_order(&shown.quotation().replace("epoch", "term"), &statements) {
        report.fault(session, "an input is missing".to_owned(), || format!("{} {statements:?}", shown.quotation()));
    }
}

fn audit_run(mut run: Run, report: &mut Report) {
    let end = run.commands.last().map_or(0, |placed| placed.step + 1).max(run.position);
    run.names.clear();
    let mut session = Session::from_run(run.rewound()).expect("the run opens");
    let (mut replicas, mut received) = (Replicas::default(), Vec::new());
    let mut restarts = lost_logs::Restarts::default();
    let mut has_heard_leader = BTreeSet::new();
    replicas.observe(session.sim());
    while session.position() < end && session.sim().violations().is_empty() && session.step_and_look() {
        let replay = Replay::past(&session, session.begun()).expect("an event has happened");
        let (before, after) = (replay.before(), session.sim());
        restarts.observe(before, after);
        let earlier = received.len();
        received.extend(after.last_step().iter().filter_map(|event| {
            let TraceEventKind::Delivered { from, number, summary, .. } = event.kind else { return None };
            let (_, flight) =
                before.flights().find(|(key, _)| (key.from, key.to, key.number) == (from, event.replica, number))?;
            Some(Received { from, to: event.replica, summary, fields: arguments(&flight.message, from) })
        }));
        let requests = received[earlier..].iter().filter(|message| message.summary.verdict == Verdict::Request);
        let of_leaders = requests
            .filter(|request| matches!(request.summary.kind.rpc(), Some(Rpc::AppendEntries | Rpc::InstallSnapshot)));
        has_heard_leader.extend(of_leaders.map(|request| request.to));
        has_heard_leader.retain(|&id| after.replica(id).is_some());
        let releases =
            disk_notes_of(session.last_step()).any(|(_, note)| matches!(note, DiskNote::MessagesReleased { .. }));
        let callouts = Callout::by_input(&session, &replay);
        // With changed rules, a second computation of every callout would double the time of this audit.
        if callouts.len() > 1 || after.settings().protocol.changes().is_empty() {
            audit_order(&session, &replay, &callouts, report);
        }
        for (HandledInput { before, after, .. }, callout) in replay.inputs.iter().zip(&callouts) {
            replicas.observe(before);
            replicas.observe(after);
            if let Some(callout) = callout {
                // A message that has waited in a queue is one of those delivered earlier.
                let is_delivered =
                    after.last_step().iter().any(|line| matches!(line.kind, TraceEventKind::Delivered { .. }));
                let event = Event {
                    callout,
                    before,
                    after,
                    current: &received[if is_delivered { earlier } else { 0 }..],
                    received: &received,
                    replicas: &replicas,
                    is_delayed: disks::withholds(&session),
                    has_heard_leader: has_heard_leader.contains(&callout.node),
                    configured: if before.replica(callout.node).is_some() { before } else { after },
                };
                audit_callout(&session, &event, report);
                restarts.audit(&session, &event, report);
            } else if !report.skips(RELEASES, releases)
                && let Some(decision) = visible_decision(before, after)
            {
                report.fault(&session, format!("no callout for {decision}"), || format!("{:?}", after.last_step()));
            }
        }
    }
}

#[test]
fn every_decision_has_a_callout_with_true_values_and_the_right_reason() {
    let mut report = Report::default();
    let random =
        seeds(300).map(runs::random).chain(seeds(156).map(runs::changed)).chain(seeds(1).flat_map(runs::each_change));
    let all = random.chain(runs::demonstrations()).chain(cases::runs());
    for run in sample(all.chain(seeds(80).map(|seed| disks::random(seed, false)))).chain(seeds(100).map(runs::crowded))
    {
        audit_run(run, &mut report);
    }
    let sentences =
        CLAIMS.iter().map(|(template, _)| template.text).filter(|text| RARE.iter().all(|(rare, _reason)| rare != text));
    report.finish(sentences.chain(departures::EXPECTED).chain([SEVERAL]).map(str::to_owned));
}

#[test]
fn a_voter_tells_of_its_lost_log_and_of_what_that_changes() {
    let mut report = Report::default();
    for run in seeds(40).map(lost_logs::forgetful_election) {
        audit_run(run, &mut report);
    }
    report.finish(lost_logs::EXPECTED.into_iter().map(str::to_owned));
}
