//! Parts 1 to 4 of the [story](super) *Invent Raft*: from one server to majorities.
//!
//! The servers store the auction bids of Alice and Bob. In each part, the student breaks a design, chooses among three
//! repairs, and retests the right one. Each [clip](ProtocolDesign::clip) is an animation, given as its setup, its
//! steps, and a cue for each sentence.

use super::cues::Event::{Crashed, Fails, Leads, Partitioned, Receives, Restarted, Saved, Sends, Stored, TimesOut};
use super::cues::{at, still};
use super::design::{FIRST_BID, Failing, PAUSE, Protocol, aftermath, chapter, repair, watch};
use crate::challenges::design::{Design, not};
use crate::steps::Step::{
    self, Crash, ForceTimeout, Heal, Partition, Restart, RestartWiped, RestoreBackup, SetClockRate, TakeBackup, Wait,
    Write,
};
use raftwerk::lesson::challenge::{Check, Tool};
use raftwerk::lesson::story::Bidder::{Alice, Bob};
use raftwerk::lesson::story::Flaw::{Disagreement, Erased, Stuck, Unavailable};
use raftwerk::lesson::story::{Activity, Chapter, Vocabulary};
use raftwerk::session::Condition;

const TOOLS: &[Tool] = &[Tool::Write, Tool::Crash, Tool::Partition];
const SEPARATE: Step = Partition(&[&[2], &[1]]);
pub const ISOLATE_FIRST: Step = Partition(&[&[2, 3], &[1]]);
/// Node 1 is elected, and nobody has bid yet.
const NO_BID: &[Step] = &[ForceTimeout(1), Wait(300)];
/// Long enough for a timeout of two seconds.
const TAKEOVER_MS: u64 = 2_100;

/// The primary answers without waiting for a copy.
fn copied_later(servers: u8) -> Protocol {
    Protocol::naive(servers, Vocabulary::Backups).quorums(1, 1)
}

fn confirmed_by_all(servers: u8) -> Protocol {
    Protocol::naive(servers, Vocabulary::Confirmations).quorums(1, servers)
}

/// The backup takes over after two seconds without a heartbeat.
fn with_takeover() -> Protocol {
    copied_later(2).timeout(2_000).told_with(Vocabulary::Heartbeats)
}

/// An attack that ends when one of two servers has crashed, and every saved bid is on the other.
fn surviving_a_crash(design: &Protocol, tools: &'static [Tool]) -> Design {
    let goal = vec![Check::Running(1), not(Check::Flaw(Unavailable))];
    Design { tools, goal, failures: vec![Check::Running(0)], solution: &[Crash(1)], ..design.target() }
}

/// Part 1: a crash makes a saved bid unavailable. A spare server or an old archive loses bids, but a live copy has
/// them.
pub fn one_server() -> Vec<Chapter> {
    let design = Protocol::naive(1, Vocabulary::Server);
    let auction = design.clip(
        NO_BID,
        &[PAUSE, Write(1, 1)],
        &[still().marking(&[1]), at(Saved(1)).about(Bob).with_callout().deciding(), still(), still()],
    );
    let attack = design.attack(
        "one-server",
        Unavailable,
        Design { tools: &[Tool::Write, Tool::Crash], solution: &[Crash(1)], ..design.target() },
        &[still()],
        &[at(Fails(Unavailable))],
    );
    let spare = design.clip(
        FIRST_BID,
        &[Crash(1), PAUSE, RestartWiped(1), ForceTimeout(1)],
        &[still(), at(Crashed(1)), at(Leads(1)).about(Bob)],
    );
    let archive = design.clip(
        &[FIRST_BID, &[TakeBackup(1)]].concat(),
        &[PAUSE, Write(1, 2), PAUSE, Crash(1), PAUSE, RestoreBackup(1), ForceTimeout(1)],
        &[still(), at(Saved(2)).about(Alice), at(Crashed(1)), at(Leads(1)).about(Alice)],
    );
    let copy = copied_later(2).clip(
        FIRST_BID,
        &[PAUSE, Write(1, 2), PAUSE, Crash(1)],
        &[
            still().marking(&[1]),
            at(Stored(1, 2)).about(Alice),
            at(Stored(2, 2)).with_callout().deciding(),
            at(Crashed(1)).marking(&[2]),
        ],
    );
    let repair = repair(
        "copy",
        aftermath(&attack, &[still().about(Bob)]),
        [spare.failing(Erased), archive.failing(Erased), copy],
        surviving_a_crash(&copied_later(2), &[Tool::Write, Tool::Crash]),
    );
    vec![watch("auction", auction), attack, repair]
}

/// Part 2: the primary answers before its copy arrives, so a bid can be lost. It must wait for a confirmation.
pub fn backup() -> Vec<Chapter> {
    let design = copied_later(2);
    let failures = design.clip(
        FIRST_BID,
        &[SEPARATE, PAUSE, Write(1, 2)],
        &[still(), still().marking(&[1, 2]), still(), at(Partitioned).defining(), at(Stored(1, 2))],
    );
    let attack = design.attack(
        "late-copy",
        Unavailable,
        Design {
            tools: TOOLS,
            goal: vec![not(Check::Down(2))],
            failures: vec![Check::Down(2), Check::Down(1)],
            solution: &[SEPARATE, Write(1, 2), Crash(1)],
            ..design.target()
        },
        &[still()],
        &[at(Partitioned), at(Saved(2)).about(Alice).with_callout(), at(Fails(Unavailable))],
    );
    let steps = |partition| [partition, PAUSE, Write(1, 2), PAUSE, Crash(1)];
    let repeated = design.change(|raft| raft.heartbeat_ms = 20).clip(
        FIRST_BID,
        &steps(SEPARATE),
        &[at(Saved(2)).about(Alice), at(Sends(1)), at(Fails(Unavailable)).about(Alice)],
    );
    let confirmed = confirmed_by_all(2).clip(
        NO_BID,
        &[&[PAUSE, Write(1, 1), PAUSE][..], &steps(SEPARATE)].concat(),
        &[
            at(Stored(2, 1)).marking(&[2]),
            at(Saved(1)).with_callout(),
            at(Partitioned),
            at(Stored(1, 2)).about(Alice).with_callout().deciding(),
            at(Crashed(1)).about(Alice),
        ],
    );
    let two_backups = copied_later(3).clip(
        FIRST_BID,
        &steps(ISOLATE_FIRST),
        &[still().marking(&[2, 3]), at(Saved(2)).about(Alice), at(Fails(Unavailable)).about(Alice)],
    );
    let repair = repair(
        "confirm",
        aftermath(&attack, &[still().about(Alice)]),
        [repeated.failing(Unavailable), confirmed, two_backups.failing(Unavailable)],
        surviving_a_crash(&confirmed_by_all(2), TOOLS),
    );
    vec![watch("failures", failures), attack, repair]
}

/// Part 3: waiting for both servers stops all bidding when one crashes. Either must be able to continue alone.
pub fn waiting_for_both() -> Vec<Chapter> {
    let design = confirmed_by_all(2);
    let attack = design.attack(
        "wait-for-both",
        Stuck,
        Design {
            tools: TOOLS,
            goal: vec![not(Check::Flaw(Unavailable))],
            failures: vec![Check::Flaw(Unavailable)],
            solution: &[Crash(2), Write(1, 2)],
            ..design.target()
        },
        &[still(), still()],
        &[at(Crashed(2)), at(Fails(Stuck)).with_callout()],
    );
    let each_crashes = [Crash(2), PAUSE, Write(1, 2), PAUSE, Restart(2), Wait(1_500), Crash(1)];
    let either = with_takeover().clip(
        FIRST_BID,
        &[&[Wait(1_000)][..], &each_crashes, &[Wait(TAKEOVER_MS), Write(2, 3)]].concat(),
        &[
            at(Sends(1)).defining(),
            at(Receives(2)).marking(&[2]),
            at(Saved(2)).about(Alice).with_callout(),
            at(Crashed(1)),
            at(Leads(2)).with_callout().deciding(),
            at(Saved(3)).about(Bob),
        ],
    );
    let only_primary = copied_later(2).clip(
        FIRST_BID,
        &each_crashes,
        &[at(Saved(2)).about(Alice).with_callout(), at(Restarted(2)), at(Fails(Stuck)).marking(&[2])],
    );
    let all_three = confirmed_by_all(3).clip(
        FIRST_BID,
        &[Crash(2), PAUSE, Write(1, 2)],
        &[still(), at(Stored(3, 2)), at(Receives(1)).about(Alice).with_callout()],
    );
    let retest = Design {
        tools: &[Tool::Write, Tool::Crash],
        turn_ms: TAKEOVER_MS,
        goal: vec![Check::Running(1), Check::Progress],
        failures: vec![Check::Running(0)],
        solution: &[Crash(1), Write(2, 2)],
        ..with_takeover().target()
    };
    let opening = aftermath(&attack, &[still().about(Alice).with_callout(), still()]);
    let repair = repair("takeover", opening, [either, only_primary.failing(Stuck), all_three.failing(Stuck)], retest);
    vec![attack, Chapter { suspends_rule: true, ..repair }]
}

/// Part 4: a partition looks like a crash, so both servers continue alone and disagree. Only a majority may continue.
pub fn going_on_alone() -> Vec<Chapter> {
    let design = with_takeover();
    let attack = design.attack(
        "alone",
        Disagreement,
        Design {
            tools: TOOLS,
            turn_ms: TAKEOVER_MS,
            failures: vec![Check::Down(1), Check::Down(2)],
            solution: &[SEPARATE, Write(1, 2), Write(2, 3)],
            ..design.target()
        },
        &[still()],
        &[at(Partitioned), at(Leads(2)).with_callout(), at(Saved(2)).about(Alice), at(Fails(Disagreement))],
    );
    let [crashed, separated] = [Crash(1), SEPARATE]
        .map(|fault| design.clip(&[FIRST_BID, &[fault, Wait(1_800)]].concat(), &[], &[still(), still()]));
    let both_bid = |steps: &[Step]| [steps, &[Write(1, 2), PAUSE, Write(2, 3)]].concat();
    let patient = design.timeout(4_000).clip(
        FIRST_BID,
        &both_bid(&[SEPARATE, Wait(4_100)]),
        &[at(Partitioned).marking(&[2]), at(Leads(2)).with_callout(), at(Fails(Disagreement))],
    );
    let passive = copied_later(2).told_with(Vocabulary::Heartbeats).clip(
        FIRST_BID,
        &[SEPARATE, Wait(1_000), Heal, PAUSE, Crash(1)],
        &[at(Partitioned), at(Fails(Stuck))],
    );
    // Node 3 has the slower timer. Parts 5 and 6 show what happens otherwise.
    let setup: &[Step] = [&[SetClockRate(3, 70)], FIRST_BID].concat().leak();
    let voting = Protocol::naive(3, Vocabulary::Votes).timeout(2_000);
    let majority = voting.clip(
        setup,
        &both_bid(&[ISOLATE_FIRST, Wait(TAKEOVER_MS + 100)]),
        &[
            at(Partitioned).marking(&[2, 3]).defining(),
            still(),
            at(TimesOut(2)).marking(&[2]).defining(),
            at(Leads(2)).with_callout(),
            at(Stored(1, 2)).about(Alice).with_callout().deciding(),
            at(Saved(3)).about(Bob).with_callout(),
        ],
    );
    let retest = Design {
        setup,
        tools: &[Tool::Write, Tool::Partition],
        turn_ms: TAKEOVER_MS + 100,
        goal: vec![Check::Isolated(1), Check::Is(Condition::Leaders(2)), Check::BidWaits],
        failures: vec![Check::Isolated(2), Check::Isolated(3)],
        solution: &[ISOLATE_FIRST, Write(1, 2)],
        ..voting.target()
    };
    let trials = [patient.failing(Disagreement), passive.failing(Stuck), majority];
    let repair = repair("majority", aftermath(&attack, &[still(), still()]), trials, retest);
    vec![attack, chapter("silence", crashed, Activity::Compare(separated)), repair]
}
