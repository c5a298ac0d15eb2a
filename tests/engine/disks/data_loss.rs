//! Restarts from a backup, and with a damaged log.

use crate::seeds::seeds;
use crate::slow_disks::Faults;
use crate::unsynced::{commit, crash, elected, set_interval, wait};
use raftwerk::raft::{Family, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, DiskNote, LossCause, disk_notes_of};

const NODE: ReplicaId = ReplicaId(1);

fn notes(session: &Session) -> Vec<DiskNote> {
    disk_notes_of(session.last_step()).map(|(_, note)| note).collect()
}

fn end(session: &Session) -> u64 {
    session.sim().status(NODE).unwrap().end_offset
}

fn causes(session: &Session) -> Vec<(ReplicaId, LossCause)> {
    session.sim().disk_losses().iter().map(|loss| (loss.replica, loss.cause)).collect()
}

#[test]
fn a_backup_lacks_the_later_entries_and_the_leader_repairs_the_node() {
    for family in Family::ALL {
        let mut session = elected(family, 0);
        commit(&mut session, 1);
        let (taken_us, offset) = (session.playhead_us(), end(&session));
        session.act(Command::TakeBackup { replica: NODE }).unwrap();
        commit(&mut session, 3);
        let restore = Command::RestartFromBackup { replica: NODE };
        assert!(session.act(restore).is_err(), "the node is up");
        session.act_all(&[crash(1), restore]).unwrap();
        assert_eq!(notes(&session), [DiskNote::BackupRestored { taken_us, offset, entries: 3 }]);
        assert_eq!((end(&session), causes(&session)), (offset, vec![(NODE, LossCause::Backup)]));
        wait(&mut session, 5_000_000);
        assert_eq!((end(&session), session.sim().violations()), (offset + 3, &[][..]), "{family:?}");
    }
}

#[test]
fn a_damaged_entry_truncates_the_later_entries_and_in_kraft_its_batch() {
    for (family, lost) in [(Family::Classic, 2), (Family::KRaft, 3)] {
        let mut session = elected(family, 0);
        commit(&mut session, 3);
        let before = end(&session);
        let truncate = Command::RestartTruncated { replica: NODE, offset: (before - 2).try_into().unwrap() };
        session.act_all(&[crash(1), truncate]).unwrap();
        assert_eq!(notes(&session), [DiskNote::LogDamaged { offset: before - lost, entries: lost }]);
        assert_eq!((end(&session), causes(&session)), (before - lost, vec![(NODE, LossCause::Damaged)]));
    }
}

#[test]
fn without_the_backup_or_the_entry_the_node_stays_down_with_its_disk() {
    for family in Family::ALL {
        let mut session = elected(family, 0);
        commit(&mut session, 3);
        session.act_all(&[Command::TakeSnapshot { replica: NODE }, crash(1)]).unwrap();
        let before = end(&session);
        let truncate = |offset: u64| {
            let action = Command::RestartTruncated { replica: NODE, offset: offset.try_into().unwrap() };
            (action, DiskNote::EntryNotInLog { offset })
        };
        for (action, note) in
            [(Command::RestartFromBackup { replica: NODE }, DiskNote::NoBackup), truncate(before - 1), truncate(before)]
        {
            session.act(action).unwrap();
            assert_eq!((notes(&session), end(&session), causes(&session)), (vec![note], before, vec![]));
            assert!(session.sim().replica(NODE).is_none());
        }
    }
}

#[test]
fn random_losses_replay_from_their_links_and_every_violation_follows_one() {
    let mut violations = 0;
    for seed in seeds(400) {
        let mut faults = Faults::new(seed);
        let mut session = Session::from_run(faults.cluster(seed)).unwrap();
        for _ in 0..800 {
            let replica = faults.node(session.sim());
            let actions = match faults.below(60) {
                0 => vec![Command::TakeBackup { replica }],
                1 => vec![crash(replica.0), Command::RestartFromBackup { replica }],
                2 => vec![crash(replica.0), Command::RestartTruncated { replica, offset: faults.below(12) }],
                3 => vec![set_interval(replica.0, faults.below(2) * 900_000)],
                4..=9 => vec![Command::Restart { replica, is_wiped: false }],
                _ => faults.actions(session.sim()),
            };
            actions.into_iter().for_each(|action| _ = session.act(action));
            session.step();
            session.forget_others();
        }
        if let Some(violation) = session.sim().violations().first() {
            assert!(session.sim().disk_losses().iter().any(|loss| loss.step <= violation.step), "seed {seed}");
            violations += 1;
        }
        let opened = Session::from_run(Run::from_link(&session.run().to_link()).unwrap().unwrap()).unwrap();
        assert_eq!((opened.digests(), opened.difference()), (session.digests(), None), "seed {seed}");
    }
    assert!(violations > 0);
}
