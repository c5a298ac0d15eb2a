//! *Try without this rule* is offered exactly where a run without that rule decides differently, and opens there.
//!
//! The trial here replays the whole run under the other settings, while the page tries one event on a copy of a node.

use super::report::Report;
use super::{runs, staging};
use crate::seeds::seeds;
use raftwerk::internal::decision::{Decision, Outcome, Refusal, run_without};
use raftwerk::raft::{ProtocolSettings, Rule};
use raftwerk::scenario::Run;
use raftwerk::session::Session;

const RULES: [Rule; 7] = [
    Rule::OneVote,
    Rule::VoteOnDisk,
    Rule::CompareLogs,
    Rule::RefuseOldTerm,
    Rule::CheckPrev,
    Rule::CountOwnTerm,
    Rule::OwnEpoch,
];
const EVENTS_MAX: u64 = 400;

/// What each event of a run has decided, with the event's number as the index.
fn decisions(run: &Run) -> Vec<String> {
    let mut run = run.clone();
    // Under other rules, the later moves may have become impossible.
    while Session::from_run(run.clone().rewound()).is_err() {
        run.position = run.commands.pop().expect("a command").step.min(run.position);
    }
    let mut session = Session::from_run(run.clone().rewound()).expect("the run opens");
    let mut decisions = vec![String::new()];
    while session.position() < run.position.min(EVENTS_MAX)
        && let (true, decision) = Decision::step(&mut session)
    {
        // Counting a replica decides nothing yet.
        let decision = decision.filter(|decision| decision.outcome != Outcome::AwaitReplicas);
        let follow_up = decision.as_ref().and_then(|decision| decision.follow_up(session.sim()));
        let outcomes = [decision, follow_up].map(|it| it.map(|decision| (decision.node, decision.outcome)));
        let logs: Vec<_> = session.sim().ids().map(|id| session.sim().log(id).map(|log| log.last())).collect();
        let commits: Vec<_> =
            session.sim().ids().map(|id| session.sim().status(id)?.committed.filter(|&end| end > 0)).collect();
        decisions.push(format!("{outcomes:?} {logs:?} {commits:?}"));
    }
    decisions
}

fn audit(run: &Run, report: &mut Report) {
    let (standard, session) = (decisions(run), Session::from_run(run.clone()).expect("the run opens"));
    let offers: Vec<_> = (1..standard.len() as u64).filter_map(|position| Refusal::at(&session, position)).collect();
    for rule in RULES.into_iter().filter(|rule| ProtocolSettings::rules(run.protocol.family()).contains(rule)) {
        let mut changed_run = run.clone();
        changed_run.protocol.switch(rule, false);
        changed_run.commands.iter_mut().for_each(|placed| placed.check = None);
        let difference =
            (0..).zip(decisions(&changed_run)).zip(&standard).find(|((_, changed), standard)| changed != *standard);
        let first_difference = difference.as_ref().map(|&((position, _), _)| position);
        // A voter that has restarted is offered the vote on disk instead of one vote per term.
        let is_offered =
            |offer: &&Refusal| offer.rule == rule || (rule, offer.rule) == (Rule::OneVote, Rule::VoteOnDisk);
        let first_offer = offers.iter().find(is_offered).map(|offer| offer.position);
        let detail = || format!("{rule:?}: offered at {first_offer:?}, but {difference:?}");
        if let Some(last_offer) = offers.iter().rfind(|offer| offer.rule == rule) {
            report.reach(rule.name(), detail);
            let opening = run_without(&session, rule, last_offer.position).map(|trial| trial.position());
            if opening.is_none() || opening != first_difference {
                report.fault(&session, format!("the trial opens elsewhere: {rule:?}"), || {
                    format!("{opening:?} {}", detail())
                });
            }
        }
        // A KRaft leader that need not wait for its own epoch reports its high watermark earlier, outside any refusal.
        let is_unseen = difference.as_ref().is_some_and(|(_, standard)| !standard.contains("RefuseCommit"));
        if rule == Rule::OwnEpoch && is_unseen && first_offer.is_none_or(|offer| Some(offer) > first_difference) {
            continue;
        }
        // A forgotten vote can also change other decisions than a refusal, such as that to repeat a vote.
        if first_offer != first_difference && (rule != Rule::VoteOnDisk || first_offer.is_some()) {
            report.fault(&session, format!("an offer is missing or in vain: {rule:?}"), detail);
        }
    }
}

#[test]
fn a_rule_is_offered_exactly_where_a_run_without_it_decides_differently() {
    let mut report = Report::default();
    let scripts: [fn(u64) -> Run; 5] = [
        staging::pressed_at_random,
        staging::improvised,
        staging::restarted_voter,
        staging::kraft_figure_8,
        runs::small,
    ];
    for run in seeds(100).flat_map(|seed| scripts.map(|script| script(seed))) {
        audit(&run, &mut report);
    }
    // These have earlier behaviours, and custom initial states.
    let files = [
        include_str!("../../../scenarios/figure-7.json"),
        include_str!("../../../scenarios/figure-8d.json"),
        include_str!("../../../scenarios/figure-8e.json"),
        include_str!("../../../scenarios/constrained-election.json"),
        include_str!("../../../scenarios/raft-constrained-election.json"),
    ];
    for file in files {
        let mut session = Session::from_run(Run::from_json(file).expect("a scenario")).expect("the run opens");
        session.seek(EVENTS_MAX);
        audit(&session.run(), &mut report);
    }
    report.finish(RULES.into_iter().map(|rule| rule.name().to_owned()));
}
