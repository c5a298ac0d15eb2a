//! Checks each ballot against the responses that were delivered, and each verdict on a candidate by playing on.

use super::facts::{
    Nodes, Template, as_clause, delivers, has_role, headline, id, is_running, leaders, log, named_nodes, nodes, status,
    suffices, term, those, voter_sets, voters_among,
};
use super::report::{Exemption, Report};
use super::results::write_name;
use super::trials::wins_by_asking_again;
use super::{disks, pauses, runs, staging};
use crate::properties::random::{Random, try_apply};
use crate::seeds::{sample, seeds};
use raftwerk::internal::outcome::candidate_status::{CandidateStatus, candidate_status};
use raftwerk::internal::page::Ballot;
use raftwerk::internal::report::describe_defeat;
use raftwerk::raft::{Family, RoleKind, TimerKind, Traffic, Variant, Verdict};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Sim, TraceEventKind};
use regex::Regex;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const EVENTS_MAX: usize = 400;
const RANDOM_ORDERS: u64 = 2;
const TIE_ORDERS: u64 = 64;
/// A voter is not asked again while this many of its rejections are in flight.
const REJECTIONS_MAX: usize = 2;

const LONG_ROUND: Exemption = Exemption { reason: "a lost round outlasts the events that are played", percent_max: 4 };
const BALLOT_DURING_WORK: Exemption =
    Exemption { reason: "a ballot in an event that waits for a disk", percent_max: 5 };
const UNCOUNTED_VOTES: Exemption =
    Exemption { reason: "a ballot omits a grant that may have come too late", percent_max: 15 };
const AFTER_VIOLATION: Exemption = Exemption { reason: "the ballots of a run after its violation", percent_max: 15 };

/// Whether a reason is true of a voter, given the candidate and the text of the reason.
type Fact = fn(&Sim, u8, u8, &str) -> bool;

fn is_ahead(sim: &Sim, voter: u8, candidate: u8) -> bool {
    log(sim, voter).last() > log(sim, candidate).last()
}

fn rival_vote(sim: &Sim, voter: u8, candidate: u8) -> Option<u8> {
    let voted = sim.status(id(voter))?.voted?.0 + 1;
    (term(sim, voter) == term(sim, candidate) && voted != candidate).then_some(voted)
}

fn is_linked(sim: &Sim, voter: u8, candidate: u8) -> bool {
    delivers(sim, voter, candidate) && delivers(sim, candidate, voter)
}

fn has_rejected(sim: &Sim, voter: u8, candidate: u8) -> bool {
    sim.votes(id(candidate)).is_some_and(|tally| tally.refused.contains(id(voter)))
}

const LOG_REASON: &str = "too many voters have more up-to-date logs";

const CUT_OFF_REASON: &str = "it cannot reach a majority";
const ONE_WAY_REASON: &str = "too few votes can get back to it";
const ASKS_ONCE_REASON: &str = "too many messages were lost, and in this simulator a candidate asks only once";
pub const OUTRANKED: &str = "a leader outranks a candidate of a later term";

/// The words that identify each reason, and its meaning.
const REASONS: [(&str, Fact); 14] = [
    ("voted for itself", |sim, voter, candidate, _| rival_vote(sim, voter, candidate) == Some(voter)),
    ("voted for themselves", |sim, voter, candidate, _| rival_vote(sim, voter, candidate) == Some(voter)),
    ("voted for other candidates", |sim, voter, candidate, _| rival_vote(sim, voter, candidate).is_some()),
    ("voted for node", |sim, voter, candidate, text| {
        rival_vote(sim, voter, candidate)
            .is_some_and(|rival| rival != voter && text.ends_with(&format!("for node {rival}")))
    }),
    ("more up-to-date log", |sim, voter, candidate, _| is_ahead(sim, voter, candidate)),
    ("in a later term", |sim, voter, candidate, _| term(sim, voter) > term(sim, candidate)),
    ("a leader", |sim, voter, candidate, _| {
        has_rejected(sim, voter, candidate) && status(sim, voter).is_some_and(|it| it.leader.is_some())
    }),
    ("refused to vote for it", |sim, voter, candidate, _| has_rejected(sim, voter, candidate)),
    (" down", |sim, voter, _, _| status(sim, voter).is_none()),
    ("unreachable", |sim, voter, candidate, _| is_running(sim, voter) && !delivers(sim, candidate, voter)),
    ("cannot answer it", |sim, voter, candidate, _| is_running(sim, voter) && !is_linked(sim, voter, candidate)),
    ("paused and disconnected", |sim, voter, candidate, _| {
        sim.is_paused(id(voter)) && !is_linked(sim, voter, candidate)
    }),
    ("again after a lost message", |sim, voter, candidate, _| {
        sim.settings().protocol.family() == Family::Classic
            && is_running(sim, voter)
            && is_linked(sim, voter, candidate)
            && wins_by_asking_again(sim, candidate)
    }),
    ("not coming", |sim, voter, candidate, _| {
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
pub fn explains_defeat(sim: &Sim, candidate: u8, reasons: &str, report: &mut Report) -> bool {
    static SUBJECT: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"nodes? [0-9]+(?:(?:, | and )[0-9]+)*").unwrap());
    static CLAUSE_END: LazyLock<Regex> = LazyLock::new(|| Regex::new("([a-z]|node [0-9]+), (?:and )?").unwrap());
    let is_out_of_reach = |voter| voter != candidate && !is_linked(sim, voter, candidate);
    if [CUT_OFF_REASON, ONE_WAY_REASON].contains(&reasons) {
        report.reach(reasons, || reasons.to_owned());
        let unreached = those(sim, |voter| {
            voter != candidate && (!delivers(sim, candidate, voter) || status(sim, voter).is_none())
        });
        let lost = those(sim, |voter| is_out_of_reach(voter) || status(sim, voter).is_none());
        return leaves_no_majority(sim, candidate, &lost)
            && leaves_no_majority(sim, candidate, &unreached) == (reasons == CUT_OFF_REASON);
    }
    if reasons == ASKS_ONCE_REASON {
        report.reach(reasons, || reasons.to_owned());
        return sim.settings().protocol.family() == Family::Classic && wins_by_asking_again(sim, candidate);
    }
    // No other reason may replace this one, whatever the voters do behind the partition.
    let tally = sim.votes(id(candidate)).unwrap_or_default();
    let is_silent = |voter| {
        !tally.granted.union(tally.refused).contains(id(voter))
            && sim.ids().all(|node| !sim.has_unfinished_work(node))
            && !sim.flights().any(|(key, _)| [key.from, key.to].contains(&id(candidate)))
    };
    let cut_off = those(sim, |voter| is_out_of_reach(voter) && is_running(sim, voter) && is_silent(voter));
    // Under a changed rule and in a pre-vote, only the rejections count.
    let is_rejected = leaves_no_majority(sim, candidate, &nodes(tally.refused));
    let are_all_up = sim.ids().all(|node| sim.replica(node).is_some());
    if leaves_no_majority(sim, candidate, &cut_off) && are_all_up && !is_rejected {
        return false;
    }
    if reasons == LOG_REASON {
        return leaves_no_majority(sim, candidate, &those(sim, |voter| is_ahead(sim, voter, candidate)));
    }
    if let Some(rival) = reasons.strip_prefix("too many votes have gone to node ") {
        let rival = Some(rival.parse().expect("a node"));
        return leaves_no_majority(sim, candidate, &those(sim, |voter| rival_vote(sim, voter, candidate) == rival));
    }
    let mut lost = Nodes::new();
    for clause in CLAUSE_END.replace_all(reasons, "$1\n").lines() {
        let reason = REASONS.iter().find(|(words, _)| clause.contains(words));
        let Some(((words, fact), subject)) = reason.zip(SUBJECT.captures(clause)) else { return false };
        report.reach(words, || reasons.to_owned());
        let fitting = those(sim, |voter| voter != candidate && fact(sim, voter, candidate, clause));
        let named = named_nodes(&subject[0]);
        if !named.is_subset(&fitting) {
            return false;
        }
        lost.extend(named);
    }
    leaves_no_majority(sim, candidate, &lost)
}

/// The order in which a candidate's requests and the grants for it arrive. It matters on a lossy link, where each
/// response takes the next random draw.
#[derive(Clone, Copy, PartialEq)]
enum Order {
    /// All queued work, the requests and then the grants, each as they are due. This order defines whether a candidate can win.
    RequestsFirst,
    /// The same, but messages that are due at the same time arrive in the random order of this seed.
    ShuffledTies(u64),
    Stored,
    /// Messages of earlier terms stay in flight.
    CurrentOnly,
}

const ORDERS: [Order; 3] = [Order::RequestsFirst, Order::Stored, Order::CurrentOnly];

/// Whether another request can change anything. Retries take no time, so futile ones would use up all the events.
fn is_worth_asking(sim: &Sim, voter: u8, candidate: u8) -> bool {
    let rejections =
        sim.flights().filter(|(key, _)| (key.from, key.to) == (id(voter), id(candidate))).filter(|(_, flight)| {
            let summary = flight.message.summary();
            summary.verdict == Verdict::Refused && summary.epoch >= term(sim, candidate)
        });
    is_running(sim, voter) && is_linked(sim, voter, candidate) && rejections.count() < REJECTIONS_MAX
}

/// The next event that helps a candidate: work in progress, one of its requests, a grant, or a retry.
fn favourable_event(sim: &Sim, candidate: u8, order: Order) -> Option<EventName> {
    let helps = |from, to, traffic, verdict| {
        traffic == Traffic::Votes
            && (verdict == Verdict::Request && from == id(candidate)
                || verdict == Verdict::Granted && to == id(candidate))
    };
    let first_term = if order == Order::CurrentOnly { term(sim, candidate) } else { 0 };
    let mut messages = sim.flights().filter(|(key, flight)| {
        let summary = flight.message.summary();
        !sim.is_paused(key.to)
            && summary.epoch >= first_term
            && helps(key.from, key.to, summary.traffic(), summary.verdict)
    });
    let message = match order {
        Order::RequestsFirst => messages.min_by_key(|(key, _)| (key.to == id(candidate), key.at_us)),
        Order::ShuffledTies(seed) => {
            let mut random = Random::new((seed << 32) + sim.steps());
            messages.min_by_key(|(key, _)| (key.to == id(candidate), key.at_us, random.below(1_000)))
        }
        _ => messages.next(),
    };
    let message = message.map(|(key, _)| (key.from, key.to, key.number, key.is_copy).into());
    let mut working = sim.ids().filter(|&node| sim.has_unfinished_work(node) && !sim.is_paused(node));
    // A retry would abandon a request that is still in a voter's queue. Tasks that are due run as the next event.
    if matches!(order, Order::RequestsFirst | Order::ShuffledTies(_))
        && let Some(node) = working.next()
    {
        return sim.work_event(node);
    }
    let retry = || {
        let mut timers: Vec<_> = sim.pending().into_iter().map(|next| next.name).collect();
        timers.retain(|name| {
            matches!(name, EventName::Timer { replica, timer, .. }
                if *replica == id(candidate) && matches!(timer.kind, TimerKind::RetryBackoff | TimerKind::Request)
                    && timer.peer.is_none_or(|peer| is_worth_asking(sim, peer.0 + 1, candidate)))
        });
        (!timers.is_empty()).then(|| Random::new(sim.steps()).pick(&timers))
    };
    working.find_map(|node| sim.work_event(node)).or(message).or_else(retry)
}

/// Whether a node wins its current round, if `choose` picks the events. Without a pick, the next event happens.
/// `None` if the round outlasts [`EVENTS_MAX`].
fn wins(sim: &Sim, candidate: u8, mut choose: impl FnMut(&Sim) -> Option<EventName>) -> Option<bool> {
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
                .any(|event| matches!(event.kind, TraceEventKind::Note(note) if note.is_pre_vote()));
            return Some(
                has_role(&sim, candidate, RoleKind::Leader)
                    || is_pre_vote && has_counted && has_role(&sim, candidate, RoleKind::Candidate),
            );
        }
        // A new round of pre-votes changes neither the role nor the term.
        if !has_moved || has_role(&sim, candidate, RoleKind::Prospective) && sim.campaign(id(candidate)) != round_timer
        {
            return Some(false);
        }
    }
    None
}

pub fn wins_with_help(sim: &Sim, candidate: u8) -> bool {
    let mut orders = ORDERS.into_iter().chain((0..TIE_ORDERS).map(Order::ShuffledTies));
    orders.any(|order| wins(sim, candidate, |sim| favourable_event(sim, candidate, order)) == Some(true))
}

fn wins_in_some_order(sim: &Sim, candidate: u8, report: &mut Report) -> bool {
    let wins_at_random = |seed| {
        let mut random = Random::new(seed + sim.steps());
        wins(sim, candidate, |sim| {
            let messages: Vec<EventName> =
                sim.flights().map(|(key, _)| (key.from, key.to, key.number, key.is_copy).into()).collect();
            (!messages.is_empty()).then(|| random.pick(&messages))
        })
    };
    let helped = ORDERS.map(|order| wins(sim, candidate, |sim| favourable_event(sim, candidate, order)));
    let mut results =
        helped.into_iter().chain([wins(sim, candidate, |_| None)]).chain((0..RANDOM_ORDERS).map(wins_at_random));
    results.any(|result| !report.skips(LONG_ROUND, result.is_none()) && result == Some(true))
}

/// Whether a candidate loses, in whatever order the messages arrive.
pub fn is_hopeless(sim: &Sim, candidate: u8, report: &mut Report) -> bool {
    !wins_in_some_order(sim, candidate, report)
}

fn is_asking(sim: &Sim, node: u8) -> bool {
    has_role(sim, node, RoleKind::Candidate) || has_role(sim, node, RoleKind::Prospective)
}

/// Checks the reasons that a headline leaves to *Why?*.
fn has_full_reasons(session: &Session, node: u8, report: &mut Report) -> bool {
    let Some(status) = status(session.sim(), node) else { return false };
    let text = describe_defeat(session, status.role, id(node), &candidate_status(session, id(node))).plain(&[]);
    let text = text.trim_end_matches('.').replace("epoch", "term");
    explains_defeat(session.sim(), node, text.split_once(": ").map_or("", |(_, reasons)| reasons), report)
}

/// Checks the reasons that *Why?* gives for each defeat.
fn audit_full_reasons(session: &Session, report: &mut Report) {
    for node in those(session.sim(), |node| is_asking(session.sim(), node)) {
        let is_defeated = matches!(
            candidate_status(session, id(node)),
            CandidateStatus::TooFewVotes(_) | CandidateStatus::LogBehind | CandidateStatus::CutOff(_)
        );
        if is_defeated && !has_full_reasons(session, node, report) {
            report.fault(session, "a false reason for a defeat".to_owned(), || format!("node {node}"));
        }
    }
}

/// Whether the terms, the votes cast or the lost requests show a defeat: too few voters have a request or a grant in flight.
fn is_defeat_visible(sim: &Sim, candidate: u8) -> bool {
    let is_deciding = |voter: u8| {
        let has_message = sim.flights().any(|(key, flight)| {
            let summary = flight.message.summary();
            let is_request = (key.from, key.to, summary.verdict) == (id(candidate), id(voter), Verdict::Request);
            summary.traffic() == Traffic::Votes && is_request
        });
        let has_left_term = has_role(sim, candidate, RoleKind::Candidate) && term(sim, voter) > term(sim, candidate);
        has_message && rival_vote(sim, voter, candidate).is_none() && !has_left_term
    };
    let granted = nodes(sim.votes(id(candidate)).unwrap_or_default().granted);
    !suffices(sim, &(&those(sim, is_deciding) | &granted), &voter_sets(sim, candidate), false)
}

const VERDICTS: [&str; 2] = ["cannot win a term", "cannot win a pre-vote"];
const SHARED_REASONS: [&str; 2] = ["there are not enough votes left", "they cannot reach a majority"];

/// Checks a headline that says that candidates cannot win, and its reason. Returns false for any other headline.
pub fn audit_verdicts(session: &Session, text: &str, report: &mut Report) -> bool {
    static TEMPLATE: LazyLock<Template> =
        LazyLock::new(|| Template::new("{nodes} cannot win (term [0-9]+|its pre-vote|their pre-votes). {*}"));
    let Some(parts) = TEMPLATE.read(text) else { return false };
    let (sim, named, reason) = (session.sim(), named_nodes(&parts[0]), as_clause(&parts[2]));
    let is_pre_vote = parts[1].contains("pre-vote");
    report.reach(VERDICTS[usize::from(is_pre_vote)], || text.to_owned());
    if SHARED_REASONS.contains(&reason.as_str()) {
        report.reach(&reason, || text.to_owned());
    }
    // The verdict has to survive the resume of any node.
    let resumed = pauses::resume_others(sim, &Nodes::new());
    for node in named {
        let is_in_round = if is_pre_vote {
            has_role(sim, node, RoleKind::Prospective)
        } else {
            has_role(sim, node, RoleKind::Candidate) && parts[1] == format!("term {}", term(sim, node))
        };
        let is_explained = match reason.as_str() {
            "there are not enough votes left" => has_full_reasons(session, node, report),
            "they cannot reach a majority" => explains_defeat(sim, node, CUT_OFF_REASON, report),
            reason => explains_defeat(sim, node, reason, report),
        };
        let can_win = [sim].into_iter().chain(&resumed).any(|sim| wins_in_some_order(sim, node, report));
        let faults = [
            (!is_in_round || can_win, "a false verdict"),
            (!is_explained, "a false reason for a verdict"),
            (!is_defeat_visible(sim, node), "a defeat is announced in advance"),
        ];
        for (_, fault) in faults.into_iter().filter(|&(is_found, _)| is_found) {
            report.fault(session, fault.to_owned(), || text.to_owned());
        }
    }
    true
}

fn has_unsettled_write(sim: &Sim, leader: u8) -> bool {
    let log = log(sim, leader);
    (sim.committed_log().end_offset()..log.end_offset()).filter_map(|offset| write_name(log.get(offset)?)).count() > 0
}

/// Beside candidates of later terms, the headline is about the leader only if it has a majority out of their reach. Its
/// writes then come before their elections, unless the user has just forced one.
pub fn audit_precedence(session: &Session, text: &str, report: &mut Report) {
    let sim = session.sim();
    let [leader] = Vec::from_iter(leaders(sim))[..] else { return };
    let later = those(sim, |node| term(sim, node) > term(sim, leader));
    let candidates = &later & &those(sim, |node| is_asking(sim, node));
    // Without a majority anywhere, the user's last request has the headline.
    if candidates.is_empty() || super::stalls::has_no_quorum(sim) {
        return;
    }
    let unreached = &those(sim, |node| candidates.iter().all(|&candidate| !delivers(sim, candidate, node))) - &later;
    let side =
        &unreached & &those(sim, |node| is_running(sim, node) && (node == leader || is_linked(sim, node, leader)));
    let voters = voters_among(sim, leader, &side);
    let carries_on = side.contains(&leader)
        && suffices(sim, &voters, &voter_sets(sim, leader), true)
        && candidates.iter().all(|&candidate| leaves_no_majority(sim, candidate, &voters));
    let is_crossing = sim
        .flights()
        .any(|(key, _)| candidates.iter().any(|&it| id(it) == key.from) && side.iter().any(|&it| id(it) == key.to));
    let last_move = super::news::start_of_news(session).checked_sub(1);
    let is_forced = session
        .commands()
        .iter()
        .any(|action| Some(action.step) == last_move && matches!(action.command, Command::RunNow { .. }));
    let says = |phrases: &[&str]| phrases.iter().any(|phrase| text.contains(phrase));
    if says(&["is the leader in", "has reached", "is only on"]) {
        report.reach(OUTRANKED, || text.to_owned());
        if !carries_on {
            report.fault(session, "the headline hides an election".to_owned(), || text.to_owned());
        }
    } else if carries_on
        && !is_crossing
        && !is_forced
        && has_unsettled_write(sim, leader)
        && says(&[" win", "candidate", "pre-votes"])
    {
        report.fault(session, "a cut-off candidate has the headline".to_owned(), || text.to_owned());
    }
}

/// The responses that each node has received since it took its role in its term.
#[derive(Default)]
struct Responses {
    granted: Nodes,
    refused: Nodes,
}

fn audit_ballot(session: &Session, node: u8, received: &Responses, report: &mut Report) {
    let (sim, ballot) = (session.sim(), Ballot::of(session, id(node), false));
    // A response that waits for a disk can have been delivered before the round began.
    let is_during_work = ballot.is_some() && report.skips(BALLOT_DURING_WORK, disks::is_split_by_work(session));
    // KRaft drops a response whose request has timed out, and a late pre-vote looks like a vote.
    let protocol = &sim.settings().protocol;
    let may_omit =
        || protocol.family() != Family::Classic || protocol.has_pre_vote() || protocol.has(Variant::CountStaleVotes);
    let lacks_vote = ballot.is_some_and(|ballot| {
        let omits = !(&received.granted & &nodes(ballot.voters.all())).is_subset(&nodes(ballot.granted));
        !report.skips(UNCOUNTED_VOTES, omits && may_omit()) && omits
    });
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
    if is_during_work {
        return;
    }
    check(granted.is_subset(&received.granted), "a ballot has a vote that did not arrive");
    check(refused.is_subset(&received.refused), "a ballot has a rejection that did not arrive");
    check(!lacks_vote, "a ballot lacks a vote");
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
            let TraceEventKind::Delivered { from, summary, is_wasted: false, .. } = event.kind else { continue };
            let round = rounds.entry(event.replica.0 + 1).or_default();
            let is_current = sim.status(event.replica).is_some_and(|it| it.epoch == summary.epoch);
            let counts_any_term =
                sim.settings().protocol.has_pre_vote() || sim.settings().protocol.has(Variant::CountStaleVotes);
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
            let text = headline(&session).replace("epoch", "term");
            audit_verdicts(&session, &text, report);
            audit_precedence(&session, &text, report);
            audit_finality(&session, &text, report);
            audit_full_reasons(&session, report);
        }
    }
    report.skips(AFTER_VIOLATION, !session.sim().violations().is_empty());
}

#[test]
fn ballots_and_verdicts_are_true_under_every_change() {
    let mut report = Report::default();
    let all = seeds(120).map(runs::contested).chain(seeds(3).flat_map(runs::each_change));
    let all = all.chain(seeds(12).map(staging::unheard_voters));
    let all = all.chain(seeds(20).map(runs::small)).chain(seeds(30).map(runs::one_way));
    for run in sample(all.chain(seeds(30).map(|seed| disks::random(seed, false)))) {
        audit_run(run, &mut report);
    }
    // Here, the order decides whether a candidate wins: because of a lossy link, and of a long queue at a voter.
    audit_run(runs::changed(321), &mut report);
    audit_run(disks::random(746, false), &mut report);
    audit_run(pauses::paused_rival().run(), &mut report);
    report.finish(
        VERDICTS
            .into_iter()
            .chain(SHARED_REASONS)
            .chain([CUT_OFF_REASON, ONE_WAY_REASON, ASKS_ONCE_REASON, OUTRANKED])
            .chain(REASONS.map(|(words, _)| words))
            .map(str::to_owned),
    );
}
