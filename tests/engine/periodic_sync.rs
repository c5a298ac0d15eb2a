//! Disks that are synced periodically.

use crate::seeds::seeds;
use crate::unsynced::{HOUR_US, commit, crash, elected, lost_write, power_failure, restart, set_interval};
use raftwerk::hunt::{random_cluster, random_command};
use raftwerk::raft::{Family, Log, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, DiskNote, Placed, Property, Sim, Stream, disk_notes_of, scale};

fn notes(sim: &Sim) -> Vec<(ReplicaId, DiskNote)> {
    disk_notes_of(sim.last_step()).collect()
}

#[test]
fn a_crash_loses_the_entries_after_the_last_sync() {
    for family in Family::ALL {
        let mut session = elected(family, 0);
        commit(&mut session, 1);
        let end = |session: &Session| session.sim().status(ReplicaId(1)).unwrap().end_offset;
        let (synced_us, synced_end) = (session.playhead_us(), end(&session));
        session.act(set_interval(1, HOUR_US)).unwrap();
        commit(&mut session, 2);

        let mut flushed = session.clone();
        flushed.act_all(&[Command::Crash { replica: ReplicaId(1), keep_unflushed: true }, restart(1)]).unwrap();
        assert_eq!((end(&flushed), flushed.sim().has_lost_a_disk()), (synced_end + 2, false), "{family:?}");

        session.act(crash(1)).unwrap();
        assert_eq!(notes(session.sim()), [(ReplicaId(1), DiskNote::LostUnsynced { synced_us, entries: 2 })]);
        assert_eq!((end(&session), session.sim().has_lost_a_disk()), (synced_end, true), "{family:?}");
        session.act(restart(1)).unwrap();
        assert_eq!(end(&session), synced_end, "{family:?}");
    }
}

#[test]
fn a_power_failure_loses_a_committed_write_only_before_its_sync() {
    for family in Family::ALL {
        let violations = lost_write(family).sim().violations().to_vec();
        assert!(violations.iter().any(|it| it.property == Property::LeaderCompleteness), "{family:?}: {violations:?}");
        let mut synced = elected(family, 100_000);
        power_failure(&mut synced);
        assert_eq!((synced.sim().violations(), synced.sim().has_lost_a_disk()), (&[][..], false), "{family:?}");
    }
}

/// The log with which a node would restart after a crash now.
fn log_after_crash(sim: &Sim, node: u8) -> Log {
    let mut sim = sim.clone();
    for command in [crash(node), restart(node)] {
        let _ = sim.perform(Placed::manual(sim.steps(), sim.now_us(), command));
    }
    sim.log(ReplicaId(node)).map_or_else(Log::default, Log::clone)
}

fn entries(log: &Log) -> Vec<Option<u32>> {
    (0..log.end_offset()).map(|offset| log.get(offset).map(|entry| entry.epoch)).collect()
}

/// Until its first crash, a run is the same with and without periodic syncs. So the run without them shows what each
/// disk held at the time of the last sync.
#[test]
fn a_crash_leaves_the_disk_as_it_was_at_the_last_sync() {
    let mut losses = 0;
    for seed in seeds(400) {
        let mut random = Stream::of_link(seed, ReplicaId(22), ReplicaId(23));
        let mut run = random_cluster(seed);
        let mut plain = Session::from_run(run.clone()).unwrap().sim().clone();
        let interval_us = 200_000 + scale(random.draw(), 2_000_000);
        run.extensions.disk.sync_interval_us = interval_us;
        let mut periodic = Session::from_run(run).unwrap().sim().clone();
        let (mut at_sync, mut syncs) = (None, 0);
        for value in 0..200 + u64::from(scale(random.draw(), 200)) {
            if plain.next_due_us() / u64::from(interval_us) > syncs {
                (at_sync, syncs) = (Some(plain.clone()), plain.next_due_us() / u64::from(interval_us));
            }
            assert!(plain.step() && periodic.step() || plain.replicas() == 1, "seed {seed}");
            if let Some((replica, _)) = plain.leader().filter(|_| value % 10 == 0) {
                let write = Command::Append { replica, key: 0, value, count: 1 };
                let placed = Placed::manual(plain.steps(), plain.now_us(), write);
                assert_eq!(plain.perform(placed), periodic.perform(placed));
            }
        }
        assert_eq!(plain.digests().run, periodic.digests().run, "seed {seed}");
        let Some(at_sync) = at_sync.filter(|_| plain.replicas() > 1) else { continue };
        // A sole voter appends an entry as it restarts.
        for node in (0..plain.replicas()).filter(|_| plain.voters().all().len() > 1) {
            let left = entries(&log_after_crash(&periodic, node));
            assert_eq!(left, entries(&log_after_crash(&at_sync, node)), "seed {seed}, node {node}");
            losses += u32::from(left != entries(&log_after_crash(&plain, node)));
        }
    }
    assert!(losses > 10, "{losses}");
}

#[test]
fn random_faults_with_periodic_syncs_replay_from_their_links() {
    let mut losses = 0;
    for seed in seeds(400) {
        let mut random = Stream::of_link(seed, ReplicaId(22), ReplicaId(23));
        let mut run = random_cluster(seed);
        run.extensions.disk.sync_interval_us = scale(random.draw(), 3) * 700_000;
        let mut session = Session::from_run(run).unwrap();
        for _ in 0..400 {
            let replicas = session.sim().replicas().into();
            let mut node = || ReplicaId(u8::try_from(scale(random.draw(), replicas)).unwrap());
            let who = (node(), node(), node());
            let _ = match scale(random.draw(), 40) {
                0 => session.act(set_interval(who.0.0, scale(random.draw(), 4) * 500_000)),
                1 => session.act_all(&[crash(who.0.0), restart(who.0.0)]),
                2..=4 => session.act(random_command(session.sim(), &mut random, who, false)),
                _ => {
                    session.step();
                    Ok(())
                }
            };
            session.forget_others();
        }
        losses += u32::from(session.sim().has_lost_a_disk());
        let opened = Session::from_run(Run::from_link(&session.run().to_link()).unwrap().unwrap()).unwrap();
        assert_eq!((opened.digests(), opened.difference()), (session.digests(), None), "seed {seed}");
    }
    assert!(losses > 10, "{losses}");
}
