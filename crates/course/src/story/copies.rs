//! Parts 1 to 4: from one server to majorities.

use super::design::{FIRST_BID, PAUSE, Protocol, chapter, repair, watch};
use crate::challenges::design::{Design, not};
use crate::steps::Step::{self, Backup, Crash, Heal, Restart, Restore, Split, Timeout, Wait, Wipe, Write};
use raftwerk::lesson::challenge::{Check, Tool};
use raftwerk::lesson::story::{Activity, Chapter, Flaw, Vocabulary};

const TOOLS: &[Tool] = &[Tool::Write, Tool::Crash, Tool::Partition];
const SEPARATE: Step = Split(&[&[2], &[1]]);
pub const ISOLATE_FIRST: Step = Split(&[&[2, 3], &[1]]);

/// The primary answers without waiting for a copy.
fn copied_later(servers: u8) -> Protocol {
    Protocol::naive(servers, Vocabulary::Backups).quorums(1, 1)
}

fn confirmed_by_all(servers: u8) -> Protocol {
    Protocol::naive(servers, Vocabulary::Confirmations).quorums(1, servers)
}

fn with_takeover() -> Protocol {
    copied_later(2).timeout(2_000).told_with(Vocabulary::Heartbeats)
}

pub fn one_server() -> Vec<Chapter> {
    let design = Protocol::naive(1, Vocabulary::Server);
    let attack = design.attack(
        "one-server",
        Flaw::Unavailable,
        Design { tools: &[Tool::Write, Tool::Crash], solution: &[Crash(1)], ..design.target() },
    );
    let archived = [FIRST_BID, &[Backup(1)]].concat();
    let repair = repair(
        "copy",
        &attack,
        [
            design.failure(FIRST_BID, &[Crash(1), PAUSE, Wipe(1), Timeout(1), PAUSE], Flaw::Unavailable),
            design.failure(
                &archived,
                &[Write(1, 2), PAUSE, Crash(1), PAUSE, Restore(1), Timeout(1), PAUSE],
                Flaw::Unavailable,
            ),
            copied_later(2).clip(FIRST_BID, &[Write(1, 2), PAUSE, Crash(1)]),
        ],
    );
    vec![watch("auction", design.clip(&[Timeout(1), Wait(10)], &[Write(1, 1), PAUSE])), attack, repair]
}

pub fn backup() -> Vec<Chapter> {
    let design = copied_later(2);
    let attack = design.attack(
        "late-copy",
        Flaw::Unavailable,
        Design {
            tools: TOOLS,
            failures: vec![Check::Down(2), Check::Down(1)],
            solution: &[SEPARATE, Write(1, 2), Crash(1)],
            ..design.target()
        },
    );
    let steps = |partition, value| [partition, PAUSE, Write(1, value), PAUSE, Crash(1)];
    let repair = repair(
        "confirm",
        &attack,
        [
            design.change(|raft| raft.heartbeat_ms = 60).failure(FIRST_BID, &steps(SEPARATE, 2), Flaw::Unavailable),
            confirmed_by_all(2).clip(FIRST_BID, &[&[Write(1, 2), PAUSE][..], &steps(SEPARATE, 3)].concat()),
            copied_later(3).failure(FIRST_BID, &steps(ISOLATE_FIRST, 2), Flaw::Unavailable),
        ],
    );
    vec![watch("failures", design.clip(FIRST_BID, &[SEPARATE])), attack, repair]
}

pub fn waiting_for_both() -> Vec<Chapter> {
    let design = confirmed_by_all(2);
    let attack = design.attack(
        "wait-for-both",
        Flaw::Stuck,
        Design {
            tools: TOOLS,
            goal: vec![not(Check::Flaw(Flaw::Unavailable))],
            failures: vec![Check::Flaw(Flaw::Unavailable)],
            solution: &[Crash(2), Write(1, 2)],
            ..design.target()
        },
    );
    let each_crashes = [Crash(2), PAUSE, Write(1, 2), PAUSE, Restart(2), Wait(1_500), Crash(1)];
    let repair = repair(
        "takeover",
        &attack,
        [
            with_takeover().clip(FIRST_BID, &[&each_crashes[..], &[Wait(2_100), Write(2, 3), PAUSE]].concat()),
            copied_later(2).failure(FIRST_BID, &each_crashes, Flaw::Stuck),
            confirmed_by_all(3).failure(FIRST_BID, &[Crash(2), PAUSE, Write(1, 2), PAUSE], Flaw::Stuck),
        ],
    );
    vec![attack, Chapter { suspends_rule: true, ..repair }]
}

pub fn going_on_alone() -> Vec<Chapter> {
    let design = with_takeover();
    let attack = design.attack(
        "alone",
        Flaw::Disagreement,
        Design {
            tools: TOOLS,
            turn_ms: 2_100,
            failures: vec![Check::Down(1), Check::Down(2)],
            solution: &[SEPARATE, Write(1, 2), Write(2, 3)],
            ..design.target()
        },
    );
    let [crashed, separated] = [Crash(1), SEPARATE].map(|fault| design.clip(FIRST_BID, &[fault, Wait(1_800)]));
    let both_write = |steps: &[Step]| [steps, &[Write(1, 2), PAUSE, Write(2, 3), PAUSE]].concat();
    let repair = repair(
        "majority",
        &attack,
        [
            design.timeout(4_000).failure(FIRST_BID, &both_write(&[SEPARATE, Wait(4_000)]), Flaw::Disagreement),
            copied_later(2).told_with(Vocabulary::Heartbeats).failure(
                FIRST_BID,
                &[SEPARATE, Wait(2_000), Heal, PAUSE, Crash(1)],
                Flaw::Stuck,
            ),
            // Node 2 is slightly ahead. Part 5 shows what happens otherwise.
            Protocol::naive(3, Vocabulary::Votes)
                .timeout(2_000)
                .clip(FIRST_BID, &both_write(&[ISOLATE_FIRST, Wait(1_700), Timeout(2), Wait(250)])),
        ],
    );
    vec![attack, chapter("silence", crashed, Activity::Compare(separated)), repair]
}
