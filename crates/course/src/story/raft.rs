//! Part 10: every earlier attack against Raft, and the limit of its liveness.

use super::copies::ISOLATE_FIRST;
use super::design::{FIRST_BID, PAUSE, chapter};
use super::elections::TWO_CANDIDATES;
use super::logs::{MISSED_ENTRY, STALE_CANDIDATE, new_leader, old_entry, one_behind, second_try, with_logs};
use crate::challenges::design::Design;
use crate::steps::Step::{Crash, Heal, Wait, Write};
use raftwerk::lesson::challenge::{Check, Tool};
use raftwerk::lesson::story::{Activity, Chapter, Flaw, Vocabulary};
use raftwerk::raft::classic::Rule;

pub fn raft() -> Vec<Chapter> {
    let forced = with_logs(&[Rule::CompareLogs, Rule::CheckPrev, Rule::CountOwnTerm]).told_with(Vocabulary::Rpcs);
    let raft = forced.random_timeouts();
    let trials = vec![
        raft.clip(FIRST_BID, &[Crash(1), Wait(1_800), Write(2, 2), PAUSE]),
        raft.clip(FIRST_BID, &[ISOLATE_FIRST, PAUSE, Write(1, 2), PAUSE, Crash(1), Wait(1_500)]),
        raft.clip(FIRST_BID, &[Crash(2), PAUSE, Write(1, 2), PAUSE]),
        raft.clip(FIRST_BID, &[ISOLATE_FIRST, Wait(1_800), Write(1, 2), PAUSE, Write(2, 3), PAUSE, Heal, Wait(800)]),
        raft.clip(&[], TWO_CANDIDATES),
        forced.clip(one_behind(), STALE_CANDIDATE),
        forced.clip(new_leader(), MISSED_ENTRY),
        forced.clip(old_entry(), &[second_try(), &[Wait(50)]].concat()),
    ];
    let attack = raft.attack(
        "limits",
        Flaw::Stuck,
        Design {
            tools: &[Tool::Write, Tool::Crash, Tool::Restart, Tool::Partition, Tool::Timeout],
            turn_ms: 3_200,
            limit_ms: 300_000,
            solution: &[Crash(2), Crash(3), Write(1, 2)],
            ..raft.target()
        },
    );
    let Activity::Attack(mut free) = attack.activity.clone() else { unreachable!("it is an attack") };
    free.goal = vec![Check::Flaw(Flaw::Erased)];
    let healthy = raft.clip(FIRST_BID, &[]);
    vec![
        chapter("rematch", healthy.clone(), Activity::Rematch(trials)),
        chapter("free-attack", raft.clip(FIRST_BID, &[]), Activity::Explore(free)),
        attack,
        chapter("figure-2", healthy, Activity::Summary),
    ]
}
