//! Parts 5 and 6 of the [story](super) *Invent Raft*: terms, votes and timeouts.
//!
//! The nodes store the auction bids of Alice and Bob. In each part, the student breaks a design, chooses among three
//! repairs, and retests the right one. Each [clip](ProtocolDesign::clip) is an animation, given as its setup, its
//! steps, and a cue for each sentence.

use super::copies::ISOLATE_FIRST;
use super::cues::Event::{Crashed, Decides, Fails, Healed, Leads, Restarted, Saved, Stored, TimesOut};
use super::cues::{at, still};
use super::design::{FIRST_BID, Failing, PAUSE, Protocol, aftermath, repair, watch};
use crate::challenges::design::Design;
use crate::nodes::ANY_NODE;
use crate::steps::Step::{self, Crash, ForceTimeout, Heal, Partition, Restart, Wait, Write};
use raftwerk::decision::Outcome::{GrantVote, RejectVote, StepDown};
use raftwerk::lesson::challenge::{Check, Tool};
use raftwerk::lesson::story::Bidder::{Alice, Bob};
use raftwerk::lesson::story::Flaw::{NoWinner, TwoLeaders};
use raftwerk::lesson::story::{Chapter, Vocabulary};
use raftwerk::raft::checks::RuleName;
use raftwerk::raft::classic::{Rule, Variant};
use raftwerk::session::Condition;

pub const TWO_CANDIDATES: &[Step] = &[ForceTimeout(1), Wait(10), ForceTimeout(2), Wait(250)];
const SECOND_TERM: Check = Check::Is(Condition::Term { node: ANY_NODE, from: 2 });

pub fn with_terms(nodes: u8) -> Protocol {
    Protocol::naive(nodes, Vocabulary::Terms).with(Rule::OneVote)
}

/// A challenge in which the student starts elections by hand, with hardly any time between them. It is lost once a
/// leader has lasted a second, or a second term begins.
fn racing(design: &Protocol) -> Design {
    Design {
        setup: &[],
        tools: &[Tool::Timeout],
        turn_ms: 10,
        failures: vec![Check::Steady(1), SECOND_TERM],
        solution: &[ForceTimeout(1), ForceTimeout(2)],
        ..design.target()
    }
}

/// Part 5: nodes that vote for every candidate elect two leaders. The repair is one stored vote per term.
pub fn free_voting() -> Vec<Chapter> {
    let design = Protocol::naive(3, Vocabulary::Roles);
    let election = design.clip(
        &[],
        &[ForceTimeout(1)],
        &[still().defining(), still().defining(), at(TimesOut(1)).marking(&[1]), at(Leads(1)).with_callout()],
    );
    let attack = design.attack(
        "free-voting",
        TwoLeaders,
        racing(&design),
        &[still()],
        &[
            at(TimesOut(2)).marking(&[1, 2]),
            at(Decides(3, GrantVote, RuleName::UpToDate)),
            at(Decides(3, GrantVote, RuleName::OneVote)),
            at(Fails(TwoLeaders)),
        ],
    );
    let both_bid = [Write(2, 1), PAUSE, Write(1, 2)];
    // Alice's bid is shown before its answer. Node 3 would confirm it without storing it, as it has an entry there.
    let cues = [at(Saved(1)).about(Bob), at(Stored(1, 2)).about(Alice), still().marking(&[3])];
    let split_brain = design.clip(TWO_CANDIDATES, &both_bid, &cues);
    let unanimous = design.quorums(3, 2).clip(
        &[],
        TWO_CANDIDATES,
        &[at(TimesOut(2)).marking(&[1, 2]), at(Fails(TwoLeaders)).with_callout()],
    );
    let winner_crashes = [TWO_CANDIDATES, &[Write(1, 1), Wait(250), Crash(1), PAUSE, ForceTimeout(2), PAUSE]].concat();
    let numbered = with_terms(3).clip(
        &[],
        &winner_crashes,
        &[
            still().defining(),
            at(TimesOut(2)).marking(&[1, 2]),
            at(Decides(3, RejectVote, RuleName::OneVote)).deciding(),
            at(Saved(1)).about(Bob),
            at(Leads(2)).with_callout(),
        ],
    );
    let loyal = design.with(Rule::OneVote).variant(Variant::KeepVoteAcrossTerms).clip(
        &[],
        &[TWO_CANDIDATES, &[Crash(1), PAUSE, ForceTimeout(2), PAUSE, ForceTimeout(2)]].concat(),
        &[at(Leads(1)), at(Crashed(1)), at(Decides(3, RejectVote, RuleName::OneVote)), at(Fails(NoWinner))],
    );
    let retest = Design { goal: vec![Check::Refusal("one-vote".into())], settles: false, ..racing(&with_terms(3)) };
    let trials = [unanimous.failing(TwoLeaders), numbered, loyal.failing(NoWinner)];
    let repair = repair("one-vote", split_brain.failing(TwoLeaders), trials, retest);
    let forgotten = with_terms(3).variant(Variant::VolatileVote).clip(
        &[Partition(&[&[1, 3], &[2]])],
        &[ForceTimeout(1), Wait(250), Crash(3), PAUSE, ISOLATE_FIRST, Restart(3), PAUSE, ForceTimeout(2)],
        &[
            still(),
            at(Decides(3, GrantVote, RuleName::UpToDate)),
            at(Restarted(3)).marking(&[3]),
            at(Decides(3, GrantVote, RuleName::UpToDate)),
            at(Fails(TwoLeaders)),
        ],
    );
    let deposed = with_terms(3).clip(
        &[ForceTimeout(1), Wait(400), ISOLATE_FIRST, ForceTimeout(2), Wait(300)],
        &[Heal],
        &[still().marking(&[1]), at(Healed), at(Decides(1, StepDown, RuleName::HigherTerm))],
    );
    let forgotten = watch("stored-vote", forgotten.failing(TwoLeaders));
    vec![watch("election", election), attack, repair, forgotten, watch("old-leader", deposed)]
}

fn crashing_the_leader(design: &Protocol) -> Design {
    let followers = [Check::Down(2), Check::Down(3)];
    Design { tools: &[Tool::Crash], failures: followers.into(), solution: &[Crash(1)], ..design.target() }
}

/// Part 6: equal timeouts split every vote. Longer timeouts or more nodes do not help, but random timeouts do.
pub fn equal_timeouts() -> Vec<Chapter> {
    let design = with_terms(3).timeout(2_000);
    let attack = design.attack(
        "equal-timeouts",
        NoWinner,
        Design { goal: vec![Check::Running(2)], ..crashing_the_leader(&design) },
        &[still().marking(&[2, 3]), still()],
        &[
            at(Crashed(1)),
            at(TimesOut(3)).marking(&[2, 3]),
            at(Decides(3, RejectVote, RuleName::OneVote)),
            at(Fails(NoWinner)).with_callout(),
        ],
    );
    let random = design.random_timeouts();
    let staggered = random.clip(
        FIRST_BID,
        &[Crash(1), Wait(1_900), Write(2, 2)],
        &[
            still(),
            at(Crashed(1)).marking(&[2, 3]),
            at(TimesOut(2)).with_callout().deciding(),
            at(Decides(3, GrantVote, RuleName::UpToDate)),
            at(Saved(2)).about(Alice),
        ],
    );
    let unlucky = |design: Protocol| {
        design.clip(FIRST_BID, &[Crash(1)], &[at(Crashed(1)), at(Fails(NoWinner)).with_callout()]).failing(NoWinner)
    };
    let goal = vec![Check::Down(1), Check::Is(Condition::Leaders(1))];
    let retest = Design { goal, ..crashing_the_leader(&random) };
    let trials = [staggered, unlucky(design.timeout(4_000)), unlucky(with_terms(5).timeout(2_000))];
    let repair = repair("random", aftermath(&attack, &[still()]), trials, retest);
    vec![attack, repair]
}
