//! *Simulate from here* starts in the state that the replay shows, or says what it left out.

use crate::trace::files::{cluster, path};
use crate::trace::recording::{Recording, join};
use raftwerk::internal::page::logs::{ImportedLogs, Remark, Simulation};
use raftwerk::raft::{Family, ProtocolSettings, ReplicaId, RoleKind};
use raftwerk::trace::Replay;

fn joined(name: &str) -> String {
    cluster(name).into_iter().map(|(_, log)| log).collect()
}

/// Calls `check` at every `step`th moment of a log, counted from its end.
fn at_each_moment(log: &str, step: usize, mut check: impl FnMut(&Replay, Simulation)) {
    let mut logs = ImportedLogs::new(log).expect("a log");
    for position in (0..=logs.replay.as_ref().unwrap().trace.events.len()).rev().step_by(step) {
        logs.replay.as_mut().unwrap().go_to(position);
        let simulation = logs.take_over().unwrap_or_else(|error| panic!("at {position}: {error}"));
        check(logs.replay.as_ref().unwrap(), simulation.expect("a run"));
    }
}

pub fn at_end(log: &str) -> Simulation {
    let mut last = None;
    at_each_moment(log, usize::MAX, |_, simulation| last = Some(simulation));
    last.unwrap()
}

#[test]
fn every_moment_of_a_real_cluster_starts_with_its_leader_and_without_its_names() {
    let tikv = include_str!("../../trace/tikv.ndjson").to_owned();
    let clusters = ["consul", "nomad-text", "etcd-3.1", "etcd-3.4", "etcd-json", "etcd-text"];
    for (name, log) in clusters.map(|name| (name, joined(name))).into_iter().chain([("tikv", tikv)]) {
        let mut led_count = 0;
        at_each_moment(&log, 1, |replay, Simulation { mut session, remarks }| {
            let moment = format!("{name} at {}: {remarks:?}", replay.position());
            assert!(session.run().names.is_empty() && session.run().title.is_empty(), "{moment}");
            let Some(election) = replay.leadership() else { return };
            let (leader, term) = session.leader().expect(&moment);
            assert!(election.term.is_none_or(|logged_term| logged_term == term), "{moment}");
            if let Some(Remark::Names(names)) = remarks.first() {
                assert!(
                    names[leader.index()].ends_with(&replay.trace.names[election.leader.unwrap().index()]),
                    "{moment}"
                );
            }
            session.seek(session.position() + 60);
            assert!(session.sim().violations().is_empty(), "{moment}");
            led_count += 1;
        });
        assert!(led_count > 0, "{name}");
    }
}

#[test]
fn a_recording_keeps_its_commit_indexes_or_says_so() {
    let (mut kept_count, mut lost_count) = (0, 0);
    for seed in 0..3 {
        at_each_moment(
            &join(&Recording::new(seed, "", 600).lines(false)),
            17,
            |replay, Simulation { session, remarks }| {
                let shown = replay.minds().iter().map(|node| node.commit.unwrap_or(0));
                let started = session.run().starts.into_iter().map(|start| start.high_watermark.unwrap_or(0));
                let is_kept = shown.clone().eq(started);
                assert_eq!(is_kept, !remarks.contains(&Remark::LostCommit), "seed {seed} at {}", replay.position());
                kept_count += usize::from(is_kept && shown.max() > Some(0));
                lost_count += usize::from(!is_kept);
            },
        );
    }
    assert!(kept_count > 10 * lost_count, "{kept_count} kept, {lost_count} lost");
}

#[test]
fn entries_that_a_real_log_shows_as_committed_stay_committed() {
    for name in ["etcd-json", "etcd-text"] {
        let mut committed_count = 0;
        at_each_moment(&joined(name), 1, |replay, Simulation { session, remarks }| {
            let shown = replay.minds().iter().filter_map(|node| node.commit).max().unwrap_or(0);
            let skipped = remarks.iter().find_map(|remark| match remark {
                Remark::Renumbered(first_index) => Some(first_index - 1),
                _ => None,
            });
            let commit_indexes = session.base().starts.iter().filter_map(|start| start.high_watermark);
            let committed = skipped.unwrap_or(0) + commit_indexes.max().unwrap_or(0);
            assert!(committed >= shown, "{name} at {}: {committed} of {shown}, {remarks:?}", replay.position());
            committed_count += usize::from(shown > 0);
        });
        assert!(committed_count > 0, "{name}");
    }
}

#[test]
fn a_commit_index_is_kept_although_no_line_shows_an_entry() {
    let log = r#"{"node":1,"role":"leader","term":3,"commit":250}
        {"node":2,"role":"follower","term":3,"commit":249}
        {"node":3,"role":"follower","term":2,"commit":200}"#;
    let Simulation { session, remarks } = at_end(log);
    let commit_indexes: Vec<_> = session.run().starts.iter().map(|start| start.high_watermark).collect();
    assert_eq!((session.leader(), commit_indexes), (Some((ReplicaId(0), 3)), vec![Some(100), Some(99), Some(50)]));
    assert_eq!(remarks, [Remark::Renumbered(151), Remark::AssumedLogs]);
}

#[test]
fn a_leader_whom_no_majority_can_have_elected_is_named_as_missing() {
    let log = r#"{"node":1,"role":"leader","term":3}
        {"node":2,"role":"follower","term":3,"vote":3}
        {"node":3,"role":"candidate","term":3,"vote":3}"#;
    let Simulation { session, remarks } = at_end(log);
    assert_eq!((session.leader(), &remarks[0]), (None, &Remark::LostLeader("node 1".into())));
}

#[test]
fn kafka_is_simulated_as_kraft_with_its_leader() {
    let transition = |id, state: &str| {
        format!(
            "[2025-03-04 10:00:0{id},000] INFO [RaftManager id={id}] Completed transition to {state} from Unattached(epoch=5)\n"
        )
    };
    let follower = "FollowerState(epoch=6, leader=1, voters=[1, 2, 3])";
    let log = transition(1, "Leader(epoch=6)") + &transition(2, follower) + &transition(3, follower);
    let Simulation { session, remarks } = at_end(&log);
    assert_eq!((session.run().protocol.family(), session.leader()), (Family::KRaft, Some((ReplicaId(0), 6))));
    assert_eq!(remarks, [Remark::AssumedLogs]);

    // With PreVote, a controller that reaches nobody stays in its epoch.
    let unreachable = |id| {
        format!(
            "[2025-03-04 10:00:05,000] WARN [RaftManager id=1] Connection to node {id} (a) could not be established\n"
        )
    };
    let log = transition(1, "ProspectiveState(epoch=6, voters=[1, 2, 3])") + &unreachable(2) + &unreachable(3);
    let mut session = at_end(&log).session;
    session.seek(session.position() + 300);
    let status = session.sim().status(ReplicaId(0)).unwrap();
    assert!(status.epoch == 6 && status.role != RoleKind::Leader, "{status:?}");
}

#[test]
fn raft_gets_pre_vote_if_the_logged_system_used_it() {
    for (name, has_pre_vote) in [("consul", false), ("nomad-text", true)] {
        let ProtocolSettings::Classic(raft) = at_end(&joined(name)).session.run().protocol else { panic!("{name}") };
        assert_eq!((raft.rules.pre_vote, raft.rules.check_quorum, raft.rules.no_op), (has_pre_vote, true, true));
    }
}

#[test]
fn every_moment_of_an_odd_log_can_be_simulated() {
    let extreme = "{\"node\":0,\"term\":4294967295,\"log\":[3,1,0,4294967295]}\n{\"node\":\"#0\",\"term\":0,\"vote\":0,\"last\":3}";
    at_each_moment(extreme, 1, |_, _| {});
    for folder in ["cases", "outages", "endings"] {
        let files =
            std::fs::read_dir(path(folder)).unwrap().map(|entry| std::fs::read_to_string(entry.unwrap().path()));
        for log in files.flatten().filter(|log| ImportedLogs::new(log).is_some_and(|logs| logs.replay.is_ok())) {
            at_each_moment(&log, 1 + log.len() / 5_000, |replay, Simulation { session, remarks }| {
                let is_named_as_missing = remarks.iter().any(|remark| matches!(remark, Remark::LostLeader(_)));
                assert!(replay.leadership().is_none() || session.leader().is_some() || is_named_as_missing);
            });
        }
    }
}

#[test]
fn an_entry_that_a_follower_knows_to_be_committed_is_not_called_uncommitted() {
    let headline = |follower_commit: u32| {
        let Simulation { session, .. } = at_end(&format!(
            r#"{{"node":1,"role":"leader","term":3,"commit":0,"log":[1]}}
            {{"node":2,"role":"follower","term":3,"commit":{follower_commit},"log":[1]}}
            {{"node":3,"role":"follower","term":3,"commit":0,"log":[1]}}"#
        ));
        raftwerk::internal::report::headline(&session).text.plain(&[])
    };
    assert!(headline(0).ends_with("is not committed."), "{}", headline(0));
    assert_eq!(headline(1), "Node 1 is the leader in term 3.");
}
