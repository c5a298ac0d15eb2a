//! Checks that a chain of causes leaves out nothing that its reader needs: a necessary restart, pause or disk stall, a
//! changed rule, or the reason for a lost election.

use super::blame::{node, number};
use super::chains::{self, Past};
use super::facts::{delivers, headline, is_running, suffices, those, voter_sets};
use super::report::{Exemption, Report};
use super::{disks, runs};
use crate::properties::random::Random;
use crate::properties::script::{Script, id, raft};
use crate::seeds::seeds;
use raftwerk::internal::cause::Topic;
use raftwerk::internal::report::causes;
use raftwerk::raft::{ReplicaId, Rule, StateMachineRequest};
use raftwerk::session::Session;
use raftwerk::sim::{Command, Sim, TraceEvent, TraceEventKind, inputs_of};
use serde_json::{Value, json};

const UNREPEATABLE: Exemption = Exemption { reason: "a replay does not repeat the violation", percent_max: 1 };
const CROWDED: Exemption =
    Exemption { reason: "a chain omits a necessary interruption, but shows three later ones", percent_max: 15 };

fn step_of(link: &Value) -> usize {
    usize::try_from(number(&link["step"])).unwrap()
}

/// Whether the run still violates safety if the action at position `skipped` never happens. `end` is the violation.
fn violates_without(session: &Session, past: &Past, skipped: u64, end: u64) -> bool {
    let time_us = |step: u64| past.0[usize::try_from(step).unwrap()].0.now_us();
    let mut replay = Session::from_run(session.base().at_start(session.base().seed)).unwrap();
    let end_us = time_us(end) + session.base().protocol.longest_timeout_us();
    let run_to = |replay: &mut Session, at_us| {
        while replay.next_due_us() < at_us && replay.position() < 2 * end + 6_000 && replay.step_unseen() {}
    };
    let mut last = 0;
    for placed in session.commands().iter().filter(|it| it.at_us <= end_us) {
        run_to(&mut replay, placed.at_us);
        for _ in (last + 1..=placed.step).filter(|&it| time_us(it) == placed.at_us) {
            let _ = replay.next_due_us() == placed.at_us && replay.step_unseen();
        }
        replay.set_playhead(placed.at_us);
        last = placed.step + 1;
        if last != skipped && (last <= end || !super::blame::is_fault(session.base(), placed.command)) {
            let (after, _) = &past.0[usize::try_from(last).unwrap()];
            super::presses::press(&mut replay, placed.command, placed.is_planned, after);
        }
    }
    run_to(&mut replay, end_us + 1);
    !replay.sim().violations().is_empty()
}

/// Whether the chain of a violation shows each crash, pause and disk stall that the violation needed.
fn shows_interruptions(session: &Session, past: &Past, links: &[Value], report: &mut Report) -> bool {
    let end = session.sim().violations()[0].step;
    if report.skips(UNREPEATABLE, !violates_without(session, past, 0, end)) {
        return true;
    }
    let (mut shown, mut is_complete) = (0, true);
    for placed in session.commands().iter().rev().filter(|it| it.step < end) {
        let step = usize::try_from(placed.step + 1).unwrap();
        let (kind, restart) = match placed.command {
            Command::Crash { replica, .. } | Command::Shutdown { replica, .. } | Command::FailTask { replica, .. } => {
                ("crash", (step..past.0.len()).find(|&at| past.0[at].0.replica(replica).is_some()))
            }
            Command::Pause { .. } => ("pause", None),
            Command::StallDisk { duration_us: 1.., .. } => ("disk stall", None),
            _ => continue,
        };
        let is_shown = links.iter().any(|link| step_of(link) == step || Some(step_of(link)) == restart);
        shown += u32::from(is_shown);
        if !violates_without(session, past, placed.step + 1, end) {
            report.reach(&format!("a necessary {kind}"), String::new);
            if !is_shown {
                is_complete = false;
                break;
            }
        }
    }
    report.skips(CROWDED, !is_complete && shown >= 3) || is_complete
}

/// Whether the chain of an election or a commit shows each restart since `start` that its quorum needed.
fn shows_restarts(past: &Past, links: &[Value], start: usize, is_commit: bool, report: &mut Report) -> bool {
    let last = &links[links.len() - 1];
    let (sim, leader) = (&past.0[step_of(last)].0, node(&last["node"]).0 + 1);
    let responds = |it| it == leader || is_running(sim, it) && delivers(sim, leader, it) && delivers(sim, it, leader);
    let is_needed = |voter| {
        let has_quorum = |nodes| suffices(sim, &nodes, &voter_sets(sim, leader), is_commit);
        has_quorum(those(sim, responds)) && !has_quorum(those(sim, |it| it != voter && responds(it)))
    };
    those(sim, |it| is_running(sim, leader) && is_needed(it)).into_iter().all(|voter| {
        (start..step_of(last)).rfind(|&at| past.0[at].0.replica(id(voter)).is_none()).is_none_or(|down| {
            report.reach("a necessary restart", String::new);
            links.iter().any(|link| step_of(link) == down + 1)
        })
    })
}

/// Whether any node's term, vote or log differs up to a step under the standard rules.
fn differs_from_standard(session: &Session, past: &Past, end: usize) -> bool {
    let mut run = session.base().at_start(session.base().seed);
    run.protocol.clear_changes();
    let mut standard = Session::from_run(run).expect("the run opens under the standard rules").sim().clone();
    let state = |sim: &Sim, id: ReplicaId| {
        sim.replica(id)
            .and(sim.status(id))
            .map(|it| (it.epoch, it.voted, it.committed, sim.log(id).unwrap().end_offset()))
    };
    past.0[1..=end].iter().any(|(actual, _)| {
        let has_stepped = match session.commands().iter().find(|it| it.step == standard.steps()) {
            Some(&placed) => (0..placed.tasks).all(|_| standard.step_task()) && standard.perform(placed).is_ok(),
            None => standard.step(),
        };
        !has_stepped || actual.ids().any(|id| state(actual, id) != state(&standard, id))
    })
}

/// Whether the chain of a lost election shows what some voter did, if any has refused the request.
fn shows_refusal(past: &Past, links: &[Value]) -> bool {
    let last = &links[links.len() - 1];
    let (loser, end) = (node(&last["node"]), step_of(last));
    let refused = past.0[end - usize::from(last["code"] == "conceded")]
        .0
        .votes(loser)
        .map(|it| it.refused.intersection(it.voters.all()).without(it.granted));
    let is_refusal = |link: &Value| {
        link["node"] != last["node"]
            && (link["code"] == "started_election"
                || !link["args"]["candidate"].is_null()
                || link["text"].as_str().unwrap().contains("as a candidate"))
    };
    refused.unwrap_or_default().is_empty() || links.iter().any(is_refusal)
}

pub fn audit(session: &Session, past: &Past, chain: &Value, report: &mut Report) -> Result<(), &'static str> {
    let require = |holds: bool, fault| holds.ok_or(fault);
    let (topic, links) = (chain["about"].as_str().unwrap(), chain["links"].as_array().unwrap());
    let (last, changes) = (&links[links.len() - 1], session.base().protocol.changes());
    match topic {
        "violation" => {
            require(shows_interruptions(session, past, links, report), "a necessary interruption is missing")?;
        }
        "defeat" => require(shows_refusal(past, links), "a defeat has no refusal")?,
        "leader" if last["args"]["voters"] != json!([]) => {
            let vacancy = (0..step_of(last)).rfind(|&at| past.0[at].0.leader().is_some()).map_or(0, |at| at + 1);
            require(shows_restarts(past, links, vacancy, false, report), "an election lacks a restart")?;
        }
        "commit"
            if let Some(append) =
                links.iter().find(|it| it["code"] == "appended" && it["args"]["entry"] == last["args"]["entry"]) =>
        {
            require(shows_restarts(past, links, step_of(append), true, report), "a commit lacks a restart")?;
        }
        _ => {}
    }
    // A majority commits, and a minority cannot, under any rules.
    let is_independent_of_rules =
        last["code"] == "committed" && topic == "commit" && last["args"]["is_on_majority"] == true
            || last["text"].as_str().unwrap().starts_with("New writes cannot commit");
    let explains_rule = changes.len() == 1
        && links.iter().any(|it| it["is_deviation"] == true)
        && chain["reason"].as_str().is_some_and(|it| !it.contains("each disk keeps"));
    let names_rule = explains_rule || links.iter().any(|it| it["args"]["kind"] == "changed_rules");
    require(
        changes.is_empty()
            || names_rule
            || is_independent_of_rules
            || !differs_from_standard(session, past, step_of(last)),
        "a changed rule is not named",
    )
}

/// A leader with a broken rule for reads is cut off or interrupted, and is asked for a value after another has written.
fn stale_read(seed: u64) -> Session {
    let mut random = Random::new(seed);
    let rule = random.pick(&[Rule::LeaseAndRestart, Rule::LeaseNeedsVotes, Rule::RoundForReads]);
    let reads = if rule == Rule::RoundForReads { "index" } else { "lease" };
    let rules = json!({"pre_vote": random.below(2) == 0, "check_quorum": reads == "lease", "no_op": true});
    let mut run = raft(3, json!({"reads": reads, "rules": rules})).run().at_start(seed);
    (run.links.latency_min_us, run.links.latency_max_us) = (5_000, 10_000);
    run.protocol.switch(rule, false);
    // A second change leaves the chain without a closing reason that names the first.
    run.protocol.switch(Rule::CatchUp, random.below(4) > 0);
    let (mut session, replica) = (Session::from_run(run).unwrap(), id(1));
    assert!(session.elect(replica));
    session.run_ms(1_000);

    if reads == "lease" {
        session.apply(json!({"partition": {"groups": [[1]]}}));
        (0..random.below(3)).for_each(|_| session.reboot(random.pick(&[2, 3, 3]), false));
        session.act(Command::RunNow { event: session.sim().campaign(id(2)).unwrap() }).unwrap();
        session.run_ms(80);
    } else {
        (2..=3).for_each(|from| session.act(Command::SetCut { from: id(from), to: replica, is_cut: true }).unwrap());
        let stall = Command::StallDisk { replica, duration_us: 5_000_000 };
        session.act(random.pick(&[stall, Command::Pause { replica }])).unwrap();
        let _ = session.act(Command::Append { replica, key: 1, value: 1, count: 1 });
        session.run_ms(6_000);
        let _ = session.act(Command::Resume { replica });
    }
    let _ = session.leader().map(|(replica, _)| session.act(Command::Append { replica, key: 0, value: 2, count: 1 }));
    session.run_ms(50);
    let _ = session.act(Command::Ask { replica, request: StateMachineRequest::Read { key: 0 } });
    session
}

#[test]
fn the_chain_of_a_stale_read_shows_the_interruptions_that_it_needed() {
    let mut report = Report::default();
    for seed in seeds(60) {
        chains::audit(&stale_read(seed), &mut report);
    }
    report.finish(["crash", "pause", "disk stall"].into_iter().map(|kind| format!("a necessary {kind}")));
}

/// Whether an event handles several inputs, or a node's message to itself.
fn is_unusual(trace: &[TraceEvent]) -> bool {
    inputs_of(trace).len() > 1
        || trace.iter().any(|it| matches!(it.kind, TraceEventKind::Delivered { from, .. } if from == it.replica))
}

#[test]
fn chains_explain_lost_elections_and_unusual_events_as_they_happen() {
    let mut report = Report::default();
    for run in seeds(20).flat_map(|seed| [runs::contested(seed), disks::random(seed, false), runs::crowded(seed)]) {
        let mut random = Random::new(run.seed);
        let mut playback = Session::from_run(run).expect("the run opens");
        let (past, end) = (Past::of(&playback), playback.position());
        chains::audit(&playback, &mut report);
        playback.seek(0);
        while playback.position() < end && playback.step() && playback.sim().violations().is_empty() {
            if playback.is_open() {
                continue;
            }
            let mut session = playback.clone();
            session.forget_ahead();
            let mut notes = session
                .last_step()
                .iter()
                .filter_map(|it| if let TraceEventKind::Note(note) = it.kind { Some(json!(note)) } else { None });
            let has_just_lost = notes.any(|it| it["became"]["cause"] == "majority_refused");
            let topic = if has_just_lost {
                Some(Topic::Defeat)
            } else if is_unusual(session.last_step()) {
                Some(Topic::Event)
            } else if random.below(3) == 0
                && ["cannot win", "vote is split"].iter().any(|it| headline(&session).contains(it))
            {
                None
            } else {
                continue;
            };
            match causes(&session, topic).filter(|chain| topic.is_some() || chain["about"] == "defeat") {
                Some(chain) => chains::audit_chain(&session, &past, &chain, &mut report),
                None => report.fault(&session, format!("a moment is not explained: {topic:?}"), || headline(&session)),
            }
        }
    }
    report.finish(["defeated", "conceded", "one of several inputs"].into_iter().map(str::to_owned));
}
