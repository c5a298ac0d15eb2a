//! The clusters and the faults of *Real outages*, which each lesson shares with its challenge.

use crate::challenges::design::{kafka, live, manual, without};
use crate::steps::Step::{
    Backup, Block, Client, ClientWrite, Crash, Load, Restart, Restore, Split, SyncInterval, SyncTime,
};
use crate::steps::Step::{Timeout, Wait, Write};
use crate::steps::{CLIENT, Step};
use raftwerk::raft::classic::{ClassicSettings, Reads};
use raftwerk::scenario::Run;
use raftwerk::sim::SyncMode::{Background, Blocking};
use raftwerk::sim::Writes;

/// Three Raft nodes with election timeouts of 1.5 to 3 s, whose leaders append a no-op entry.
pub fn cluster(change: impl FnOnce(&mut ClassicSettings)) -> Run {
    live(3, |raft| {
        (raft.heartbeat_ms, raft.rules.no_op) = (750, true);
        change(raft);
    })
}

pub const SLOW_DISKS: &[Step] = &[
    Timeout(1),
    Wait(1_500),
    SyncTime(1, 3_000, Blocking),
    SyncTime(2, 3_000, Blocking),
    SyncTime(3, 3_000, Blocking),
    Client(Writes::Set, 10_000),
];

pub const SLOW_LEADER: &[Step] =
    &[Timeout(1), Wait(1_500), SyncTime(1, 2_000, Background), Client(Writes::Set, 10_000)];

pub const RARE_SYNCS: &[Step] =
    &[Timeout(1), Wait(1_500), SyncInterval(1, 120_000), SyncInterval(2, 120_000), SyncInterval(3, 120_000)];

/// Node 2 has a backup from before x = 7, which only nodes 1 and 2 store.
pub const OLD_BACKUP: &[Step] =
    &[Timeout(1), Wait(1_500), Backup(2), Split(&[&[1, 2], &[3]]), Write(1, 7), Wait(1_500)];
pub const RESTORE: [Step; 3] = [Split(&[&[2, 3], &[1]]), Crash(2), Restore(2)];

/// Node 1 cannot reach the leader, node 3, and misses a write.
pub const BROKEN_LINK: &[Step] = &[Timeout(3), Wait(1_500), Block(1, 3), Write(3, 1), Wait(300)];

/// Snapshots take 16 round trips to send.
pub fn compacting(every: u32, trailing: u32) -> Run {
    cluster(|raft| {
        (raft.snapshot_every, raft.snapshot_keep, raft.snapshot_chunks) = (every, trailing, 16);
        raft.rules.pre_vote = true;
    })
}

pub const LAGGING: &[Step] =
    &[Timeout(1), Wait(1_000), Crash(3), Client(Writes::Set, 1_500), Load(500), Wait(9_000), Restart(3)];

pub fn reading(reads: Reads, confirms: bool, heartbeat_ms: u32) -> Run {
    let run = manual(3, |raft| (raft.reads, raft.rules.no_op, raft.heartbeat_ms) = (reads, true, heartbeat_ms));
    if confirms { run } else { without(run, "round_for_reads") }
}

/// The client is with the deposed leader, node 1. Node 2 has committed x = 2.
pub const DEPOSED: &[Step] = &[
    Timeout(1),
    Wait(1_000),
    Client(Writes::Set, 1_500),
    ClientWrite(1),
    Wait(1_000),
    Split(&[&[1, CLIENT], &[2, 3]]),
    Timeout(2),
    Wait(1_000),
    Write(2, 2),
    Wait(1_000),
];

/// Three controllers and one broker.
pub fn controllers(check_quorum: bool, fetch_timeout_ms: u32) -> Run {
    kafka(1, |kraft| (kraft.rules.check_quorum, kraft.fetch_timeout_ms) = (check_quorum, fetch_timeout_ms))
}

/// Only the broker can still reach the leader.
pub const ISOLATED_CONTROLLER: &[Step] = &[Wait(3_000), Block(1, 2), Block(1, 3)];
