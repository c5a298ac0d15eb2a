//! Parts 7 to 9: the rules that protect the log.

use super::copies::ISOLATE_FIRST;
use super::design::{FIRST_BID, PAUSE, Protocol, repair, watch};
use super::elections::with_terms;
use crate::challenges::design::Design;
use crate::steps::Step::{self, Crash, Duplicate, Heal, Restart, Split, Timeout, Wait, Write};
use raftwerk::lesson::challenge::{Check, Tool};
use raftwerk::lesson::story::{Chapter, Flaw, Vocabulary};
use raftwerk::raft::classic::{Rule, Variant};
use raftwerk::session::Condition;

const TOOLS: &[Tool] = &[Tool::Crash, Tool::Restart, Tool::Timeout];
/// It includes a heartbeat, and the repair of a log that may follow.
const TURN_MS: u64 = 1_200;
/// Long enough for a request, so that a clip ends with the response in flight.
const REQUEST: Step = Wait(70);
pub const STALE_CANDIDATE: &[Step] = &[Crash(1), PAUSE, Restart(3), PAUSE, Timeout(3), PAUSE];
pub const MISSED_ENTRY: &[Step] = &[Restart(3), PAUSE, Write(2, 3), Wait(250)];

/// A challenge keeps its steps for the life of the program.
fn join(first: &[Step], second: &[Step]) -> &'static [Step] {
    [first, second].concat().leak()
}

/// Node 3 is down, and has missed x = 2.
pub fn one_behind() -> &'static [Step] {
    join(FIRST_BID, &[Crash(3), Write(1, 2), Wait(1_000)])
}

pub fn new_leader() -> &'static [Step] {
    join(one_behind(), &[Timeout(2), Wait(250)])
}

/// Figure 8 (b) on three nodes. Node 1 has restarted and learned of term 2.
fn leftovers() -> &'static [Step] {
    let first = join(FIRST_BID, &[ISOLATE_FIRST, Write(1, 2), PAUSE, Crash(1), Timeout(3), Wait(250)]);
    join(
        first,
        &[
            Split(&[&[1, 2], &[3]]),
            Write(3, 3),
            PAUSE,
            Crash(3),
            Heal,
            Restart(1),
            Timeout(1),
            PAUSE,
            Crash(1),
            Restart(1),
            PAUSE,
        ],
    )
}

const REELECTION: &[Step] = &[Timeout(1), Wait(350)];

/// Figure 8 (c).
pub fn old_entry() -> &'static [Step] {
    join(leftovers(), REELECTION)
}

pub fn second_try() -> &'static [Step] {
    join(STALE_CANDIDATE, &[Timeout(3), REQUEST])
}

pub fn with_logs(rules: &[Rule]) -> Protocol {
    rules.iter().fold(with_terms(3).told_with(Vocabulary::Logs), |design, &rule| design.with(rule))
}

/// Node 3 has received x = 2.
const CAUGHT_UP: Check = Check::Is(Condition::EntryTerm { node: 3, offset: 1, term: 1 });

pub fn anyone_may_win() -> Vec<Chapter> {
    let (design, compared) = (with_logs(&[]), with_logs(&[Rule::CompareLogs]));
    let attack = design.attack(
        "anyone-wins",
        Flaw::Erased,
        Design {
            setup: one_behind(),
            tools: TOOLS,
            turn_ms: TURN_MS,
            failures: vec![CAUGHT_UP],
            solution: &[Crash(1), Restart(3), Timeout(3)],
            ..design.target()
        },
    );
    let long_log =
        join(FIRST_BID, &[ISOLATE_FIRST, Write(1, 2), Write(1, 3), Timeout(2), Wait(250), Write(2, 4), PAUSE]);
    let returns = &[Crash(2), PAUSE, Heal, Wait(400), Timeout(1), REQUEST];
    let repair = repair(
        "compare",
        &attack,
        [
            compared.variant(Variant::LongestLogWins).failure(long_log, returns, Flaw::Erased),
            compared.clip(one_behind(), join(STALE_CANDIDATE, &[Timeout(2), Wait(120)])),
            compared.variant(Variant::LastTermOnly).failure(one_behind(), STALE_CANDIDATE, Flaw::Erased),
        ],
    );
    vec![
        watch("log", design.clip(FIRST_BID, &[Crash(3), PAUSE, Write(1, 2), Wait(800)])),
        attack,
        repair,
        watch("long-log", compared.clip(long_log, returns)),
    ]
}

pub fn blind_appends() -> Vec<Chapter> {
    let design = with_logs(&[Rule::CompareLogs]);
    let attack = design.attack(
        "blind-appends",
        Flaw::Disagreement,
        Design {
            setup: new_leader(),
            tools: &[Tool::Write, Tool::Restart],
            solution: &[Restart(3), Write(2, 3)],
            ..design.target()
        },
    );
    let repair = repair(
        "check",
        &attack,
        [
            design.failure(
                new_leader(),
                &[Restart(3), PAUSE, Write(2, 3), Wait(1), Duplicate(2, 3), PAUSE],
                Flaw::Disagreement,
            ),
            design.quorums(2, 3).failure(new_leader(), MISSED_ENTRY, Flaw::Disagreement),
            design.with(Rule::CheckPrev).clip(new_leader(), MISSED_ENTRY),
        ],
    );
    vec![attack, repair]
}

pub fn counting_copies() -> Vec<Chapter> {
    let design = with_logs(&[Rule::CompareLogs, Rule::CheckPrev]);
    let attack = design.attack(
        "counting",
        Flaw::Erased,
        Design {
            setup: old_entry(),
            tools: TOOLS,
            turn_ms: TURN_MS,
            failures: vec![CAUGHT_UP],
            solution: &[Crash(1), Restart(3), Timeout(3), Timeout(3)],
            ..design.target()
        },
    );
    let bid = &[Write(1, 4), PAUSE];
    let repair = repair(
        "own-term",
        &attack,
        [
            design.with(Rule::CountOwnTerm).clip(old_entry(), join(bid, second_try())),
            design.variant(Variant::LongestLogWins).failure(old_entry(), second_try(), Flaw::Erased),
            design.quorums(2, 3).failure(old_entry(), bid, Flaw::Stuck),
        ],
    );
    vec![Chapter { is_optional: true, ..watch("leftovers", design.clip(leftovers(), REELECTION)) }, attack, repair]
}
