//! Part 10, the end of the [story](super) *Invent Raft*, in which the design has become Raft.
//!
//! The faults that broke the earlier designs are replayed, and the auction bids of Alice and Bob survive. The student
//! then tries freely to erase a bid, and finally stops all bidding by crashing a majority. Each
//! [clip](super::design::ProtocolDesign::clip) is an animation, given as its setup, its steps, and a cue for each
//! sentence.

use super::copies::ISOLATE_FIRST;
use super::cues::Event::{Crashed, Decides, Fails, Leads, Restarted, Saved, Stored, TimesOut};
use super::cues::{Cue, at, still};
use super::design::{FIRST_BID, PAUSE, chapter};
use super::elections::TWO_CANDIDATES;
use super::logs::{MISSED_ENTRY, STALE_CANDIDATE, new_leader, old_entry, one_behind, second_try, with_logs};
use crate::challenges::design::Design;
use crate::steps::Step::{Crash, Heal, Wait, Write};
use raftwerk::decision::Outcome::{RejectRequest, RejectVote};
use raftwerk::lesson::challenge::{Check, Tool};
use raftwerk::lesson::story::Bidder::{Alice, Bob};
use raftwerk::lesson::story::{Activity, Chapter, Flaw, Vocabulary};
use raftwerk::raft::checks::RuleName;
use raftwerk::raft::classic::Rule;

pub fn raft() -> Vec<Chapter> {
    let forced = with_logs(&[Rule::CompareLogs, Rule::CheckPrev, Rule::CountOwnTerm]).told_with(Vocabulary::Rpcs);
    let raft = forced.random_timeouts();
    let waiting = || at(Stored(1, 2)).about(Alice).with_callout();
    let trials = vec![
        raft.clip(FIRST_BID, &[Crash(1), Wait(1_900), Write(2, 2)], &[at(Crashed(1)), at(Saved(2)).with_callout()]),
        raft.clip(
            FIRST_BID,
            &[ISOLATE_FIRST, PAUSE, Write(1, 2), PAUSE, Crash(1)],
            &[waiting(), at(Leads(2)).about(Alice)],
        ),
        raft.clip(FIRST_BID, &[Crash(2), PAUSE, Write(1, 2)], &[at(Crashed(2)), at(Saved(2)).with_callout()]),
        raft.clip(
            FIRST_BID,
            &[ISOLATE_FIRST, Wait(1_900), Write(1, 2), PAUSE, Write(2, 3), PAUSE, Heal],
            &[waiting(), at(Saved(3)).about(Bob).with_callout(), at(Stored(1, 3)).with_callout()],
        ),
        raft.clip(&[], TWO_CANDIDATES, &[at(TimesOut(2)), at(Decides(3, RejectVote, RuleName::OneVote))]),
        forced.clip(one_behind(), STALE_CANDIDATE, &[at(TimesOut(3)), at(Decides(2, RejectVote, RuleName::UpToDate))]),
        forced.clip(
            new_leader(),
            MISSED_ENTRY,
            &[
                at(Restarted(3)),
                at(Decides(3, RejectRequest, RuleName::Consistency)),
                at(Stored(3, 2)).framing(&[3], 2),
            ],
        ),
        forced.clip(old_entry(), second_try(), &[still().framing(&[1, 2], 2), at(Leads(3)).about(Alice)]),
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
        &[still(), still().defining(), still()],
        &[at(Crashed(3)), at(Fails(Flaw::Stuck)).with_callout(), still()],
    );
    // The free attack has the same cluster and tools, an unreachable goal, and only one opening sentence.
    let Activity::Attack { challenge: mut free, .. } = attack.activity.clone() else { unreachable!("it is an attack") };
    free.goal = vec![Check::Flaw(Flaw::Erased)];
    let healthy = |cues: &[Cue]| raft.clip(FIRST_BID, &[], cues);
    let mut invitation = attack.clip.clone();
    (invitation.beats, invitation.deciding) = (invitation.beats[..1].to_vec(), 0);
    vec![
        chapter("rematch", healthy(&[still().defining(), still()]), Activity::Rematch(trials)),
        chapter("free-attack", invitation, Activity::Explore(free)),
        attack,
        chapter("figure-2", healthy(&[still()]), Activity::Summary),
    ]
}
