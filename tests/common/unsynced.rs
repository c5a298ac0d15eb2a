//! Runs that use extensions: disks that are synced periodically.

#![allow(dead_code, reason = "each test crate uses some of these functions")]

use raftwerk::raft::{Family, ProtocolSettings, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::Command;

pub const HOUR_US: u32 = 3_600_000_000;

pub const fn set_interval(node: u8, interval_us: u32) -> Command {
    Command::SetSyncInterval { replica: ReplicaId(node), interval_us }
}

pub const fn crash(node: u8) -> Command {
    Command::Crash { replica: ReplicaId(node), keep_unflushed: false }
}

pub const fn restart(node: u8) -> Command {
    Command::Restart { replica: ReplicaId(node), is_wiped: false }
}

/// Three nodes, of which the first is the leader.
pub fn elected(family: Family, sync_interval_us: u32) -> Session {
    let mut run = Run::new(ProtocolSettings::of(family), 3, 1);
    run.extensions.disk.sync_interval_us = sync_interval_us;
    let mut session = Session::from_run(run).unwrap();
    assert!(session.elect(ReplicaId(0)));
    wait(&mut session, 1_000_000);
    session
}

pub fn wait(session: &mut Session, duration_us: u64) {
    let end_us = session.playhead_us() + duration_us;
    while session.next_due_us() <= end_us && session.sim().violations().is_empty() && session.step() {}
    session.set_playhead(end_us);
}

/// The first node commits `count` entries.
pub fn commit(session: &mut Session, count: u8) {
    let end = session.sim().committed_log().end_offset() + u64::from(count);
    session.act(Command::Append { replica: ReplicaId(0), key: 0, value: 7, count }).unwrap();
    wait(session, 1_000_000);
    assert_eq!(session.sim().committed_log().end_offset(), end);
}

/// All nodes lose power after a commit, and start again.
pub fn power_failure(session: &mut Session) {
    commit(session, 2);
    session.act_all(&[0, 1, 2].map(crash)).unwrap();
    session.act_all(&[0, 1, 2].map(restart)).unwrap();
    wait(session, 10_000_000);
}

/// A committed write is lost. The disks are changed by actions, and the setting is not needed for that.
pub fn lost_write(family: Family) -> Session {
    let mut session = elected(family, 1_000);
    session.act_all(&[0, 1, 2].map(|node| set_interval(node, HOUR_US))).unwrap();
    power_failure(&mut session);
    session
}
