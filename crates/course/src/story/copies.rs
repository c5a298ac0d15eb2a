//! Parts 1 to 4 of the [story](super) *Invent Raft*: from one server to majorities.
//!
//! The servers store the auction bids of Alice and Bob. In each part, the student breaks a design (the *attack*),
//! chooses among three repairs, and retests the right one. Each [clip](ProtocolDesign::clip) is an animation, given as
//! its setup, its steps, and a cue for each sentence. `Write(1, 2)` sends bid 2 to node 1; the cues `Stored(1, 2)` and
//! `Saved(2)` wait until that bid is in its log, and until it is committed.

use super::cues::Event::{Crashed, HasFlaw, Leads, Partitioned, Receives, Saved, Sends, Stored, TimesOut};
use super::cues::{at, same_moment};
use super::design::{
    EndingWith, FIRST_BID, ProtocolDesign, SHORT_WAIT, chapter, clip_after_attack, repair_chapter, watch_chapter,
};
use crate::challenges::spec::{ChallengeSpec, not};
use crate::movements::{Message, Movement, every, one};
use crate::steps::Step::{
    self, Crash, ForceTimeout, Heal, Partition, Restart, RestartWiped, RestoreBackup, SetClockRate, TakeBackup, WaitMs,
    Write,
};
use raftwerk::internal::lesson::challenge::{Check, Tool};
use raftwerk::internal::lesson::story::Bidder::{Alice, Bob};
use raftwerk::internal::lesson::story::Flaw::{Disagreement, Erased, Stuck, Unavailable};
use raftwerk::internal::lesson::story::{Activity, Chapter, Vocabulary};
use raftwerk::session::Condition;

const TOOLS: &[Tool] = &[Tool::Write, Tool::Crash, Tool::Partition];
const SPLIT_SERVERS: Step = Partition(&[&[2], &[1]]);
pub const ISOLATE_FIRST: Step = Partition(&[&[2, 3], &[1]]);
/// Node 1 is elected, and nobody has bid yet.
const NO_BID: &[Step] = &[ForceTimeout(1), WaitMs(300)];
/// Long enough for a timeout of two seconds.
const TAKEOVER_MS: u64 = 2_100;

/// The primary answers without waiting for a copy: one server suffices both to lead and to commit.
fn async_copy_design(server_count: u8) -> ProtocolDesign {
    ProtocolDesign::naive(server_count, Vocabulary::Backups).with_quorums(1, 1)
}

/// One server suffices to lead, but a bid is saved only once all of them store it.
fn wait_for_all_design(server_count: u8) -> ProtocolDesign {
    ProtocolDesign::naive(server_count, Vocabulary::Confirmations).with_quorums(1, server_count)
}

/// The backup takes over after two seconds without a heartbeat.
fn takeover_design() -> ProtocolDesign {
    async_copy_design(2).with_timeout_ms(2_000).with_vocabulary(Vocabulary::Heartbeats)
}

/// A retest that ends when one of two servers has crashed, and every saved bid is on the other.
fn crash_retest(design: &ProtocolDesign, tools: &'static [Tool]) -> ChallengeSpec {
    let goal = vec![Check::Running(1), not(Check::Flaw(Unavailable))];
    ChallengeSpec {
        allowed_tools: tools,
        goal,
        failures: vec![Check::Running(0)],
        solution: &[Crash(1)],
        ..design.challenge_defaults()
    }
}

/// Part 1: a crash makes a saved bid unavailable. A spare server or an old archive loses bids, but a live copy has
/// them.
pub fn one_server() -> Vec<Chapter> {
    let design = ProtocolDesign::naive(1, Vocabulary::Server);
    let auction_clip = design.clip(
        NO_BID,
        &[SHORT_WAIT, Write(1, 1)],
        &[
            same_moment().marking(&[1]),
            at(Saved(1)).marking_bidder(Bob).with_callout().key_moment().showing(one(Message::Bid)),
            same_moment(),
            same_moment(),
        ],
    );
    let attack = design.attack_chapter(
        "one-server",
        Unavailable,
        ChallengeSpec {
            allowed_tools: &[Tool::Write, Tool::Crash],
            solution: &[Crash(1)],
            ..design.challenge_defaults()
        },
        &[same_moment()],
        &[at(HasFlaw(Unavailable))],
    );
    let spare_server_clip = design.clip(
        FIRST_BID,
        &[Crash(1), SHORT_WAIT, RestartWiped(1), ForceTimeout(1)],
        &[same_moment(), at(Crashed(1)), at(Leads(1)).marking_bidder(Bob)],
    );
    let archive_clip = design.clip(
        &[FIRST_BID, &[TakeBackup(1)]].concat(),
        &[SHORT_WAIT, Write(1, 2), SHORT_WAIT, Crash(1), SHORT_WAIT, RestoreBackup(1), ForceTimeout(1)],
        &[
            same_moment(),
            at(Saved(2)).marking_bidder(Alice).showing(one(Message::Bid)),
            at(Crashed(1)),
            at(Leads(1)).marking_bidder(Alice),
        ],
    );
    let live_copy_clip = async_copy_design(2).clip(
        FIRST_BID,
        &[SHORT_WAIT, Write(1, 2), SHORT_WAIT, Crash(1)],
        &[
            same_moment().marking(&[1]),
            at(Stored(1, 2)).marking_bidder(Alice).showing(one(Message::Entries).from(1).to(2)),
            at(Stored(2, 2)).with_callout().key_moment().showing(one(Message::Entries).from(1).to(2)),
            at(Crashed(1)).marking(&[2]),
        ],
    );
    let repair = repair_chapter(
        "copy",
        clip_after_attack(&attack, &[same_moment().marking_bidder(Bob)]),
        [spare_server_clip.ending_with(Erased), archive_clip.ending_with(Erased), live_copy_clip],
        crash_retest(&async_copy_design(2), &[Tool::Write, Tool::Crash]),
    );
    vec![watch_chapter("auction", auction_clip), attack, repair]
}

/// Part 2: the primary answers before its copy arrives, so a bid can be lost. It must wait for a confirmation.
pub fn backup() -> Vec<Chapter> {
    let design = async_copy_design(2);
    let partition_intro = design.clip(
        FIRST_BID,
        &[SPLIT_SERVERS, SHORT_WAIT, Write(1, 2)],
        &[
            same_moment(),
            same_moment().marking(&[1, 2]),
            same_moment(),
            at(Partitioned).defining_term(),
            at(Stored(1, 2)).showing(one(Message::Entries).from(1).to(2)),
        ],
    );
    let attack = design.attack_chapter(
        "late-copy",
        Unavailable,
        ChallengeSpec {
            allowed_tools: TOOLS,
            goal: vec![not(Check::Down(2))],
            failures: vec![Check::Down(2), Check::Down(1)],
            solution: &[SPLIT_SERVERS, Write(1, 2), Crash(1)],
            ..design.challenge_defaults()
        },
        &[same_moment()],
        &[
            at(Partitioned),
            at(Saved(2)).marking_bidder(Alice).with_callout().showing(one(Message::Entries).from(1).to(2)),
            at(HasFlaw(Unavailable)),
        ],
    );
    let bid_and_crash_after = |partition| [partition, SHORT_WAIT, Write(1, 2), SHORT_WAIT, Crash(1)];
    let frequent_resends_clip = design.configure(|raft| raft.heartbeat_ms = 20).clip(
        FIRST_BID,
        &bid_and_crash_after(SPLIT_SERVERS),
        &[
            at(Saved(2)).marking_bidder(Alice).showing(one(Message::Bid)),
            at(Sends(1)).showing(one(Message::Entries).from(1).to(2)),
            at(HasFlaw(Unavailable)).marking_bidder(Alice),
        ],
    );
    let confirmation_clip = wait_for_all_design(2).clip(
        NO_BID,
        &[&[SHORT_WAIT, Write(1, 1), SHORT_WAIT][..], &bid_and_crash_after(SPLIT_SERVERS)].concat(),
        &[
            at(Stored(2, 1)).marking(&[2]).showing(one(Message::Acknowledgement).from(2).to(1)),
            at(Saved(1)).with_callout().showing(one(Message::BidResponse)),
            at(Partitioned),
            at(Stored(1, 2)).marking_bidder(Alice).with_callout().key_moment().showing(one(Message::Bid)),
            at(Crashed(1)).marking_bidder(Alice),
        ],
    );
    let two_backups_clip = async_copy_design(3).clip(
        FIRST_BID,
        &bid_and_crash_after(ISOLATE_FIRST),
        &[
            same_moment().marking(&[2, 3]),
            at(Saved(2)).marking_bidder(Alice).showing(one(Message::BidResponse)),
            at(HasFlaw(Unavailable)).marking_bidder(Alice),
        ],
    );
    let repair = repair_chapter(
        "confirm",
        clip_after_attack(&attack, &[same_moment().marking_bidder(Alice)]),
        [frequent_resends_clip.ending_with(Unavailable), confirmation_clip, two_backups_clip.ending_with(Unavailable)],
        crash_retest(&wait_for_all_design(2), TOOLS),
    );
    vec![watch_chapter("failures", partition_intro), attack, repair]
}

/// Part 3: waiting for both servers stops all bidding when one crashes. Either must be able to continue alone.
pub fn waiting_for_both() -> Vec<Chapter> {
    let design = wait_for_all_design(2);
    let attack = design.attack_chapter(
        "wait-for-both",
        Stuck,
        ChallengeSpec {
            allowed_tools: TOOLS,
            goal: vec![not(Check::Flaw(Unavailable))],
            failures: vec![Check::Flaw(Unavailable)],
            solution: &[Crash(2), Write(1, 2)],
            ..design.challenge_defaults()
        },
        &[same_moment(), same_moment()],
        &[at(Crashed(2)), at(HasFlaw(Stuck)).with_callout()],
    );
    let crash_each_in_turn = [Crash(2), SHORT_WAIT, Write(1, 2), SHORT_WAIT, Restart(2), WaitMs(1_500), Crash(1)];
    let either_continues_clip = takeover_design().clip(
        FIRST_BID,
        &[&[WaitMs(1_000)][..], &crash_each_in_turn, &[WaitMs(TAKEOVER_MS), Write(2, 3)]].concat(),
        &[
            at(Sends(1)).defining_term().showing(one(Message::Heartbeat).from(1).to(2)),
            at(Receives(2)).marking(&[2]).showing(one(Message::Heartbeat).from(1).to(2)),
            at(Saved(2)).marking_bidder(Alice).with_callout().showing(one(Message::Bid)),
            at(Crashed(1)).showing(Movement::Events),
            at(Leads(2)).with_callout().key_moment().showing(Movement::Events),
            at(Saved(3)).marking_bidder(Bob),
        ],
    );
    let only_primary_clip = async_copy_design(2).clip(
        FIRST_BID,
        &crash_each_in_turn,
        &[
            at(Saved(2)).marking_bidder(Alice).with_callout().showing(one(Message::Bid)),
            at(Stored(2, 2)).showing(one(Message::Entries).from(1).to(2)),
            at(HasFlaw(Stuck)).marking(&[2]),
        ],
    );
    let three_servers_clip = wait_for_all_design(3).clip(
        FIRST_BID,
        &[Crash(2), SHORT_WAIT, Write(1, 2)],
        &[
            same_moment(),
            at(Stored(3, 2)).showing(one(Message::Entries).from(1).to(3)),
            at(Receives(1)).marking_bidder(Alice).with_callout(),
        ],
    );
    let retest = ChallengeSpec {
        allowed_tools: &[Tool::Write, Tool::Crash],
        play_after_action_ms: TAKEOVER_MS,
        goal: vec![Check::Running(1), Check::Progress],
        failures: vec![Check::Running(0)],
        solution: &[Crash(1), Write(2, 2)],
        ..takeover_design().challenge_defaults()
    };
    let opening_clip = clip_after_attack(&attack, &[same_moment().marking_bidder(Alice).with_callout(), same_moment()]);
    let repair = repair_chapter(
        "takeover",
        opening_clip,
        [either_continues_clip, only_primary_clip.ending_with(Stuck), three_servers_clip.ending_with(Stuck)],
        retest,
    );
    // This repair suspends the rule of part 2, to wait for a confirmation, until part 4 adds the next rule.
    vec![attack, Chapter { suspends_rule: true, ..repair }]
}

/// Part 4: a partition looks like a crash, so both servers continue alone and disagree. Only a majority may continue.
pub fn going_on_alone() -> Vec<Chapter> {
    let design = takeover_design();
    let attack = design.attack_chapter(
        "alone",
        Disagreement,
        ChallengeSpec {
            allowed_tools: TOOLS,
            play_after_action_ms: TAKEOVER_MS,
            failures: vec![Check::Down(1), Check::Down(2)],
            solution: &[SPLIT_SERVERS, Write(1, 2), Write(2, 3)],
            ..design.challenge_defaults()
        },
        &[same_moment()],
        &[
            at(Sends(1)).showing(one(Message::Heartbeat).from(1).to(2)),
            at(Leads(2)).with_callout(),
            at(Saved(2)).marking_bidder(Alice).showing(one(Message::Bid)),
            at(HasFlaw(Disagreement)),
        ],
    );
    // Two runs that the backup cannot tell apart, shortly before its timeout.
    let [crash_clip, partition_clip] = [Crash(1), SPLIT_SERVERS]
        .map(|fault| design.clip(&[FIRST_BID, &[fault, WaitMs(1_800)]].concat(), &[], &[same_moment(), same_moment()]));
    let bid_on_both_after = |steps: &[Step]| [steps, &[Write(1, 2), SHORT_WAIT, Write(2, 3)]].concat();
    let longer_timeout_clip = design.with_timeout_ms(4_000).clip(
        FIRST_BID,
        &bid_on_both_after(&[SPLIT_SERVERS, WaitMs(4_100)]),
        &[at(Partitioned).marking(&[2]), at(Leads(2)).with_callout(), at(HasFlaw(Disagreement))],
    );
    let no_takeover_clip = async_copy_design(2).with_vocabulary(Vocabulary::Heartbeats).clip(
        FIRST_BID,
        &[SPLIT_SERVERS, WaitMs(1_000), Heal, SHORT_WAIT, Crash(1)],
        &[at(Partitioned), at(HasFlaw(Stuck))],
    );
    // Node 3's clock runs at 70 %, so that node 2 times out first. Parts 5 and 6 show what happens otherwise.
    let setup: &[Step] = [&[SetClockRate(3, 70)], FIRST_BID].concat().leak();
    let voting_design = ProtocolDesign::naive(3, Vocabulary::Votes).with_timeout_ms(2_000);
    let majority_clip = voting_design.clip(
        setup,
        &bid_on_both_after(&[ISOLATE_FIRST, WaitMs(TAKEOVER_MS + 100)]),
        &[
            at(Partitioned).marking(&[2, 3]).defining_term(),
            same_moment(),
            at(TimesOut(2)).marking(&[2]).defining_term().showing(every(Message::VoteRequest).from(2)),
            at(Leads(2)).with_callout().showing(one(Message::GrantedVote).from(3).to(2)),
            at(Stored(1, 2)).marking_bidder(Alice).with_callout().key_moment().showing(every(Message::Entries).from(1)),
            at(Saved(3)).marking_bidder(Bob).with_callout().showing(one(Message::Entries).from(2).to(3)),
        ],
    );
    let retest = ChallengeSpec {
        setup,
        allowed_tools: &[Tool::Write, Tool::Partition],
        play_after_action_ms: TAKEOVER_MS + 100,
        goal: vec![Check::Isolated(1), Check::Is(Condition::Leaders(2)), Check::BidWaits],
        failures: vec![Check::Isolated(2), Check::Isolated(3)],
        solution: &[ISOLATE_FIRST, Write(1, 2)],
        ..voting_design.challenge_defaults()
    };
    let repair_clips =
        [longer_timeout_clip.ending_with(Disagreement), no_takeover_clip.ending_with(Stuck), majority_clip];
    let repair =
        repair_chapter("majority", clip_after_attack(&attack, &[same_moment(), same_moment()]), repair_clips, retest);
    vec![attack, chapter("silence", crash_clip, Activity::Compare(partition_clip)), repair]
}
