//! Chains of causes name the decisive fault, and explain every counterexample.

mod defeats;
mod faults;
mod misleading;
mod requests;
mod step_downs;
mod violations;
mod writes;

use crate::audit::runs::demonstrations;
use crate::common::new_run;
use crate::properties::random::Random;
use crate::seeds::seeds;
use raftwerk::internal::cause::Topic;
use raftwerk::internal::report::causes;
use raftwerk::raft::{Family, Payload, ReplicaId, RoleKind, RuleChange, Variant};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Groups, LinkConditions, MarkKind, Plan};
use serde_json::Value;

const LEADER: ReplicaId = ReplicaId(0);

/// Actions with their times in milliseconds. The first is the fault, and the others end it.
type Fault = Vec<(u64, Command)>;

const fn crash(node: u8) -> Command {
    Command::Crash { replica: ReplicaId(node), keep_unflushed: true }
}

const fn restart(node: u8, is_wiped: bool) -> Command {
    Command::Restart { replica: ReplicaId(node), is_wiped }
}

const fn write(value: u64) -> Command {
    Command::Append { replica: LEADER, key: 0, value, count: 1 }
}

fn partition(sides: [u8; 5]) -> Command {
    let mut groups = Groups::default();
    (0..).zip(sides).for_each(|(id, side)| groups.put(ReplicaId(id), side));
    Command::Partition { groups }
}

fn play(family: Family, seed: u64, faults: &[Fault], end_ms: u64) -> Session {
    let mut session = Session::from_run(new_run(family, 5, seed)).unwrap();
    assert!(session.elect(LEADER));
    for &(at_ms, command) in faults.iter().flatten() {
        session.schedule(Plan { at_us: at_ms * 1_000, command }).unwrap();
    }
    while session.next_due_us() <= end_ms * 1_000 && session.step_unseen() {}
    session.look_back();
    session
}

/// A short disturbance at any time of the run.
fn disturbance(random: &mut Random, end_ms: u64) -> Fault {
    let (at, node) = (
        2_001 + 2 * u64::from(random.below(u32::try_from(end_ms / 2).unwrap() - 1_500)),
        1 + random.pick(&[0, 1, 2, 3]),
    );
    let (replica, until) = (ReplicaId(node), at + 40 + 2 * u64::from(random.below(100)));
    let cut = |is_cut| Command::SetCut { from: LEADER, to: replica, is_cut };
    let link = |latency_max_us| Command::SetLink {
        link: Some((replica, LEADER)),
        conditions: LinkConditions { latency_max_us, ..LinkConditions::default() },
    };
    match random.below(5) {
        0 => vec![(at, crash(node)), (until, restart(node, false))],
        1 => vec![(at, Command::Pause { replica }), (until, Command::Resume { replica })],
        2 => vec![(at, cut(true)), (until, cut(false))],
        3 => vec![(at, link(200_000)), (until, link(LinkConditions::default().latency_max_us))],
        _ => vec![(at, Command::SetClock { replica, rate_ppm: 1_050_000 })],
    }
}

/// What the chain is about, as this test sees it in the run.
fn outcome(topic: Topic, session: &Session) -> Option<String> {
    let sim = session.sim();
    let has = |value| {
        (0..sim.committed_log().end_offset())
            .any(|at| sim.committed_log().get(at).unwrap().payload == Payload::Set { key: 0, value })
    };
    let mut roles = session.marks().iter().filter(|it| it.replica == LEADER && it.at_us > 2_000_000);
    match topic {
        // A disturbance is not harmless if it causes another election, even if the same node wins again.
        Topic::Leader => {
            let wins =
                session.marks().iter().filter(|it| matches!(it.kind, MarkKind::Became { role: RoleKind::Leader, .. }));
            sim.leader().filter(|it| it.0 != LEADER).map(|it| format!("{} after {} wins", it.0, wins.count()))
        }
        Topic::Loss => (!has(1) && has(2)).then(String::new),
        Topic::StepDown => roles
            .any(|it| matches!(it.kind, MarkKind::Became { role, .. } if role != RoleKind::Leader))
            .then(String::new),
        Topic::Stall => (!has(1)).then(String::new),
        _ => sim.violations().first().map(|_| String::new()),
    }
}

/// A topic, the decisive fault, the other actions that the story needs, and its end.
fn story(seed: u64) -> (Family, Topic, Fault, Fault, u64) {
    let family = Family::ALL[usize::from(seed % 10 < 5)];
    let second_write = |node| (12_000, Command::Append { replica: ReplicaId(node), key: 0, value: 2, count: 1 });
    match seed % 5 {
        0 => (family, Topic::Leader, vec![(6_000, crash(0))], Vec::new(), 12_000),
        1 => {
            let writes = [(6_100, write(1))].into_iter().chain((0..5).map(second_write)).collect();
            (family, Topic::Loss, vec![(6_000, partition([1, 0, 0, 0, 0])), (13_000, Command::Heal)], writes, 18_000)
        }
        2 => (
            family,
            Topic::StepDown,
            vec![(6_000, partition([1, 0, 0, 0, 0])), (11_000, Command::Heal)],
            Vec::new(),
            13_000,
        ),
        3 => (family, Topic::Stall, vec![(6_000, partition([0, 0, 1, 1, 2]))], vec![(6_100, write(1))], 16_000),
        _ => {
            let others = vec![
                (5_000, partition([0, 0, 0, 1, 1])),
                (5_100, write(1)),
                (5_900, crash(1)),
                (6_100, restart(1, false)),
            ];
            (Family::Classic, Topic::Violation, vec![(6_000, restart(1, true))], others, 9_000)
        }
    }
}

/// The times of the actions that a chain names as causes, in milliseconds.
fn named(session: &Session, chain: &Value) -> Vec<u64> {
    let links = chain["links"].as_array().unwrap().iter().filter(|link| link["is_cause"] == true);
    let action = |link: &Value| {
        let step: u64 = link["step"].as_str().unwrap().parse().unwrap();
        session.commands().iter().find(|it| it.step + 1 == step).unwrap().at_us / 1_000
    };
    links.map(action).collect()
}

/// Asserts the kinds of all causes of a chain, and parts of its text.
#[track_caller]
fn assert_causes(session: &Session, topic: Option<Topic>, kinds: &[&str], phrases: &[&str]) {
    let chain = causes(session, topic).unwrap();
    let links = chain["links"].as_array().unwrap().iter().filter(|link| link["is_cause"] == true);
    let named: Vec<&str> = links.filter_map(|link| link["args"]["kind"].as_str().or(link["code"].as_str())).collect();
    let text = text(&chain);
    println!("{text}\n");
    assert_eq!(named, kinds);
    phrases.iter().for_each(|phrase| assert!(text.contains(phrase), "{phrase}"));
}

#[test]
fn the_decisive_fault_is_named_and_five_harmless_ones_are_not() {
    let (wanted, mut runs, mut misses) = (seeds(500).count(), 0, Vec::new());
    for seed in seeds(500).start.. {
        let (family, topic, decisive, others, end_ms) = story(seed);
        let mut random = Random::new(seed);
        let mut faults = vec![others, decisive];
        faults.extend((0..5).map(|_| disturbance(&mut random, end_ms)));
        let session = play(family, seed, &faults, end_ms);
        let without = |index| {
            let rest: Vec<Fault> =
                faults.iter().enumerate().filter(|it| it.0 != index).map(|it| it.1.clone()).collect();
            outcome(topic, &play(family, seed, &rest, end_ms))
        };
        let found = outcome(topic, &session);
        if found.is_none() || without(1).is_some() || (2..7).any(|index| without(index) != found) {
            continue;
        }
        let chain = causes(&session, Some(topic));
        let named = chain.as_ref().map(|chain| named(&session, chain)).unwrap_or_default();
        // The harmless faults start at odd times.
        assert!(named.iter().all(|at_ms| at_ms % 2 == 0), "seed {seed}: {:#}", chain.unwrap_or_default());
        if !named.contains(&6_000) {
            misses.push(seed);
        }
        runs += 1;
        if runs == wanted {
            break;
        }
    }
    println!("missed {misses:?} of {runs}");
    assert!(misses.len() * 20 <= runs, "missed {misses:?} of {runs}");
}

#[test]
fn faults_that_would_each_suffice_are_named_together() {
    let faults = [vec![(6_000, partition([1, 0, 0, 0, 0]))], vec![(6_010, crash(0))]];
    let session = play(Family::Classic, 1, &faults, 12_000);
    let chain = causes(&session, Some(Topic::Leader)).unwrap();
    assert_eq!((named(&session, &chain), &chain["blame"]["code"]), (vec![6_000, 6_010], &"each_sufficient".into()));
    assert!(
        text(&chain).contains("Of the partition and the crash of node 1, each would suffice alone to "),
        "{}",
        text(&chain)
    );
}

fn text(chain: &Value) -> String {
    let links = chain["links"].as_array().unwrap().iter().flat_map(|link| [&link["text"], &link["remark"]]);
    let all = [&chain["question"]].into_iter().chain(links).chain([&chain["reason"]]);
    all.filter_map(Value::as_str).collect::<Vec<_>>().join("\n")
}

fn explained(link: &str, topic: Option<Topic>) -> String {
    text(&causes(&Session::from_run(Run::from_link(link).unwrap().unwrap()).unwrap(), topic).unwrap())
}

#[test]
fn a_lost_write_names_the_disk_and_an_event_names_its_own_rule() {
    let lost = explained(
        "1.AAEDAQAAAwECBQYeARQBAQEGwI23AQDAhD0AAAAGAAIADAMAAQEAAwAAAQABAQEBAgAAAAAGwmVhC3YjCEcA5PKNAwGA2on-AgzI2q0A",
        None,
    );
    assert!(
        lost.contains("Node 1 restarts with an empty disk and loses x = 1.\nWithout this, safety holds."),
        "{lost}"
    );
    assert!(
        lost.starts_with("Why was x = 1 lost?") && lost.contains("without x = 1, elected by nodes 1 and 2"),
        "{lost}"
    );
    let elected = explained("1.AAEDAQABAgEDAQEICQCbvXYB767Tkg4zjE--A", None);
    assert!(elected.contains("A candidate needs votes from a majority"), "{elected}");
    let rejected =
        explained("1.AAECAAAAAwECBQJ5AQLAlrECAAIAAwADAQEABgAAAAIvJgh9ANGrtwIBhs3O-QcQ-gcqw", Some(Topic::Event));
    assert!(rejected.contains("A leader rejects every PreVote request"), "{rejected}");
}

#[test]
fn every_counterexample_marks_where_the_standard_rules_differ_and_gives_the_reason() {
    for run in demonstrations() {
        let mut session = Session::from_run(run).unwrap();
        while session.sim().violations().is_empty() && session.has_future() && session.step() {}
        let change = session.base().protocol.changes()[0];
        let (is_variant, change) = (matches!(change, RuleChange::Variant(_)), change.name());
        let Some(chain) = causes(&session, Some(Topic::Violation)) else {
            assert!(!is_variant, "{change} has no violation");
            continue;
        };
        println!("== {change}\n{}", text(&chain));
        let links = chain["links"].as_array().unwrap();
        assert_eq!(links.iter().filter(|link| link["is_deviation"] == true).count(), 1, "{change}");
        assert!(links.len() > 1 && chain["reason"].as_str().is_some_and(|it| it.len() > 50), "{change}");
        let needs_membership = change == Variant::CommitIfOnAll.name();
        let is_extra = |action: Command| match action {
            Command::ChangeMembers { .. } => !needs_membership,
            command => {
                command.concerns_disk()
                    || matches!(
                        command,
                        Command::TakeSnapshot { .. }
                            | Command::Transfer { .. }
                            | Command::Restart { is_wiped: true, .. }
                    )
            }
        };
        assert!(!is_variant || !session.commands().iter().any(|it| is_extra(it.command)), "{change}");
    }
}

#[test]
fn a_counterexample_states_the_step_that_goes_wrong() {
    let expected = [
        ("commit_before_check", "Node 1 rejects the request, yet marks its own x = 1 as committed"),
        ("commit_to_log_end", "an AppendEntries with prevLogIndex 0, 1 entry and leaderCommit 2."),
        ("match_from_log_end", "node 1’s matchIndex[2] would be 1, not 2."),
        ("count_stale_votes", "Node 1 counts node 2’s delayed vote from term 1 and becomes the leader of term 2."),
        ("use_stale_responses", "after a delayed term 1 response from node 2, which does not have it."),
        ("joint", "node 3 would append a joint configuration."),
        ("both_majorities", "node 1’s commitIndex would be 1, not 2."),
        ("one_change", "under the standard rules, node 1 rejects the request because"),
        ("check_prev", "node 2 rejects the AppendEntries request; the consistency check fails"),
    ];
    for (change, sentence) in expected {
        let run = demonstrations().find(|it| it.protocol.changes() == [RuleChange::named(change).unwrap()]).unwrap();
        let mut session = Session::from_run(run).unwrap();
        while session.sim().violations().is_empty() && session.has_future() && session.step() {}
        let chain = text(&causes(&session, Some(Topic::Violation)).unwrap());
        assert!(chain.contains(sentence), "{chain}");
    }
}
