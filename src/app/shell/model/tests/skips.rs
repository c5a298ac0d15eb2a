//! Skips that do not reach their target.

use super::faulty_runs::{faulty_run, minority_with, settled_run};
use super::tab::BrowserTab;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::raft::{Family, Replica, ReplicaId, RoleKind};
use crate::seeds::{is_quick, seeds};
use crate::session::{Condition, Jump, Session};
use crate::sim::{ClientOptions, Command, Plan, Sim};
use std::collections::BTreeSet;

const MINUTE_US: u64 = 60_000_000;
const ELECTION: Condition = Condition::Next(Jump::Election);

fn open(session: &Session) -> BrowserTab {
    BrowserTab::open(&format!("#{}", session.run().to_link()))
}

/// Checks that a skip changes nothing if it fails, and then returns its notice and whether that offers to wait.
fn failure(tab: &mut BrowserTab, skip: PlaybackMsg) -> Option<(String, bool)> {
    let state = |tab: &BrowserTab| {
        let session = tab.page().session().unwrap();
        let edits = [session.to_undo().is_some(), session.can_redo()];
        (session.playhead_us(), session.length(), session.known_us(), edits, tab.moment())
    };
    let before = state(tab);
    tab.play(Effect::Playback(skip));
    let (text, button) = tab.page().notice_text()?;
    assert_eq!(state(tab), before, "{text}");
    Some((text, button.is_some()))
}

#[test]
fn a_skip_to_two_leaders_says_that_the_old_leader_resigned_first() {
    let mut session = settled_run(Family::KRaft, 7);
    session.seek(0);
    session.search(ELECTION, 0, 1_000);
    session.search(Condition::Idle, 0, 1_000);
    session.act(minority_with(session.leader().unwrap().0)).unwrap();
    let (text, can_wait) = failure(&mut open(&session), PlaybackMsg::Until(Condition::Leaders(2))).unwrap();
    assert!(text.contains("60 s") && text.contains("Node 1 resigned before node") && !can_wait, "{text}");
}

#[test]
fn waiting_longer_reaches_a_target_just_beyond_the_limit() {
    for family in Family::ALL {
        let mut session = settled_run(family, 1);
        let action = Command::Crash { replica: session.leader().unwrap().0, keep_unflushed: false };
        session.schedule(Plan { at_us: session.playhead_us() + 2 * MINUTE_US + 1, command: action }).unwrap();
        let mut tab = open(&session);
        for (skip, limit) in [(PlaybackMsg::Until(ELECTION), "60 s"), (PlaybackMsg::KeepWaiting, "120 s")] {
            let (text, can_wait) = failure(&mut tab, skip).unwrap();
            assert!(text.contains(limit) && can_wait, "{text}");
        }
        assert_eq!(failure(&mut tab, PlaybackMsg::KeepWaiting), None);
        assert!(tab.page().session().unwrap().leader().unwrap().1 > session.leader().unwrap().1);
    }
}

#[test]
fn a_failed_skip_to_a_rule_keeps_the_recorded_future() {
    let rule = Family::Classic
        .rulebook()
        .iter()
        .flat_map(|(_, rules)| *rules)
        .find(|rule| rule.id == "raft-become-leader")
        .unwrap();
    let mut tab = open(&settled_run(Family::Classic, 1));
    tab.send(Effect::Playback(PlaybackMsg::GoToStep(150)));
    let (text, can_wait) = failure(&mut tab, PlaybackMsg::UntilRule(rule)).unwrap();
    assert!(text.contains("remained the leader") && !can_wait, "{text}");
}

#[test]
fn an_action_during_a_skip_survives_its_failure() {
    let session = settled_run(Family::Classic, 1);
    let mut tab = open(&session);
    tab.send(Effect::Playback(PlaybackMsg::Until(Condition::Leaders(2))));
    tab.play(Effect::perform([Command::Crash { replica: ReplicaId(0), keep_unflushed: false }]));
    let after = tab.page().session().unwrap();
    assert_eq!((after.commands().len(), after.length()), (1, session.position() + 1));
}

#[test]
fn periodic_writes_keep_a_cluster_from_becoming_idle() {
    let mut session = settled_run(Family::Classic, 1);
    session.act(Command::AddClient { options: ClientOptions::default() }).unwrap();
    session.act(Command::SetRate { client: 0, every_us: 500_000 }).unwrap();
    let (text, can_wait) = failure(&mut open(&session), PlaybackMsg::Until(Condition::Idle)).unwrap();
    assert!(text.contains("kept writing") && !can_wait, "{text}");
}

fn leaders(sim: &Sim) -> Vec<ReplicaId> {
    sim.ids().filter(|&id| sim.replica(id).is_some_and(|replica| replica.status().role == RoleKind::Leader)).collect()
}

/// Checks the obstacle in a notice against a replay that ends at the limit, and returns its kind.
fn check_obstacle(text: &str, start: &Session) -> Option<&'static str> {
    let (mut replay, mut history) = (start.clone(), Vec::new());
    replay.seek(0);
    while replay.next_due_us() <= start.playhead_us() + MINUTE_US && replay.step() {
        history.push(leaders(replay.sim()));
    }
    let (sim, (_, obstacle)) = (replay.sim(), text.split_once(". ")?);
    let named: Vec<_> = obstacle.bytes().filter(u8::is_ascii_digit).map(|digit| ReplicaId(digit - b'1')).collect();
    let reaches = |from, to| sim.replica(from).and(sim.replica(to)).is_some() && !sim.groups().are_apart(from, to);
    let has_majority = |from| sim.ids().filter(|&to| reaches(from, to)).count() >= 3;
    let (kind, is_true) = if obstacle.contains(" before ") {
        history.dedup();
        ("succession", history.windows(3).any(|it| it == [vec![named[0]], vec![], vec![named[1]]]))
    } else if obstacle.contains("remained the leader") {
        let tenure = history.iter().rev().take_while(|it| it.contains(&named[0])).count();
        let is_new = tenure <= history.len() - usize::try_from(start.position()).unwrap();
        ("leader", tenure > 0 && is_new == obstacle.contains("elected"))
    } else if obstacle.contains("No node could exchange messages") {
        ("no majority", !sim.ids().any(has_majority))
    } else if obstacle.contains("could not exchange messages with a majority") {
        ("minority", !has_majority(named[0]))
    } else if obstacle.contains("could not exchange messages with the leader") {
        ("cut off", named.iter().all(|&id| !reaches(id, sim.leader().unwrap().0)))
    } else {
        ("no leader", obstacle.contains("no leader") && leaders(sim).is_empty())
    };
    assert!(is_true, "seed {}: {text}", start.base().seed);
    Some(kind)
}

#[test]
fn a_skip_keeps_its_limit_names_a_true_obstacle_and_gives_up_only_if_waiting_is_useless() {
    let mut kinds = BTreeSet::new();
    for seed in seeds(80) {
        let start = faulty_run(seed);
        let commit = Condition::Committed { node: 1, offset: start.sim().committed_log().end_offset() };
        for condition in [ELECTION, Condition::Leaders(1), Condition::Leaders(2), Condition::Idle, commit] {
            let mut replay = start.clone();
            let mut found_us = None;
            while found_us.is_none() && replay.playhead_us() < start.playhead_us() + 3 * MINUTE_US && replay.step() {
                found_us =
                    replay.holds(condition, start.position()).then(|| replay.playhead_us() - start.playhead_us());
            }
            let (mut tab, case) = (open(&start), format!("seed {seed}: {condition:?}"));
            let failure = failure(&mut tab, PlaybackMsg::Until(condition));
            assert_eq!(failure.is_none(), found_us.is_some_and(|us| us <= MINUTE_US), "{case}: {failure:?}");
            match failure {
                None => assert_eq!(tab.page().session().unwrap().position(), replay.position(), "{case}"),
                Some((text, can_wait)) => {
                    assert_eq!(can_wait, found_us.is_some(), "{case}: {text}");
                    kinds.extend(text.contains("60 s").then(|| check_obstacle(&text, &start)).flatten());
                }
            }
        }
    }
    assert!(is_quick() || kinds.len() >= 5, "{kinds:?}");
}
