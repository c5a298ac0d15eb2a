//! Parts 5 and 6: terms, votes and timeouts.

use super::copies::ISOLATE_FIRST;
use super::design::{FIRST_BID, PAUSE, Protocol, repair, watch};
use crate::challenges::design::Design;
use crate::steps::Step::{self, Crash, Heal, Restart, Split, Timeout, Wait};
use raftwerk::lesson::challenge::{Check, Tool};
use raftwerk::lesson::story::{Chapter, Flaw, Vocabulary};
use raftwerk::raft::classic::{Rule, Variant};
use raftwerk::session::Condition;

pub const TWO_CANDIDATES: &[Step] = &[Timeout(1), Wait(10), Timeout(2), Wait(250)];

pub fn with_terms(nodes: u8) -> Protocol {
    Protocol::naive(nodes, Vocabulary::Terms).with(Rule::OneVote)
}

pub fn free_voting() -> Vec<Chapter> {
    let design = Protocol::naive(3, Vocabulary::Roles);
    let attack = design.attack(
        "free-voting",
        Flaw::TwoLeaders,
        Design {
            setup: &[],
            tools: &[Tool::Timeout],
            turn_ms: 10,
            failures: vec![Check::Steady(1), Check::Is(Condition::Term { node: 0, from: 2 })],
            solution: &[Timeout(1), Timeout(2)],
            ..design.target()
        },
    );
    let winner_crashes = [TWO_CANDIDATES, &[Crash(1), PAUSE, Timeout(2), PAUSE]].concat();
    let loyal = design.with(Rule::OneVote).variant(Variant::KeepVoteAcrossTerms);
    let repair = repair(
        "one-vote",
        &attack,
        [
            design.quorums(3, 2).failure(&[], &TWO_CANDIDATES[..3], Flaw::TwoLeaders),
            with_terms(3).clip(&[], &winner_crashes),
            loyal.failure(&[], &[&winner_crashes[..], &[Timeout(2)]].concat(), Flaw::NoWinner),
        ],
    );
    let forgotten = with_terms(3).variant(Variant::VolatileVote).failure(
        &[Split(&[&[1, 3], &[2]]), Timeout(1), Wait(250)],
        &[Crash(3), PAUSE, ISOLATE_FIRST, Restart(3), PAUSE, Timeout(2)],
        Flaw::TwoLeaders,
    );
    let deposed =
        with_terms(3).clip(&[Timeout(1), Wait(400), ISOLATE_FIRST, Timeout(2), Wait(300)], &[Heal, Wait(550)]);
    let election = design.clip(&[], &[Timeout(1), Wait(120)]);
    vec![watch("election", election), attack, repair, watch("stored-vote", forgotten), watch("old-leader", deposed)]
}

pub fn equal_timeouts() -> Vec<Chapter> {
    let design = with_terms(3).timeout(2_000);
    let attack = design.attack(
        "equal-timeouts",
        Flaw::NoWinner,
        Design {
            tools: &[Tool::Crash],
            failures: vec![Check::Down(2), Check::Down(3)],
            solution: &[Crash(1)],
            ..design.target()
        },
    );
    let repair = repair(
        "random",
        &attack,
        [
            design.random_timeouts().clip(FIRST_BID, &[Crash(1), Wait(1_800)]),
            design.timeout(4_000).failure(FIRST_BID, &[Crash(1)], Flaw::NoWinner),
            with_terms(5).timeout(2_000).failure(FIRST_BID, &[Crash(1)], Flaw::NoWinner),
        ],
    );
    vec![attack, repair]
}
