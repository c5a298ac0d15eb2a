//! The challenges of *Handling faults*.

use super::design::{Design, among, leader, live, manual, not, on, without};
use crate::plan::committed;
use crate::script::start;
use crate::steps::Step::{Block, Crash, Hold, Restart, Snapshot, Split, Timeout, Wait, Write};
use crate::steps::latency;
use raftwerk::lesson::challenge::Check::{HasSnapshot, Is, Sent, Steady};
use raftwerk::lesson::challenge::Tool;
use raftwerk::raft::classic::Backtracking;
use raftwerk::scenario::Run;
use raftwerk::session::Condition::{Broken, Copies, Entries, EntryTerm, Leaders, Value};

/// A cluster with a range of election timeouts and a range of latencies.
fn timed(nodes: u8, (min_ms, max_ms): (u32, u32), latency_ms: (u32, u32)) -> Run {
    let mut run = live(nodes, |raft| {
        (raft.election_min_ms, raft.election_max_ms, raft.heartbeat_ms) = (min_ms, max_ms, min_ms / 3);
    });
    run.links = latency(latency_ms.0, latency_ms.1);
    run
}

fn conflicting(backtracking: Backtracking) -> Run {
    let mut run = manual(3, |raft| raft.backtracking = backtracking);
    run.starts = [&[1, 4, 4, 4, 4][..], &[1, 2, 2, 2, 2], &[1, 4]].map(|log| start(log, 4, 1)).into();
    run
}

pub fn design(lesson: &str) -> Option<Design> {
    Some(match lesson {
        "voted-out-leader" => Design {
            setup: &[
                Timeout(1),
                Wait(1_000),
                Split(&[&[1, 2], &[3], &[4, 5]]),
                Write(1, 1),
                Wait(500),
                Split(&[&[2, 4, 5], &[1], &[3]]),
                Timeout(2),
                Wait(1_000),
            ],
            given: vec![leader(1), leader(2)],
            tools: &[Tool::Partition],
            actions: 2,
            goal: vec![Is(committed(1, 0)), leader(1), Is(Leaders(2))],
            failures: vec![not(leader(1))],
            solution: &[Split(&[&[2, 4, 5], &[1, 3]])],
            ..on(manual(5, |_| ()))
        },
        "late-message" => Design {
            setup: &[Timeout(1), Wait(1_000), Crash(3), Write(1, 1), Wait(20)],
            tools: &[Tool::Messages, Tool::Write],
            turn_ms: 1_000,
            goal: vec![Is(Broken)],
            is_unsafe: true,
            solution: &[Hold(1, 2, true), Write(1, 2), Hold(1, 2, false)],
            ..on(without(
                manual(3, |raft| {
                    raft.heartbeat_ms = 30_000;
                    raft.off.set_pipelining(true);
                }),
                "cut_at_conflict",
            ))
        },
        "nobody-can-lead" => Design {
            setup: &[
                Timeout(3),
                Wait(1_000),
                Block(3, 1),
                Block(3, 5),
                Write(3, 1),
                Wait(500),
                Crash(3),
                Block(2, 4),
                Block(2, 5),
            ],
            tools: &[Tool::Timeout],
            actions: 1,
            goal: vec![leader(0)],
            solution: &[Timeout(4)],
            ..on(manual(5, |_| ()))
        },
        "log-repair" => Design {
            tools: &[Tool::Timeout],
            actions: 1,
            goal: vec![Is(EntryTerm { node: 2, offset: 1, term: 4 })],
            failures: vec![Sent(12)],
            solution: &[Timeout(3)],
            ..among([Backtracking::OneByOne, Backtracking::TermHint].map(conflicting).into(), 0)
        },
        "safety-properties" => Design {
            setup: &[Timeout(1), Wait(1_000), Split(&[&[1, 2], &[3]]), Write(1, 1), Wait(2_500)],
            tools: &[Tool::Partition, Tool::Timeout],
            actions: 3,
            goal: vec![Is(Broken)],
            failures: vec![Is(Copies { offset: 0, count: 3 })],
            is_unsafe: true,
            solution: &[Split(&[&[2, 3], &[1]]), Timeout(3)],
            ..on(without(manual(3, |_| ()), "compare_logs"))
        },
        "timing" => Design {
            limit_ms: 10_000,
            goal: vec![Steady(3)],
            ..among(
                [(150, 300), (200, 350), (2_000, 4_000), (15_000, 30_000)].map(|it| timed(3, it, (200, 250))).into(),
                2,
            )
        },
        "figure-16" => Design {
            limit_ms: 2_000,
            goal: vec![leader(0)],
            ..among([(150, 150), (600, 600), (3_000, 6_000), (150, 300)].map(|it| timed(5, it, (7, 8))).into(), 3)
        },
        "snapshots" => Design {
            setup: &[Timeout(1), Wait(1_000), Write(1, 1), Wait(500), Crash(3), Write(1, 2), Write(1, 3), Wait(3_000)],
            tools: &[Tool::Restart, Tool::Snapshot],
            actions: 2,
            goal: vec![HasSnapshot(3), Is(Value { node: 3, x: 3 })],
            failures: vec![Is(EntryTerm { node: 3, offset: 1, term: 1 })],
            solution: &[Snapshot(1), Restart(3)],
            ..on(manual(3, |_| ()))
        },
        "what-a-node-knows" => Design {
            setup: &[Timeout(1), Wait(1_000)],
            given: vec![leader(1)],
            tools: &[Tool::Partition, Tool::Timeout, Tool::Write],
            actions: 4,
            goal: vec![leader(1), Is(Entries { node: 1, count: 0 }), Is(committed(0, 0))],
            failures: vec![not(leader(1))],
            solution: &[Split(&[&[2, 3, 4, 5], &[1]]), Timeout(3), Write(3, 1)],
            ..on(manual(5, |_| ()))
        },
        _ => return None,
    })
}
