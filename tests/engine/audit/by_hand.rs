//! What the election by hand says about a vote is what happens when that vote is delivered.

use super::facts::{has_role, id, term};
use super::report::Report;
use crate::properties::random::Random;
use crate::properties::script::open_link;
use crate::seeds::seeds;
use raftwerk::internal::lesson::story::Vocabulary;
use raftwerk::internal::page::{election_text, story_callout};
use raftwerk::raft::{RoleKind, Traffic, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Sim, TraceEventKind};

const COUNTS: &str = "A vote counts once it reaches the candidate.";
const STALE: &str = "This vote won’t count, because its candidate has already left term N.";
const SPARE: &str = "This vote isn’t needed, because its candidate has already won term N.";
const LEADER_VOTES: &str = "A leader that sees a later term steps down, and votes like any other node.";
const STEPS_DOWN: &str = "A leader that sees a later term steps down.";
const RULES: [&str; 5] = [COUNTS, STALE, SPARE, LEADER_VOTES, STEPS_DOWN];

fn heading(session: &Session) -> String {
    story_callout(session, Vocabulary::Terms).map(|callout| callout.heading()).unwrap_or_default()
}

fn audit_delivery(session: &Session, before: &Sim, node: u8, report: &mut Report) {
    let sim = session.sim();
    let steps_down = has_role(before, node, RoleKind::Leader) && !has_role(sim, node, RoleKind::Leader);
    let vote = sim.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Sent { to, number, summary, .. } if summary.verdict == Verdict::Granted => Some((to, number)),
        _ => None,
    });
    let heading = heading(session);
    if heading.contains("gets my vote") != vote.is_some() || heading.contains(" down") != steps_down {
        report.fault(session, "the callout omits or invents a decision".into(), || heading);
    }
    let mut expected = steps_down.then_some(STEPS_DOWN);
    if let Some((candidate, number)) = vote {
        let mut future = session.clone();
        future.act(Command::RunNow { event: (id(node), candidate, number, false).into() }).expect("it is in flight");
        let has_vote = |sim: &Sim| sim.votes(candidate).is_some_and(|tally| tally.granted.contains(id(node)));
        let has_won = has_role(sim, candidate.0 + 1, RoleKind::Leader) && term(sim, candidate.0 + 1) == term(sim, node);
        let leads = |sim| has_role(sim, candidate.0 + 1, RoleKind::Leader);
        let counts = has_vote(future.sim()) && !has_vote(sim) || leads(future.sim()) && !leads(sim);
        expected = Some(match (has_won, counts) {
            (false, false) => STALE,
            _ if steps_down => LEADER_VOTES,
            (true, _) => SPARE,
            (false, true) => COUNTS,
        });
    }
    // Once the latest term is decided, the sentence explains that result instead of the step.
    let text = election_text(session);
    if text.headline.contains("is the leader") || text.headline.starts_with("Split vote") {
        return;
    }
    let rule = text.explanation.replace(&format!("term {}.", term(sim, node)), "term N.");
    report.reach(&rule, || text.explanation.clone());
    if RULES.into_iter().find(|&known| known == rule) != expected {
        report.fault(session, format!("expected {expected:?}"), || rule);
    }
}

#[test]
fn the_election_by_hand_tells_each_vote_and_what_becomes_of_it() {
    let mut report = Report::default();
    for seed in seeds(200) {
        let mut random = Random::new(seed);
        let mut session = Session::newcomer();
        for _ in 0..40 {
            let before = session.sim().clone();
            let votes = before.flights().filter(|(_, flight)| flight.message.summary().traffic() == Traffic::Votes);
            let arrows: Vec<_> = votes.map(|(key, _)| (key.from, key.to, key.number, key.is_copy)).collect();
            if !arrows.is_empty() && random.below(8) > 0 {
                let arrow @ (_, receiver, ..) = random.pick(&arrows);
                session.act(Command::RunNow { event: EventName::from(arrow) }).expect("it is in flight");
                audit_delivery(&session, &before, receiver.0 + 1, &mut report);
            } else if let Some(event) = before.campaign(id(random.pick(&[1, 2, 3, 4, 5]))) {
                session.act(Command::RunNow { event }).expect("the timer is running");
            }
        }
    }
    report.finish(RULES.into_iter().map(str::to_owned));
}

#[test]
fn a_vote_for_a_term_that_its_candidate_has_left_will_not_count() {
    let session = open_link("1.AAEBAQMA3AsBuBcC6AcABQcCBQMAAQEDAAAAAwMBAAABAwEAAAICAQIBAAAAAAM1KGkIAwAAAdif0a4HY8rmyQ");
    assert_eq!(election_text(&session).explanation, STALE.replace('N', "1"));
}

#[test]
fn a_leader_steps_down_and_votes_at_once() {
    let session = open_link(
        "1.ASVLuwmAQBRL8jjegQM4ictZuoi9Yu8w1uIEItgYzgRCyIdk4Oi497oSJVUSbEj8yCBAmZBooQOFXQiO3LTZMI3r_T7VP57bvNQP83CZkw",
    );
    assert_eq!(election_text(&session).explanation, LEADER_VOTES);
    assert_eq!(heading(&session), "I’ve just stepped down because term 2 has begun. ✓ Node 2 gets my vote.");
}
