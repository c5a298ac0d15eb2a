//! The challenges of *Clients*.

use super::design::{Design, leader, manual, not, on, without};
use crate::steps::CLIENT;
use crate::steps::Step::{Client, ClientRead, ClientWrite, Clock, Duplicate, Split, Timeout, Wait, Write};
use raftwerk::lesson::challenge::Check::Is;
use raftwerk::lesson::challenge::Tool;
use raftwerk::raft::classic::Reads;
use raftwerk::session::Condition::{Broken, Value};
use raftwerk::sim::Writes;

pub fn design(lesson: &str) -> Option<Design> {
    Some(match lesson {
        "no-answer" => Design {
            setup: &[Timeout(1), Wait(1_000), Client(Writes::Add, 1_500), ClientWrite(1), Wait(20)],
            tools: &[Tool::Messages],
            actions: 2,
            limit_ms: 10_000,
            goal: vec![Is(Value { node: 1, x: 2 })],
            solution: &[Duplicate(CLIENT, 1)],
            ..on(manual(3, |_| ()))
        },
        "leader-reads" => Design {
            setup: &[
                Timeout(1),
                Wait(1_000),
                Client(Writes::Set, 1_500),
                ClientWrite(1),
                Wait(2_500),
                Split(&[&[1, CLIENT], &[2, 3]]),
            ],
            tools: &[Tool::Timeout, Tool::Write, Tool::Read],
            actions: 4,
            goal: vec![Is(Broken)],
            is_unsafe: true,
            solution: &[Timeout(2), Write(2, 2), ClientRead],
            ..on(without(manual(3, |raft| raft.rules.no_op = true), "round_for_reads"))
        },
        "redirects-and-leases" => Design {
            setup: &[
                Timeout(1),
                Wait(1_000),
                Client(Writes::Set, 1_500),
                ClientWrite(1),
                Wait(1_700),
                Split(&[&[1, CLIENT], &[2, 3]]),
            ],
            given: vec![leader(1)],
            tools: &[Tool::Clock, Tool::Write, Tool::Read],
            limit_ms: 60_000,
            goal: vec![Is(Broken)],
            failures: vec![not(leader(1))],
            is_unsafe: true,
            solution: &[Clock(1, 25), Wait(24_000), Write(2, 2), ClientRead],
            ..on(manual(3, |raft| {
                (raft.election_min_ms, raft.election_max_ms) = (20_000, 25_000);
                (raft.reads, raft.rules.check_quorum) = (Reads::Lease, true);
            }))
        },
        _ => return None,
    })
}
