//! The challenges on the basics of elections and replication.

use super::design::{Design, leader, manual, not, on};
use crate::plan::committed;
use crate::script::start;
use crate::steps::Step::{Crash, Heal, Latency, Lose, Restart, Split, Timeout, Wait, Wipe, Write};
use raftwerk::lesson::challenge::Check::{Is, Progress};
use raftwerk::lesson::challenge::Tool;
use raftwerk::session::Condition::{Broken, Copies, EntryTerm, Leaders, NoMajority, Spare, Value};

pub fn design(lesson: &str) -> Option<Design> {
    Some(match lesson {
        "who-leads" => Design {
            setup: &[Crash(2), Crash(3), Crash(4), Crash(5)],
            tools: &[Tool::Restart, Tool::Timeout],
            actions: 3,
            goal: vec![leader(4)],
            solution: &[Restart(4), Restart(2), Timeout(4)],
            ..on(manual(5, |_| ()))
        },
        "two-ask-at-once" => Design {
            setup: &[
                Latency(1, 3, 300),
                Latency(2, 4, 300),
                Latency(1, 4, 600),
                Latency(2, 3, 600),
                Timeout(1),
                Timeout(2),
                Wait(40),
            ],
            tools: &[Tool::Messages],
            actions: 2,
            limit_ms: 10_000,
            goal: vec![leader(0)],
            solution: &[Lose(2, 4)],
            ..on(manual(4, |_| ()))
        },
        "write-done" => Design {
            setup: &[Timeout(1), Wait(1_000)],
            tools: &[Tool::Crash, Tool::Partition, Tool::Write],
            actions: 3,
            goal: vec![Is(committed(0, 0)), Is(Copies { offset: 0, count: 3 })],
            failures: vec![Is(Copies { offset: 0, count: 4 }), not(leader(1))],
            solution: &[Crash(4), Crash(5), Write(1, 1)],
            ..on(manual(5, |_| ()))
        },
        "leader-dies" => Design {
            setup: &[
                Timeout(1),
                Wait(1_000),
                Write(1, 1),
                Wait(500),
                Split(&[&[1, 2, 3], &[4, 5]]),
                Write(1, 2),
                Wait(500),
                Split(&[&[2, 3, 4, 5], &[1]]),
                Write(1, 3),
                Wait(200),
                Crash(1),
                Heal,
                Wait(200),
            ],
            tools: &[Tool::Restart, Tool::Timeout, Tool::Write],
            actions: 4,
            goal: vec![not(Is(EntryTerm { node: 0, offset: 2, term: 1 }))],
            failures: vec![Is(EntryTerm { node: 2, offset: 2, term: 1 })],
            solution: &[Timeout(2), Write(2, 4), Restart(1)],
            ..on(manual(5, |_| ()))
        },
        "two-leaders" => Design {
            setup: &[Timeout(1), Wait(1_000)],
            tools: &[Tool::Partition, Tool::Timeout],
            actions: 6,
            goal: vec![Is(Leaders(3))],
            solution: &[Split(&[&[2, 3, 4, 5], &[1]]), Timeout(2), Split(&[&[3, 4, 5], &[1], &[2]]), Timeout(3)],
            ..on(manual(5, |_| ()))
        },
        "longest-log" => Design {
            tools: &[Tool::Timeout],
            actions: 1,
            goal: vec![leader(3)],
            failures: vec![leader(0)],
            solution: &[Timeout(3)],
            ..on({
                let mut run = manual(5, |_| ());
                run.starts = [&[1, 1, 1, 1][..], &[1, 1, 1], &[1, 2], &[1], &[1]].map(|log| start(log, 2, 1)).into();
                run
            })
        },
        "how-many-may-fail" => Design {
            setup: &[Timeout(1), Wait(1_000)],
            tools: &[Tool::Crash, Tool::Write],
            goal: vec![Is(Spare(0)), Progress, not(Is(NoMajority))],
            failures: vec![Is(NoMajority), not(leader(1))],
            solution: &[Crash(5), Crash(6), Write(1, 1)],
            ..on(manual(6, |_| ()))
        },
        "lose-a-write" => Design {
            setup: &[Timeout(1), Wait(1_000), Crash(3), Write(1, 1), Wait(2_500)],
            tools: &[Tool::Crash, Tool::Restart, Tool::Wipe, Tool::Timeout],
            goal: vec![Is(Broken)],
            is_unsafe: true,
            solution: &[Crash(1), Crash(2), Wipe(2), Restart(3), Timeout(3)],
            ..on(manual(3, |_| ()))
        },
        "why-consensus" => Design {
            setup: &[Timeout(1), Wait(1_000), Crash(3), Write(1, 1), Write(1, 2), Wait(2_500), Crash(1)],
            tools: &[Tool::Restart, Tool::Timeout],
            actions: 2,
            goal: vec![Is(Value { node: 3, x: 2 })],
            solution: &[Restart(3), Timeout(2)],
            ..on(manual(3, |raft| raft.rules.no_op = true))
        },
        _ => return None,
    })
}
