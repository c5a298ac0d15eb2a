use super::{DiskOperation, actions, damageable_offsets};
use crate::app::common::view::message_filter::TrafficKinds;
use crate::app::panels::executor::view::other_mode::Mirror;
use crate::app::panels::executor::view::queues::ExecutorSnapshot;
use crate::app::panels::sequence::view::activity::Activity;
use crate::app::panels::sequence::view::content::sequence;
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::app::stage::node_table::view::table::CellMark;
use crate::raft::{Family, ReplicaId};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, Durations, SyncMode};

fn wait(session: &mut Session, us: u64) {
    let end_us = session.playhead_us() + us;
    while session.next_due_us() <= end_us && session.step() {}
    session.set_playhead(end_us);
}

fn elected(family: Family, seed: u64) -> (Session, ReplicaId) {
    let mut session = Session::from_run(Run::newcomer().under(family).at_start(seed)).unwrap();
    wait(&mut session, 15_000_000);
    let leader = session.leader().unwrap().0;
    (session, leader)
}

fn act(session: &mut Session, node: Option<ReplicaId>, act: DiskOperation) {
    session.act_all(&actions(session.sim(), node, act)).unwrap();
}

fn write(session: &mut Session, replica: ReplicaId, value: u64) {
    session.act(Command::Append { replica, key: 0, value, count: 1 }).unwrap();
}

fn log_end(session: &Session, node: ReplicaId) -> u64 {
    crate::explain::stored_log(session.sim(), node).unwrap().end_offset()
}

#[test]
fn a_slow_sync_appears_in_the_cluster_view_the_executor_panel_and_the_diagram() {
    let (mut session, leader) = elected(Family::Classic, 1);
    act(&mut session, Some(leader), DiskOperation::SetDurations(Durations::new(1_400_000, 0, 0, SyncMode::Blocking)));
    write(&mut session, leader, 1);
    wait(&mut session, 0);
    assert_eq!(Badges::of(&session, leader, false).work_text.as_deref(), Some("sync, 1 queued"));
    wait(&mut session, 1_050_000);

    assert_eq!(Badges::of(&session, leader, false).work_text.as_deref(), Some("sync, heartbeat waiting"));
    let executor = ExecutorSnapshot::new(&session, session.sim(), None, &[]).nodes.remove(leader.index());
    let (_, progress) = executor.blocking_task.unwrap();
    assert_eq!((progress.text.as_str(), progress.percent), ("sync: 1.050 s of 1.400 s", 75));
    let waiting: Vec<_> = executor.queues.ready.iter().map(|task| task.name.as_str()).collect();
    assert!(waiting.len() == 4 && waiting.contains(&"heartbeat"), "{waiting:?}");
    let activity = Activity::of(&session, &sequence(&session, 12, TrafficKinds::default()));
    assert_eq!(
        activity.timers.iter().map(|timer| (timer.node, timer.text.as_str())).collect::<Vec<_>>(),
        [(leader, "heartbeat due, waiting")]
    );
}

#[test]
fn the_diagram_has_a_bar_exactly_while_a_node_works() {
    let mut bars = 0;
    for seed in 0..8 {
        let (mut session, leader) = elected(Family::ALL[seed % 2], seed as u64);
        let mode = [SyncMode::Blocking, SyncMode::Background][seed / 2 % 2];
        act(&mut session, None, DiskOperation::SetDurations(Durations::new(300_000, 40_000, 0, mode)));
        for turn in 0..60 {
            match turn {
                0 | 9 => write(&mut session, leader, turn),
                14 => act(&mut session, Some(ReplicaId((leader.0 + 1) % 5)), DiskOperation::FailPower),
                _ => assert!(session.step()),
            }
            let diagram = sequence(&session, 12, TrafficKinds::default());
            let activity = Activity::of(&session, &diagram);
            for step in diagram.events.iter().map(|event| event.step).filter(|step| step % 3 == 0) {
                let sim = session.after_step(step).unwrap();
                for span in activity.spans.iter().filter(|span| span.covers(step) && span.start_step.is_some()) {
                    let work = sim.node_work(span.node, sim.now_us());
                    assert!(
                        if span.is_blocking { work.busy } else { work.background_sync }.is_some(),
                        "{seed} {step} {span:?}"
                    );
                }
            }
            for node in session.sim().ids() {
                let work = session.sim().node_work(node, session.playhead_us());
                let drawn = activity.spans.iter().filter(|span| span.node == node && span.covers(diagram.here)).count();
                assert_eq!(drawn, work.busy.iter().chain(&work.background_sync).count(), "{seed} {turn} {node:?}");
                bars += drawn;
            }
        }
    }
    assert!(bars > 100, "{bars}");
}

#[test]
fn a_power_failure_loses_exactly_the_entries_marked_as_not_synced() {
    for family in Family::ALL {
        let (mut session, leader) = elected(family, 2);
        write(&mut session, leader, 1);
        wait(&mut session, 3_000_000);
        act(&mut session, None, DiskOperation::SetSyncInterval(600_000_000));
        write(&mut session, leader, 2);
        write(&mut session, leader, 3);
        wait(&mut session, 3_000_000);
        let table = node_table(&session, &TableOptions { width_rem: 64.0, ..TableOptions::default() });
        let before = log_end(&session, leader);
        act(&mut session, None, DiskOperation::FailPower);
        for row in &table.rows {
            let marked = row.cells.iter().filter(|cell| cell.marks.contains(&CellMark::Unsynced));
            assert!(
                marked.map(|cell| cell.column.first_offset).eq(log_end(&session, row.id)..before),
                "{family:?} {row:?}"
            );
            assert_eq!(log_end(&session, row.id), before - 2);
        }
    }
}

#[test]
fn a_running_node_restarts_from_its_backup_or_with_any_offered_entry_damaged() {
    for family in Family::ALL {
        let (mut session, leader) = elected(family, 3);
        let node = ReplicaId((leader.0 + 1) % 5);
        act(&mut session, Some(node), DiskOperation::BackUp);
        let backed_up = log_end(&session, node);
        for value in 1..4 {
            write(&mut session, leader, value);
            wait(&mut session, 3_000_000);
        }
        let offered = damageable_offsets(session.sim(), node, session.playhead_us());
        assert_eq!(offered.end, backed_up + 3);
        let damages = offered.map(|offset| (DiskOperation::Damage(offset.try_into().unwrap()), offset));
        for (fault, end) in damages.chain([(DiskOperation::Restore, backed_up)]) {
            let mut session = session.clone();
            act(&mut session, Some(node), fault);
            assert!(session.sim().replica(node).is_some(), "{family:?} {fault:?}");
            assert_eq!(log_end(&session, node), end, "{family:?} {fault:?}");
        }
    }
}

#[test]
fn the_executor_modes_differ_when_applying_takes_time() {
    let has_diverged = |apply_us| {
        let (mut session, leader) = elected(Family::Classic, 4);
        act(&mut session, None, DiskOperation::SetDurations(Durations::new(0, apply_us, 0, SyncMode::Blocking)));
        write(&mut session, leader, 1);
        let mut mirror = Mirror::new(&session);
        (0..80).any(|_| session.step() && mirror.catch_up(&session).unwrap().1)
    };
    assert_eq!([0, 200_000].map(has_diverged), [false, true]);
}
