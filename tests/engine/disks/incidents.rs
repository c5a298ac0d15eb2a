//! Reported outages that need a slow or a damaged disk, with adapted numbers. The headline must name the disk.

use crate::seeds::seeds;
use crate::slow_disks::{MODES, production, set_durations, settled, stall, syncing, write};
use crate::unsynced::{commit, crash, lost_write, restart, wait};
use raftwerk::internal::report::{narration, wording};
use raftwerk::raft::{Family, ReplicaId};
use raftwerk::session::Session;
use raftwerk::sim::{Command, Durations, Groups, MarkKind, Property, SyncMode};

const SECOND_US: u32 = 1_000_000;

fn cluster(family: Family, replicas: u8, seed: u64) -> Session {
    settled(production(family, replicas, seed, 2_000))
}

fn wait_s(session: &mut Session, seconds: u64) {
    wait(session, seconds * u64::from(SECOND_US));
}

#[track_caller]
fn assert_headline(session: &Session, expected: &str) {
    let headline = crate::audit::facts::headline(session);
    assert!(headline.contains(expected), "{headline}");
}

/// Checks the first answer of *Why?*.
#[track_caller]
fn assert_why(session: &Session, expected: &str) {
    let chain = raftwerk::internal::report::causes(session, None).expect("a chain").to_string();
    assert!(chain.contains(expected), "{chain}");
}

fn committed(session: &Session) -> u64 {
    session.sim().committed_log().end_offset()
}

fn each_cluster(replicas: u8) -> impl Iterator<Item = Session> {
    seeds(20).flat_map(move |seed| Family::ALL.map(|family| cluster(family, replicas, seed)))
}

#[test]
fn two_of_three_slow_disks_go_unnoticed_until_a_write_deposes_the_leader() {
    for mut session in each_cluster(3) {
        let (leader, end) = (session.leader(), committed(&session));
        let slow = |node, seconds| set_durations(node, syncing(seconds * SECOND_US, SyncMode::Blocking));
        session.act_all(&[slow(1, 9), slow(2, 15)]).unwrap();
        wait_s(&mut session, 30);
        assert_eq!(session.leader(), leader);
        session.act(write(0, 1)).unwrap();
        wait_s(&mut session, 1);
        assert_why(&session, "15.000 s");
        wait_s(&mut session, 60);
        assert_eq!((session.leader(), committed(&session)), (None, end));
        assert_headline(&session, "Nobody is getting elected. A disk sync takes up to 15.000 s on nodes 2 and 3.");
        session.act(slow(1, 0)).unwrap();
        wait_s(&mut session, 40);
        assert!(committed(&session) > end);
    }
}

#[test]
fn slow_background_writes_delay_commits_but_keep_the_leader() {
    for mut session in each_cluster(3) {
        let (leader, end, marks) = (session.leader(), committed(&session), session.marks().len());
        session.act_all(&[0, 1, 2].map(|node| set_durations(node, syncing(2_500_000, SyncMode::Background)))).unwrap();
        session.act(write(0, 1)).unwrap();
        wait_s(&mut session, 4);
        assert_why(&session, "a disk sync takes 2.500 s");
        assert_eq!(committed(&session), end);
        wait_s(&mut session, 2);
        assert_eq!((session.leader(), committed(&session)), (leader, end + 1));
        assert!(!session.marks()[marks..].iter().any(|mark| matches!(mark.kind, MarkKind::Became { .. })));
    }
}

#[test]
fn a_stalled_leader_is_replaced_only_if_its_sync_blocks() {
    for mode in MODES {
        for mut session in each_cluster(3) {
            let leader = session.leader();
            session.act_all(&[set_durations(0, syncing(0, mode)), stall(0, 120 * SECOND_US), write(0, 1)]).unwrap();
            wait_s(&mut session, 30);
            assert_eq!(session.leader() == leader, mode == SyncMode::Background);
            match mode {
                SyncMode::Background => assert_headline(&session, "not committing. The disk of node 1 is stalled."),
                SyncMode::Blocking => assert_why(&session, "stall"),
            }
        }
    }
}

#[test]
fn a_leader_that_applies_slowly_is_deposed() {
    for mut session in each_cluster(3) {
        let (_, term) = session.leader().unwrap();
        session.act(set_durations(0, Durations::new(0, 3 * SECOND_US, 0, SyncMode::Blocking))).unwrap();
        session.act(Command::Append { replica: ReplicaId(0), key: 0, value: 1, count: 4 }).unwrap();
        wait_s(&mut session, 10);
        assert!(session.leader().is_some_and(|(leader, later)| leader != ReplicaId(0) && later > term));
        assert_why(&session, "3.000 s");
    }
}

#[test]
fn a_member_that_is_restored_from_a_backup_has_its_lost_entries_named() {
    let mut session = cluster(Family::Classic, 3, 1);
    session.act(Command::TakeBackup { replica: ReplicaId(2) }).unwrap();
    commit(&mut session, 3);
    session.act_all(&[crash(2), Command::RestartFromBackup { replica: ReplicaId(2) }]).unwrap();
    let brief = narration(&session, false).brief.plain(&[]);
    assert!(brief.starts_with("Node 3’s disk") && brief.ends_with("loses entry 2 to entry 4."), "{brief}");
}

#[test]
fn truncating_at_a_damaged_entry_loses_committed_entries_and_stopping_does_not() {
    for (family, truncates) in Family::ALL.into_iter().flat_map(|family| [(family, true), (family, false)]) {
        let mut session = cluster(family, 5, 1);
        let offset = committed(&session).try_into().unwrap();
        session.act_all(&[crash(3), crash(4)]).unwrap();
        commit(&mut session, 3);
        let mut groups = Groups::default();
        [1, 2].into_iter().for_each(|node| groups.put(ReplicaId(node), 1));
        session.act_all(&[crash(0), Command::Partition { groups }]).unwrap();
        wait_s(&mut session, 1);
        session.act_all(&[restart(3), restart(4)]).unwrap();
        if truncates {
            session.act(Command::RestartTruncated { replica: ReplicaId(0), offset }).unwrap();
        }
        wait_s(&mut session, 30);
        let violation = session.sim().violations().first().copied();
        assert_eq!(violation.map(|it| it.property), truncates.then_some(Property::LeaderCompleteness), "{family:?}");
        if let Some(violation) = violation {
            let cause = "The disk of node 1 lost the end of a damaged log. This is outside Raft’s assumptions.";
            assert_why(&session, "damaged");
            assert!(wording::violation(&session, &violation).plain(&[]).ends_with(cause));
        }
    }
}

#[test]
fn a_power_failure_before_a_periodic_sync_names_the_disks() {
    for family in Family::ALL {
        assert_why(&lost_write(family), "unsynced");
    }
}
