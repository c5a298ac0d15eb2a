//! Tests the reason for each lost election, and for each term that nobody has won, by an [experiment](super::trials).
//! A reason that is not listed here is a fault, and so is the lack of a reason that the core can prove.

use super::elections::{explains_defeat, is_hopeless, wins_with_help};
use super::facts::{Template, as_clause, has_role, id, in_standard_terms, named_nodes, numbers, status, term, those};
use super::report::Report;
use super::staging::{self, Lecture, Pace};
use super::trials::wins_without_rivals;
use super::{facts, runs};
use crate::properties::random::Random;
use crate::seeds::seeds;
use raftwerk::internal::cause::Topic;
use raftwerk::internal::outcome::candidate_status::{CandidateStatus, candidate_status};
use raftwerk::internal::report::{causes, headline};
use raftwerk::raft::{Family, RoleKind};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Groups, Sim, notes_of};
use std::sync::LazyLock;

/// How far back the states of a campaign are looked for.
const CAMPAIGN_STEPS_MAX: u64 = 1_000;

const DEFEATS: &str = "defeats with a reason";
const VACANT_TERMS: &str = "vacant terms with a reason";

/// An election or a pre-vote of one node.
struct Campaign<'a> {
    node: u8,
    /// The states in which the node campaigns.
    states: &'a [Sim],
    /// The state after them, unless it still campaigns.
    end: Option<&'a Sim>,
}

impl<'a> Campaign<'a> {
    /// The last stretch of `states` in which a node has this role and term.
    fn last(states: &'a [Sim], node: u8, role: RoleKind, wanted_term: u32) -> Option<Self> {
        let campaigns = |sim: &Sim| has_role(sim, node, role) && term(sim, node) == wanted_term;
        let end = states.iter().rposition(campaigns)? + 1;
        let start = states[..end].iter().rposition(|sim| !campaigns(sim)).map_or(0, |index| index + 1);
        Some(Self { node, states: &states[start..end], end: states.get(end) })
    }

    fn last_state(&self) -> &Sim {
        self.states.last().expect("a campaign has a state")
    }

    /// Whether it wins if it goes on instead of ending, and everything arrives.
    fn could_have_won(&self) -> bool {
        wins_with_help(self.last_state(), self.node)
    }

    fn has_timed_out_too_early(&self) -> bool {
        let incoming = |sim: &Sim| sim.flights().filter(|(key, _)| key.to == id(self.node)).count();
        let is_timeout = |sim: &Sim| status(sim, self.node).is_some() && incoming(sim) == incoming(self.last_state());
        self.end.is_some_and(is_timeout) && self.could_have_won()
    }

    fn has_crashed_too_early(&self) -> bool {
        self.end.is_some_and(|sim| status(sim, self.node).is_none()) && self.could_have_won()
    }

    /// Whether one of these reasons held at a moment from which no order of the messages elects it.
    fn is_defeated_by(&self, reasons: &[&str], report: &mut Report) -> bool {
        let holds = |sim: &Sim| {
            reasons.iter().any(|&reason| {
                reason == "there are not enough votes left" || explains_defeat(sim, self.node, reason, report)
            }) && is_hopeless(sim, self.node, report)
        };
        self.states.iter().any(holds) && is_hopeless(self.last_state(), self.node, report)
    }

    /// Whether the core proves its defeat at its last moment.
    fn has_proof(&self, session: &Session) -> bool {
        let mut last_moment = session.clone();
        last_moment.seek(self.last_state().steps());
        !matches!(
            candidate_status(&last_moment, id(self.node)),
            CandidateStatus::CanWin | CandidateStatus::Unknown | CandidateStatus::WhilePaused { .. }
        )
    }
}

fn states(session: &Session, first: u64, last: u64) -> Vec<Sim> {
    let mut states = Vec::new();
    session.visit_states(first, last, &mut |sim| states.push(sim.clone()));
    states
}

/// Checks the reason below a headline that says that a node did not win.
pub fn audit_headline(session: &Session, text: &str, report: &mut Report) {
    static TEMPLATE: LazyLock<Template> =
        LazyLock::new(|| Template::new("{nodes} did not win (its pre-vote|term [0-9]+).( {*}|)"));
    let Some((parts, position)) = TEMPLATE.read(text).zip(headline(session).position) else { return };
    if !report.is_new(format!("{} {} {position} {text}", session.base().seed, session.sim().replicas())) {
        return;
    }
    let states = states(session, position.saturating_sub(CAMPAIGN_STEPS_MAX), position);
    let (end, past) = states.split_last().expect("a state");
    let (role, reason) =
        (if parts[1] == "its pre-vote" { RoleKind::Prospective } else { RoleKind::Candidate }, parts[2].trim());
    report.count(DEFEATS, !reason.is_empty());
    for node in named_nodes(&parts[0]) {
        let last_term = term(past.last().expect("an earlier state"), node);
        let Some(campaign) = Campaign::last(past, node, role, last_term) else { continue };
        let campaign = Campaign { end: Some(end), ..campaign };
        let fault = match reason {
            "" => (campaign.has_proof(session)).then_some("a proven defeat has no reason"),
            // The audit of the news checks these against the voters' notes.
            "The others still have a leader." | "The others still believe that they have a leader." => {
                (!is_hopeless(campaign.last_state(), node, report)).then_some("a pre-vote could have succeeded")
            }
            "It timed out before it had enough votes." => {
                (!campaign.has_timed_out_too_early()).then_some("more time would not have helped")
            }
            _ => (!campaign.is_defeated_by(&[&as_clause(reason)], report)).then_some("a false reason for a defeat"),
        };
        if let Some(fault) = fault {
            report.fault(session, fault.to_owned(), || text.to_owned());
        }
    }
}

/// One term about which *Why?* makes a statement.
struct Term<'a> {
    number: u32,
    /// All states of the run.
    states: &'a [Sim],
    campaigns: Vec<Campaign<'a>>,
}

impl Term<'_> {
    fn campaign_of(&self, name: &str) -> Option<&Campaign<'_>> {
        self.campaigns.iter().find(|campaign| named_nodes(name).contains(&campaign.node))
    }

    fn can_still_be_won(&self) -> bool {
        self.campaigns.iter().any(|campaign| campaign.end.is_none() && campaign.could_have_won())
    }

    fn was_split(&self) -> bool {
        let first = self.campaigns.iter().map(|campaign| campaign.states[0].steps()).min();
        let Some(start) = first.and_then(|step| self.states.get(usize::try_from(step.checked_sub(1)?).ok()?)) else {
            return false;
        };
        self.campaigns.len() > 1
            && self
                .campaigns
                .iter()
                .any(|campaign| campaign.states.iter().any(|moment| wins_without_rivals(start, moment, campaign.node)))
    }

    fn are_all_defeated_by(&self, reasons: &[&str], report: &mut Report) -> bool {
        !self.campaigns.is_empty() && self.campaigns.iter().all(|campaign| campaign.is_defeated_by(reasons, report))
    }
}

/// The placeholders of a statement, without its terms.
type Check = fn(&Term<'_>, &[String], &mut Report) -> bool;

/// TERMS stands for one term or a range of them.
const STATEMENTS: &[(&str, Check)] = &[
    ("nobody wins TERMS, because there is no candidate", |term, _, _| term.campaigns.is_empty()),
    ("nobody wins TERMS, because the vote is split", |term, _, _| term.was_split()),
    ("nobody wins TERMS, because no candidate can exchange messages with a majority", |term, _, report| {
        term.are_all_defeated_by(&["it cannot reach a majority", "too few votes can get back to it"], report)
    }),
    ("nobody wins TERMS, because too many voters have more up-to-date logs than the candidates", |term, _, report| {
        term.are_all_defeated_by(&["too many voters have more up-to-date logs"], report)
    }),
    ("nobody wins TERMS, because {nodes} crashes before it has enough votes", |term, parts, _| {
        term.campaign_of(&parts[0]).is_some_and(Campaign::has_crashed_too_early)
    }),
    ("nobody wins TERMS, because {nodes} times out before its votes arrive", |term, parts, _| {
        term.campaign_of(&parts[0]).is_some_and(Campaign::has_timed_out_too_early)
    }),
    ("{nodes}, the only candidate, cannot win TERMS, because {*}", |term, parts, report| {
        term.campaigns.len() == 1
            && term.campaign_of(&parts[0]).is_some()
            && term.are_all_defeated_by(&[&parts[1]], report)
    }),
    (OPEN, |term, _, _| term.campaigns.iter().any(|campaign| campaign.end.is_none())),
    (UNEXPLAINED, |_, _, _| true),
];
const OPEN: &str = "nobody has won TERMS yet";
const UNEXPLAINED: &str = "nobody wins TERMS";

/// Checks a headline that says that the vote is split.
pub fn audit_split_vote(session: &Session, text: &str, report: &mut Report) {
    let Some(number) = text.strip_prefix("The vote is split").and_then(|rest| numbers(rest).first().copied()) else {
        return;
    };
    // A run from a custom state can begin with candidates, which have no timeout to leave out.
    if !session.base().starts.is_empty()
        || !report.is_new(format!("{} {} {text}", session.base().seed, session.sim().replicas()))
    {
        return;
    }
    let states = states(session, 0, session.position());
    if !term_of(&states, number.try_into().expect("a term"), session.position()).was_split() {
        report.fault(session, "no candidate would have won alone".to_owned(), || text.to_owned());
    }
}

/// A campaign that begins after the win has no part in it.
fn term_of(states: &[Sim], number: u32, win_step: u64) -> Term<'_> {
    let campaigns = those(&states[0], |_| true)
        .into_iter()
        .filter_map(|node| Campaign::last(states, node, RoleKind::Candidate, number))
        .filter(|campaign| campaign.states[0].steps() <= win_step);
    Term { number, states, campaigns: campaigns.collect() }
}

/// Checks one clause about vacant terms.
fn audit_statement(session: &Session, states: &[Sim], win_step: u64, clause: &str, report: &mut Report) {
    static SPAN: LazyLock<regex::Regex> =
        LazyLock::new(|| regex::Regex::new("from term [0-9]+ to term [0-9]+|term [0-9]+").expect("a pattern"));
    static TEMPLATES: LazyLock<Vec<Template>> =
        LazyLock::new(|| STATEMENTS.iter().map(|(text, _)| Template::new(text)).collect());
    let span = numbers(SPAN.find(clause).map_or("", |span| span.as_str()));
    let statement = SPAN.replace(clause, "TERMS");
    let found = TEMPLATES.iter().zip(STATEMENTS).find_map(|(template, row)| Some((template.read(&statement)?, row)));
    let Some(((parts, &(name, check)), (&first, &last))) = found.zip(span.first().zip(span.last())) else {
        report.fault(session, "an unknown reason for a vacant term".to_owned(), || clause.to_owned());
        return;
    };
    report.reach(name, || clause.to_owned());
    for term in (first..=last).map(|number| term_of(states, number.try_into().expect("a term"), win_step)) {
        report.count(VACANT_TERMS, name != UNEXPLAINED);
        let has_winner = term.states.iter().any(|sim| {
            !those(sim, |node| has_role(sim, node, RoleKind::Leader) && facts::term(sim, node) == term.number)
                .is_empty()
        });
        let is_explicable = || matches!(&term.campaigns[..], [only] if only.has_proof(session));
        let fault = if has_winner || name != OPEN && term.can_still_be_won() {
            "a term that can be won is called lost"
        } else if name == UNEXPLAINED && is_explicable() {
            "a proven vacancy has no reason"
        } else if !check(&term, &parts, report) {
            name
        } else {
            continue;
        };
        report.fault(session, format!("false: {fault}"), || format!("term {}: {clause}", term.number));
    }
}

/// Checks what the chain about the leader says of the terms before its own.
pub fn audit_chain(session: &Session, chain: &serde_json::Value, report: &mut Report) {
    let links = chain["links"].as_array().expect("a chain has links");
    let Some(text) =
        links.iter().filter_map(|link| link["text"].as_str()).find(|it| it.contains(" then starts an election"))
    else {
        return;
    };
    let win = links.iter().rfind(|link| link["code"] == "elected").expect("the chain is about a win");
    let (states, text) = (states(session, 0, session.position()), in_standard_terms(text, session.sim()));
    let text = as_clause(&text).replace("epoch", "term");
    let clauses: Vec<&str> = text.split("; ").collect();
    for clause in &clauses[..clauses.len() - 1] {
        audit_statement(session, &states, super::blame::number(&win["step"]), clause, report);
    }
}

fn audit_leader(session: &Session, report: &mut Report) -> String {
    let Some(chain) = causes(session, Some(Topic::Leader)) else { return String::new() };
    audit_chain(session, &chain, report);
    chain["links"].as_array().into_iter().flatten().filter_map(|link| link["text"].as_str()).collect()
}

/// Audits the headline after each event that changes a role.
fn audit_defeats(run: Run, report: &mut Report) {
    let end = run.position;
    let mut session = Session::from_run(run.rewound()).expect("the run opens");
    while session.position() < end && session.step() {
        if notes_of(session.last_step()).any(|note| note.role_change().is_some()) {
            audit_headline(&session, &facts::headline(&session).replace("epoch", "term"), report);
        }
    }
}

fn run_to_next_leader(lecture: &mut Lecture) {
    let old_leader = lecture.session.leader();
    let end = lecture.session.position() + 1_000;
    while lecture.session.leader().is_none_or(|leader| Some(leader) == old_leader) && lecture.session.position() < end {
        lecture.session.step();
    }
}

fn wait_ms(lecture: &mut Lecture, duration_ms: u64) {
    let end_us = lecture.session.playhead_us() + 1_000 * duration_ms;
    while lecture.session.playhead_us() < end_us && lecture.session.step() {}
}

/// Node 1 leads, and has committed a write.
fn led_cluster(family: Family, replicas: u8, seed: u64) -> Lecture {
    let mut lecture = Lecture::new(Run::newcomer().under(family).resized(replicas).at_start(seed), Pace::Button);
    lecture.time_out(1).deliver_all().write(1).deliver_all();
    lecture
}

fn without_any_majority(family: Family, seed: u64) -> Lecture {
    let (mut lecture, mut groups) = (led_cluster(family, 5, seed), Groups::default());
    [(2, 1), (3, 1), (4, 2), (5, 2)].into_iter().for_each(|(node, side)| groups.put(id(node), side));
    lecture.act(Command::Partition { groups });
    wait_ms(&mut lecture, 6_000);
    lecture.heal();
    lecture
}

/// A failover in which elections are forced, disturbed and left to the clock at random.
fn troubled_failover(seed: u64) -> Lecture {
    let (mut random, family) = (Random::new(seed), if seed % 3 == 2 { Family::KRaft } else { Family::Classic });
    if seed.is_multiple_of(10) {
        return without_any_majority(family, seed);
    }
    let replicas = random.pick(&[3, 5, 5]);
    let mut lecture = led_cluster(family, replicas, seed);
    let all: Vec<u8> = (1..=replicas).collect();
    if random.below(3) > 0 {
        lecture.crash(1);
    }
    for _ in 0..random.pick(&[3, 6, 10]) {
        let (node, other) = (random.pick(&all), random.pick(&all));
        match random.below(12) {
            0..=2 => _ = lecture.time_out(node),
            3 => _ = lecture.time_out(node).time_out(other).deliver_all(),
            4 => _ = lecture.deliver_from(node, other),
            5 => _ = lecture.time_out(node).deliver_from(node, other).crash(node),
            6 => _ = lecture.write(node.into()).drop_all(),
            7 => _ = lecture.partition(&[node]),
            8 => _ = lecture.heal().restart(node),
            9 => _ = lecture.crash(node),
            _ => wait_ms(&mut lecture, random.pick(&[300, 2_500, 5_000])),
        }
    }
    lecture.heal();
    all.iter().skip(1).for_each(|&node| _ = lecture.restart(node));
    lecture
}

#[test]
fn the_reasons_for_defeats_and_vacant_terms_hold_in_experiments() {
    let mut report = Report::default();
    for mut lecture in seeds(400).map(troubled_failover) {
        run_to_next_leader(&mut lecture);
        audit_leader(&lecture.session, &mut report);
        audit_defeats(lecture.session.run(), &mut report);
    }
    for run in seeds(100).map(staging::pressed_at_random).chain(seeds(60).map(runs::contested)) {
        audit_leader(&Session::from_run(run).expect("the run opens"), &mut report);
    }
    for lecture in [with_undecided_term(), with_two_outdated_candidates()] {
        audit_leader(&lecture.session, &mut report);
    }
    report.finish(STATEMENTS.iter().map(|&(text, _)| text.to_owned()));
}

/// What *Why?* says about the leader, once the audit has found it true.
fn audited_account(lecture: &Lecture) -> String {
    let mut report = Report::default();
    let account = audit_leader(&lecture.session, &mut report);
    report.finish(std::iter::empty());
    account
}

#[test]
fn a_partition_without_any_majority_is_no_split_vote() {
    let mut lecture = without_any_majority(Family::Classic, 1);
    run_to_next_leader(&mut lecture);
    let account = audited_account(&lecture);
    assert!(account.contains("because no candidate can exchange messages with a majority"), "{account}");
}

#[test]
fn a_candidate_that_crashes_is_not_said_to_lack_time() {
    let mut lecture = led_cluster(Family::Classic, 5, 1);
    lecture.crash(1).time_out(2).deliver_from(2, 3).deliver_from(2, 4).crash(2);
    run_to_next_leader(&mut lecture);
    let account = audited_account(&lecture);
    assert!(account.contains("Nobody wins term 2, because node 2 crashes before it has enough votes"), "{account}");
}

/// Node 2 has won term 2, while the votes that would elect node 1 in term 1 are in flight.
fn with_undecided_term() -> Lecture {
    let mut lecture = Lecture::new(Run::newcomer(), Pace::Button);
    lecture.time_out(1).deliver_from(1, 2).deliver_from(1, 3).time_out(2);
    lecture.deliver_from(2, 3).deliver_from(2, 4).deliver_from(3, 2).deliver_from(4, 2);
    lecture
}

/// Nodes 4 and 5 have missed a write and both lose term 2. Node 2 then wins.
fn with_two_outdated_candidates() -> Lecture {
    let mut lecture = led_cluster(Family::Classic, 5, 1);
    lecture.crash(4).crash(5).write(2).deliver_all().restart(4).restart(5);
    lecture.time_out(4).time_out(5).deliver_all().time_out(2).deliver_all();
    lecture
}

#[test]
fn a_term_whose_votes_are_still_in_flight_is_not_lost() {
    let account = audited_account(&with_undecided_term());
    assert!(account.contains("Nobody has won term 1 yet"), "{account}");
}

#[test]
fn a_vacant_term_has_the_reason_that_the_headline_gave_during_it() {
    let mut lecture = led_cluster(Family::Classic, 3, 1);
    lecture.crash(3).write(2).drop_all().time_out(2).deliver_all();
    assert_eq!(headline(&lecture.session).reason.plain(&[]), "Node 1 has a more up-to-date log, and node 3 is down.");
    run_to_next_leader(&mut lecture);
    let account = audited_account(&lecture);
    assert!(account.contains("because node 1 has a more up-to-date log, and node 3 is down"), "{account}");
}
