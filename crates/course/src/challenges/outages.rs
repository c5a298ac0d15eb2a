//! The challenges of *Real outages*: the student applies a fix, and the same fault follows.

use super::design::{Design, among, leader, not, on};
use crate::incidents::{
    BROKEN_LINK, DEPOSED, ISOLATED_CONTROLLER, LAGGING, OLD_BACKUP, RARE_SYNCS, RESTORE, SLOW_DISKS, SLOW_LEADER,
    cluster, compacting, controllers, reading,
};
use crate::plan::committed;
use crate::steps::Step::{
    self, ClientRead, ClientWrite, Crash, Heal, Load, Restart, SyncInterval, Transfer, Wait, Write,
};
use raftwerk::lesson::challenge::Check::{CaughtUp, Commits, Elapsed, Is, Returned, Steady};
use raftwerk::lesson::challenge::Tool;
use raftwerk::raft::classic::Reads;
use raftwerk::scenario::Run;
use raftwerk::session::Condition::{Broken, Copies, Elected, Leaders, Value};

const DELAYED_RESTORE: &[Step] = &[Wait(6_000), RESTORE[0], RESTORE[1], RESTORE[2]];

fn timeouts(election_ms: u32, heartbeat_ms: u32) -> Run {
    cluster(|raft| {
        (raft.election_min_ms, raft.election_max_ms, raft.heartbeat_ms) = (election_ms, 2 * election_ms, heartbeat_ms);
    })
}

pub fn design(lesson: &str) -> Option<Design> {
    Some(match lesson {
        "slow-disk" => Design {
            setup: SLOW_DISKS,
            events: &[Wait(3_000), ClientWrite(1), ClientWrite(2)],
            tools: &[Tool::Durations],
            limit_ms: 30_000,
            turn_ms: 500,
            goal: vec![Steady(18), Is(committed(1, 2))],
            failures: vec![not(leader(1))],
            ..among(vec![timeouts(1_500, 750), timeouts(1_500, 250), timeouts(10_000, 750)], 2)
        },
        "slow-leader" => Design {
            setup: SLOW_LEADER,
            events: &[Wait(100), Load(1_000)],
            tools: &[Tool::Crash, Tool::Transfer],
            actions: 2,
            limit_ms: 30_000,
            goal: vec![Commits(4)],
            solution: &[Transfer(1, 2)],
            ..on(cluster(|_| ()))
        },
        "power-failure" => Design {
            setup: RARE_SYNCS,
            events: &[
                Wait(4_000),
                Write(1, 7),
                Wait(1_000),
                Crash(1),
                Crash(2),
                Crash(3),
                Wait(500),
                Restart(1),
                Restart(2),
                Restart(3),
            ],
            tools: &[Tool::SyncInterval],
            limit_ms: 15_000,
            turn_ms: 500,
            goal: vec![Is(Elected(1)), Is(Value { node: 0, x: 7 })],
            solution: &[SyncInterval(1, 0), SyncInterval(2, 0), SyncInterval(3, 0)],
            ..on(cluster(|_| ()))
        },
        "restored-backup" => Design {
            setup: OLD_BACKUP,
            given: vec![leader(1), Is(Copies { offset: 1, count: 2 })],
            events: DELAYED_RESTORE,
            tools: &[Tool::Partition, Tool::Backup],
            actions: 1,
            limit_ms: 20_000,
            goal: vec![Elapsed(7), Is(Elected(1)), Is(Value { node: 3, x: 7 })],
            solution: &[Heal],
            ..on(cluster(|raft| raft.rules.pre_vote = true))
        },
        "partial-partition" => Design {
            setup: BROKEN_LINK,
            limit_ms: 16_000,
            goal: vec![Steady(15)],
            failures: vec![not(leader(3))],
            ..among(
                vec![
                    timeouts(1_500, 750),
                    timeouts(1_500, 250),
                    cluster(|raft| raft.rules.pre_vote = true),
                    timeouts(5_000, 750),
                ],
                2,
            )
        },
        "snapshot-loop" => Design {
            setup: LAGGING,
            given: vec![leader(1)],
            limit_ms: 15_000,
            goal: vec![CaughtUp(3)],
            ..among(vec![compacting(4, 1), compacting(2, 1), compacting(4, 12)], 2)
        },
        "stale-read" => Design {
            setup: DEPOSED,
            events: &[Wait(200), ClientRead, Wait(2_000), Heal],
            limit_ms: 15_000,
            goal: vec![Returned(2)],
            failures: vec![Is(Broken)],
            is_unsafe: true,
            ..among(
                vec![
                    reading(Reads::Index, false, 2_000),
                    reading(Reads::Index, true, 2_000),
                    reading(Reads::Index, false, 500),
                ],
                1,
            )
        },
        "stale-controller" => Design {
            setup: ISOLATED_CONTROLLER,
            given: vec![leader(1)],
            tools: &[Tool::Crash, Tool::Restart],
            limit_ms: 20_000,
            turn_ms: 8_000,
            goal: vec![Is(Leaders(1)), not(leader(1)), Is(committed(4, 1))],
            ..among(vec![controllers(false, 2_000), controllers(false, 1_000), controllers(true, 2_000)], 2)
        },
        _ => return None,
    })
}
