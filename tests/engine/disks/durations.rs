//! The delays that a sync, an apply, a snapshot or a stall causes.

use crate::seeds::seeds;
use crate::slow_disks::{Faults, MODES, production, set_durations, settled, stall, syncing, write};
use crate::unsynced::{HOUR_US, crash, restart, set_interval, wait};
use raftwerk::raft::{ExecutorMode, Family, ProtocolSettings, ReplicaId, TaskKind};
use raftwerk::session::Session;
use raftwerk::sim::{Command, DiskNote, Durations, EventName, Plan, QUEUE_MAX, SyncMode, WorkKind, disk_notes_of};

const LEADER: ReplicaId = ReplicaId(0);

fn idle(family: Family) -> Session {
    settled(production(family, 3, 1, 2_000))
}

/// The time from a write at the leader until it is committed.
fn commit_latency_us(session: &mut Session) -> u64 {
    let (start_us, end) = (session.playhead_us(), session.sim().committed_log().end_offset());
    session.act(write(0, 1)).unwrap();
    while session.sim().committed_log().end_offset() == end {
        assert!(session.step() && session.playhead_us() < start_us + 60_000_000);
    }
    session.sim().now_us() - start_us
}

fn linger_us(session: &Session) -> u64 {
    match &session.base().protocol {
        ProtocolSettings::KRaft(kraft) => u64::from(kraft.linger_ms) * 1_000,
        ProtocolSettings::Classic(_) => 0,
    }
}

/// Runs until the leader's write is in its log.
fn append(session: &mut Session) {
    session.act(write(0, 1)).unwrap();
    wait(session, linger_us(session));
}

fn notes(session: &Session) -> Vec<DiskNote> {
    disk_notes_of(session.last_step()).map(|(_, note)| note).collect()
}

#[test]
fn commit_latency_follows_from_sync_time_and_link_delay() {
    for seed in seeds(100) {
        let mut random = Faults::new(seed);
        let (sync_us, link_us) = (1 + random.below(30_000), 100 + random.below(5_000));
        let (replicas, form) = (
            [1, 3, 5][random.below(3) as usize],
            [ExecutorMode::SeparateEvents, ExecutorMode::OnePoll][random.below(2) as usize],
        );
        for (family, mode) in Family::ALL.into_iter().flat_map(|family| MODES.map(|mode| (family, mode))) {
            let mut run = production(family, replicas, seed, link_us);
            (run.extensions.disk.durations, run.client.mode) = (syncing(sync_us, mode), form);
            let mut session = settled(run);
            let (sync, link) = (u64::from(sync_us), u64::from(link_us));
            let expected_us = match (replicas, family, mode) {
                (1, ..) => sync,
                (_, Family::KRaft, SyncMode::Blocking) => sync + 2 * link,
                _ => 2 * sync + 2 * link,
            };
            // The formula assumes that each follower's Fetch request waits at the leader until the write is served.
            let is_waiting = |session: &Session| {
                let (sim, soon_us) = (session.sim(), session.playhead_us() + linger_us(session) + sync);
                sim.flights().next().is_none() && sim.next_due_us() > soon_us
            };
            while family == Family::KRaft && !is_waiting(&session) {
                session.step();
            }
            let expected_us = linger_us(&session) + expected_us;
            assert_eq!(
                commit_latency_us(&mut session),
                expected_us,
                "seed {seed}, {family:?}, {mode:?}, {replicas} nodes"
            );
        }
    }
}

#[test]
fn a_blocking_sync_queues_timers_and_messages_and_a_background_sync_does_not() {
    for (family, mode) in Family::ALL.into_iter().flat_map(|family| MODES.map(|mode| (family, mode))) {
        let mut session = idle(family);
        session.act(set_durations(0, syncing(700_000, mode))).unwrap();
        let end = session.sim().committed_log().end_offset();
        append(&mut session);
        let (start_us, sent) = (session.playhead_us(), session.sim().sent().iter().sum::<u32>());
        wait(&mut session, 690_000);
        let node = session.sim().node_work(LEADER, session.playhead_us());
        let work = node.busy.xor(node.background_sync).unwrap();
        assert_eq!(
            (work.kind, work.entries, work.start_us, work.end_us),
            (WorkKind::Sync, 1, start_us, start_us + 700_000)
        );
        assert_eq!((node.first_unsynced, session.sim().committed_log().end_offset()), (Some(end), end));
        let is_blocking = mode == SyncMode::Blocking;
        assert_eq!((node.busy.is_some(), !node.ready.is_empty()), (is_blocking, is_blocking), "{family:?}");
        assert!(
            !is_blocking
                || node.ready.iter().any(|task| matches!(task.kind, TaskKind::Timer(_) | TaskKind::Message(_)))
        );
        assert!(is_blocking || session.sim().sent().iter().sum::<u32>() > sent, "{family:?}");
        wait(&mut session, 100_000);
        assert_eq!(session.sim().first_unsynced(LEADER, session.playhead_us()), None);
        assert_eq!(session.sim().committed_log().end_offset(), end + 1, "{family:?}, {mode:?}");
    }
}

#[test]
fn one_background_sync_covers_all_writes_that_waited_for_it() {
    for (mode, syncs) in [(SyncMode::Blocking, 5), (SyncMode::Background, 2)] {
        let mut session = idle(Family::Classic);
        session.act(set_durations(0, syncing(10_000, mode))).unwrap();
        let (start_us, end) = (session.playhead_us(), session.sim().committed_log().end_offset());
        session.act_all(&[1, 2, 3, 4, 5].map(|value| write(0, value))).unwrap();
        while session.sim().committed_log().end_offset() < end + 5 {
            session.step();
        }
        assert_eq!(session.sim().now_us() - start_us, syncs * 10_000 + 4_000, "{mode:?}");
    }
}

#[test]
fn applying_takes_time_per_entry_and_a_snapshot_follows_it() {
    for family in Family::ALL {
        let mut session = idle(family);
        session.act(set_durations(0, Durations::new(0, 7_000, 50_000, SyncMode::Background))).unwrap();
        session.act(Command::Append { replica: LEADER, key: 0, value: 1, count: 3 }).unwrap();
        while session.sim().busy(LEADER).is_none() {
            session.step();
        }
        let apply = session.sim().busy(LEADER).unwrap();
        assert_eq!((apply.kind, apply.entries, apply.end_us - apply.start_us), (WorkKind::Apply, 3, 21_000));
        session.act(Command::TakeSnapshot { replica: LEADER }).unwrap();
        assert_eq!(notes(&session), [DiskNote::TaskQueued { work: WorkKind::Apply, from: None }]);
        wait(&mut session, 21_000);
        let snapshot = session.sim().busy(LEADER).unwrap();
        assert_eq!(
            (snapshot.kind, snapshot.start_us, snapshot.end_us),
            (WorkKind::Snapshot, apply.end_us, apply.end_us + 50_000)
        );
    }
}

#[test]
fn actions_move_the_end_of_a_sync_in_progress() {
    for family in Family::ALL {
        let mut session = idle(family);
        session.act(set_durations(0, syncing(100_000, SyncMode::Blocking))).unwrap();
        append(&mut session);
        let start_us = session.playhead_us();
        let remaining_us = |session: &Session| session.sim().busy(LEADER).map(|work| work.end_us - start_us);
        wait(&mut session, 10_000);
        for (action, expected_us) in [
            (set_durations(0, syncing(300_000, SyncMode::Blocking)), Some(300_000)),
            (stall(0, 500_000), Some(510_000)),
            (stall(0, 0), Some(300_000)),
        ] {
            session.act(action).unwrap();
            assert_eq!(remaining_us(&session), expected_us);
        }
        let number = session.sim().busy(LEADER).unwrap().task.try_into().unwrap();
        let run_now = Command::RunNow { event: EventName::Task { replica: LEADER, number } };
        for action in [set_durations(0, syncing(5_000, SyncMode::Blocking)), set_interval(0, 1_000), run_now] {
            let mut ended = session.clone();
            ended.act(action).unwrap();
            assert!(notes(&ended).contains(&DiskNote::WorkFinished { work: WorkKind::Sync, duration_us: 10_000 }));
        }
        session.act(Command::Pause { replica: LEADER }).unwrap();
        wait(&mut session, 400_000);
        session.act(Command::Resume { replica: LEADER }).unwrap();
        assert!(notes(&session).contains(&DiskNote::WorkFinished { work: WorkKind::Sync, duration_us: 410_000 }));
    }
}

#[test]
fn a_scheduled_stall_delays_a_commit_until_it_ends() {
    for family in Family::ALL {
        let mut session = idle(family);
        let at_us = session.playhead_us() + 100_000;
        for node in [1, 2] {
            session.schedule(Plan { at_us, command: stall(node, 600_000) }).unwrap();
        }
        wait(&mut session, 200_000);
        assert_eq!(commit_latency_us(&mut session), 500_000 + 2_000, "{family:?}");
    }
}

#[test]
fn a_crash_during_a_sync_loses_the_write_within_the_assumptions() {
    for (family, keep_unflushed) in Family::ALL.into_iter().flat_map(|family| [(family, false), (family, true)]) {
        let mut session = idle(family);
        let end = session.sim().committed_log().end_offset();
        session.act(stall(0, HOUR_US)).unwrap();
        append(&mut session);
        session.act(Command::Crash { replica: LEADER, keep_unflushed }).unwrap();
        assert_eq!(notes(&session) == [DiskNote::SyncInterrupted { entries: 1 }], !keep_unflushed);
        assert_eq!(session.sim().disk_log(LEADER).unwrap().end_offset(), end + u64::from(keep_unflushed));
        assert!(!session.sim().has_lost_a_disk());
    }
}

#[test]
fn a_stall_postpones_periodic_syncs() {
    for (stall_us, lost) in [(0, 0), (5_000_000, 1)] {
        let mut session = idle(Family::Classic);
        session.act_all(&[set_interval(1, 100_000), stall(1, stall_us), write(0, 1)]).unwrap();
        wait(&mut session, 1_000_000);
        let end = session.sim().committed_log().end_offset();
        assert_eq!(session.sim().first_unsynced(ReplicaId(1), session.playhead_us()), (lost > 0).then_some(end - 1));
        session.act_all(&[crash(1), restart(1)]).unwrap();
        assert_eq!(session.sim().log(ReplicaId(1)).unwrap().end_offset(), end - lost);
    }
}

#[test]
fn a_full_queue_drops_and_reports_further_messages_and_the_node_recovers() {
    for (mode, form) in
        MODES.into_iter().flat_map(|mode| [(mode, ExecutorMode::SeparateEvents), (mode, ExecutorMode::OnePoll)])
    {
        let mut run = production(Family::Classic, 3, 1, 2_000);
        run.client.mode = form;
        let mut session = settled(run);
        // Node 3 must persist a new term, so in the background it withholds every response.
        session.act_all(&[set_durations(2, syncing(0, mode)), stall(2, 150_000_000)]).unwrap();
        session.act(Command::Transfer { replica: LEADER, to: Some(ReplicaId(1)) }).unwrap();
        let mut sim = session.sim().clone();
        let (end_us, mut reports) = (sim.now_us() + 160_000_000, 0);
        while sim.now_us() < end_us && sim.step() {
            if disk_notes_of(sim.last_step()).any(|(_, note)| note == DiskNote::QueueFull { limit: QUEUE_MAX }) {
                let node = sim.node_work(ReplicaId(2), sim.now_us());
                let waiting = node.withheld.max(node.ready.len() + node.scheduled.len() + node.inbox);
                assert_eq!(waiting, QUEUE_MAX as usize);
                reports += 1;
            }
        }
        assert!(reports > 0, "{mode:?}, {form:?}");
        assert_eq!(sim.log(ReplicaId(2)).unwrap().end_offset(), sim.committed_log().end_offset());
    }
}
