//! Checks each ballot against the responses that were delivered, and each verdict on a candidate by playing on.

use super::facts::{
    Nodes, has_role, headline, id, is_running, log, named_nodes, nodes, status, suffices, term, those, voter_sets,
};
use super::report::Report;
use super::{disks, runs};
use crate::properties::random::{Random, try_apply};
use crate::seeds::{sample, seeds};
use raftwerk::raft::{Family, RoleKind, TimerKind, Traffic, Verdict};
use raftwerk::reports::Ballot;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Sim, TraceEventKind};
use regex::Regex;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const EVENTS_MAX: usize = 400;
const RANDOM_ORDERS: u64 = 2;

/// Whether a reason is true of a voter, given the candidate and the text of the reason.
type Fact = fn(&Sim, u8, u8, &str) -> bool;

fn is_ahead(sim: &Sim, voter: u8, candidate: u8) -> bool {
    log(sim, voter).last() > log(sim, candidate).last()
}

fn rival_vote(sim: &Sim, voter: u8, candidate: u8) -> Option<u8> {
    let voted = sim.status(id(voter))?.voted?.0 + 1;
    (term(sim, voter) == term(sim, candidate) && voted != candidate).then_some(voted)
}

fn has_rejected(sim: &Sim, voter: u8, candidate: u8) -> bool {
    sim.votes(id(candidate)).is_some_and(|tally| tally.refused.contains(id(voter)))
}

/// The words that identify each reason, and its meaning.
const REASONS: [(&str, Fact); 9] = [
    ("voted for others", |sim, voter, candidate, _| rival_vote(sim, voter, candidate).is_some()),
    ("voted for node", |sim, voter, candidate, text| {
        rival_vote(sim, voter, candidate).is_some_and(|rival| text.ends_with(&format!("for node {rival}")))
    }),
    ("newer log", |sim, voter, candidate, _| is_ahead(sim, voter, candidate)),
    ("in a later term", |sim, voter, candidate, _| term(sim, voter) > term(sim, candidate)),
    ("a leader", |sim, voter, candidate, _| {
        has_rejected(sim, voter, candidate) && status(sim, voter).is_some_and(|it| it.leader.is_some())
    }),
    ("rejected it", |sim, voter, candidate, _| has_rejected(sim, voter, candidate)),
    (" down", |sim, voter, _, _| status(sim, voter).is_none()),
    ("unreachable", |sim, voter, candidate, _| {
        let delivers = super::facts::delivers;
        !(is_running(sim, voter) && delivers(sim, voter, candidate) && delivers(sim, candidate, voter))
    }),
    ("no vote is coming", |sim, voter, candidate, _| {
        // A late pre-vote looks like a vote, but its sender has not voted in this term.
        sim.status(id(voter)).is_none_or(|it| it.voted != Some(id(candidate)) || it.epoch < term(sim, candidate))
            || !sim.flights().any(|(key, flight)| {
                let summary = flight.message.summary();
                (key.from, key.to, summary.traffic(), summary.verdict, summary.epoch)
                    == (id(voter), id(candidate), Traffic::Votes, Verdict::Granted, term(sim, candidate))
            })
    }),
];

fn leaves_no_majority(sim: &Sim, candidate: u8, lost: &Nodes) -> bool {
    !suffices(sim, &those(sim, |node| !lost.contains(&node)), &voter_sets(sim, candidate), false)
}

/// Whether the reasons are true, and enough to defeat the candidate.
fn explains_defeat(sim: &Sim, candidate: u8, reasons: &str, report: &mut Report) -> bool {
    static SUBJECT: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"nodes? [0-9]+(?:(?:, | and )[0-9]+)*|([0-9]+) voters").unwrap());
    if reasons == "its log is behind" {
        return leaves_no_majority(sim, candidate, &those(sim, |voter| is_ahead(sim, voter, candidate)));
    }
    let mut lost = Nodes::new();
    for clause in reasons.split(", and ") {
        let reason = REASONS.iter().find(|(words, _)| clause.contains(words));
        let Some(((words, fact), subject)) = reason.zip(SUBJECT.captures(clause)) else { return false };
        report.reach(words, || reasons.to_owned());
        let fitting = those(sim, |voter| voter != candidate && fact(sim, voter, candidate, clause));
        let named = subject.get(1).map_or_else(|| named_nodes(&subject[0]), |_| fitting.clone());
        if !named.is_subset(&fitting)
            || subject.get(1).is_some_and(|count| count.as_str().parse::<usize>().unwrap() > fitting.len())
        {
            return false;
        }
        lost.extend(named);
    }
    leaves_no_majority(sim, candidate, &lost)
}

/// The next event that helps a candidate: work in progress, one of its requests, a grant, or a retry.
/// Messages of terms before `first_term` are left in flight.
fn favourable_event(sim: &Sim, candidate: u8, first_term: u32) -> Option<EventName> {
    let helps = |from, to, traffic, verdict| {
        traffic == Traffic::Votes
            && (verdict == Verdict::REQUEST && from == id(candidate)
                || verdict == Verdict::Granted && to == id(candidate))
    };
    let message = sim.flights().find_map(|(key, flight)| {
        let summary = flight.message.summary();
        let is_open = !sim.is_paused(key.to) && summary.epoch >= first_term;
        (is_open && helps(key.from, key.to, summary.traffic(), summary.verdict))
            .then(|| (key.from, key.to, key.number, key.is_copy).into())
    });
    let mut working = sim.ids().filter(|&node| sim.has_unfinished_work(node) && !sim.is_paused(node));
    let retry = || {
        let mut timers: Vec<_> = sim.pending().into_iter().map(|next| next.name).collect();
        timers.retain(|name| {
            matches!(name, EventName::Timer { replica, timer, .. }
                if *replica == id(candidate) && matches!(timer.kind, TimerKind::RetryBackoff | TimerKind::Request))
        });
        (!timers.is_empty()).then(|| Random::new(sim.steps()).pick(&timers))
    };
    working.find_map(|node| sim.work_event(node)).or(message).or_else(retry)
}

/// Whether a node wins its current round, if `choose` picks the events. Without a pick, the next event happens.
fn wins(sim: &Sim, candidate: u8, mut choose: impl FnMut(&Sim) -> Option<EventName>) -> bool {
    let state = |sim: &Sim| status(sim, candidate).map(|it| (it.role, it.epoch));
    let (mut sim, start) = (sim.clone(), state(sim));
    let round_timer = sim.campaign(id(candidate));
    for _ in 0..EVENTS_MAX {
        let has_moved = choose(&sim).is_some_and(|event| try_apply(&mut sim, Command::RunNow { event })) || sim.step();
        if state(&sim) != start {
            let is_pre_vote = start.is_some_and(|(role, _)| role == RoleKind::Prospective);
            let has_counted = sim
                .last_step()
                .iter()
                .any(|event| matches!(event.what, TraceEventKind::Note(note) if note.is_pre_vote()));
            return has_role(&sim, candidate, RoleKind::Leader)
                || is_pre_vote && has_counted && has_role(&sim, candidate, RoleKind::Candidate);
        }
        // A new round of pre-votes changes neither the role nor the term.
        if !has_moved || has_role(&sim, candidate, RoleKind::Prospective) && sim.campaign(id(candidate)) != round_timer
        {
            break;
        }
    }
    false
}

fn wins_with_help(sim: &Sim, candidate: u8) -> bool {
    // A response to a stale request takes a random draw of its link, which can decide whether the vote is lost.
    [0, term(sim, candidate)]
        .into_iter()
        .any(|first_term| wins(sim, candidate, |sim| favourable_event(sim, candidate, first_term)))
}

fn wins_in_some_order(sim: &Sim, candidate: u8) -> bool {
    let wins_at_random = |seed| {
        let mut random = Random::new(seed + sim.steps());
        wins(sim, candidate, |sim| {
            let messages: Vec<EventName> =
                sim.flights().map(|(key, _)| (key.from, key.to, key.number, key.is_copy).into()).collect();
            (!messages.is_empty()).then(|| random.pick(&messages))
        })
    };
    wins_with_help(sim, candidate) || wins(sim, candidate, |_| None) || (0..RANDOM_ORDERS).any(wins_at_random)
}

fn is_asking(sim: &Sim, node: u8) -> bool {
    has_role(sim, node, RoleKind::Candidate) || has_role(sim, node, RoleKind::Prospective)
}

/// The kind of a sentence about the nodes, and whether it is true.
fn judge(sim: &Sim, named: &Nodes, predicate: &str, report: &mut Report) -> Option<(&'static str, bool)> {
    let all = |test: &dyn Fn(u8) -> bool| named.iter().all(|&node| is_asking(sim, node) && test(node));
    let has_lost = |node| !wins_in_some_order(sim, node);
    Some(match predicate.split_once(": ") {
        None if predicate == "can still win" => (KINDS[0], all(&|node| wins_with_help(sim, node))),
        None if predicate.ends_with("requesting votes") => {
            (KINDS[1], all(&|node| has_role(sim, node, RoleKind::Candidate)))
        }
        None if predicate.ends_with("requesting pre-votes") => {
            (KINDS[2], all(&|node| has_role(sim, node, RoleKind::Prospective)))
        }
        Some(("cannot win", "their logs are behind")) => (
            KINDS[3],
            all(&has_lost) && named.iter().all(|&node| explains_defeat(sim, node, "its log is behind", report)),
        ),
        Some(("cannot win", "too few votes are left for them")) => (KINDS[4], all(&has_lost)),
        Some((round, reasons)) => {
            let node = *named.first()?;
            let is_pre_vote = has_role(sim, node, RoleKind::Prospective);
            let expected = if is_pre_vote { "this pre-vote".to_owned() } else { format!("term {}", term(sim, node)) };
            let is_true = round == format!("cannot win {expected}")
                && all(&has_lost)
                && explains_defeat(sim, node, reasons, report);
            (KINDS[if is_pre_vote { 5 } else { 6 }], is_true)
        }
        None => return None,
    })
}

const KINDS: [&str; 7] = [
    "can still win",
    "requests votes",
    "requests pre-votes",
    "several logs are behind",
    "several have too few votes",
    "has lost a pre-vote",
    "has lost a term",
];

/// Checks a headline that says who can win. Returns false for any other headline.
pub fn audit_verdicts(session: &Session, text: &str, report: &mut Report) -> bool {
    static SENTENCE: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"^(Nodes? [0-9]+(?:(?:, | and )[0-9]+)*) (.*)$").unwrap());
    if !text.contains("can still win") && !text.contains("cannot win") {
        return false;
    }
    let (sim, mut mentioned) = (session.sim(), Nodes::new());
    for sentence in text.trim_end_matches('.').split(". ") {
        let verdict = if let Some(need) = sentence.strip_prefix("Each needs ") {
            let needs = |&node: &u8| {
                voter_sets(sim, node)
                    .iter()
                    .map(|set| super::facts::needed(sim, set, false))
                    .eq(super::facts::numbers(need))
            };
            Some(("each needs", mentioned.iter().all(needs)))
        } else {
            SENTENCE.captures(sentence).and_then(|parts| {
                mentioned.extend(named_nodes(&parts[1]));
                judge(sim, &named_nodes(&parts[1]), &parts[2], report)
            })
        };
        match verdict {
            Some((kind, true)) => report.reach(kind, || text.to_owned()),
            Some((kind, false)) => report.fault(session, format!("false verdict: {kind}"), || text.to_owned()),
            None => report.fault(session, "an unknown verdict".to_owned(), || text.to_owned()),
        }
    }
    let role = mentioned.first().and_then(|&node| status(sim, node)).map(|it| it.role);
    if mentioned != those(sim, |node| status(sim, node).map(|it| it.role) == role) {
        report.fault(session, "a candidate has no verdict".to_owned(), || text.to_owned());
    }
    true
}

/// The responses that each node has received since it took its role in its term.
#[derive(Default)]
struct Responses {
    granted: Nodes,
    refused: Nodes,
}

fn audit_ballot(session: &Session, node: u8, received: &Responses, report: &mut Report) {
    let (sim, ballot) = (session.sim(), Ballot::of(session, id(node), false));
    let mut check = |is_true: bool, fault: &str| {
        if !is_true {
            report.fault(session, fault.to_owned(), || format!("node {node}: {ballot:?}"));
        }
    };
    check(ballot.is_some() || !is_asking(sim, node), "a candidate has no ballot");
    let Some(ballot) = ballot else { return };
    let (granted, refused, voters) =
        (&nodes(ballot.granted) - &Nodes::from([node]), nodes(ballot.rejected), nodes(ballot.voters.all()));
    check(voters == voter_sets(sim, node).into_iter().flatten().collect(), "a ballot has other voters");
    check(
        is_asking(sim, node) || suffices(sim, &nodes(ballot.granted), &voter_sets(sim, node), false),
        "a winner's ballot has no majority",
    );
    // A response that waits for a disk can have been delivered before the round began.
    if disks::is_split_by_work(session) {
        return;
    }
    check(granted.is_subset(&received.granted), "a ballot has a vote that did not arrive");
    check(refused.is_subset(&received.refused), "a ballot has a rejection that did not arrive");
    // KRaft drops a response whose request has timed out, and a late pre-vote looks like a vote.
    let protocol = &sim.settings().protocol;
    if protocol.family() == Family::PAPER
        && !protocol.has_pre_vote()
        && !protocol.changes().contains(&"count_stale_votes")
    {
        check((&received.granted & &voters).is_subset(&granted), "a ballot lacks a vote");
    }
}

/// A lone candidate that a majority has rejected, and for which nothing is pending, must not be shown as counting votes.
fn audit_finality(session: &Session, text: &str, report: &mut Report) {
    let sim = session.sim();
    let is_quiet = sim.flights().all(|(_, it)| it.message.summary().traffic() != Traffic::Votes)
        && sim.ids().all(|node| !sim.has_unfinished_work(node));
    let is_rejected = |node| {
        let tally = sim.votes(id(node)).unwrap_or_default();
        is_running(sim, node)
            && text.starts_with(&format!("Node {node} is a candidate"))
            && leaves_no_majority(sim, node, &nodes(tally.refused.without(tally.granted)))
    };
    if is_quiet && !those(sim, is_rejected).is_empty() {
        report.fault(session, "a lost election looks unfinished".to_owned(), || text.to_owned());
    }
}

fn audit_run(run: Run, report: &mut Report) {
    let end = run.commands.last().map_or(0, |placed| placed.step + 1).max(run.position);
    let mut session = Session::from_run(run.rewound()).expect("the run opens");
    let mut rounds = BTreeMap::<u8, Responses>::new();
    while session.position() < end && session.step_and_look() && session.sim().violations().is_empty() {
        let (before, sim) = (session.before().expect("it was kept"), session.sim());
        for event in sim.last_step() {
            let TraceEventKind::Delivered { from, summary, is_wasted: false, .. } = event.what else { continue };
            let round = rounds.entry(event.replica.0 + 1).or_default();
            let is_current = sim.status(event.replica).is_some_and(|it| it.epoch == summary.epoch);
            let counts_any_term = sim.settings().protocol.has_pre_vote()
                || sim.settings().protocol.changes().contains(&"count_stale_votes");
            match (summary.traffic(), summary.verdict) {
                (Traffic::Votes, Verdict::Granted) if is_current || counts_any_term => {
                    round.granted.insert(from.0 + 1);
                }
                (Traffic::Votes, Verdict::Refused) => _ = round.refused.insert(from.0 + 1),
                _ => {}
            }
        }
        for node in 1..=sim.replicas() {
            let [was, is] = [before, sim].map(|sim| status(sim, node).map(|it| (it.role, it.epoch)));
            if was != is && !has_role(sim, node, RoleKind::Leader) {
                rounds.remove(&node);
            }
            audit_ballot(&session, node, rounds.entry(node).or_default(), report);
        }
        if !those(sim, |node| is_asking(sim, node)).is_empty() {
            let text = disks::audit_remarks(&session, headline(&session).replace("epoch", "term"), report);
            audit_verdicts(&session, &text, report);
            audit_finality(&session, &text, report);
        }
    }
}

#[test]
fn ballots_and_verdicts_are_true_under_every_change() {
    let mut report = Report::default();
    let all = seeds(120).map(runs::contested).chain(seeds(3).flat_map(runs::each_change));
    for run in sample(all.chain(seeds(30).map(|seed| disks::random(seed, false)))) {
        audit_run(run, &mut report);
    }
    report.finish(KINDS.into_iter().chain(REASONS.map(|(words, _)| words)).map(str::to_owned));
}
