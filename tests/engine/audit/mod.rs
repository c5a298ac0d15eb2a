//! Checks what the page says about a run against the run itself.
//!
//! The checks read the English text and the nodes' raw state. They use none of the product's explanations, so a fault
//! in those cannot hide itself. `RAFTWERK_SEEDS=0..10000` runs more seeds.

mod blame;
mod briefs;
mod by_hand;
mod callouts;
pub mod cases;
mod chains;
mod changes;
mod commits;
mod decisions;
mod defeats;
mod directions;
mod disks;
mod earlier_terms;
mod elections;
pub mod facts;
mod forecasts;
mod headlines;
pub mod incidents;
mod inputs;
mod inspector;
mod lectures;
mod lengths;
mod lines;
mod losses;
mod moments;
mod news;
mod obstacles;
mod omissions;
mod outcomes;
mod pauses;
mod presses;
mod previews;
mod refusals;
mod replicas;
mod report;
mod requests;
mod results;
mod retries;
pub mod runs;
pub mod staging;
mod stalls;
pub mod step_results;
mod steps;
mod tables;
mod traffic;
mod trials;
mod verdicts;
mod violations;
mod wording;

use crate::properties::random::Random;
use crate::seeds::{sample, seeds};
use raftwerk::internal::cause::Topic;
use raftwerk::internal::page::{Transition, applied_rules};
use raftwerk::raft::Variant;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{command_of, disk_notes_of};
use report::{Exemption, Report};

const SPLIT_BY_WORK: Exemption =
    Exemption { reason: "the rules of an event whose effects wait for a disk", percent_max: 15 };
const AFTER_VIOLATION: Exemption = Exemption { reason: "an event after a violation", percent_max: 25 };

/// Audits the rules and the headline after every event of a run.
fn audit_events(run: Run, report: &mut Report) {
    let end = run.commands.last().map_or(0, |placed| placed.step + 1).max(run.position);
    let mut session = Session::from_run(run.rewound()).expect("the run opens");
    let mut past = violations::Past::default();
    past.observe(session.sim());
    let mut replicas = replicas::Replicas::default();
    replicas.observe(session.sim());
    let (mut results, mut requests) = (results::Results::new(&session), requests::Requests::default());
    while session.position() < end && session.step_and_look() {
        results.observe(&session);
        if session.sim().violations().is_empty() {
            requests.audit(&session, report);
        }
        let inputs = inputs::last(&session);
        let before = &inputs[0].before;
        let rows = applied_rules(&session, &Transition::last(&session).expect("an event has happened").checks);
        replicas.observe(before);
        inputs.iter().for_each(|input| replicas.observe(&input.after));
        inputs::audit(&session, &inputs, report);
        if command_of(session.last_step()).is_some_and(|command| command.concerns_disk())
            || disk_notes_of(session.last_step()).next().is_some()
        {
            disks::audit_event(&session, before, report);
        }
        if !session.base().protocol.changes().is_empty() {
            wording::audit_event(&session, report);
        }
        // The rules are compared with their effects in the same event.
        let is_comparable = !report.skips(SPLIT_BY_WORK, disks::is_split_by_work(&session));
        if is_comparable {
            verdicts::audit(&session, before, &rows, report);
        }
        // After a violation, the invariants that the replicas rely on no longer hold.
        if !report.skips(AFTER_VIOLATION, !before.violations().is_empty()) {
            if is_comparable {
                changes::audit(&session, before, &rows, report);
            }
            for input in &inputs {
                decisions::audit(&session, input, &replicas, report);
            }
        }
        match session.sim().violations().first() {
            None => {
                headlines::audit(&session, &results, report);
                briefs::audit(&session, &inputs, &replicas, report);
            }
            Some(violation) if violation.step == session.position() => {
                past.audit(&session, before, report);
            }
            Some(_) => {}
        }
        past.observe(session.sim());
    }
}

#[test]
fn rules_and_headlines_are_true_after_every_event() {
    let mut report = Report::default();
    let random = seeds(150).map(runs::random).chain(seeds(78).map(runs::changed));
    let random = random.chain(seeds(40).map(runs::small)).chain(seeds(40).map(runs::one_way));
    let random = random.chain([runs::changed_by(Some(Variant::LastTermOnly), cases::LOWER_LAST_TERM_SEED)]);
    for run in sample(random.chain(runs::demonstrations()).chain(cases::runs())) {
        audit_events(run, &mut report);
    }
    let sentences = headlines::expected().chain(briefs::expected()).chain(decisions::expected());
    report.finish(verdicts::expected().chain(sentences).chain(violations::expected()));
}

#[test]
fn sentences_are_true_if_an_event_has_several_inputs() {
    let mut report = Report::default();
    for run in seeds(60).map(runs::crowded) {
        audit_events(run, &mut report);
    }
    report.finish(inputs::expected());
}

#[test]
fn lost_writes_are_reported_truthfully_after_a_split_brain() {
    let mut report = Report::default();
    for run in seeds(12).map(losses::split_brain) {
        audit_events(run, &mut report);
    }
    report.finish(losses::expected());
}

#[test]
fn headlines_are_true_in_variations_of_figure_8() {
    let mut report = Report::default();
    for run in seeds(40).map(staging::improvised).chain(seeds(4).map(staging::kraft_figure_8)) {
        audit_events(run, &mut report);
    }
    report.finish(earlier_terms::expected().chain([elections::OUTRANKED.to_owned()]));
}

/// Audits only the headline after every event of a run.
fn audit_headlines(run: Run, report: &mut Report) {
    let end = run.position;
    let mut session = Session::from_run(run.rewound()).expect("the run opens");
    let (mut results, mut requests) = (results::Results::new(&session), requests::Requests::default());
    while session.position() < end && session.step() && session.sim().violations().is_empty() {
        results.observe(&session);
        requests.audit(&session, report);
        // The other audits play on to see that a candidate cannot win.
        if !facts::headline(&session).contains("cannot win") {
            headlines::audit(&session, &results, report);
        }
    }
}

#[test]
fn reasons_are_true_after_mishaps_and_with_nodes_that_are_down_cut_off_or_absent() {
    let mut report = Report::default();
    let scenes = seeds(20).flat_map(|seed| {
        [staging::restarted_voter(seed), staging::successions(seed), staging::rest_of_the_paper(seed)]
    });
    for run in seeds(200).map(staging::mishaps).chain(seeds(200).map(staging::absences)).chain(scenes) {
        audit_headlines(run, &mut report);
    }
    report.finish(news::expected_absences());
}

#[test]
fn sentences_are_true_if_links_are_blocked_in_one_direction() {
    let mut report = Report::default();
    for run in seeds(300).map(directions::one_way_scene) {
        directions::audit_cards(&Session::from_run(run.clone()).expect("the run opens"), &mut report);
        audit_headlines(run, &mut report);
    }
    report.finish(news::expected_one_way());
}

#[test]
fn headlines_about_reads_members_snapshots_and_retries_are_true() {
    let mut report = Report::default();
    let scenes = seeds(20).map(staging::successions).chain(seeds(120).map(staging::refusals));
    let scenes = scenes.chain(seeds(40).map(staging::abandoned_kraft_leader));
    let scenes = scenes.chain(seeds(12).map(staging::hasty_changes));
    for run in seeds(200).map(staging::rest_of_the_paper).chain(scenes) {
        audit_headlines(run, &mut report);
    }
    report.finish(news::expected().chain(requests::expected()));
}

#[test]
fn forecasts_can_be_played_and_are_not_refuted() {
    let mut report = Report::default();
    let random = seeds(150).chain([cases::WIPED_VOTERS_SEED]).map(runs::random);
    let kept_vote = runs::changed_by(Some(Variant::KeepVoteAcrossTerms), cases::KEPT_VOTE_SEED);
    for run in random.chain(seeds(78).map(runs::changed)).chain([kept_vote]) {
        let mut random = Random::new(run.seed);
        let mut session = Session::from_run(run).expect("the run opens");
        session.seek(random.below(session.position().try_into().expect("a short run")).into());
        session.forget_ahead();
        forecasts::audit(&session, &mut random, &mut report);
    }
    for run in cases::runs() {
        forecasts::audit(&Session::from_run(run).expect("the run opens"), &mut Random::new(0), &mut report);
    }
    report.finish(forecasts::expected());
}

#[test]
fn every_link_of_a_chain_is_true() {
    let mut report = Report::default();
    let random = seeds(75).map(runs::random).chain(seeds(39).map(runs::changed)).chain(runs::demonstrations());
    let random = random.chain(seeds(20).map(runs::small)).chain(seeds(20).map(runs::one_way));
    for run in sample(random.chain(seeds(40).map(|seed| disks::random(seed, seed % 8 >= 4)))) {
        let mut session = Session::from_run(run).expect("the run opens");
        while session.has_future() && session.step() {}
        chains::audit(&session, &mut report);
    }
    for scenario in seeds(20).map(runs::troubled) {
        let mut session = Session::from_run(scenario).expect("the run opens");
        let end = (session.position() + 3_000, session.playhead_us() + 20_000_000);
        while session.position() < end.0 && session.playhead_us() < end.1 && session.step() {}
        chains::audit(&session, &mut report);
    }
    report.finish(chains::expected());
}

#[test]
fn the_chains_of_open_requests_and_of_other_results_are_true() {
    let mut report = Report::default();
    let scenes = [staging::rest_of_the_paper, staging::absences, staging::refusals];
    for run in seeds(40).flat_map(|seed| scenes.map(|scene| scene(seed))) {
        let end = run.position;
        let (mut playback, mut last_headline) =
            (Session::from_run(run.rewound()).expect("the run opens"), String::new());
        while playback.position() < end && playback.step() && playback.sim().violations().is_empty() {
            let statement = raftwerk::internal::report::headline(&playback);
            let text = facts::headline(&playback);
            let is_new = !playback.is_open() && std::mem::replace(&mut last_headline, text.clone()) != text;
            if is_new && matches!(statement.focus.topic, Topic::Request | Topic::Result) {
                let mut session = playback.clone();
                session.forget_ahead();
                if let Some(chain) = raftwerk::internal::report::causes(&session, Some(statement.focus.topic)) {
                    chains::audit_chain(&session, &chains::Past::of(&session), &chain, &mut report);
                }
            }
        }
    }
    report.finish(["pending".to_owned()].into_iter());
}

#[test]
fn sentences_and_causes_are_true_in_runs_made_by_hand() {
    let mut report = Report::default();
    for run in seeds(100).map(staging::pressed_at_random) {
        chains::audit(&Session::from_run(run.clone()).expect("the run opens"), &mut report);
        audit_events(run, &mut report);
    }
    let mut lecture = staging::Lecture::new(Run::newcomer(), staging::Pace::Button);
    for part in "abcd".chars() {
        chains::audit(&lecture.figure_8(part).session, &mut report);
    }
    report.finish(["partition", "crash", "forced_timeout", "each_needed"].into_iter().map(str::to_owned));
}

#[test]
fn every_verdict_on_causes_holds_in_independent_replays() {
    let mut report = Report::default();
    for seed in seeds(200) {
        incidents::audit(seed, &mut report);
    }
    report.finish(blame::expected());
}

#[test]
fn every_stall_has_a_cause_whose_remedy_ends_it() {
    let mut report = Report::default();
    for run in seeds(200).chain([cases::REDIRECT_LOOP_SEED]).map(runs::troubled).chain(cases::stalls()) {
        stalls::audit(Session::from_run(run).expect("the run opens"), &mut report);
    }
    stalls::audit(crate::properties::script::open_link(cases::FAILED_SUCCESSION), &mut report);
    stalls::audit(pauses::leader_without_successor(), &mut report);
    report.finish(stalls::expected());
}

#[test]
fn sentences_are_true_with_slow_and_lossy_disks() {
    let mut report = Report::default();
    for seed in sample(seeds(200)) {
        audit_events(disks::random(seed, seed % 8 >= 4), &mut report);
    }
    report.finish(disks::expected());
}

#[test]
fn the_advice_on_slow_work_ends_the_stall() {
    let mut report = Report::default();
    // In these runs, a deposed leader is too busy to step down while a client searches for its successor.
    let busy_leaders = [317, 1_478];
    for seed in sample(seeds(200)).chain(busy_leaders) {
        stalls::audit(disks::troubled(seed), &mut report);
    }
    report.finish(disks::expected_slowness());
}

#[test]
fn forecasts_hold_with_slow_disks() {
    let mut report = Report::default();
    for seed in seeds(150) {
        let mut random = Random::new(seed);
        let mut session = Session::from_run(disks::random(seed, false)).expect("the run opens");
        session.seek(random.below(session.position().try_into().expect("a short run")).into());
        session.forget_ahead();
        forecasts::audit(&session, &mut random, &mut report);
    }
    report.finish(std::iter::empty());
}
