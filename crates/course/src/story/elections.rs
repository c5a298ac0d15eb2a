//! Parts 5 and 6 of the [story](super) *Invent Raft*: terms, votes and timeouts.
//!
//! The nodes store the auction bids of Alice and Bob. In each part, the student breaks a design (the *attack*), chooses
//! among three repairs, and tries the attack again on the right one (the *retest*).
//!
//! A [clip](ProtocolDesign::clip) is an animation. Its arguments are its setup, its steps, and a *cue* for each
//! sentence of its text, which says when that sentence appears. `Write(1, 2)` sends bid 2 to node 1. The cue `Stored(1,
//! 2)` waits until that bid is in the node's log, and `Saved(2)` until it is committed.

use super::copies::ISOLATE_FIRST;
use super::cues::Event::{Crashed, Decides, HasFlaw, Leads, Restarted, Saved, Sends, Stored, TimesOut};
use super::cues::{at, same_moment};
use super::design::{
    EndingWith, FIRST_BID, ProtocolDesign, SHORT_WAIT, clip_after_attack, repair_chapter, watch_chapter,
};
use crate::challenges::spec::ChallengeSpec;
use crate::movements::{Field, Message, Movement, every, one};
use crate::nodes::ANY_NODE;
use crate::steps::Step::{self, Crash, ForceTimeout, Heal, Partition, Restart, WaitMs, Write};
use raftwerk::internal::decision::Outcome::{GrantVote, RejectVote, StepDown};
use raftwerk::internal::lesson::beat::Fact;
use raftwerk::internal::lesson::challenge::{Check, Tool};
use raftwerk::internal::lesson::story::Bidder::{Alice, Bob};
use raftwerk::internal::lesson::story::Flaw::{NoWinner, TwoLeaders};
use raftwerk::internal::lesson::story::{Chapter, Vocabulary};
use raftwerk::raft::Rule;
use raftwerk::raft::checks::RuleName;
use raftwerk::raft::classic::Variant;
use raftwerk::session::Condition;

/// Nodes 1 and 2 time out so close together that neither has received the other's vote request.
pub const TWO_CANDIDATES: &[Step] = &[ForceTimeout(1), WaitMs(10), ForceTimeout(2), WaitMs(250)];
const SECOND_TERM: Check = Check::Is(Condition::Term { node: ANY_NODE, from: 2 });

pub fn design_with_terms(node_count: u8) -> ProtocolDesign {
    ProtocolDesign::naive(node_count, Vocabulary::Terms).with_rule(Rule::OneVote)
}

/// A challenge in which the student starts elections by hand, with hardly any time between them. It is lost once a
/// leader has lasted a second, or a second term begins.
fn competing_elections(design: &ProtocolDesign) -> ChallengeSpec {
    ChallengeSpec {
        setup: &[],
        allowed_tools: &[Tool::Timeout],
        play_after_action_ms: 10,
        failures: vec![Check::Steady(1), SECOND_TERM],
        solution: &[ForceTimeout(1), ForceTimeout(2)],
        ..design.challenge_defaults()
    }
}

/// Part 5: nodes that vote for every candidate elect two leaders. The repair is one stored vote per term.
pub fn free_voting() -> Vec<Chapter> {
    let design = ProtocolDesign::naive(3, Vocabulary::Roles);
    let election_clip = design.clip(
        &[],
        &[ForceTimeout(1)],
        &[
            same_moment().defining_term(),
            same_moment().defining_term(),
            at(TimesOut(1)).marking(&[1]).showing(every(Message::VoteRequest).from(1)),
            at(Leads(1)).with_callout().showing(one(Message::GrantedVote).to(1)),
        ],
    );
    let attack = design.attack_chapter(
        "free-voting",
        TwoLeaders,
        competing_elections(&design),
        &[same_moment()],
        &[
            at(TimesOut(2)).marking(&[1, 2]),
            // The candidates' votes for each other arrive before node 3's, so they decide both elections.
            at(Decides(2, GrantVote, RuleName::OneVote)).showing(one(Message::GrantedVote).from(2).to(1)),
            at(Decides(1, GrantVote, RuleName::OneVote)).showing(one(Message::GrantedVote).from(1).to(2)),
            at(HasFlaw(TwoLeaders)),
        ],
    );
    let bidding_steps = [Write(2, 1), SHORT_WAIT, Write(1, 2)];
    // The clip stops before Alice's bid is answered. Node 3 already has Bob's bid at that index, and would confirm hers
    // without storing it.
    let cues = [
        at(Saved(1)).marking_bidder(Bob).showing(one(Message::BidResponse)),
        at(Stored(1, 2)).marking_bidder(Alice).showing(one(Message::Bid)),
        same_moment().marking(&[1, 2]),
    ];
    let split_brain_clip = design.clip(TWO_CANDIDATES, &bidding_steps, &cues);
    // The three repairs: require all three votes (and still two copies), vote once per term, or vote only once ever.
    let unanimous_vote_clip = design.with_quorums(3, 2).clip(
        &[],
        TWO_CANDIDATES,
        &[at(TimesOut(2)).marking(&[1, 2]), at(HasFlaw(TwoLeaders)).with_callout()],
    );
    let winner_crash_steps =
        [TWO_CANDIDATES, &[Write(1, 1), WaitMs(250), Crash(1), SHORT_WAIT, ForceTimeout(2), SHORT_WAIT]].concat();
    let one_vote_per_term = design_with_terms(3).clip(
        &[],
        &winner_crash_steps,
        &[
            same_moment().defining_term().noting(&[1, 2, 3], Fact::Term),
            at(TimesOut(2)).marking(&[1, 2]).showing(every(Message::VoteRequest).with(Field::Term)),
            at(Decides(3, RejectVote, RuleName::OneVote)).key_moment().showing(one(Message::RefusedVote).from(3).to(2)),
            at(Saved(1)).marking_bidder(Bob).showing(one(Message::Bid)),
            at(Leads(2)).with_callout().showing(Movement::Events),
        ],
    );
    let one_vote_forever = design.with_rule(Rule::OneVote).with_variant(Variant::KeepVoteAcrossTerms).clip(
        &[],
        &[TWO_CANDIDATES, &[Crash(1), SHORT_WAIT, ForceTimeout(2), SHORT_WAIT, ForceTimeout(2)]].concat(),
        &[
            at(Leads(1)).showing(every(Message::RefusedVote).to(2)),
            at(Crashed(1)),
            at(Decides(3, RejectVote, RuleName::OneVote)).showing(one(Message::RefusedVote).from(3).to(2)),
            at(HasFlaw(NoWinner)).showing(one(Message::RefusedVote).from(3).to(2)),
        ],
    );
    let retest = ChallengeSpec {
        goal: vec![Check::Refusal("one-vote".into())],
        awaits_messages: false,
        ..competing_elections(&design_with_terms(3))
    };
    let repair_clips =
        [unanimous_vote_clip.ending_with(TwoLeaders), one_vote_per_term, one_vote_forever.ending_with(NoWinner)];
    let repair = repair_chapter("one-vote", split_brain_clip.ending_with(TwoLeaders), repair_clips, retest);
    // Two further clips: a restarted node forgets its vote, and an old leader learns of a later term.
    let forgotten_vote = design_with_terms(3).with_variant(Variant::VolatileVote).clip(
        &[Partition(&[&[1, 3], &[2]])],
        &[ForceTimeout(1), WaitMs(250), Crash(3), SHORT_WAIT, ISOLATE_FIRST, Restart(3), SHORT_WAIT, ForceTimeout(2)],
        &[
            same_moment(),
            at(Decides(3, GrantVote, RuleName::UpToDate))
                .showing(one(Message::GrantedVote).from(3).to(1).with(Field::Term)),
            at(Restarted(3)).marking(&[3]).showing(Movement::Events),
            at(Decides(3, GrantVote, RuleName::UpToDate))
                .showing(one(Message::GrantedVote).from(3).to(2).with(Field::Term)),
            at(HasFlaw(TwoLeaders)),
        ],
    );
    let old_leader_clip = design_with_terms(3).clip(
        &[ForceTimeout(1), WaitMs(400), ISOLATE_FIRST, ForceTimeout(2), WaitMs(300)],
        &[Heal],
        &[
            same_moment().marking(&[1]),
            at(Sends(1)).showing(every(Message::Heartbeat).from(1).with(Field::Term)),
            at(Decides(1, StepDown, RuleName::HigherTerm)).showing(one(Message::Rejection).to(1).with(Field::Term)),
        ],
    );
    let forgotten_vote = watch_chapter("stored-vote", forgotten_vote.ending_with(TwoLeaders));
    vec![
        watch_chapter("election", election_clip),
        attack,
        repair,
        forgotten_vote,
        watch_chapter("old-leader", old_leader_clip),
    ]
}

fn crashing_the_leader(design: &ProtocolDesign) -> ChallengeSpec {
    ChallengeSpec {
        allowed_tools: &[Tool::Crash],
        failures: vec![Check::Down(2), Check::Down(3)],
        solution: &[Crash(1)],
        ..design.challenge_defaults()
    }
}

/// Part 6: equal timeouts split every vote. Longer timeouts or more nodes do not help, but random timeouts do.
pub fn equal_timeouts() -> Vec<Chapter> {
    let design = design_with_terms(3).with_timeout_ms(2_000);
    let attack = design.attack_chapter(
        "equal-timeouts",
        NoWinner,
        ChallengeSpec { goal: vec![Check::Running(2)], ..crashing_the_leader(&design) },
        &[same_moment().marking(&[2, 3]), same_moment()],
        &[
            at(Crashed(1)),
            at(TimesOut(3)).marking(&[2, 3]),
            at(Decides(3, RejectVote, RuleName::OneVote)).showing(every(Message::RefusedVote)),
            at(HasFlaw(NoWinner)).with_callout().showing(Movement::Events),
        ],
    );
    let random_timeout_design = design.with_random_timeouts();
    let random_timeout_clip = random_timeout_design.clip(
        FIRST_BID,
        &[Crash(1), WaitMs(1_900), Write(2, 2)],
        &[
            same_moment(),
            at(Crashed(1)).marking(&[2, 3]),
            at(TimesOut(2)).with_callout().key_moment(),
            at(Decides(3, GrantVote, RuleName::UpToDate)).showing(one(Message::VoteRequest).from(2).to(3)),
            at(Saved(2)).marking_bidder(Alice),
        ],
    );
    let split_vote_clip = |design: ProtocolDesign| {
        design
            .clip(
                FIRST_BID,
                &[Crash(1)],
                &[at(Crashed(1)), at(HasFlaw(NoWinner)).with_callout().showing(Movement::Events)],
            )
            .ending_with(NoWinner)
    };
    let goal = vec![Check::Down(1), Check::Is(Condition::Leaders(1))];
    let retest = ChallengeSpec { goal, ..crashing_the_leader(&random_timeout_design) };
    let repair_clips = [
        random_timeout_clip,
        split_vote_clip(design.with_timeout_ms(4_000)),
        split_vote_clip(design_with_terms(5).with_timeout_ms(2_000)),
    ];
    let repair = repair_chapter("random", clip_after_attack(&attack, &[same_moment()]), repair_clips, retest);
    vec![attack, repair]
}
